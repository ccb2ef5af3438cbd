/** @module-tag slow */
/** Tests compressed gossip between two libp2p nodes, with real sockets. */
import { randomBytes } from 'node:crypto'
import { webSockets } from '@libp2p/websockets'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { createNode } from '../createNode.ts'
import { COMPRESSED_GOSSIP_PROTOCOL, topicName } from '../protocols.ts'

const NETWORK_ID = 'compression'
const TOPIC = topicName(NETWORK_ID, 'vote')
const eventually = () => ({ timeout: scaledTimeout(10_000), interval: 20 })

async function startNode(listen = []) {
  const init = { networkId: NETWORK_ID, announce: [], gater: {}, connectionManager: {}, services: {} }
  const parts = await createNode({ ...init, secretKey: randomBytes(32), listen, transports: [webSockets()] })
  await parts.libp2p.start()
  onTestFinished(() => parts.libp2p.stop())
  const { pubsub } = parts.libp2p.services
  const received = []
  pubsub.subscribe(TOPIC)
  pubsub.addEventListener('message', ({ detail }) => received.push(Buffer.from(detail.data).toString('hex')))
  return { ...parts, pubsub, received, connection: () => parts.libp2p.getConnections()[0] }
}

async function connectedPair() {
  const pair = [await startNode(['/ip4/127.0.0.1/tcp/0/ws']), await startNode()]
  await pair[1].libp2p.dial(pair[0].libp2p.getMultiaddrs())
  await vi.waitFor(() => expect(pair[0].connection()).toBeDefined(), eventually())
  return pair
}

async function expectGossipBothWays(pair) {
  for (const node of pair) await node.gate.attach(node.connection())
  await vi.waitFor(
    () => expect(pair.map(({ pubsub }) => pubsub.getMeshPeers(TOPIC).length)).toEqual([1, 1]),
    eventually()
  )
  for (const [from, to] of [pair, pair.toReversed()]) {
    const messages = [100, 100_000, 100].map(length => randomBytes(length))
    for (const message of messages) await from.pubsub.publish(TOPIC, message)
    await vi.waitFor(() => expect(to.received).toEqual(messages.map(each => each.toString('hex'))), eventually())
  }
}

const inboundGossip = node =>
  node
    .connection()
    .streams.filter(({ direction, protocol }) => direction === 'inbound' && /gossip|meshsub/.test(protocol))
    .map(({ protocol }) => protocol)

describe('compressed gossip', { timeout: scaledTimeout(30_000) }, () => {
  it('is used in both directions, and ends when the peer is blocked', async () => {
    const pair = await connectedPair()
    await expectGossipBothWays(pair)
    expect(pair.map(inboundGossip)).toEqual([[COMPRESSED_GOSSIP_PROTOCOL], [COMPRESSED_GOSSIP_PROTOCOL]])
    pair[0].gate.block(new Set([pair[1].libp2p.peerId.toString()]), pair[0].libp2p.getConnections())
    await vi.waitFor(() => expect(pair.map(inboundGossip)).toEqual([[], []]), eventually())
  })

  it('reports a peer whose messages are all duplicates, so that a tab still hears its server', async () => {
    const pair = await connectedPair()
    await expectGossipBothWays(pair)
    const [server, tab] = pair
    const heard = vi.spyOn(tab.gate, 'onData')
    const data = Buffer.from(tab.received[0], 'hex')
    server.pubsub.sendRpc(tab.libp2p.peerId.toString(), { subscriptions: [], messages: [{ topic: TOPIC, data }] })
    await vi.waitFor(() => expect(heard).toHaveBeenCalledWith(server.libp2p.peerId.toString()), eventually())
    expect(tab.received).toHaveLength(3)
  })

  it('resets a stream with a malformed frame, and accepts a new one', async () => {
    const pair = await connectedPair()
    const stream = await pair[1].connection().newStream(COMPRESSED_GOSSIP_PROTOCOL)
    stream.send(Uint8Array.of(0xff, 0xff, 0xff, 0xff))
    await vi.waitFor(() => expect(stream.status).toBe('reset'), eventually())
    await expectGossipBothWays(pair)
  })
})
