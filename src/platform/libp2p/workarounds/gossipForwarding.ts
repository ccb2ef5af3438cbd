import type { GossipSub, Message } from '@libp2p/gossipsub'
import { RPC } from '@libp2p/gossipsub/message'
import { concat } from '#core/encoding/bytes'
import type { PeerId } from '#node/ports'
import { MIN_SHARING_STREAMS } from '../batchEncoder.ts'
import { SCORE_THRESHOLDS } from '../gossip.ts'

/** Gossipsub's class has these public members, which its exported interface omits. */
type WithStreams = GossipSub & {
  direct: ReadonlySet<PeerId>
  streamsOutbound: ReadonlyMap<PeerId, { pushPrefixed(bytes: Uint8Array): void }>
  getScore(peer: PeerId): number
}

/** A varint holds seven bits in each byte, and this flag in all but the last. */
const MORE_BYTES = 0x80

/**
 * Sends a valid message to the peers to which gossipsub would publish it, and encodes it only once.
 * A server forwards in this way, because gossipsub's own forwarding encodes it for each peer.
 *
 * In a large room the sender gets its message back, and drops it as a duplicate. All peers then get
 * the same batch, which `BatchEncoder` compresses once.
 */
export function forwardToAll(gossip: GossipSub, from: PeerId, { topic, data }: Message): void {
  const pubsub = gossip as WithStreams
  const rpc = RPC.encode({ subscriptions: [], messages: [{ topic, data }] })
  const bytes = concat(varint(rpc.length), rpc)
  const peers = pubsub.getSubscribers(topic).map(String)
  for (const peer of peers) {
    if (peer === from && peers.length < MIN_SHARING_STREAMS) continue
    if (!pubsub.direct.has(peer) && pubsub.getScore(peer) < SCORE_THRESHOLDS.publishThreshold) continue
    try {
      pubsub.streamsOutbound.get(peer)?.pushPrefixed(bytes)
    } catch {
      // The stream has closed, and reports that through its own events.
    }
  }
}

function varint(value: number): Uint8Array {
  const bytes: number[] = []
  let rest = value
  for (; rest >= MORE_BYTES; rest >>>= 7) bytes.push((rest % MORE_BYTES) | MORE_BYTES)
  return Uint8Array.of(...bytes, rest)
}
