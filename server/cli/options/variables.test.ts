import { mkdirSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scratchFolder } from '../../testing/released.ts'
import { TESTNET_FLAGS } from '../testnet/testnetCommand.ts'
import { readAgentOptions } from '../agent/agentCommand.ts'
import type { Environment, FlagTable } from './flags.ts'
import { ignoredVariableWarnings } from './ignoredVariables.ts'
import { readOptions } from './options.ts'
import { SERVER_FLAGS } from './serverFlags.ts'

let warnings: string[] = []
beforeEach(() => {
  warnings = []
  vi.spyOn(console, 'error').mockImplementation((text: string) => warnings.push(text))
})
afterEach(() => vi.restoreAllMocks())

/** A valid value, other than the default, for each variable that has a flag. */
const VALUES: Record<string, string> = {
  PORT: '9000',
  HOST: '127.0.0.2',
  QUORUMBLE_PUBLIC_URL: 'https://school.example/class/',
  QUORUMBLE_VISITOR_ROOMS: '1',
  QUORUMBLE_SLEEP_AFTER: '60',
  QUORUMBLE_ROOM_DISK: '20000',
  QUORUMBLE_ALLOW_HOST: 'a.example,b.example',
  QUORUMBLE_ICE_SERVER: 'stun:turn.example:3478',
  QUORUMBLE_DATA: '~/my room',
  QUORUMBLE_APP: 'a.html,b.html',
  QUORUMBLE_NEW_NETWORK: '1',
  QUORUMBLE_PRACTICE_NODES: 'no',
  QUORUMBLE_JOIN: 'http://127.0.0.1:9000',
  QUORUMBLE_BLOCK_INTERVAL: '500',
  QUORUMBLE_FAMILY: 'vision,backups=3',
  QUORUMBLE_MEMBERSHIP: 'stake',
  QUORUMBLE_AUTHORITY: 'ab'.repeat(32),
  QUORUMBLE_COMMITTEE: '16',
  QUORUMBLE_CONFLICTS: 'influence',
  QUORUMBLE_LEAK: '40',
  QUORUMBLE_RECOVERY: 'none',
  QUORUMBLE_ANCHOR_AFTER: '120',
  QUORUMBLE_PLOT: '2',
  QUORUMBLE_ROLE: 'full',
  QUORUMBLE_LOG: 'warn',
  QUORUMBLE_RECORD: 'inputs.log'
}

describe('a value from a settings file', () => {
  const variables = Object.values(SERVER_FLAGS as FlagTable).flatMap(({ env }) => env ?? [])

  it.each(variables)('is read without its quotes and line ending in %s', name => {
    const value = VALUES[name]!
    const plain = readOptions([], { [name]: value })
    expect(plain).not.toEqual(readOptions([], {}))
    for (const text of [`"${value}"`, `'${value}'`, `"${value}"\r`, `${value} \r`])
      expect(readOptions([], { [name]: text })).toEqual(plain)
    expect(readOptions([], { [name]: '""' })).toMatchObject({ dataDirectory: './data', port: 8080 })
    expect(warnings).toEqual([])
  })

  it('is read without its quotes by an agent', async () => {
    const env = { QUORUMBLE_DATA: '"~/ada"', QUORUMBLE_JOIN: '"http://127.0.0.1:9000"\r', QUORUMBLE_LOG: "'warn'" }
    expect(await readAgentOptions([], env, null)).toMatchObject({
      dataDirectory: join(homedir(), 'ada'),
      join: 'http://127.0.0.1:9000',
      log: 'warn'
    })
  })

  it('names the file of a secret without its quotes', () => {
    const file = join(scratchFolder(), 'secret')
    writeFileSync(file, '"quoted on purpose"\n')
    const env = { QUORUMBLE_PASSPHRASE_FILE: `"${file}"`, QUORUMBLE_TURN_SECRET_FILE: `"${file}"\r` }
    expect(readOptions(['--ice-server', 'turn:turn.example'], env)).toMatchObject({
      passphrase: '"quoted on purpose"',
      iceServers: [{ secret: '"quoted on purpose"' }]
    })
    expect(warnings).toEqual([])
  })

  it.each(['"/data', '"/data" # the volume'])('is refused if it is the path %s', QUORUMBLE_DATA =>
    expect(() => readOptions([], { QUORUMBLE_DATA })).toThrow('quotes do not enclose the whole path')
  )

  it('still names a folder that was created with the quotes in its name', () => {
    const before = process.cwd()
    const folder = scratchFolder()
    onTestFinished(() => process.chdir(before))
    process.chdir(folder)
    mkdirSync("'/volume'", { recursive: true })
    expect(readOptions([], { QUORUMBLE_DATA: "'/volume'" })!.dataDirectory).toBe("'/volume'")
    expect(warnings).toEqual([expect.stringContaining(`${join(process.cwd(), "'", "volume'")} exists`)])
  })

  it.each([
    ['QUORUMBLE_PASSPHRASE', '"open sesame"', 'quotes'],
    ['QUORUMBLE_PASSPHRASE', 'open sesame\r', 'carriage return'],
    ['QUORUMBLE_TURN_SECRET', '"open sesame"', 'quotes']
  ])('stays as it is in %s=%j, with a warning that does not reveal it', (name, secret, cause) => {
    const isTurn = name === 'QUORUMBLE_TURN_SECRET'
    const options = readOptions(isTurn ? ['--ice-server', 'turn:turn.example'] : [], { [name]: secret })
    expect(options).toMatchObject(isTurn ? { iceServers: [{ secret }] } : { passphrase: secret })
    expect(warnings).toEqual([expect.stringMatching(new RegExp(`${name} .*${cause}`))])
    expect(warnings[0]).not.toContain('sesame')
  })
})

