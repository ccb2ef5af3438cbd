/**
 * Checks what the library and the command report when the connection to a real server fails.
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readAgentOptions, runAgent } from '../cli/agent/agentCommand.ts'
import { advance, testnet, TESTNET_TEST } from '../testing/testnet.ts'
import { unreliableProxy } from '../testing/unreliableProxy.ts'
import { startNode } from './library.ts'
import type { ConnectionView, NodeOptions, Payment, RunningLightNode, RunningNode } from './library.ts'

const PATIENCE = { timeout: scaledTimeout(60_000) }
const WAIT = { timeoutMs: PATIENCE.timeout }
const ROLES = ['light', 'full'] as const

const slowRoom = (seed = 1) => testnet({ nodes: 1, blockIntervalMs: 1000, seed })
const reach = (node: RunningNode, state: ConnectionView['state']) =>
  node.until(({ connection }) => connection?.state === state)

function startBoth(url: string): Promise<RunningNode[]> {
  return Promise.all(
    ROLES.map(async role => {
      const node = await startNode({ join: url, role } as NodeOptions)
      onTestFinished(() => node.stop())
      return node
    })
  )
}

/** Reads a stream to its end, and returns what it throws. */
async function failureOf(stream: AsyncIterable<unknown>): Promise<unknown> {
  const iterator = stream[Symbol.asyncIterator]()
  try {
    while ((await iterator.next()).done !== true);
    return null
  } catch (error) {
    return error
  }
}

/** Runs the command in both roles, and returns a function that counts the printed lines with a text. */
async function runAgents(url: string): Promise<(text: string) => number> {
  const home = await mkdtemp(join(tmpdir(), 'quorumble-agents-'))
  onTestFinished(() => rm(home, { recursive: true, force: true }))
  const printed = vi.spyOn(console, 'log').mockReturnValue()
  onTestFinished(() => printed.mockRestore())
  for (const role of ROLES) {
    const agent = await runAgent((await readAgentOptions(['--role', role, '--join', url], {}, home))!)
    onTestFinished(() => agent.stop())
  }
  return text => printed.mock.calls.filter(([line]) => String(line).includes(text)).length
}

it('reports a replaced room, and ends the calls that would wait for ever', TESTNET_TEST, async () => {
  const [old, next] = [await slowRoom(1), await slowRoom(2)]
  const proxy = await unreliableProxy(old.port)
  const nodes = await startBoth(proxy.url)
  const countPrinted = await runAgents(proxy.url)
  for (const node of nodes) expect(await node.waitUntilCurrent(WAIT)).toMatchObject({ ok: true })
  const streams = nodes.map(async node => {
    const payments = node.payments()[Symbol.asyncIterator]()
    return payments.next().catch((error: unknown) => error)
  })
  const [light, full] = nodes as [unknown, RunningNode]
  streams.push(failureOf((light as RunningLightNode).finalHeads()), failureOf(full.finalBlocks()))
  proxy.target = next.port
  proxy.dropConnections()
  const replaced = { code: 'room-replaced', message: expect.stringContaining('join the new room') }
  for (const node of nodes) {
    expect(await reach(node, 'room-replaced')).toMatchObject({ isCurrent: false })
    expect(await node.waitUntilCurrent()).toMatchObject(replaced)
    expect(await node.account()).toMatchObject(replaced)
    expect(await node.submit({ kind: 'transfer', to: old.accounts[0].publicKey, amount: '1' })).toMatchObject(replaced)
  }
  expect(await Promise.all(streams)).toMatchObject([replaced, replaced, replaced, replaced])
  await expect.poll(() => countPrinted('has replaced this room'), PATIENCE).toBe(2)
})

it('refuses a stored payment or checkpoint of another room', TESTNET_TEST, async () => {
  const old = await testnet({ nodes: 1, blockIntervalMs: 200, seed: 1 })
  const [ada, ben] = old.accounts
  await old.transfer({ from: ada, to: ben, amount: 7 })
  const received = old.nodes[0]!.payments({ to: ben.publicKey, fromHeight: 1 })
  const payment = (await received[Symbol.asyncIterator]().next()).value as Payment
  const { hash } = await old.waitForHeight(1)
  await old.stop()

  const next = await testnet({ nodes: 1, blockIntervalMs: 200, seed: 2 })
  await advance(next, payment.height)
  const farAhead = 1_000_000
  for (const node of await startBoth(next.url))
    for (const after of [payment, { ...payment, height: farAhead }])
      expect(await failureOf(node.payments({ after }))).toMatchObject({ code: 'other-room' })

  for (const [height, code] of [
    [1, 'checkpoint-other-chain'],
    [farAhead, 'checkpoint-unproved']
  ] as const) {
    const node = await startNode({ join: next.url, role: 'light', checkpoint: { height, hash } })
    onTestFinished(() => node.stop())
    const failure = { code, message: expect.stringContaining('room has been replaced') }
    expect(await node.waitUntilCurrent(WAIT)).toMatchObject(failure)
    expect(await failureOf(node.finalHeads())).toMatchObject(failure)
    expect(await failureOf(node.payments())).toMatchObject(failure)
  }
})

