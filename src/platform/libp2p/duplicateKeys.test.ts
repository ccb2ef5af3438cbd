/** @module-tag slow */
import { noise } from '@libp2p/noise'
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { webSockets } from '@libp2p/websockets'
import { createLibp2p } from 'libp2p'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { concat, utf8 } from '#core/encoding/bytes'
import { createRelayNetwork } from '../server/relayNode.ts'
import { FRAME } from './duplicateKeys.ts'
import { encodeFrame, readFrames } from './frames.ts'
import { duplicateKeyProtocol } from './protocols.ts'
import { createTabNetwork } from './tabNode.ts'
import { createMuxerFactory } from './workarounds/muxer.ts'

const networkId = 'duplicates'
const eventually = { timeout: 30_000, interval: 20 }
const newKey = () => crypto.getRandomValues(new Uint8Array(32))
const handlers = { onGossip: async () => 'accept', onRequest: async (_from, bytes) => bytes, onLinks: () => undefined }

async function startServer() {
  const { network, localAddress } = await createRelayNetwork({
    secretKey: newKey(),
    networkId,
    listenPort: 0,
    announce: []
  })
  const heard = []
  await network.start({ ...handlers, onGossip: async (_from, _topic, [byte]) => (heard.push(byte), 'accept') })
  onTestFinished(() => network.stop())
  return { address: localAddress, network, heard }
}

async function startTab(secretKey, address, { feed = null, canStop = true } = {}) {
  const rtc = () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  const network = await createTabNetwork({ secretKey, networkId, relays: [address], webrtc: null, rtc })
  const tab = { network, hasStopped: false, heard: [] }
  const stop = () => {
    tab.hasStopped = true
    void network.stop()
  }
  network.follow(feed)
  await network.start({
    ...handlers,
    onGossip: async (_from, _topic, [byte]) => (tab.heard.push(byte), 'accept'),
    onKeyRunsElsewhere: canStop ? stop : undefined
  })
  onTestFinished(() => network.stop())
  return tab
}

let messages = 0
const isHeard = (sender, receiver) => {
  const byte = ++messages
  return vi.waitFor(async () => {
    await sender.network.publish('vote', Uint8Array.of(byte))
    expect(receiver.heard).toContain(byte)
  }, eventually)
}

describe('two nodes with one key', () => {
  it.each([
    [null, null],
    [null, 'headers'],
    ['headers', null],
    ['headers', 'headers']
  ])('with the feeds %s and %s: the second stops, and the first stays in the room', async (firstFeed, secondFeed) => {
    const [server, key] = [await startServer(), newKey()]
    const first = await startTab(key, server.address, { feed: firstFeed })
    await isHeard(first, server)
    const second = await startTab(key, server.address, { feed: secondFeed })
    await vi.waitFor(() => expect(second.hasStopped).toBe(true), eventually)
    await isHeard(first, server)
    if (firstFeed === null) await isHeard(server, first)
    expect(first.hasStopped).toBe(false)
  })

  it('the first stops if the second cannot', async () => {
    const [server, key] = [await startServer(), newKey()]
    const first = await startTab(key, server.address)
    await isHeard(first, server)
    const second = await startTab(key, server.address, { canStop: false })
    await vi.waitFor(() => expect(first.hasStopped).toBe(true), eventually)
    await isHeard(second, server)
  })
})

describe('a node does not stop', () => {
  it('when it is started again', async () => {
    const [server, key] = [await startServer(), newKey()]
    const before = await startTab(key, server.address)
    await isHeard(before, server)
    void before.network.stop()
    const after = await startTab(key, server.address)
    await isHeard(after, server)
    expect(after.hasStopped).toBe(false)
  })

  it('for a signature by another key or on an earlier challenge, and does not sign its own challenge', async () => {
    const server = await createLibp2p({
      addresses: { listen: ['/ip4/127.0.0.1/tcp/0/ws'] },
      transports: [webSockets()],
      connectionEncrypters: [noise()],
      streamMuxers: [createMuxerFactory]
    })
    onTestFinished(async () => server.stop())
    const key = newKey()
    const tab = await startTab(key, server.getMultiaddrs()[0].toString())
    await vi.waitFor(() => expect(server.getConnections()).toHaveLength(1), eventually)
    const protocol = duplicateKeyProtocol(networkId)
    const open = async (kind, body = new Uint8Array()) => {
      const stream = await server.getConnections()[0].newStream(protocol)
      const frames = readFrames(stream, 64)
      stream.send(encodeFrame(kind, body))
      const reply = (await frames.next()).value?.body
      const prove = async signature => {
        stream.send(encodeFrame(FRAME.proof, signature))
        await frames.next().catch(() => undefined)
        await stream.close().catch(() => undefined)
      }
      if (reply === undefined) await stream.close()
      return { reply, prove }
    }
    const sign = async (secret, challenge) =>
      (await generateKeyPairFromSeed('Ed25519', secret)).sign(concat(utf8(protocol), challenge))

    const earlier = await open(FRAME.ask)
    expect((await open(FRAME.challenge, earlier.reply)).reply).toBeUndefined()
    await earlier.prove(await sign(newKey(), earlier.reply))
    await (await open(FRAME.ask)).prove(await sign(key, earlier.reply))
    expect(tab.hasStopped).toBe(false)

    const last = await open(FRAME.ask)
    await last.prove(await sign(key, last.reply))
    expect(tab.hasStopped).toBe(true)
  })
})
