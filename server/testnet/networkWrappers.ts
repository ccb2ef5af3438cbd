/** Builds the networks of a testnet's nodes out of plain adapters. */
import type { Network } from '#node/ports'
import { CompositeNetwork } from '#platform/network/compositeNetwork'

function override(network: Network, changes: Partial<Network>): Network {
  return {
    peerId: network.peerId,
    start: handlers => network.start(handlers),
    publish: (topic, bytes) => network.publish(topic, bytes),
    request: (peer, bytes, timeoutMs) => network.request(peer, bytes, timeoutMs),
    links: () => network.links(),
    info: () => network.info(),
    cut: peers => network.cut(peers),
    follow: feed => network.follow?.(feed),
    broadcast: (feed, encode) => network.broadcast?.(feed, encode),
    penalise: (peer, reason) => network.penalise(peer, reason),
    stop: () => network.stop(),
    ...changes
  }
}

/**
 * Joins two networks that have only this peer in common. Gossip that the peer accepts from one is
 * forwarded to the other.
 * @param onFailure called if one of the two fails to start
 */
export function bridge(first: Network, second: Network, onFailure: (reason: unknown) => void): Network {
  const forwarding = (source: Network, target: Network): Network =>
    override(source, {
      start: handlers =>
        source.start({
          ...handlers,
          onGossip: async (from, topic, bytes) => {
            const verdict = await handlers.onGossip(from, topic, bytes)
            // A failure means that the message is lost, which every network allows.
            if (verdict === 'accept' && target.links().length > 0) target.publish(topic, bytes).catch(() => undefined)
            return verdict
          }
        })
    })
  return new CompositeNetwork([forwarding(first, second), forwarding(second, first)], onFailure)
}

/** Publishes a further announcement after each one for which `twinOf` returns it. */
export function withTwinProposals(
  network: Network,
  twinOf: (announcement: Uint8Array) => Promise<Uint8Array | null> | null
): Network {
  return override(network, {
    publish: (topic, bytes) => {
      const delivery = network.publish(topic, bytes)
      const twin = topic === 'announce' ? twinOf(bytes) : null
      return twin === null ? delivery : twin.then(found => (found === null ? delivery : network.publish(topic, found)))
    }
  })
}
