/**
 * A node that rejoins a room which has continued without it accepts messages only from the room's
 * authority until it has caught up. Other peers may still be on the node's old chain and would lead
 * it back there.
 */
import type { NodeSlices } from '../bridge/views'
import type { PeerId } from '../node/ports'
import type { LateNetwork } from './lateNetwork'

/** How often to check whether the node has caught up. */
const LOOK_MS = 500
/**
 * The node counts as caught up within this many final blocks of the authority, since any peer can
 * be slightly ahead.
 */
const CLOSE = 2
/** If the authority is unreachable for this long, the node falls back to the other peers. */
const PATIENCE_MS = 30_000

interface Learner {
  status(): { finalHeight: number }
  slices(): Pick<NodeSlices, 'peers'>
}

/**
 * Lifts the network's restriction to `authority` once the node has caught up or the authority has
 * timed out.
 * @returns a function that stops the polling without lifting the restriction
 */
export function learnFrom(teacher: PeerId, network: LateNetwork, node: Learner): () => void {
  let seenAt = Date.now()
  const end = (): void => {
    clearInterval(timer)
    network.hearOnly(null)
  }
  const look = (): void => {
    const told = node.slices().peers.find(({ peerId }) => peerId === teacher)
    if (told !== undefined) seenAt = Date.now()
    const { finalHeight } = node.status()
    const hasCaughtUp = told?.finalHeight != null && finalHeight > 0 && finalHeight >= told.finalHeight - CLOSE
    if (hasCaughtUp || Date.now() > seenAt + PATIENCE_MS) end()
  }
  const timer = setInterval(look, LOOK_MS)
  return () => clearInterval(timer)
}