it('reports blocked WebSockets, and connects once they pass', TESTNET_TEST, async () => {
  const proxy = await unreliableProxy((await slowRoom()).port)
  proxy.mode = 'no-websockets'
  const nodes = await startBoth(proxy.url)
  const countPrinted = await runAgents(proxy.url)
  for (const node of nodes) {
    expect((await reach(node, 'websocket-blocked')).reason).not.toContain('Invite someone')
    const waited = await node.waitUntilCurrent({ timeoutMs: 0 })
    expect(waited).toMatchObject({ code: 'timeout', message: expect.stringContaining('WebSocket') })
  }
  await expect.poll(() => countPrinted('WebSocket'), PATIENCE).toBe(2)
  proxy.mode = 'working'
  for (const node of nodes) expect(await node.waitUntilCurrent(WAIT)).toMatchObject({ ok: true })
  await expect.poll(() => countPrinted('is connected to the room'), PATIENCE).toBe(2)
})

it('tells a silent server from a stopped one, and gives no balance without it', TESTNET_TEST, async () => {
  const net = await slowRoom()
  const proxy = await unreliableProxy(net.port)
  const nodes = await startBoth(proxy.url)
  for (const node of nodes) await node.waitUntilCurrent(WAIT)
  proxy.mode = 'silent'
  for (const node of nodes) expect(await reach(node, 'server-silent')).toMatchObject({ isCurrent: false })
  await net.stop()
  proxy.mode = 'working'
  proxy.dropConnections()
  for (const node of nodes) await reach(node, 'server-unreachable')
  const message = expect.stringContaining('No server is reachable')
  expect(await Promise.all(nodes.map(node => node.account(net.accounts[0].publicKey)))).toMatchObject([
    { code: 'no-peer', message },
    { code: 'not-current', message }
  ])
})

describe('a program that has stopped its node', () => {
  /** It fails if anything keeps it alive for a third of the 30 s that a closing socket would wait. */
  const PROGRAM = `
    const { startNode } = await import(${JSON.stringify(new URL('library.ts', import.meta.url).href)})
    const node = await startNode({ join: process.argv[1], role: 'light' })
    await node.waitUntilCurrent({ timeoutMs: Infinity })
    console.log('current')
    await process.stdin.toArray()
    const calls = [node.account(), node.payments()[Symbol.asyncIterator]().next()]
    await Promise.all([node.stop(), ...calls])
    setTimeout(() => process.exit(1), 10_000).unref()`

  it.for(['a dead connection', 'a dial that hangs'])('exits despite %s', TESTNET_TEST, async situation => {
    const proxy = await unreliableProxy((await slowRoom()).port)
    const child = spawn(process.execPath, ['--input-type=module', '-e', PROGRAM, proxy.url])
    onTestFinished(() => void child.kill())
    await once(child.stdout, 'data')
    proxy.mode = 'silent'
    if (situation === 'a dial that hangs') {
      const { upgrades } = proxy
      proxy.dropConnections()
      await expect.poll(() => proxy.upgrades, PATIENCE).toBeGreaterThan(upgrades)
    }
    child.stdin.end()
    expect(await once(child, 'exit')).toEqual([0, null])
  })
})

describe('a proxy that asks for a password', TESTNET_TEST, () => {
  async function guardedRoom() {
    const proxy = await unreliableProxy(Number(new URL((await slowRoom()).url).port))
    proxy.password = 'course:tü%lip@1'
    return (credentials: string) => proxy.url.replace('//', `//${credentials}`)
  }

  it('lets nodes join that have it in their address', async () => {
    const address = await guardedRoom()
    for (const node of await startBoth(address('course:tü%lip@1@'))) await reach(node, 'connected')
  })

  it('is named as the obstacle, and the password is not', async () => {
    const address = await guardedRoom()
    const failureWith = (credentials: string) =>
      startNode({ join: address(credentials), role: 'light' }).catch((error: unknown) => error)
    const failures = [await failureWith(''), await failureWith('course:secret@'), await failureWith('course:se/cret@')]
    expect(failures.map(({ code }) => code)).toEqual(['password-needed', 'password-needed', 'bad-address'])
    expect(failures.map(({ message }) => message).join()).not.toMatch(/cret/)
  })
})
