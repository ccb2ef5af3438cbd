/** @module-tag slow */
/** Runs the commands as processes, to test `--conflicts` and `--log` as an operator sees them. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { Status } from '#shared/views/status'
import { findFreePort } from '#platform/server/freePort'
import { findRoom } from '../node/roomDiscovery.ts'
import { scratchFolder } from '../testing/released.ts'

const COMMAND = fileURLToPath(new URL('command.ts', import.meta.url))
const TEST = { timeout: scaledTimeout(240_000) }
const EVENTUALLY = { timeout: scaledTimeout(90_000), interval: 100 }

function start(...args: string[]) {
  const child = spawn(process.execPath, [COMMAND, ...args])
  const output = { out: '', err: '' }
  child.stdout.on('data', chunk => (output.out += String(chunk)))
  child.stderr.on('data', chunk => (output.err += String(chunk)))
  const ended = once(child, 'close')
  const stop = async () => {
    child.kill('SIGKILL')
    await ended
  }
  onTestFinished(stop)
  const prints = (stream: 'out' | 'err', expected: RegExp) =>
    vi.waitFor(() => expect(output[stream], output.err).toMatch(expected), EVENTUALLY)
  return { output, prints, stop }
}

async function strategyAt(url: string): Promise<string> {
  const status = (await (await fetch(`${url}/api/status`)).json()) as Status
  return status.room.terms.conflicts
}

it('a server, an agent and a miner log their turns, and the room keeps its rule for disputes', TEST, async () => {
  const folder = scratchFolder()
  const port = String(await findFreePort())
  const url = `http://127.0.0.1:${port}`
  const serve = (...args: string[]) =>
    start('--host', '127.0.0.1', '--port', port, '--data', join(folder, 'server'), ...args)
  const server = serve('--family', 'vision', '--block-interval', '500', '--conflicts', 'influence', '--log', 'info')
  await server.prints('out', /is running at/)
  expect(await strategyAt(url)).toBe('influence')

  const settings = join(folder, 'miner.json')
  const paths = { PlotDirectory: 'plots', PlotMetadataPath: 'plots.json', PrivateKeyPath: 'miner.key' }
  await writeFile(settings, JSON.stringify({ ...paths, NodeAddress: url, NetworkId: (await findRoom(url)).networkId }))
  const agent = start('agent', '--join', url, '--data', join(folder, 'agent'), '--log', 'info')
  const nodes = [server, agent, start('mine', settings, '--log', 'info')]
  for (const { prints } of nodes)
    for (const line of [
      /^\S+Z INFO +node +started at final height 0/m,
      /INFO +mining +height=\d+, lag=\d+, peers=\d+.*may use its turns/,
      /INFO +mining +(primary|backup \d+) for height \d+/,
      /INFO +consensus +.*lock #\d+ is final/
    ])
      await prints('err', line)
  expect(agent.output.out).not.toContain('is final')
  await Promise.all(nodes.map(({ stop }) => stop()))

  const again = serve('--conflicts', 'majority')
  await again.prints('out', /is running at/)
  await again.prints('err', /ignores --conflicts majority \(current: influence\)\. Add --new-network/)
  expect(await strategyAt(url)).toBe('influence')
  expect(again.output.err).not.toContain('INFO')
})

it('a testnet logs each validator beside its JSON, and refuses another rule for its stored chain', TEST, async () => {
  const args = ['testnet', '--nodes', '3', '--accounts', '0', '--port', '0', '--json', '--data', scratchFolder()]
  const net = start(...args, '--family', 'vision', '--conflicts', 'personality', '--log', 'info')
  await net.prints('out', /\n/)
  for (const node of [0, 1, 2]) await net.prints('err', new RegExp(`Z node-${node} INFO +mining +produced block \\d+`))
  expect(await strategyAt(JSON.parse(net.output.out).url)).toBe('personality')
  await net.stop()

  const refused = start(...args, '--conflicts', 'influence')
  await refused.prints('err', /created with --conflicts 'personality', not 'influence'\. Omit --conflicts/)
})
