/**
 * Joins a room below `/r/` with the library, an agent, a miner and another server.
 * @module-tag slow
 */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readAgentOptions, runAgent } from '../cli/agent/agentCommand.ts'
import { mine } from '../cli/mine/miner.ts'
import { readPageOptions } from '../cli/pageCommand.ts'
import { startNode } from '../library/library.ts'
import type { NodeOptions } from '../library/library.ts'
import { findRoom } from '../node/roomDiscovery.ts'
import { POLL } from '../testing/inProcessServer.ts'
import { serveRooms } from '../testing/manyRooms.ts'
import { scratchFolder } from '../testing/released.ts'

const LONG = { timeout: scaledTimeout(180_000) }
/** Longer than any client needs between its first request and its WebSocket. */
const SLEEP_AFTER_MS = 2000
const SLEEPY = ['--sleep-after', String(SLEEP_AFTER_MS / 1000)]

interface Client {
  stop(): Promise<void>
}
type Join = (address: string, networkId: string) => Promise<Client>

const agent = async (address: string, role: string, home = scratchFolder()): Promise<Client> =>
  runAgent((await readAgentOptions(['--role', role, '--join', address], {}, home))!)

function miner(address: string, networkId: string): Promise<Client> {
  const file = join(scratchFolder(), 'miner.json')
  const paths = { PlotDirectory: 'plots', PlotMetadataPath: 'plots.json', PrivateKeyPath: 'miner.key' }
  writeFileSync(file, JSON.stringify({ ...paths, NodeAddress: address, NetworkId: networkId }))
  return mine({ file, plotBytes: null, scan: 'whole' })
}

const CLIENTS: [string, Join][] = [
  ['a full node of the library', address => startNode({ join: address })],
  ['a light node of the library', address => startNode({ join: address, role: 'light' })],
  ['an agent', address => agent(address, 'full')],
  ['a miner', miner],
  ['another server', address => serveRooms(['--join', address])]
]

it('finds a room by each form of its address', LONG, async () => {
  const server = await serveRooms()
  const room = await server.make()
  const { networkId } = await room.status()
  const bare = room.address.slice(0, -1)
  const { invitation } = await room.teach()
  const links = [`${room.address}#/room/${networkId}`, `${bare}#/?class=${invitation!.secret}`]
  for (const address of [room.address, bare, bare.replace('http://', ''), `<${bare}>.`, ...links]) {
    const { relays, ...found } = await findRoom(address)
    expect(found.networkId, address).toBe(networkId)
    expect(relays[0], address).toContain(`/http-path/r%2F${room.name}%2Frelay/`)
  }
  for (const address of [bare, ...links])
    expect(readPageOptions(['site', '--room', address])!.room!.href).toBe(room.address)
})

describe.each(CLIENTS)('%s', (_, joinAt) => {
  it('wakes the room, keeps it awake, returns after it was closed, and lets it sleep', LONG, async () => {
    const server = await serveRooms(SLEEPY)
    const room = await server.make()
    const { networkId } = await room.status()
    await room.fallsAsleep()
    const slot = server.rooms.find(room.name)!
    const peers = () => slot.room?.node()?.status().peers.length ?? 0

    const client = await joinAt(room.address.slice(0, -1), networkId)
    onTestFinished(() => client.stop())
    await expect.poll(peers, POLL).toBe(1)
    const opened = slot.room
    await setTimeout(2 * SLEEP_AFTER_MS)
    expect(slot.room === opened, 'the room has not slept').toBe(true)

    await slot.whileClosed(async () => expect(peers()).toBe(0))
    await expect.poll(peers, POLL).toBe(1)
    await room.finalises()

    await client.stop()
    await room.fallsAsleep()
  })

  it('says why it cannot join an unknown or a damaged room', LONG, async () => {
    const server = await serveRooms()
    const room = await server.make()
    writeFileSync(join(server.folderOf(room.name), 'room.json'), '{')
    await expect(joinAt(`${server.url}r/unknown/`, '00000000')).rejects.toMatchObject({
      code: 'no-such-room',
      message: expect.stringMatching(/r\/unknown cannot be joined\. .*deleted.*ask its owner/)
    })
    const refused = joinAt === miner ? findRoom(room.address) : joinAt(room.address, '00000000')
    await expect(refused).rejects.toMatchObject({
      code: 'room-unavailable',
      message: expect.stringContaining('Ask the server’s operator')
    })
  })
})

it('keeps one agent’s data for two rooms of a server apart, while it runs in both', LONG, async () => {
  const server = await serveRooms()
  const rooms = [await server.make(), await server.make()]
  const home = scratchFolder()
  const keys = []
  for (const room of rooms) {
    const client = await agent(room.address, 'full', home)
    onTestFinished(() => client.stop())
    await expect.poll(async () => (await room.status()).peers[0]?.peerId, POLL).toBeTruthy()
    const { networkId, peers } = await room.status()
    expect(readdirSync(join(home, 'agents', 'agent'))).toContain(networkId.slice(0, 16))
    keys.push(peers[0]!.peerId)
  }
  expect(keys[0]).not.toBe(keys[1])
})

it('tells running nodes and servers that their room has been deleted', LONG, async () => {
  const server = await serveRooms()
  const room = await server.make()
  const nodes = await Promise.all(['light', 'full'].map(role => startNode({ join: room.address, role } as NodeOptions)))
  for (const node of nodes) onTestFinished(() => node.stop())
  const client = await agent(room.address, 'light')
  onTestFinished(() => client.stop())
  // The latest server collects all that the process prints.
  const { lines } = await serveRooms(['--join', room.address])
  for (const node of nodes) expect(await node.waitUntilCurrent()).toMatchObject({ ok: true })

  await room.own({ kind: 'delete' })
  const gone = { code: 'no-such-room', message: expect.stringContaining('Ask its owner') }
  for (const node of nodes) {
    const { publicKey } = await node.until(({ connection }) => connection?.state === 'no-such-room')
    expect(await node.waitUntilCurrent()).toMatchObject(gone)
    expect(await node.submit({ kind: 'transfer', to: publicKey, amount: '1' })).toMatchObject(gone)
  }
  for (const start of ['The server no longer has this room', 'The server that --join names no longer has'])
    await expect.poll(() => lines.filter(line => line.startsWith(start)), POLL).toHaveLength(1)
})
