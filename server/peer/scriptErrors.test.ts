/**
 * Tests that the author of a script sees its faults, with the real sandbox and a real room.
 * @module-tag slow
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readAgentOptions, runAgent } from '../cli/agent/agentCommand.ts'
import { readOptions } from '../cli/options/options.ts'
import { StartError } from '../startError.ts'
import { startNode } from '../library/library.ts'
import { startServer } from '../listener/server.ts'
import { openNode } from '../room/openNode.ts'

const timeout = scaledTimeout(60_000)
const printed = { log: [], error: [] }
let [folder, file, address] = ['', '', '']
let server
beforeAll(async () => {
  for (const level of ['log', 'error']) vi.spyOn(console, level).mockImplementation(text => printed[level].push(text))
  folder = await mkdtemp(join(tmpdir(), 'quorumble-script-'))
  file = join(folder, 'my.js')
  const options = readOptions(['--data', join(folder, 'server'), '--host', '127.0.0.1', '--block-interval', '500'], {})
  server = await startServer({ ...options, port: 0 }, openNode, join(folder, 'no page'))
  address = `127.0.0.1:${server.port}`
}, timeout)
afterAll(async () => {
  await server.stop()
  vi.restoreAllMocks()
  await rm(folder, { recursive: true, force: true })
})

async function runCommand(script: string): Promise<void> {
  await writeFile(file, script)
  const agent = await runAgent(await readAgentOptions([file, '--join', address], {}, folder))
  onTestFinished(() => agent.stop())
}

it.each([
  ['function decide() {\n  return { produce: ] }\n}', /my\.js, line 2: SyntaxError: /],
  ['\n\nrequire("fs")', /my\.js, line 3: ReferenceError: .*require/],
  ['function deside() {}', /my\.js: The script has no function “decide”/]
])('the command refuses to start with the script %j', { timeout }, async (script, message) => {
  const error = await runCommand(script).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(StartError)
  expect(error.message).toMatch(message)
})

it('the command prints the script’s output, and a repeated exception once with its line', { timeout }, async () => {
  await runCommand('function decide(view) {\n  console.log("turn", view.height)\n  return view.missing.x\n}')
  const linesOf = (level: string) => printed[level].filter(text => String(text).startsWith(file))
  await vi.waitFor(() => expect(linesOf('log').length).toBeGreaterThan(2), { timeout })
  expect(linesOf('log')[0]).toMatch(/my\.js, log at #(\d+): turn \1$/)
  expect(linesOf('error').filter(text => !text.endsWith('times so far)') && text.includes('TypeError'))).toEqual([
    expect.stringMatching(/my\.js, line 3, error at #\d+: TypeError: /)
  ])
})

it('startNode rejects a script that cannot be loaded', { timeout }, async () => {
  await expect(startNode({ join: address, agent: { script: '{' } })).rejects.toThrow(/^Agent script, line 1: Syntax/)
})

it.each([
  ['return { produce: "yes" }', /produce/],
  ['for (;;);', /^The script was stopped after 3 calls/]
])('startNode reports the failure of %j to the listener', { timeout }, async (body, text) => {
  const messages = []
  const agent = { script: `function decide() { ${body} }`, onMessage: message => messages.push(message) }
  const node = await startNode({ join: address, agent })
  onTestFinished(() => node.stop())
  const expected = expect.objectContaining({ kind: 'error', text: expect.stringMatching(text) })
  await vi.waitFor(() => expect(messages).toContainEqual(expected), { timeout })
})
