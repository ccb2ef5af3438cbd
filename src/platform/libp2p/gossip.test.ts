import { expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { startBareNode } from '../contract/harness/connectedStream.ts'
import { topicName } from './protocols.ts'

const TOPIC = topicName('test', 'vote')
const eventually = () => ({ timeout: scaledTimeout(5000), interval: 20 })

it('does not store a mesh peer again after a server has forgotten it', async () => {
  const [server, tab] = [await startBareNode(['/ip4/127.0.0.1/tcp/0/ws']), await startBareNode()]
  const { peerStore, services } = server.libp2p
  server.libp2p.addEventListener('peer:disconnect', ({ detail }) => void peerStore.delete(detail))
  tab.libp2p.services.pubsub.subscribe(TOPIC)
  const connection = await tab.libp2p.dial(server.libp2p.getMultiaddrs())
  await tab.gate.attach(connection)
  const inbound = server.libp2p.getConnections()[0]!
  await Promise.all([server.gate.attach(inbound), services.identify.identify(inbound)])
  await vi.waitFor(() => expect(services.pubsub.getSubscribers(TOPIC)).toHaveLength(1), eventually())
  // A node that subscribes adds the known subscribers to its mesh at once.
  services.pubsub.subscribe(TOPIC)

  await connection.close()
  await vi.waitFor(() => expect(services.pubsub.getPeers()).toEqual([]), eventually())
  expect(await peerStore.has(tab.libp2p.peerId)).toBe(false)
})
