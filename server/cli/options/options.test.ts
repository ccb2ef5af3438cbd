import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createGenesis, minLeakHeights } from '#core/chain/genesis'
import { MAX_LEAK_HEIGHTS } from '#core/limits'
import { LEAK_HEIGHTS } from './optionValues.ts'
import { readOptions } from './options.ts'
import { HELP } from './serverFlags.ts'
import { StartError } from '../../startError.ts'

describe('readOptions', () => {
  it('has working defaults for all options', () => {
    expect(readOptions([], {})).toEqual({
      host: '127.0.0.1',
      port: 8080,
      visitorsMakeRooms: false,
      sleepAfterMs: 600_000,
      allowedHosts: [],
      iceServers: [],
      dataDirectory: './data',
      newNetwork: false,
      reopen: null,
      hasBots: true,
      blockIntervalMs: null,
      family: null,
      membership: null,
      join: null,
      authority: null,
      leakAfter: null,
      committeeSize: null,
      plotBytes: null,
      role: 'archive',
      forcesRestart: false,
      invited: [],
      record: null,
      replay: null,
      transfer: null,
      passphrase: null,
      openKey: false
    })
  })

  it('parses the names given with --allow-host, and rejects anything but a host name', () => {
    expect(readOptions(['--allow-host', 'Class.example, bücher.example'], {})).toMatchObject({
      allowedHosts: ['class.example', 'xn--bcher-kva.example']
    })
    expect(readOptions([], { QUORUMBLE_ALLOW_HOST: 'a.example' })).toMatchObject({ allowedHosts: ['a.example'] })
    for (const wrong of ['http://a.example', 'a.example:8080', '*.example', 'a.example,'])
      expect(() => readOptions(['--allow-host', wrong], {})).toThrow('is not a host name')
  })

  it('parses the recovery option --anchor-after', () => {
    expect(readOptions(['--anchor-after', '30'], {})).toMatchObject({ anchorAfterMs: 30_000 })
    expect(readOptions([], { QUORUMBLE_ANCHOR_AFTER: 'off' })).toMatchObject({ anchorAfterMs: null })
  })

  it('lists each flag in the help with its environment variable', () => {
    expect(HELP).toMatch(/^ {2}--port <number> +PORT +TCP port/m)
    expect(HELP).toMatch(/^ {2}--new-network +QUORUMBLE_NEW_NETWORK=1 /m)
    expect(HELP).toMatch(/^ {2}--no-practice-nodes +QUORUMBLE_PRACTICE_NODES=0 /m)
  })

  it('parses the disk space given with --plot, and rejects invalid sizes', () => {
    expect(readOptions(['--plot', '64'], {})).toMatchObject({ plotBytes: 1 << 26 })
    expect(readOptions([], { QUORUMBLE_PLOT: '1' })).toMatchObject({ plotBytes: 1 << 20 })
    expect(readOptions(['--plot', '512'], {})).toMatchObject({ plotBytes: 1 << 29 })
    expect(readOptions(['--plot', '7680'], {})).toMatchObject({ plotBytes: 15 * 2 ** 29 })
    for (const wrong of ['0', '7681', '1.5', '64 MB', '-1'])
      expect(() => readOptions([`--plot=${wrong}`], {})).toThrow('whole number of MiB from 1 to 7680')
  })

  it('accepts the common spellings of true and false in an environment variable, and rejects others', () => {
    for (const yes of ['1', 'true', 'TRUE', ' yes ', 'on'])
      expect(readOptions([], { QUORUMBLE_NEW_NETWORK: yes })).toMatchObject({ newNetwork: true })
    for (const no of ['0', 'false', 'no', 'Off', ''])
      expect(readOptions([], { QUORUMBLE_NEW_NETWORK: no, QUORUMBLE_PRACTICE_NODES: no })).toMatchObject({
        newNetwork: false,
        hasBots: no === ''
      })
    expect(readOptions(['--no-practice-nodes'], {})).toMatchObject({ hasBots: false })
    expect(() => readOptions([], { QUORUMBLE_NEW_NETWORK: 'please' })).toThrow(
      'QUORUMBLE_NEW_NETWORK is "please". Set it to 1 for yes or 0 for no.'
    )
  })

  it('trims the trailing space that Windows adds to environment variables, except in the passphrase', () => {
    expect(
      readOptions([], { PORT: '9000 ', HOST: '0.0.0.0 ', QUORUMBLE_FAMILY: 'vision ', QUORUMBLE_DATA: 'there ' })
    ).toMatchObject({
      port: 9000,
      host: '0.0.0.0',
      family: { name: 'vision' },
      dataDirectory: 'there'
    })
    expect(readOptions([], { QUORUMBLE_PASSPHRASE: 'open sesame ' })).toMatchObject({ passphrase: 'open sesame ' })
  })

  it('detects a flag that npm consumed instead of passing it on, and shows the correct command', () => {
    const start = { npm_lifecycle_event: 'start' }
    expect(() => readOptions([], { ...start, npm_config_new_network: 'true' })).toThrow('npm start -- --new-network')
    expect(() => readOptions(['9000'], { ...start, npm_config_port: 'true' })).toThrow('npm start -- … --port')
    expect(() => readOptions([], { ...start, npm_config_re_anchor: 'true', PSModulePath: 'C:' })).toThrow(
      'npm.cmd start -- --re-anchor'
    )
    expect(readOptions(['--new-network'], start)).toMatchObject({ newNetwork: true })
    // npm settings are ignored unless the server was run by `npm start`.
    expect(readOptions([], { npm_config_port: '1' })).toMatchObject({ port: 8080 })
  })

  it('reads environment variables, and gives flags precedence', () => {
    const env = {
      PORT: '9000',
      HOST: '0.0.0.0',
      QUORUMBLE_DATA: '/tmp/x',
      QUORUMBLE_NEW_NETWORK: '1',
      QUORUMBLE_BLOCK_INTERVAL: '500'
    }
    expect(readOptions([], env)).toEqual({
      visitorsMakeRooms: false,
      sleepAfterMs: 600_000,
      allowedHosts: [],
      iceServers: [],
      reopen: null,
      hasBots: true,
      host: '0.0.0.0',
      port: 9000,
      dataDirectory: '/tmp/x',
      newNetwork: true,
      blockIntervalMs: 500,
      family: null,
      membership: null,
      join: null,
      authority: null,
      leakAfter: null,
      committeeSize: null,
      plotBytes: null,
      role: 'archive',
      forcesRestart: false,
      invited: [],
      record: null,
      replay: null,
      transfer: null,
      passphrase: null,
      openKey: false
    })
    expect(readOptions(['--port', '9001', '--host=::1', '--data', 'd', '--block-interval', '1000'], env)).toMatchObject(
      {
        port: 9001,
        host: '::1',
        dataDirectory: 'd',
        blockIntervalMs: 1000,
        family: null,
        membership: null,
        join: null,
        authority: null,
        leakAfter: null,
        committeeSize: null,
        role: 'archive',
        forcesRestart: false,
        invited: [],
        record: null,
        replay: null,
        transfer: null,
        passphrase: null,
        openKey: false
      }
    )
  })

  it('R12: accepts an inactivity leak delay (--leak) only within the range that the default genesis allows, and the help warns that it can fork the chain', () => {
    expect(readOptions(['--leak', '40'], {})).toMatchObject({ leakAfter: 40, authority: null })
    expect(readOptions([], { QUORUMBLE_LEAK: '56' })).toMatchObject({ leakAfter: 56 })
    const genesis = createGenesis({ name: 'x', time: 1, salt: new Uint8Array(32), founders: [] })
    expect(LEAK_HEIGHTS).toEqual({ min: minLeakHeights(genesis), max: MAX_LEAK_HEIGHTS })
    expect(HELP.replace(/\s+/g, ' ')).toMatch(/--leak.*can fork the chain/)
  })

  it('reads the number of committee seats, and explains a value or a combination that it refuses', () => {
    expect(readOptions(['--committee', '4'], {})).toMatchObject({ committeeSize: 4 })
    expect(readOptions([], { QUORUMBLE_COMMITTEE: '128' })).toMatchObject({ committeeSize: 128 })
    for (const seats of ['3', '129', '8.5', 'all'])
      expect(() => readOptions(['--committee', seats], {})).toThrow('a whole number of seats from 4 to 128')
    expect(() => readOptions(['--committee', '8', '--leak', '40'], {})).toThrow(
      'Every member votes in a room with --leak'
    )
  })

  it('parses each guest in --invite as a public key with an optional name', () => {
    const [ada, ben] = ['AB'.repeat(32), '0c'.repeat(32)]
    expect(readOptions(['--invite', `${ada}=Ada, ${ben}`], {})?.invited).toEqual([
      { publicKey: ada.toLowerCase(), name: 'Ada' },
      { publicKey: ben, name: 'Guest-0c0c' }
    ])
  })

  it('accepts a pasted public key with spaces, quotes or a 0x prefix', () => {
    const key = '0c'.repeat(32)
    for (const copied of [` ${key}`, `0x${key}`, `"${key.toUpperCase()}"`]) {
      expect(readOptions(['--authority', copied], {})).toMatchObject({ authority: key })
      expect(readOptions(['--invite', `${copied}=Ada=Zoë`], {})).toMatchObject({
        invited: [{ publicKey: key, name: 'Ada=Zoë' }]
      })
    }
  })

  it('reads the passphrase from the first line of a file, and rejects an oversized file', () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorumble-passphrase-'))
    const file = join(folder, 'passphrase')
    const read = () => readOptions([], { QUORUMBLE_PASSPHRASE_FILE: file })?.passphrase
    writeFileSync(file, 'open sesame\r\nfor the server in room 4\n')
    expect(read()).toBe('open sesame')
    truncateSync(file, 2 ** 40)
    expect(read).toThrow('too large to be a passphrase file')
    rmSync(folder, { recursive: true })
  })

  it('returns null for --help without validating other options', () => {
    expect(readOptions(['--help'], { PORT: 'nonsense', QUORUMBLE_NEW_NETWORK: 'nonsense' })).toBeNull()
  })

  it.each([
    [[], { PORT: 'abc' }, /PORT is "abc".*not a number/],
    [[], { PORT: '80.5' }, /not a number/],
    [[], { PORT: '-1' }, /not a number/],
    [[], { PORT: '65536' }, /out of range/],
    [['--port', '0'], {}, /out of range/],
    [[], { HOST: 'http://x' }, /HOST/],
    [['--block-interval', '1'], {}, /block interval/],
    [['--role', 'king'], {}, /role "king".*archive, full/],
    [['--bloc', '1'], {}, /--bloc.*--help/],
    [['--anchor-after', 'soon'], {}, /--anchor-after is "soon".*10 to 86400, or off/],
    [['--recovery', 'forced'], {}, /Unknown recovery mode "forced".*none, proven, anchored/],
    [['--leak', '40', '--recovery', 'proven'], {}, /needs an authority/],
    [['--reopen', 'node-until-x', '--new-network'], {}, /Give only one/],
    [['--anchor-after', '9'], {}, /10 to 86400/],
    [['--leak', '23'], {}, /leak.*24 to 56/],
    [[], { QUORUMBLE_LEAK: 'soon' }, /leak is "soon"/],
    [['--leak', '40', '--authority', 'ab'.repeat(32)], {}, /through an authority or a leak/],
    [['--invite', 'ada'], {}, /"ada" is not a valid guest.*64 hex digits/],
    [['extra'], {}, /--help/]
  ] as const)(
    'gives a helpful error message for the invalid combination of arguments %j and environment variables %j',
    (args, env, message) => {
      expect(() => readOptions(args, env)).toThrow(StartError)
      expect(() => readOptions(args, env)).toThrow(message)
    }
  )

  it('parses --family into a consensus family, its variant and its parameters, and rejects malformed values', () => {
    expect(readOptions(['--family', 'vision:adaptive,backups=3, jitterMaxMs=200'], {})?.family).toEqual({
      name: 'vision',
      mode: 'adaptive',
      parameters: { backups: 3, jitterMaxMs: 200 }
    })
    expect(readOptions([], { QUORUMBLE_FAMILY: 'chaos' })?.family).toEqual({
      name: 'chaos',
      mode: null,
      parameters: {}
    })
    const [, example] = /--family\s+(vision\S+)/.exec(HELP)
    expect(readOptions(['--family', example], {})?.family?.parameters).toEqual({ backups: 3, jitterMaxMs: 200 })
    for (const text of ['vision,backups', 'vision,backups=x', 'vision:a:b', ',backups=3'])
      expect(() => readOptions(['--family', text], {})).toThrow('--family is')
  })
})
