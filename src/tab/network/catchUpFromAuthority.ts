/**
 * Restricts a rejoining node to messages from the room's authority until the node has caught up.
 * This applies when the room has continued without the node. Other peers may still be on the node's
 * old chain and would lead it back there.
 */
import type { NodeSlices } from '#shared/views/update'
import { AwakeClock } from '#node/awakeClock'
import type { PeerId } from '#node/ports'
import type { DeferredNetwork } from './deferredNetwork.ts'

/** How often to check whether the node has caught up. */
const POLL_INTERVAL_MS = 500
/**
 * The number of final blocks by which the node may trail the authority and still count as caught
 * up. Some lag is normal, since any peer can be slightly ahead.
 */
const MAX_LAG_BLOCKS = 2
/**
 * If the authority is unreachable for this long while the tab runs, the node falls back to the other
 * peers.
 */
const AUTHORITY_TIMEOUT_MS = 30_000

interface SyncingNode {
  status(): { finalHeight: number }
  slices(): Pick<NodeSlices, 'peers'>
}

/**
 * Lifts the network's restriction to `authority` once the node has caught up or the authority has
 * timed out.
 * @returns a function that stops the polling without lifting the restriction
 */
export function catchUpFromAuthority(authority: PeerId, network: DeferredNetwork, node: SyncingNode): () => void {
  const awake = new AwakeClock(2 * POLL_INTERVAL_MS)
  let seenAt = awake.read(Date.now())
  const liftRestriction = (): void => {
    clearInterval(timer)
    network.restrictTo(null)
  }
  const poll = (): void => {
    const peer = node.slices().peers.find(({ peerId }) => peerId === authority)
    const now = awake.read(Date.now())
    if (peer !== undefined) seenAt = now
    const { finalHeight } = node.status()
    const hasCaughtUp = peer?.finalHeight != null && finalHeight > 0 && finalHeight >= peer.finalHeight - MAX_LAG_BLOCKS
    if (hasCaughtUp || now > seenAt + AUTHORITY_TIMEOUT_MS) liftRestriction()
  }
  const timer = setInterval(poll, POLL_INTERVAL_MS)
  return () => clearInterval(timer)
}
