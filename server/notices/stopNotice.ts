/** Tells the operator what a stop means for the nodes that are still in the room. */
import type { Status } from '#shared/views/status'

/** @returns null unless other nodes are connected, and this server is the anchor that they will wait for */
export function stopNotice({ anchor, paused, peers, room }: Status): string | null {
  const isVotingAnchor = room.authority?.mine === true && anchor === 'seated' && paused?.cause !== 'restored'
  if (!isVotingAnchor || peers.length === 0) return null
  return 'Finality now waits for this server. When you start it again, the room resumes by itself.'
}
