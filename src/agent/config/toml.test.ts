import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { PERSONALITIES, PERSONALITY_TYPES, personalityOf } from '#core/opinions/personalities'
import { findKeyLine } from './tomlLines.ts'
import { PRESETS } from './presets.ts'
import { DEFAULT_CONFIG, MEME_STRATEGIES, RELATIONSHIP_STRATEGIES } from './config.ts'
import { CONFIG_KEYS, configKeyPath } from './schema.ts'
import type { ProducerConfig } from './config.ts'
import type { ConfigKey } from './schema.ts'
import { changeValue, formatConfig, MAX_TOML_LENGTH, parseConfig } from './toml.ts'

const keyOf = (path: string): ConfigKey => CONFIG_KEYS.find(key => configKeyPath(key) === path)!
const configOf = (text: string): ProducerConfig => {
  const { config, problems } = parseConfig(text)
  expect(problems).toEqual([])
  return config!
}
const file = (name: string): string =>
  readFileSync(new URL(`../../../public/agents/${name}.toml`, import.meta.url), 'utf8')

describe('preset files', () => {
  const KIB = 1024
  it.each([
    ['basic', 128 * KIB, 100, true, 500, 'template', [], false, 300, 'reciprocal'],
    ['meme', 128 * KIB, 60, true, 700, 'adaptive', ['memetic', 'dramatic'], true, 400, 'cooperative'],
    ['social', 128 * KIB, 60, true, 400, 'targeted', ['emotional', 'neutral'], true, 200, 'loyal'],
    // The project's original specification gives this preset 512 KiB blocks. That exceeds the
    // chain's maximum block size, so the preset uses the maximum.
    ['performance', 256 * KIB, 500, false, 0, 'template', [], false, 0, 'hermit']
  ] as const)(
    'parses the %s preset to its specified values',
    (
      name,
      maxBlockSize,
      maxTransactions,
      enabled,
      qualityThreshold,
      creationStrategy,
      targets,
      allianceFormation,
      influence,
      relation
    ) => {
      expect(configOf(file(name))).toEqual({
        ...DEFAULT_CONFIG,
        // A pause between blocks would skip turns in any room that is faster than the pause.
        blockIntervalMs: 0,
        maxBlockSize,
        maxTransactions,
        meme: { enabled, qualityThreshold, creationStrategy, targetPersonalities: targets },
        social: { allianceFormation, influenceThreshold: influence, relationshipStrategy: relation }
      })
    }
  )

  it.each(PRESETS)(
    'regenerates the exact file of the %s preset from its parsed values, including the comments',
    name => {
      const text = file(name)
      const heading = text.split('\n')[0]!.replace(/^# /, '')
      expect(formatConfig(configOf(text), [heading])).toBe(text)
    }
  )
})

describe('parseConfig', () => {
  it('parses an empty file to the default configuration', () => {
    expect(configOf('')).toEqual(DEFAULT_CONFIG)
  })

  it.each([
    ['name', 'name = "Moth"', { name: 'Moth' }],
    ['a name with a joined emoji', 'name = "Muba 👨\u200D🎨"', { name: 'Muba 👨\u200D🎨' }],
    ['peers', 'peers = ["/dns4/host/tcp/1/ws"]', { peers: ['/dns4/host/tcp/1/ws'] }],
    ['block_interval', 'block_interval = 0.25', { blockIntervalMs: 250 }],
    ['max_block_size', 'max_block_size = 1024', { maxBlockSize: 1024 }],
    ['max_transactions', 'max_transactions = 1', { maxTransactions: 1 }],
    ['enabled', '[meme_config]\nenabled = false', { meme: { ...DEFAULT_CONFIG.meme, enabled: false } }],
    [
      'quality_threshold',
      '[meme_config]\nquality_threshold = 0.35',
      { meme: { ...DEFAULT_CONFIG.meme, qualityThreshold: 350 } }
    ],
    [
      'alliance_formation',
      '[social_config]\nalliance_formation = true',
      { social: { ...DEFAULT_CONFIG.social, allianceFormation: true } }
    ],
    [
      'influence_threshold',
      '[social_config]\ninfluence_threshold = 1',
      { social: { ...DEFAULT_CONFIG.social, influenceThreshold: 1000 } }
    ],
    ['spend_limit', '[script_config]\nspend_limit = 2.5', { script: { spendLimit: 2500 } }]
  ])('parses the setting %s from the TOML text %s', (_rule, text, change) =>
    expect(configOf(text)).toEqual({ ...DEFAULT_CONFIG, ...change })
  )

  it.each(MEME_STRATEGIES)('parses the meme strategy %s in any letter case', name => {
    expect(configOf(`[meme_config]\ncreation_strategy = "${name.toUpperCase()}"`).meme.creationStrategy).toBe(name)
  })
  it.each(RELATIONSHIP_STRATEGIES)('parses the relationship strategy named %s', name => {
    expect(configOf(`[social_config]\nrelationship_strategy = "${name}"`).social.relationshipStrategy).toBe(name)
  })
  it.each(PERSONALITY_TYPES)('parses the built-in personality named %s', name =>
    expect(configOf(`personality = "${name}"`).personality).toEqual(personalityOf(name))
  )

  it('parses a custom personality, and uses 0.5 for its threshold and traits when the file omits them', () => {
    const text =
      '[personality]\ntechnical = 0.25\nsocial = 0.25\nmeme = 0.25\nextra = 0.25\nextra_side = "fees"\nchaos = 0.1'
    expect(configOf(text).personality).toEqual({
      type: 'custom',
      weights: { technical: 250, social: 250, meme: 250, extra: 250 },
      extra: 'fees',
      threshold: 500,
      chaos: 100,
      traits: { chaos: 500, meme: 500, alliance: 500, drama: 500, reason: 500 }
    })
  })

  it.each([
    ['a name that is too long', `name = "${'x'.repeat(65)}"`, 'name', 1],
    ['an invisible name', 'name = "\\u200b"', 'name', 1],
    ['a negative block interval', 'block_interval = -1', 'block_interval', 1],
    ['a block interval above one hour', 'block_interval = 3600.001', 'block_interval', 1],
    ['a block interval with four decimal places', 'block_interval = 0.0001', 'block_interval', 1],
    ['a block interval that is not a number', '# pace\nblock_interval = nan', 'block_interval', 2],
    ['a block size above the chain limit', 'max_block_size = 262145', 'max_block_size', 1],
    ['a block size below the minimum', 'max_block_size = 1023', 'max_block_size', 1],
    ['a transaction limit of zero', 'max_transactions = 0', 'max_transactions', 1],
    ['a transaction limit above the chain limit', 'max_transactions = 513', 'max_transactions', 1],
    ['a fractional transaction limit', 'max_transactions = 1.5', 'max_transactions', 1],
    ['a quality threshold above 1', '[meme_config]\n\nquality_threshold = 1.001', 'meme_config.quality_threshold', 3],
    ['an unknown meme strategy', '[meme_config]\ncreation_strategy = "viral"', 'meme_config.creation_strategy', 2],
    [
      'an unknown target personality',
      '[meme_config]\ntarget_personalities = ["Memetic", "Grumpy"]',
      'meme_config.target_personalities',
      2
    ],
    [
      'a numeric relationship strategy',
      '[social_config]\nrelationship_strategy = 1',
      'social_config.relationship_strategy',
      2
    ],
    ['an unknown personality', 'personality = "grumpy"', 'personality', 1],
    ['weights that do not add up to 1', 'name = "x"\n[personality]\ntechnical = 0.5', 'personality', 2],
    ['an unknown personality key', '[personality]\ntechnical = 1\ncharm = 1', 'personality', 1],
    ['an unknown trait', '[personality]\ntechnical = 1\n[personality.traits]\nchoas = 0.9', 'personality', 1],
    ['traits that are not a table', '[personality]\ntechnical = 1\ntraits = "chaos"', 'personality', 1],
    ['a key pair', 'keypair = "00"', 'keypair', 1],
    ['an API endpoint', 'api_endpoint = "http://localhost:3000"', 'api_endpoint', 1],
    ['a date used as a name', 'name = 2024-01-01', 'name', 1],
    ['invalid TOML syntax', 'name = "Moth"\nmax = = 3', '', 2],
    ['a table in place of a value', '[max_transactions]\nx = 1', 'max_transactions.x', 2]
  ])('rejects a file that contains %s, and reports the offending key and line', (_what, text, key, line) => {
    const { config, problems } = parseConfig(text)
    expect(config).toBeNull()
    expect(problems[0]).toMatchObject({ severity: 'error', key, line })
    expect(problems[0]!.message).not.toBe('')
  })

  it('rejects a misspelt key and suggests the correct one', () => {
    const { config, problems } = parseConfig('\nmax_transaction = 3')
    expect(config).toBeNull()
    expect(problems).toEqual([
      { severity: 'error', key: 'max_transaction', line: 2, message: expect.stringContaining('max_transactions') }
    ])
  })

  it('warns about a malformed peer address and keeps the valid ones', () => {
    const { config, problems } = parseConfig('peers = ["host:1", "/ip4/1.2.3.4/tcp/1/ws"]')
    expect(config?.peers).toEqual(['/ip4/1.2.3.4/tcp/1/ws'])
    expect(problems).toEqual([
      { severity: 'warning', key: 'peers', line: 1, message: expect.stringContaining('host:1') }
    ])
  })

  it('reports all problems together, up to a limit of 20', () => {
    expect(parseConfig('max_transactions = 0\nblock_interval = -1').problems.map(({ key }) => key)).toEqual([
      'block_interval',
      'max_transactions'
    ])
    expect(parseConfig(Array.from({ length: 100 }, (_, i) => `k${i} = 1`).join('\n')).problems).toHaveLength(20)
    expect(parseConfig('#'.repeat(MAX_TOML_LENGTH + 1)).problems).toHaveLength(1)
  })
})

it('parses the number 1.000 as one, and warns that the point is not a thousands separator', () => {
  const { config, problems } = parseConfig('max_transactions = 5.0\n[script_config]\nspend_limit = 1.000 # for now\n')
  expect(config?.script.spendLimit).toBe(1000)
  expect(problems).toMatchObject([
    { severity: 'warning', line: 3, message: '“1.000” is read as 1. If you mean thousands, write 1000.' }
  ])
  for (const unambiguous of ['0.500', '1.5', '1.234', '1000'])
    expect(parseConfig(`block_interval = ${unambiguous}`).problems).toEqual([])
})

describe('key aliases', () => {
  it.each([
    '[meme_config]\ntarget_personalities = ["Memetic"]',
    '[social_config]\ntarget_personalities = ["memetic"]',
    '[meme]\ntargets = ["Memetic"]',
    '[meme_config]\ntarget_personalities = ["Memetic"]\n[social_config]\ntarget_personalities = ["Memetic"]'
  ])('reads the list of target personalities from the TOML text %j', text =>
    expect(configOf(text).meme.targetPersonalities).toEqual(['memetic'])
  )

  it('reports an error on the later line when two aliases of one key have conflicting values', () => {
    const { config, problems } = parseConfig(
      '[meme_config]\ntarget_personalities = ["Memetic"]\n[social_config]\ntarget_personalities = []'
    )
    expect(config).toBeNull()
    expect(problems).toMatchObject([{ key: 'social_config.target_personalities', line: 4 }])
  })

  it('writes a key under its canonical name even if it was read through an alias', () => {
    const config = configOf('[social_config]\ntarget_personalities = ["Lawful"]\n[social]\nrelationship = "Rival"')
    const text = formatConfig(config)
    expect(findKeyLine(text, 'meme_config.target_personalities')).toBeGreaterThan(findKeyLine(text, 'meme_config')!)
    expect(text).not.toContain('[social]')
    expect(configOf(text)).toEqual(config)
  })
})

const permille = fc.integer({ min: 0, max: 1000 })
const weights = fc.tuple(permille, permille, permille).map(cuts => {
  const [a, b, c] = cuts.sort((x, y) => x - y)
  return { technical: a, social: b - a, meme: c - b, extra: 1000 - c }
})
const customPersonality = fc.record({
  type: fc.constant('custom' as const),
  weights,
  extra: fc.constantFrom('none' as const, 'fees' as const, 'drama' as const),
  threshold: permille,
  chaos: permille,
  traits: fc.record({ chaos: permille, meme: permille, alliance: permille, drama: permille, reason: permille })
})
const configs = fc.record({
  name: fc.option(fc.constantFrom('Moth', 'Fern "7"', 'Ö\\n')),
  peers: fc.uniqueArray(fc.constantFrom('/ip4/1.2.3.4/tcp/1/ws', '/dns4/a.b/tcp/2/wss'), { maxLength: 2 }),
  personality: fc.option(fc.oneof(fc.constantFrom(...PERSONALITIES), customPersonality)),
  blockIntervalMs: fc.integer({ min: 0, max: 3_600_000 }),
  maxBlockSize: fc.integer({ min: 1024, max: 262_144 }),
  maxTransactions: fc.integer({ min: 1, max: 512 }),
  meme: fc.record({
    enabled: fc.boolean(),
    qualityThreshold: permille,
    creationStrategy: fc.constantFrom(...MEME_STRATEGIES),
    targetPersonalities: fc.uniqueArray(fc.constantFrom(...PERSONALITY_TYPES))
  }),
  social: fc.record({
    allianceFormation: fc.boolean(),
    influenceThreshold: permille,
    relationshipStrategy: fc.constantFrom(...RELATIONSHIP_STRATEGIES)
  }),
  script: fc.record({ spendLimit: fc.integer({ min: 0, max: 1_000_000_000 }) })
})

describe('formatConfig and parseConfig properties', () => {
  it('round-trips every configuration without losing precision', async () => {
    await fc.assert(
      fc.property(configs, config => {
        expect(configOf(formatConfig(config))).toEqual(config)
      })
    )
  })

  it('returns a configuration or an error for any text, without throwing', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.string({ unit: fc.constantFrom('[', ']', '=', '\n', '"', 'a', '1', '.', '{', '}', '#') })
        ),
        text => {
          const { config, problems } = parseConfig(text)
          expect(config !== null || problems.some(({ severity }) => severity === 'error')).toBe(true)
        }
      )
    )
  })
})