describe('a variable that is not read', () => {
  const ofServer = (env: Environment) => ignoredVariableWarnings({ name: null, flags: SERVER_FLAGS, args: [] }, env)
  const ofTestnet = (env: Environment, ...args: string[]) =>
    ignoredVariableWarnings({ name: 'testnet', flags: TESTNET_FLAGS, args }, env)

  it.each([
    ['QUORUMBLE_PASPHRASE', 'Did you mean QUORUMBLE_PASSPHRASE?'],
    ['QUORUMBLE_DATA_DIR', 'Did you mean QUORUMBLE_DATA?'],
    ['QUORUMBEL_DATA', 'Did you mean QUORUMBLE_DATA?'],
    ['quorumble_family', 'Did you mean QUORUMBLE_FAMILY?'],
    ['QUORUMBLE_PORT', 'Did you mean PORT?'],
    ['QUORUMBLE_INVITE', 'Give --invite instead.'],
    ['QUORUMBLE_COLOUR', '--help lists them.']
  ])('is reported if it is called %s', (name, hint) =>
    expect(ofServer({ [name]: 'x' })).toEqual([`${name} is not a variable that Quorumble reads. ${hint}`])
  )

  it('is not reported if it belongs to another program, or is empty', () => {
    const kubernetes = { QUORUMBLE_PORT: 'tcp://10.0.0.1:80', QUORUMBLE_SERVICE_HOST: '10.0.0.1' }
    expect(ofServer({ ...VALUES, ...kubernetes, QUORUM_SIZE: '3', PATH: '/bin', QUORUMBLE_OLD: '' })).toEqual([])
  })

  it('is reported by a testnet in the container image, unless its flag is given', () => {
    const image = { HOST: '0.0.0.0', PORT: '8080', QUORUMBLE_DATA: '/data' }
    expect(ofTestnet(image)).toEqual([
      expect.stringMatching(/ignores HOST and listens on 127.0.0.1 only.* --host 0.0.0.0/),
      'quorumble testnet ignores PORT. Give --port instead.',
      'quorumble testnet ignores QUORUMBLE_DATA. Give --data instead.'
    ])
    expect(ofTestnet(image, '--host', '0.0.0.0', '--port=8080', '--data', '/data')).toEqual([])
  })

  it('is reported by an agent, which has no use for HOST and PORT', async () => {
    await readAgentOptions([], { HOST: '0.0.0.0', PORT: '8080', QUORUMBLE_PASSPHRASE: 'open sesame' }, '/home/ada')
    expect(warnings).toEqual(['Warning: quorumble agent ignores QUORUMBLE_PASSPHRASE, and does not encrypt its keys.'])
  })
})
