import { expect, it, onTestFinished, vi } from 'vitest'
import { LogBuffer } from '#node/views/logBuffer'
import { readAgentOptions } from '../cli/agent/agentCommand.ts'
import { readMineOptions } from '../cli/mine/mineCommand.ts'
import { printLog } from './nodeLog.ts'
import { printEvents } from '../cli/terminal/nodeEvents.ts'
import { readOptions } from '../cli/options/options.ts'
import { consoleReporter } from '#platform/server/output'

function capture() {
  const printed = { out: [] as string[], err: [] as string[] }
  vi.spyOn(console, 'log').mockImplementation(line => printed.out.push(line))
  vi.spyOn(console, 'error').mockImplementation(line => printed.err.push(line))
  onTestFinished(() => void vi.restoreAllMocks())
  return printed
}

it.each([
  [undefined, []],
  ['off', []],
  ['error', ['error']],
  ['warn', ['warn', 'error']],
  ['info', ['info', 'warn', 'error']]
] as const)('at level %s prints the earlier and later lines of the levels %j', (level, expected) => {
  const printed = capture()
  const log = new LogBuffer()
  const write = () => (['info', 'warn', 'error'] as const).forEach(each => log.add(0, each, 'node', each))
  write()
  printLog(log, consoleReporter, level)
  write()
  expect(printed.err.map(line => line.split(' ').at(-1))).toEqual([...expected, ...expected])
  expect(printed.out).toEqual([])
})

it('keeps a user’s text on its line, without terminal commands', () => {
  const printed = capture()
  const log = new LogBuffer()
  printLog(log, consoleReporter, 'info', 'node-2')
  log.add(1500, 'info', 'agent', '%s\nERROR\u001b[2J\u202e!')
  expect(printed.err).toEqual([String.raw`1970-01-01T00:00:01.500Z node-2 INFO  agent     %s ERROR\x1b[2J!`])
})

it.each([
  ['off', ['final', 'rejected', 'joined']],
  ['warn', ['final', 'joined']],
  ['info', ['joined']]
] as const)('at level %s prints only the events that the log has not shown', (level, expected) => {
  const printed = capture()
  const log = new LogBuffer()
  log.add(0, 'info', 'consensus', 'final')
  log.add(0, 'warn', 'consensus', 'rejected')
  printEvents([{ text: 'final' }, { text: 'rejected' }, { text: 'joined' }], log, level)
  expect(printed.out).toEqual(expected)
})

it.each([
  ['the server', async (args: string[]) => readOptions(args, {})],
  ['agent', (args: string[]) => readAgentOptions(args, {}, '/home/ada')],
  ['a light agent', (args: string[]) => readAgentOptions(['--role', 'light', ...args], {}, '/home/ada')],
  ['mine', async (args: string[]) => readMineOptions(['miner.json', ...args])]
])('%s reads --log, and lists the levels after a wrong one', async (_, read) => {
  expect((await read([]))!.log).toBeUndefined()
  expect((await read(['--log', 'warn']))!.log).toBe('warn')
  await expect(read(['--log', 'loud'])).rejects.toThrow('"loud". Choose one of: off, error, warn, info.')
})
