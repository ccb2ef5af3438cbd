/** Gives each command the variables that npm sets when it takes a flag for itself. */
import { afterEach, expect, it, vi } from 'vitest'
import { readTestnetArguments } from '../testnet/testnetCommand.ts'
import { readAgentOptions } from '../agent/agentCommand.ts'
import { runCheckCommand } from '../check/checkCommand.ts'
import { readMineOptions } from '../mine/mineCommand.ts'
import { readOptions } from './options.ts'
import { readAllowedHosts, readFamily, readInvited } from './optionValues.ts'
import { readPageOptions } from '../pageCommand.ts'
import { readTryOptions } from '../agent/tryOptions.ts'

const START = { npm_lifecycle_event: 'start', npm_package_name: 'quorumble' }

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

function underNpm(variables: Record<string, string>) {
  for (const [name, value] of Object.entries({ PSModulePath: undefined, ...variables })) vi.stubEnv(name, value)
  return vi.spyOn(console, 'error').mockImplementation(() => undefined)
}

it.each([
  ['testnet', 'json', () => readTestnetArguments([])],
  ['agent', 'join', () => readAgentOptions([], process.env, '/home')],
  ['mine', 'plot', () => readMineOptions(['miner.json'])],
  ['page', 'room', () => readPageOptions(['site'])],
  ['try', 'seed-start', () => readTryOptions([])]
])('refuses %s after npm has consumed --%s', async (_, flag, read) => {
  underNpm({ ...START, [`npm_config_${flag.replace('-', '_')}`]: 'true' })
  await expect(async () => read()).rejects.toThrow(new RegExp(`^npm consumed --${flag} .* npm start -- .*--${flag}$`))
})

it('grades nothing after npm has consumed --exercise', async () => {
  const log = underNpm({ ...START, npm_config_exercise: 'leader' })
  expect(await runCheckCommand(['submissions'])).toBe(2)
  expect(log.mock.calls).toEqual([[expect.stringMatching(/^npm consumed --exercise /)]])
})

it('names a consumed flag that turns a default off', () => {
  expect(() => readOptions([], { ...START, npm_config_practice_nodes: '' })).toThrow('npm start -- --no-practice-nodes')
})

it('ignores a setting of npm that is off, and a flag that the command has received too', () => {
  const log = underNpm({ ...START, npm_config_json: '', npm_config_port: '9000' })
  expect(readTestnetArguments(['--port=9000'])).toMatchObject({ options: { port: 9000 }, json: false })
  expect(log).not.toHaveBeenCalled()
})

it.each([
  ['start', 'npm start -- --port'],
  ['chain', 'npm run chain -- --port'],
  ['npx', 'npm exec -- quorumble --port']
])('only warns under the script "%s" of another project', (event, remedy) => {
  const script = { npm_lifecycle_event: event, npm_lifecycle_script: 'quorumble testnet', npm_package_name: 'other' }
  const log = underNpm({ ...script, npm_config_port: '3000' })
  expect(readTestnetArguments([])).toMatchObject({ options: { port: 8080 } })
  expect(log.mock.calls).toEqual([[expect.stringContaining(remedy)]])
})

it('accepts the lists in which PowerShell has replaced commas with spaces', () => {
  const [ada, ben] = ['a'.repeat(64), 'b'.repeat(64)]
  expect(readAllowedHosts('a.example b.example')).toEqual(['a.example', 'b.example'])
  expect(readFamily('vision backups=3')).toEqual({ name: 'vision', mode: null, parameters: { backups: 3 } })
  for (const separator of [' ', ', '])
    expect(readInvited(`${ada}=Ada King${separator}${ben}=Ben`)).toEqual([
      { publicKey: ada, name: 'Ada King' },
      { publicKey: ben, name: 'Ben' }
    ])
})
