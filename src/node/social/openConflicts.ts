/** Reads from the chain what an agent needs to know to give its opinions on conflicts. */
import type { SeenConflict } from '#shared/social/conflicts'
import { toHex } from '#core/encoding/bytes'
import { MAX_BALLOTS, MAX_CONFLICTS } from '#core/limits'
import type { ConflictRecord } from '#core/schema'
import { CONFLICT_CLASH, conflictAt } from '#core/state/conflicts'
import type { WorldState } from '#core/state/worldState'
import { payloadOf } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore.ts'
import { CONFLICT_KIND_NAMES, votingEligibility } from './conflictView.ts'

/** Returns the undecided conflicts, oldest first. */
export function openConflicts(core: NodeCore, state: WorldState): SeenConflict[] {
  const { conflictCount } = state.view.social
  const open: ConflictRecord[] = []
  // Conflicts are decided in the order in which they were opened.
  for (let number = conflictCount - 1; number >= Math.max(0, conflictCount - MAX_CONFLICTS); number--) {
    const record = conflictAt(state, number % MAX_CONFLICTS)
    if (record.outcome !== 0) break
    open.unshift(record)
  }
  const pending = open.length === 0 ? [] : pendingOpinions(core)
  return open.map(record => ({
    id: toHex(record.id),
    kind: CONFLICT_KIND_NAMES[record.kind]!,
    subject: toHex(record.subject),
    first: toHex(record.first),
    second: toHex(record.second),
    older: olderAlliance(state, record),
    closesAt: record.closesAt,
    mayJudge:
      votingEligibility({ state, self: core.publicKey }, record) === 'yes' &&
      record.ballots.length < MAX_BALLOTS &&
      !pending.includes(toHex(record.id))
  }))
}

function olderAlliance(state: WorldState, { kind, first, second }: ConflictRecord): SeenConflict['older'] {
  if (kind !== CONFLICT_CLASH) return null
  const numberOf = (id: Uint8Array): number => state.alliance(id)?.number ?? Infinity
  return numberOf(first) <= numberOf(second) ? 'first' : 'second'
}

/** Returns the ids of the conflicts on which this node has sent an opinion that is not final yet. */
function pendingOpinions({ mempool, publicKey }: NodeCore): string[] {
  return mempool.of(publicKey).flatMap(transaction => {
    const opinion = payloadOf(transaction, 'conflictOpinion')
    return opinion === null ? [] : [toHex(opinion.conflict)]
  })
}
