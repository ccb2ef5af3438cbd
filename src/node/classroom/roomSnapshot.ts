/** The room as the host's own node sees it. No field comes from a student's report. */
import type { Hex } from '#bridge/hex'
import type { Status } from '#bridge/views/status'
import type { NodeSlices } from '#bridge/views/update'
import { blocksQuorum } from '#core/consensus/recoveryMode'
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import { quorumWeight } from '#core/state/worldState'
import type { FinalityView, Weights } from '../views/finalityView'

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
  recovery: RecoveryMode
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
  const { family, networkId, paused, publicKey, room, roomAheadMs, storage } = node.status()
  const finality = node.finality?.(above) ?? NO_VOTES
  return {
    ...finality,
    networkId,
    address,
    family,
    blockIntervalMs: room.blockIntervalMs,
    roomAheadMs,
    hasEqualVotes: room.membership === 'open' || room.membership === 'invited',
    everyoneVotes: room.terms.committeeSize === null,
    recovery: room.recovery,
    hasLeak: room.leakAfter !== null,
    agents,
    self: publicKey,
    missing: paused?.missing ?? null,
    isDiskFull: storage?.state === 'full',
    votesToResume: paused === null ? undefined : votesToResume(room.recovery, totalWeight(finality.weights))
  }
}

/** Returns the least weight that either is a quorum, or lets the authority replace the others (R14). */
export function votesToResume(recovery: RecoveryMode, total: number): number {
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
