import { execFile } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { createVitest, parseCLI } from 'vitest/node'
import { root, toolCommand } from '../build/runCommand.ts'
import { COSTLY_TESTS } from './costlyTests.ts'
import { projectFiles } from './projectFiles.ts'
import { FULL_PLAN, parseShard, QUICK_PLAN, shardPlan, skippedFiles, THOROUGH_PLAN, UNIT_FILTERS } from './testPlan.ts'
import { sampleOf } from './tier.ts'

const shardsOf = (count: number) => Array.from({ length: count }, (_, i) => shardPlan({ index: i + 1, count }))

const findFiles = (suffix: string) =>
  ['src', 'server', 'workers', 'scripts', 'bench', 'e2e']
    .flatMap(folder =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(path => join(root, folder, path))
    )
    .filter(path => path.endsWith(suffix))
    // Vitest reports paths with forward slashes on Windows too.
    .map(path => path.replaceAll(sep, '/'))

afterEach(() => vi.unstubAllEnvs())

describe('the test shards together', () => {
  it.each([1, 6, 8, 50])('run every simulation exactly once when there are %i shards', count => {
    const names = shardsOf(count).flatMap(plan => plan.simulations.map(({ name }) => name))
    expect(names.toSorted()).toEqual(FULL_PLAN.simulations.map(({ name }) => name).toSorted())
    expect(new Set(names).size).toBe(names.length)
  })

  it.each([1, 8])(
    'run the model checker exactly once when there are %i shards, while npm test never runs it',
    count => {
      expect(shardsOf(count).filter(plan => plan.model)).toHaveLength(1)
      expect([FULL_PLAN.model, QUICK_PLAN.model]).toEqual([true, false])
    }
  )

  it.each([
    ['unit', 'vitest.config.ts', '.test.ts'],
    ['e2e', 'e2e/vitest.config.ts', '.spec.ts']
  ] as const)('run every %s test file exactly once, with all of its tests', async (kind, config, suffix) => {
    vi.stubEnv('QUORUMBLE_TESTS', 'all')
    const vitest = await createVitest('test', { root, config: join(root, config), watch: false })
    try {
      const specifications = await vitest.globTestSpecifications()
      const files: string[] = []
      for (const plan of shardsOf(8)) {
        const { filter, options } = parseCLI(['vitest', 'run', ...plan[kind]])
        expect([plan.tier, filter, options.tagsFilter, options.testNamePattern]).toEqual([
          'all',
          [],
          undefined,
          undefined
        ])
        vitest.config.shard = parseShard(options.shard!)
        const shard = await new vitest.config.sequence.sequencer(vitest).shard(specifications)
        files.push(...shard.map(({ moduleId }) => moduleId))
      }
      expect(files.toSorted()).toEqual(findFiles(suffix).toSorted())
    } finally {
      await vitest.close()
    }
  })
})

it('npm run test:all runs every unit test file in exactly one of its stages', { tags: 'slow' }, async () => {
  const filesOf = async (filters: string[]) => {
    const args = [...toolCommand('vitest').slice(1), 'list', ...filters, '--filesOnly', '--json']
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root })
    return (JSON.parse(stdout) as { file: string }[]).map(({ file }) => file)
  }
  const files = (await Promise.all(Object.values(UNIT_FILTERS).map(filesOf))).flat()
  expect(files.toSorted()).toEqual(findFiles('.test.ts').toSorted())
})

it('npm test leaves out only the files that have no quick test', () => {
  vi.stubEnv('QUORUMBLE_TESTS', 'quick')
  expect(skippedFiles('unit')).toContain('server/flood.test.ts')
  expect(skippedFiles('unit'), 'only some of its tests are slow').not.toContain('server/http/httpApi.test.ts')
  expect(skippedFiles('e2e')).toContain('e2e/families.spec.ts')
  expect(skippedFiles('e2e')).not.toContain('e2e/mainJob.spec.ts')
})

it('npm test keeps a quick test beside each costly file that it leaves out', () => {
  vi.stubEnv('QUORUMBLE_TESTS', 'quick')
  const leftOut = new Set([...COSTLY_TESTS, ...skippedFiles('unit')])
  const tests = projectFiles(root).filter(path => path.endsWith('.test.ts'))
  const coveredFolders = new Set(tests.filter(path => !leftOut.has(path)).map(path => dirname(path)))
  expect(COSTLY_TESTS.filter(path => !tests.includes(path) || !coveredFolders.has(dirname(path)))).toEqual([])
})

it('npm test -- --thorough simulates every consensus family', () => {
  const families = readdirSync(join(root, 'src/core/families'), { recursive: true, encoding: 'utf8' }).flatMap(
    path => /^(\w+)[/\\]README\.md$/.exec(path)?.[1] ?? []
  )
  const simulated = THOROUGH_PLAN.simulations.flatMap(({ options }) => /--family (\w+)/.exec(options)?.[1] ?? [])
  expect(simulated.toSorted()).toEqual(families.toSorted())
})

it.each(['', '3', '0/8', '9/8', '1/0', '-1/8', '1.5/8', '3/8/2', 'a/b'])(
  'rejects the invalid --shard value "%s"',
  text => {
    expect(() => parseShard(text)).toThrow(/--shard must be INDEX\/COUNT/)
  }
)

describe('sampleOf', () => {
  it.each([
    ['quick', [1, 2]],
    ['all', [1, 2, 3]],
    [undefined, [1, 2, 3]]
  ])('with QUORUMBLE_TESTS set to %s, selects the test cases %j out of three', (tier, expected) => {
    vi.stubEnv('QUORUMBLE_TESTS', tier)
    expect(sampleOf([1, 2, 3], 2)).toEqual(expected)
  })
})
