/** Says whether the room's anchor votes, is awaited or has handed the room over (R23). */
import type { Status } from '#bridge/views/status'
import { anchorOf, hasSeat } from '#core/consensus/anchor'
import type { NodeCore } from '../full/nodeCore'
import type { LightCore } from '../light/lightCore'

/** @param now room time */
export function anchorState(core: NodeCore, now: number): Status['anchor'] {
  const { genesis, rounds, tree } = core
  const anchor = anchorOf(genesis)
  if (anchor === null) return undefined
  if (!rounds.isAnchorSeated) return 'handed-over'
  if (rounds.anchorLock !== null) return 'seated'
  const since = core.presentSince(now)
  // Each final block holds the anchor's signature. It is all that a follower sees of the anchor.
  const isOverdue = rounds.dueAt(tree.final) < since + rounds.intervalMs
  const isSilent = core.isFollowing ? core.peers.linkTo(anchor) === null : !core.isPresent(anchor, since)
  return isOverdue && isSilent && core.blocksBehind === 0 ? 'awaited' : 'seated'
}

export function lightAnchorState({ head, network: { anchor }, peers, stalledSince }: LightCore): Status['anchor'] {
  if (anchor === null) return undefined
  if (!hasSeat(anchor, head.sets[0]!)) return 'handed-over'
  return stalledSince !== null && peers.linkTo(anchor) === null ? 'awaited' : 'seated'
}
