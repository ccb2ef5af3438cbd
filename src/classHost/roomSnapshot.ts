/** The room as the host's own node sees it. No field comes from a student's report. */
import type { ClassBoard } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { PauseView, Status } from '#shared/views/status'
import type { NodeSlices } from '#shared/views/update'
import { blocksQuorum } from '#core/consensus/recoveryMode'
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import { quorumWeight } from '#core/state/worldState'
import type { FinalityView, Weights } from '#node/views/finalityView'

export interface RoomSnapshot extends FinalityView {
  networkId: Hex
  address: string
  family: string
  blockIntervalMs: number
  /** How far the room's clock, which dates the blocks, is ahead of the host's. */
  roomAheadMs: number
  /** Whether every live agent becomes a validator, without a deposit or a plot. */
  hasEqualVotes: boolean
  /** Whether the rules have no committee. */
  everyoneVotes: boolean
  /** The condition for a recovery at present. It is `proven` while the anchor of a stored room awaits its seat. */
  recovery: RecoveryMode
  /** Unset in a room without an anchor (R23). */
  anchor?: ClassBoard['anchor']
  /** Whether the host's own node is that anchor, and has its seat. */
  isHostAnchor?: boolean
  /** Whether an inactivity leak eventually removes absent validators (R12). */
  hasLeak: boolean
  /** All registered agents, in order of registration. */
  agents: readonly { publicKey: Hex; name: string; online: boolean }[]
  /** The server's own public key. Its node belongs to no student and is left out of experiments. */
  self: Hex
  /** The missing validators while the room is paused, otherwise null. */
  missing: readonly { publicKey: Hex; name: string }[] | null
  /** The votes that must be present for a paused room to resume by itself. */
  votesToResume?: number
  pauseCause?: PauseView['cause']
  isDiskFull?: boolean
}

/** The host's own node, which observes the room and belongs to no student. */
export interface HostNode {
  readonly networkId: string
  status(): Status
  slices(): Pick<NodeSlices, 'agents' | 'chain' | 'peers'>
  /** A light node counts no votes, so it lacks this method. */
  finality?(above: number): FinalityView
}

const NO_VOTES: FinalityView = {
  finals: [],
  pending: [],
  leading: null,
  weights: new Map(),
  decidedSets: [],
  checkpoint: null,
  convicted: [],
  alive: [],
  hasTurns: false
}

/** @param above final blocks up to this height are omitted */
export function roomSnapshotOf(
  node: HostNode,
  agents: RoomSnapshot['agents'],
  address: string,
  above: number
): RoomSnapshot {
  const { anchor, family, networkId, paused, publicKey, room, roomAheadMs, storage } = node.status()
  const finality = node.finality?.(above) ?? NO_VOTES
  const recovery = anchor === 'handed-over' ? 'proven' : room.recovery
  return {
    ...finality,
    networkId,
    address,
    family,
    blockIntervalMs: room.blockIntervalMs,
    roomAheadMs,
    hasEqualVotes: room.membership === 'open' || room.membership === 'invited',
    everyoneVotes: room.terms.committeeSize === null,
    recovery,
    anchor: anchor === 'awaited' ? 'seated' : anchor,
    isHostAnchor: recovery === 'anchored' && room.authority?.mine === true,
    hasLeak: room.leakAfter !== null,
    agents,
    self: publicKey,
    missing: paused?.missing ?? null,
    pauseCause: paused?.cause,
    isDiskFull: storage?.state === 'full',
    votesToResume: paused === null ? undefined : votesToResume(recovery, totalWeight(finality.weights))
  }
}

/** Returns the least weight that either is a quorum, or lets the authority replace the others (R14). */
export function votesToResume(recovery: RecoveryMode, total: number): number {
  if (recovery === 'anchored') return 0
  if (recovery === 'none') return quorumWeight(total)
  // Weights can be deposits, which are too large to count through.
  let tooFew = 0
  let enough = quorumWeight(total)
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2)
    if (blocksQuorum(middle, total)) enough = middle
    else tooFew = middle
  }
  return enough
}

/** Whether the room's rules let validators with the weight `present` replace all the others. */
export const canRecover = ({ hasLeak, recovery }: RoomSnapshot, present: number, total: number): boolean =>
  hasLeak || recovery === 'anchored' || (recovery === 'proven' && blocksQuorum(present, total))

/** Returns the combined weight of these keys, or of the whole set if `keys` is omitted. */
export const totalWeight = (weights: Weights, keys: Iterable<Hex> = weights.keys()): number =>
  [...keys].reduce((sum, key) => sum + (weights.get(key) ?? 0), 0)
