/** @module-tag slow */
/** Tests a server's forwarding to enough real nodes that they share its compressor. */
import { randomBytes } from 'node:crypto'
import { TopicValidatorResult } from '@libp2p/gossipsub'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { startBareNode } from '../../contract/harness/connectedStream.ts'
import { MIN_SHARING_STREAMS } from '../batchEncoder.ts'
import type { NodeParts } from '../createNode.ts'
import { GossipCompressor } from '../gossipCodec.ts'
import { forwardToAll } from './gossipForwarding.ts'
import { topicName } from '../protocols.ts'

const TOPIC = topicName('test', 'vote')
const eventually = () => ({ timeout: scaledTimeout(20_000), interval: 20 })

/** Links two nodes as gossipsub direct peers, as `GossipRouter` does. */
async function attach({ libp2p, gate }: NodeParts, { libp2p: { peerId } }: NodeParts): Promise<void> {
  libp2p.services.pubsub.subscribe(TOPIC)
  ;(libp2p.services.pubsub as unknown as { direct: Set<string> }).direct.add(peerId.toString())
  await vi.waitFor(() => expect(libp2p.getConnections(peerId)).toHaveLength(1), eventually())
  await gate.attach(libp2p.getConnections(peerId)[0]!)
}

it('reaches each tab once, with one compression', { timeout: scaledTimeout(60_000) }, async () => {
  const server = await startBareNode(['/ip4/127.0.0.1/tcp/0/ws'], { inboundConnectionThreshold: Infinity })
  const { pubsub } = server.libp2p.services
  pubsub.topicValidators.set(TOPIC, (from, message) => {
    forwardToAll(pubsub, from.toString(), message)
    return TopicValidatorResult.Ignore
  })
  const tabs: (NodeParts & { received: string[] })[] = []
  const join = async (): Promise<void> => {
    const tab = { ...(await startBareNode()), received: [] as string[] }
    tabs.push(tab)
    tab.libp2p.services.pubsub.addEventListener('message', ({ detail }) =>
      tab.received.push(Buffer.from(detail.data).toString('hex'))
    )
    await tab.libp2p.dial(server.libp2p.getMultiaddrs())
    await Promise.all([attach(server, tab), attach(tab, server)])
  }
  const untilSubscribed = () =>
    vi.waitFor(() => {
      expect(pubsub.getSubscribers(TOPIC)).toHaveLength(tabs.length)
      for (const { libp2p } of tabs) expect(libp2p.services.pubsub.getSubscribers(TOPIC)).toHaveLength(1)
    }, eventually())
  const expectDelivery = async (author: NodeParts, length: number): Promise<void> => {
    const message = randomBytes(length)
    await author.libp2p.services.pubsub.publish(TOPIC, message)
    const expected = tabs.map(tab => (tab === author ? [] : [message.toString('hex')]))
    await vi.waitFor(() => expect(tabs.map(({ received }) => received)).toEqual(expected), eventually())
    for (const tab of tabs) tab.received = []
  }

  while (tabs.length <= MIN_SHARING_STREAMS) await join()
  await untilSubscribed()
  const compress = vi.spyOn(GossipCompressor.prototype, 'compress')
  onTestFinished(() => compress.mockRestore())
  await expectDelivery(tabs[1]!, 100)
  // The author compresses it too.
  expect(compress).toHaveBeenCalledTimes(2)
  await expectDelivery(server, 100)
  expect(compress).toHaveBeenCalledTimes(3)

  await join()
  await untilSubscribed()
  for (const length of [10, 20_000, 200_000]) await expectDelivery(tabs[0]!, length)
})
