/**
 * Runs the light nodes of the library and the command against a real server.
 * @module-tag slow
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { readAgentOptions, runAgent } from '../cli/agent/agentCommand.ts'
import { readOptions } from '../cli/options/options.ts'
import { openNode } from '../room/openNode.ts'
import { startServer } from '../listener/server.ts'
import { newKey, startNode } from './library.ts'
import type { LightNodeOptions, RunningLightNode, RunningNode, Status } from './library.ts'

const PATIENCE = { timeout: 30_000 }

let root = ''
let url = ''
let server: Awaited<ReturnType<typeof startServer>>

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-light-'))
  const options = readOptions(['--data', join(root, 'server'), '--block-interval', '500'], {})!
  server = await startServer({ ...options, port: 0 }, openNode, join(root, 'no page'))
  url = `http://127.0.0.1:${server.port}`
})

afterAll(async () => {
  await server.stop()
  await rm(root, { recursive: true, force: true })
})

const get = async <T>(path: string): Promise<T> => (await fetch(`${url}/api/${path}`)).json() as Promise<T>
const registered = (node: RunningLightNode) => node.until(({ registration }) => registration.registeredAt !== null)

async function startLight(options: Partial<LightNodeOptions> = {}): Promise<RunningLightNode> {
  const node = await startNode({ join: url, role: 'light', ...options })
  onTestFinished(() => node.stop())
  return node
}

it('follows the server’s final blocks, and proves its balance and the outcome of a transfer', async () => {
  const node = await startLight()
  const { room, agentId } = await registered(node)
  const sent = await node.submit({ kind: 'transfer', to: room.authority!.publicKey, amount: '5' })
  if (!sent.ok) throw new Error(sent.message)
  await expect.poll(() => node.transaction(sent.value.id), PATIENCE).toMatchObject({ value: { status: 'final' } })
  expect(await node.account()).toMatchObject({ value: { agentId, status: 'left', validator: false } })
  const { balance } = await get<{ balance: string }>(`agents/${agentId}`)
  expect(await node.account(agentId)).toMatchObject({ value: { balance } })
  expect(await node.account('11'.repeat(32))).toMatchObject({ code: 'unknown-agent' })
  expect(await node.account('11'.repeat(20))).toMatchObject({ code: 'bad-agent-key' })
  expect(await node.prove('head')).toMatchObject({ ok: true })

  const heads = node.finalHeads()[Symbol.asyncIterator]()
  const { height, hash } = (await heads.next()).value as { height: number; hash: string }
  expect(await get(`blocks/${height}`)).toMatchObject({ hash, status: 'final' })
  await node.stop()
  expect(await heads.next()).toMatchObject({ done: true })
  expect(await node.account()).toMatchObject({ code: 'stopped' })
})

it('explains what needs a full node', async () => {
  const node = (await startLight()) as unknown as RunningNode
  const refusal = { code: 'light', message: expect.stringContaining("role: 'full'") }
  expect(await node.block(1)).toMatchObject(refusal)
  expect(await node.space()).toMatchObject(refusal)
  expect(await node.submit({ kind: 'heartbeat' })).toMatchObject(refusal)
  expect(() => node.finalBlocks()).toThrow('finalHeads()')
  await expect(startLight({ agent: {} } as object)).rejects.toThrow('cannot run an agent')
})

it('keeps its key and verified headers in its data folder, which another key file cannot overwrite', async () => {
  const { networkId } = await get<Status>('status')
  const [ada, ben] = await Promise.all(['Ada', 'Ben'].map(async name => (await newKey({ name, networkId })).value))
  const data = join(root, 'ada')
  const first = await startLight({ data, key: ada })
  const { publicKey } = await registered(first)
  await first.stop()
  await expect(startLight({ data, key: ben })).rejects.toThrow('holds the key of another agent, Ada')
  const again = (await startLight({ data })).status()
  expect(again).toMatchObject({ name: 'Ada', publicKey })
  expect(again.finalHeight).toBeGreaterThan(0)
})

it('uses the key of a former voter without a data folder', async () => {
  const { networkId } = await get<Status>('status')
  const file = JSON.parse((await newKey({ name: 'Cleo', networkId })).value) as { agentId: string }
  const key = JSON.stringify({ ...file, promised: { networkId, height: 3, promises: 5 } })
  expect((await startLight({ key })).status().agentId).toBe(file.agentId)
})

it('starts from the checkpoint in a link, and refuses a damaged one', async () => {
  const { networkId } = await get<Status>('status')
  await expect.poll(async () => (await get<Status>('status')).finalHeight, PATIENCE).toBeGreaterThan(1)
  const { hash } = await get<{ hash: string }>('blocks/1')
  const link = `${url}/#/room/${networkId}?checkpoint=1-`
  const node = await startLight({ join: link + hash })
  await registered(node)
  expect(await node.prove('head')).toMatchObject({ value: expect.stringContaining(hash) })
  await expect(startLight({ join: `${link}ab` })).rejects.toThrow('checkpoint is damaged')
})

it('prints what it verifies when the command runs it', async () => {
  const printed = vi.spyOn(console, 'log').mockReturnValue()
  onTestFinished(() => printed.mockRestore())
  const agent = await runAgent((await readAgentOptions(['--role', 'light', '--join', url], {}, root))!)
  onTestFinished(() => agent.stop())
  await expect.poll(() => printed.mock.calls.join('\n'), PATIENCE).toMatch(/Its proved balance is 100\./)
  expect(printed.mock.calls.join('\n')).toMatch(/as a light node[^]*is final: verified signatures hold 1 of 1/)
})
