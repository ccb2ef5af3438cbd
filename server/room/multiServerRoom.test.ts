/**
 * Tests a real room with one server, further servers that join it, and library scripts as peers.
 * @module-tag slow
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Status } from '#shared/views/status'
import { startNode } from '../library/library.ts'
import type { RunningNode } from '../library/library.ts'
import { openNode } from './openNode.ts'
import { readOptions } from '../cli/options/options.ts'
import { findRoom } from '../node/roomDiscovery.ts'
import { startServer } from '../listener/server.ts'
import type { RunningServer } from '../listener/server.ts'

let root = ''
const cleanups: (() => Promise<unknown>)[] = []
beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-rooms-'))
})
afterAll(async () => {
  for (const end of cleanups.reverse()) await end()
  await rm(root, { recursive: true, force: true })
})

async function serve(name: string, ...args: string[]): Promise<{ url: string; server: RunningServer }> {
  const options = readOptions(['--data', join(root, name), '--block-interval', '500', ...args], {})!
  const server = await startServer({ ...options, port: 0 }, openNode, join(root, 'no page'))
  cleanups.push(() => server.stop())
  return { url: `http://127.0.0.1:${server.port}`, server }
}

const get = async <T>(url: string): Promise<T> => (await (await fetch(url)).json()) as T
async function until<T>(read: () => Promise<T>, accept: (value: T) => boolean): Promise<T> {
  for (;;) {
    const value = await read()
    if (accept(value)) return value
    await new Promise(resolve => setTimeout(resolve, 50))
  }
}

describe('a room with several servers and scripts', () => {
  let first = ''
  let script: RunningNode

  beforeAll(async () => {
    first = (await serve('first')).url
    script = await startNode({
      join: first,
      name: 'Robo',
      agent: { script: 'function decide() { return { produce: true, note: "mine" } }' }
    })
    cleanups.push(() => script.stop())
  })

  it('lets a script follow the chain, submit a transaction and receive events', async () => {
    const server = await get<Status>(`${first}/api/status`)
    const eventTexts: string[] = []
    const end = script.subscribe(({ events }) => eventTexts.push(...events.map(({ text }) => text)))
    await script.until(({ registration }) => registration.registeredAt !== null)
    const before = script.status().finalHeight
    const sent = await script.submit({ kind: 'transfer', to: server.publicKey, amount: '1500' })
    expect(sent).toMatchObject({ ok: true })
    await script.until(({ finalHeight }) => finalHeight > before + 1)
    await until(
      () => get<{ items: { name: string; nonce: number }[] }>(`${first}/api/agents`),
      ({ items }) => items.some(({ name, nonce }) => name === 'Robo' && nonce >= 2)
    )
    expect(eventTexts.length).toBeGreaterThan(0)
    end()
    expect((await script.block(1)).ok).toBe(true)
  })

  it('lets a second server join and serve the same chain', async () => {
    const { url } = await serve('second', '--join', first)
    const here = await get<Status>(`${first}/api/status`)
    const there = await until(
      () => get<Status>(`${url}/api/status`),
      ({ finalHeight }) => finalHeight >= here.finalHeight + 2
    )
    expect(there.networkId).toBe(here.networkId)
    expect(there.publicKey).not.toBe(here.publicKey)
    const hashes = await Promise.all(
      [first, url].map(each => get<{ hash: string }>(`${each}/api/blocks/${here.finalHeight}`))
    )
    expect(hashes[0]!.hash).toBe(hashes[1]!.hash)
    // An invitation link to the second server leads to the same room, even with trailing
    // punctuation.
    for (const end of ['', '.', '> '])
      expect(await findRoom(`${url}/#/room/${here.networkId}${end}`)).toMatchObject({ networkId: here.networkId })
    expect(await findRoom(`<${url}>.`)).toMatchObject({ networkId: here.networkId })
  })

  it('connects an agent through the extra relays that its TOML file lists', async () => {
    const { relays } = await get<{ relays: string[] }>(`${first}/api/bootstrap`)
    const { peerId } = await get<Status>(`${first}/api/status`)
    const { url } = await serve('elsewhere', '--join', first)
    const agentWith = (...peers: string[]) =>
      startNode({ join: url, name: 'Both', agent: { toml: `peers = ${JSON.stringify(peers)}` } })
    const agent = await agentWith(...relays)
    cleanups.push(() => agent.stop())
    await agent.until(({ peers }) => peers.some(peer => peer.peerId === peerId && peer.transport === 'websocket'))
    await expect(agentWith('/no/address')).rejects.toThrow(/relay address under "peers" is invalid/)
  })

  it('refuses to start a node if the address or name is invalid, the invitation is outdated, or the data folder is in use', async () => {
    await expect(findRoom('http://127.0.0.1:1')).rejects.toThrow(
      /No server responds at http:\/\/127.0.0.1:1.*Start the server/
    )
    await expect(findRoom('http://')).rejects.toThrow(/is not a valid address/)
    await expect(findRoom(`${first}/#/room/${'ab'.repeat(32)}`)).rejects.toThrow(/no longer hosts the room/)
    await expect(startNode({ join: first, name: ' ' })).rejects.toThrow(/is not a valid name/)
    await serve('third')
    const other = join(root, 'third')
    await expect(serve('first-again', '--join', first, '--data', other)).rejects.toThrow(/in use by another process/)
  })
})
