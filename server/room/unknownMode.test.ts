/**
 * Runs this release's nodes in the room of a later one. That release is a second copy of the
 * server's modules, whose midnight family has one more mode.
 *
 * @module-tag slow
 */
import { cpSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import type { Status } from '#shared/views/status'
import { SNAPSHOT_EVERY } from '#node/storage/snapshotManager'
import { STATE_SYNC_FROM } from '#node/sync/stateSync'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { PauseReporter } from '../notices/pauseReporter.ts'
import { startNode } from '../library/library.ts'
import { startServer } from '../listener/server.ts'
import { withStore } from '../backup/withStore.ts'
import type { OpenedNode } from './roomHost.ts'
import { scratchFolder } from '../testing/released.ts'
import { openNode } from './openNode.ts'

const ASKS_FOR_UPGRADE = { code: 'newer-room', message: expect.stringContaining('Upgrade') as string }
const DIVERGED = { ok: false, code: 'diverged', message: expect.stringContaining('Upgrade Quorumble') as string }
const TIMEOUT = { timeout: scaledTimeout(120_000) }

const optionsOf = (...args: string[]) => ({ ...readOptions(args, {})!, port: 0 })
const waitUntil = (condition: () => boolean) => vi.waitUntil(condition, TIMEOUT)

let later: { startServer: typeof startServer; openNode: typeof openNode }

beforeAll(async () => {
  vi.resetModules()
  const { midnight } = await import('#core/families/midnight/rules')
  const modes = midnight.modes as string[]
  modes.push('future')
  later = { ...(await import('../listener/server.ts')), ...(await import('./openNode.ts')) }
  vi.resetModules()
}, TIMEOUT.timeout)

async function startLaterRoom(...args: string[]) {
  const data = scratchFolder()
  let opened!: OpenedNode
  const server = await later.startServer(
    optionsOf('--data', data, '--block-interval', '100', ...args),
    async (...parts) => (opened = await later.openNode(...parts))
  )
  let stopped: Promise<void> | undefined
  const stop = () => (stopped ??= server.stop())
  onTestFinished(stop)
  const status = (): Status => opened.node.status()
  async function switchMode(): Promise<void> {
    const intent = { kind: 'configure', family: 'midnight', mode: 'future', blockIntervalMs: 100 } as TransactionIntent
    expect(await opened.controls!.submit(intent)).toMatchObject({ ok: true })
    await waitUntil(() => status().mode === 'future')
  }
  await waitUntil(() => status().finalHeight > 0)
  return { url: `http://127.0.0.1:${server.port}`, data, status, switchMode, stop }
}

/** Describes the room without its mode, so that a node must find that out from the chain. */
async function withoutMode(url: string): Promise<string> {
  const bootstrap = (await (await fetch(`${url}/api/bootstrap`)).json()) as { relays: string[] }
  // A node replaces the first relay with the address that it was given.
  const answer = { ...bootstrap, mode: undefined, relays: ['/unused', ...bootstrap.relays] }
  const server = createServer((_, response) => response.end(JSON.stringify(answer)))
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

async function joinAsBoth(url: string) {
  const nodes = [await startNode({ join: url }), await startNode({ join: url, role: 'light' })] as const
  for (const node of nodes) onTestFinished(() => node.stop())
  return nodes
}

async function expectRequestForUpgrade(node: Awaited<ReturnType<typeof joinAsBoth>>[number]): Promise<void> {
  await waitUntil(() => node.status().divergence === 'rules')
  const status = node.status()
  expect(status).toMatchObject({ isCurrent: false, paused: null, reason: DIVERGED.message })
  expect(new PauseReporter({ hasJoined: false }).update(status)).toEqual([DIVERGED.message])
  expect(await node.waitUntilCurrent()).toMatchObject(DIVERGED)
  expect(await node.account()).toMatchObject(DIVERGED)
  expect(await node.submit({ kind: 'transfer', to: status.publicKey, amount: '1' })).toMatchObject(DIVERGED)
}

async function expectRefusals(url: string): Promise<void> {
  await expect(startNode({ join: url })).rejects.toMatchObject(ASKS_FOR_UPGRADE)
  await expect(startNode({ join: url, role: 'light' })).rejects.toMatchObject(ASKS_FOR_UPGRADE)
  await expect(startServer(optionsOf('--join', url, '--data', scratchFolder()), openNode)).rejects.toMatchObject(
    ASKS_FOR_UPGRADE
  )
}

/** Opens a copy of the folder, and checks that its chain is still there afterwards. */
async function expectDataRefused(folder: string): Promise<void> {
  const options = optionsOf('--data', scratchFolder())
  cpSync(folder, options.dataDirectory, { recursive: true })
  const storedFinal = () => withStore(options, async store => (await store.loadChain('newest')).stored?.final)
  const before = await storedFinal()
  expect(before?.height).toBeGreaterThan(0)
  await expect(startServer(options, openNode)).rejects.toThrow(/does not support\. Upgrade to a newer version/)
  expect(await storedFinal()).toEqual(before)
}

it('asks for an upgrade in a room that was founded with an unknown mode', TIMEOUT, async () => {
  const room = await startLaterRoom('--family', 'midnight:future')
  await expectRefusals(room.url)
  await expectRefusals(await withoutMode(room.url))
  await room.stop()
  await expectDataRefused(room.data)
})

it('asks for an upgrade when the room switches while the nodes run', TIMEOUT, async () => {
  const room = await startLaterRoom()
  const nodes = await joinAsBoth(room.url)
  for (const node of nodes)
    expect(await node.waitUntilCurrent({ timeoutMs: TIMEOUT.timeout })).toMatchObject({ ok: true })
  const payments = nodes[0].payments().next()
  const endOfPayments = payments.catch((error: unknown) => error)
  await room.switchMode()
  for (const node of nodes) await expectRequestForUpgrade(node)
  expect(await endOfPayments).toMatchObject({ code: 'diverged' })
})

it('keeps a stored chain whose newest blocks switch to an unknown mode', TIMEOUT, async () => {
  const room = await startLaterRoom()
  await room.switchMode()
  await room.stop()
  await expectDataRefused(room.data)
})

it('asks for an upgrade in a room that switched long ago, also from its snapshot', TIMEOUT, async () => {
  const room = await startLaterRoom()
  await room.switchMode()
  await expectRefusals(room.url)
  const url = await withoutMode(room.url)
  // The first nodes replay the blocks. The second full node is far enough behind to fetch the state.
  for (const node of await joinAsBoth(url)) await expectRequestForUpgrade(node)
  await waitUntil(() => room.status().finalHeight > STATE_SYNC_FROM + SNAPSHOT_EVERY / 8)
  for (const node of await joinAsBoth(url)) await expectRequestForUpgrade(node)
  await room.stop()
  await expectDataRefused(room.data)
})
