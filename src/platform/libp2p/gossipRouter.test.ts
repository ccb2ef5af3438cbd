/** @module-tag slow */
/** Tests which links carry gossip, with real sockets. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket as ServerWebSocket } from 'ws'
import { scaledTimeout } from '#scripts/test/timeouts'
import { createRelayNetwork } from '../server/relayNode.ts'
import { createTabNetwork } from './tabNode.ts'

const NETWORK_ID = 'routing'
const MESSAGE_BYTES = 40_000
const eventually = () => ({ timeout: scaledTimeout(20_000), interval: 50 })
const randomSecretKey = () => crypto.getRandomValues(new Uint8Array(32))

async function start(network) {
  const received = new Set()
  const sync = { isBehind: false }
  await network.start({
    onGossip: async (_from, _topic, bytes) => {
      received.add(new DataView(bytes.buffer, bytes.byteOffset).getUint32(0))
      return sync.isBehind ? 'ignore' : 'accept'
    },
    isOutOfSync: () => sync.isBehind,
    onRequest: async (_from, bytes) => bytes,
    onLinks: () => undefined
  })
  onTestFinished(() => network.stop())
  return { network, received, sync }
}

async function startServer(relays = []) {
  const init = { secretKey: randomSecretKey(), networkId: NETWORK_ID, listenPort: 0, announce: [], relays }
  const { network, localAddress } = await createRelayNetwork(init)
  return { ...(await start(network)), localAddress }
}

async function startTab(...servers) {
  const relays = servers.map(({ localAddress }) => localAddress)
  const rtc = () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  return start(
    await createTabNetwork({ secretKey: randomSecretKey(), networkId: NETWORK_ID, relays, webrtc: null, rtc })
  )
}

async function startRoom(size) {
  const server = await startServer()
  const tabs = await Promise.all(Array.from({ length: size }, () => startTab(server)))
  await vi.waitFor(
    () => expect(tabs.map(tab => tab.network.links().length)).toEqual(tabs.map(() => size)),
    eventually()
  )
  return { server, tabs }
}

let lastId = 0

/** Publishes one message, waits for its delivery, and returns how many copies crossed a socket. */
async function copiesSent(author, receivers, topic = 'vote') {
  // Random bytes keep their size on a compressed stream.
  const [id, message] = [++lastId, crypto.getRandomValues(new Uint8Array(MESSAGE_BYTES))]
  new DataView(message.buffer).setUint32(0, id)
  // Tabs use the built-in class, while the server always uses `ws`.
  const spies = [WebSocket.prototype, ServerWebSocket.prototype].map(each => vi.spyOn(each, 'send'))
  try {
    await author.network.publish(topic, message)
    await vi.waitFor(() => expect(receivers.every(({ received }) => received.has(id))).toBe(true), scaledTimeout(1000))
    // Forwarded copies are batched, so they leave a little later.
    await new Promise(resolve => setTimeout(resolve, 200))
    return Math.round(
      spies.flatMap(({ mock }) => mock.calls).reduce((sum, [data]) => sum + Number(data.byteLength), 0) / MESSAGE_BYTES
    )
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

describe('gossip between tabs that have only relayed links', { timeout: scaledTimeout(90_000) }, () => {
  it('crosses the socket of each tab once, and counts as sent to every peer', async () => {
    const { tabs } = await startRoom(5)
    const [author, ...others] = tabs
    for (const topic of ['vote', 'tx'])
      await vi.waitFor(async () => expect(await copiesSent(author, others, topic)).toBe(5), eventually())
    const { sent, failed } = await author.network.publish('vote', new Uint8Array(4))
    expect([sent.length, failed.length]).toEqual([5, 0])
  })

  it('uses the relayed links while the server’s node is cut off, and leaves them afterwards', async () => {
    const { server, tabs } = await startRoom(3)
    const [author, ...others] = tabs
    await vi.waitFor(async () => expect(await copiesSent(author, others)).toBe(3), eventually())
    server.network.cut(tabs.map(({ network }) => network.peerId))
    await vi.waitFor(() => copiesSent(author, others), eventually())
    expect(server.received.has(lastId)).toBe(false)
    server.network.cut([])
    await vi.waitFor(async () => expect(await copiesSent(author, [server, ...others])).toBe(3), eventually())
  })

  it('uses the relayed links while the server’s node is catching up', async () => {
    const { server, tabs } = await startRoom(3)
    const [author, ...others] = tabs
    await vi.waitFor(async () => expect(await copiesSent(author, others)).toBe(3), eventually())
    server.sync.isBehind = true
    await vi.waitFor(async () => expect(await copiesSent(author, others)).toBeGreaterThan(3), eventually())
  })

  it('reaches a tab that has cut only the server, in both directions', async () => {
    const { server, tabs } = await startRoom(3)
    const [loner, ...others] = tabs
    loner.network.cut([server.network.peerId])
    await vi.waitFor(() => copiesSent(loner, [server, ...others]), eventually())
    await vi.waitFor(() => copiesSent(server, tabs), eventually())
  })

  it('passes between two servers that are not linked, through a tab that uses both', async () => {
    const [left, right] = [await startServer(), await startServer()]
    const [author, receiver] = [await startTab(left), await startTab(right)]
    await startTab(left, right)
    await vi.waitFor(() => copiesSent(author, [receiver]), eventually())
  })

  it.each([0, 1])('continues when server %i of two stops, although each tab was given only one', async lost => {
    const first = await startServer()
    const servers = [first, await startServer([first.localAddress])]
    const tabs = await Promise.all(servers.map(server => startTab(server)))
    const relayStates = () => tabs.flatMap(({ network }) => network.info().relays.map(({ state }) => state))
    await vi.waitFor(() => expect(relayStates()).toEqual(Array(4).fill('connected')), eventually())
    await servers[lost].network.stop()
    await vi.waitFor(() => copiesSent(tabs[0], [tabs[1]]), eventually())
    await vi.waitFor(() => copiesSent(tabs[1], [tabs[0]]), eventually())
  })
})
