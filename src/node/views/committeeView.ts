/** Describes a crowded room's committee, and this node's turn on it. */
import type { CommitteeView } from '../../bridge/views/status'
import { rotationPeriod } from '../../core/consensus/committee'
import { committeeTurns } from '../../core/consensus/committeeTurns'
import { cachedHex } from '../../core/encoding/bytes'
import { seatingOf } from '../../core/state/seating'
import type { NodeCore } from '../full/nodeCore'

export function committeeView({ genesis, publicKey, tree }: NodeCore): CommitteeView | null {
  const state = tree.final.state!
  const seating = seatingOf(state)
  if (seating === null) return null
  return {
    seats: genesis.committeeSize,
    members: seating.members,
    rotationBlocks: rotationPeriod(genesis),
    turn: committeeTurns(state, genesis)?.get(cachedHex(publicKey)) ?? null
  }
}