describe('changeValue', () => {
  const TEXT =
    '# mine\nmax_transactions = 9 # few\n\n[meme_config]\n# on\nenabled = true\n\n[social_config]\nalliance_formation = true\n'

  it('changes one value and preserves comments and order', () => {
    const changed = changeValue(TEXT, configOf(TEXT), keyOf('max_transactions'), 12)
    expect(changed).toBe(TEXT.replace('= 9', '= 12'))
  })

  it('edits a line in place even if the new value has trailing whitespace or is invalid', () => {
    for (const [path, value, expectedLine] of [
      ['name', 'Ada ', 'name = "Ada "'],
      ['peers', ['host:1'], 'peers = [ "host:1" ]'],
      ['block_interval', -1000, 'block_interval = -1']
    ] as const)
      expect(changeValue(TEXT, configOf(TEXT), keyOf(path), value)).toBe(
        TEXT.replace('# few\n', `# few\n${expectedLine}\n`)
      )
  })

  it('leaves an invalid file unchanged unless the new value fixes it', () => {
    const broken = TEXT.replace('enabled = true', 'enabled = True')
    expect(changeValue(broken, configOf(TEXT), keyOf('max_transactions'), 12)).toBe(broken)
    expect(changeValue(TEXT.replace('= 9', '= 0'), configOf(TEXT), keyOf('max_transactions'), 12)).toBe(
      TEXT.replace('= 9', '= 12')
    )
  })

  it('appends a new key to its TOML table, and appends a new table to the end of the file', () => {
    const inserted = changeValue(TEXT, configOf(TEXT), keyOf('meme_config.quality_threshold'), 250)
    expect(inserted).toBe(TEXT.replace('enabled = true\n', 'enabled = true\nquality_threshold = 0.25\n'))
    expect(changeValue(TEXT, configOf(TEXT), keyOf('script_config.spend_limit'), 1000)).toBe(
      `${TEXT}\n[script_config]\nspend_limit = 1\n`
    )
    expect(changeValue('', DEFAULT_CONFIG, keyOf('name'), 'Moth')).toContain('name = "Moth"')
  })

  it('removes a key when its value is set to null', () => {
    const text = 'name = "Moth"\nmax_transactions = 9\n'
    expect(changeValue(text, configOf(text), keyOf('name'), null)).toBe('max_transactions = 9\n')
  })

  it('can change any key, and the resulting file parses to the updated configuration', async () => {
    await fc.assert(
      fc.property(configs, configs, fc.constantFrom(...CONFIG_KEYS), (before, after, key) => {
        const text = changeValue(formatConfig(before), before, key, key.get(after))
        expect(configOf(text)).toEqual(key.set(before, key.get(after) as never))
      })
    )
  })

  it('reformats the file when its layout cannot be edited safely in place', () => {
    const text = 'peers = [\n  "/ip4/1.2.3.4/tcp/1/ws",\n]\nmeme_config = { enabled = false }\n'
    const changed = changeValue(text, configOf(text), keyOf('meme_config.enabled'), true)
    expect(configOf(changed)).toEqual({ ...configOf(text), meme: { ...DEFAULT_CONFIG.meme, enabled: true } })
    expect(configOf(changeValue(text, configOf(text), keyOf('peers'), [])).peers).toEqual([])
  })
})

it.each([
  ['[meme_config]\nenabled = true\nname = "Robo"', 3, /^“name” belongs above the first table/],
  ['[personality]\ntechnical = 1\nmax_transactions = 5', 1, /^“max_transactions” belongs above the first table/],
  ['spend_limit = 5', 1, /^“spend_limit” belongs under \[script_config\]/],
  ['[social_config]\nenabled = true', 2, /^“enabled” belongs under \[meme_config\]/],
  ['[meme_config]\nnmae = "Robo"', 2, /Did you mean “name”, above the first table\?$/]
])('says where the misplaced key in %j belongs', (text, line, message) => {
  expect(parseConfig(text).problems).toMatchObject([{ line, message: expect.stringMatching(message) }])
})

it('accepts a name with a joined emoji', () => {
  expect(parseConfig('name = "Ida 👩‍🚀"')).toMatchObject({ config: { name: 'Ida 👩‍🚀' }, problems: [] })
})
