/**
 * Plausible voting rules that are flawed. Each overrides a single step of
 * the real consensus rounds.
 */
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex } from '#core/encoding/bytes'
import { certificateOf } from '#core/consensus/certificates'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import type { RoundRecord } from '#core/consensus/roundRecord'
import { VOTE_FINALISE } from '#core/schema'
import type { Vote } from '#core/schema'

export type RoundsArguments = ConstructorParameters<typeof RankedRounds>

/**
 * Single-phase voting. Every vote for a block is also a vote to finalise it. A node may later vote
 * for another block at the same height, and doing so does not count as equivocation.
 */
export class OnePhaseRounds extends RankedRounds {
  override advance(now: number): { actions: ConsensusAction[]; wakeAt: number } {
    const { actions, wakeAt } = super.advance(now)
    return {
      wakeAt,
      actions: actions.flatMap(action => {
        if (action.do === 'voteEvidence') return []
        if (action.do !== 'store' || action.row.kind !== 'notarise') return [action]
        return [action, { ...action, row: { ...action.row, kind: 'finalise' as const } }]
      })
    }
  }

  /** The commit vote was already cast together with the notarisation vote. */
  protected override mayFinalise(): boolean {
    return false
  }
}

/** Single-phase voting in which a node votes for only one block per height. */
export class SingleVoteRounds extends OnePhaseRounds {
  protected override tasteOf(entry: BlockEntry): number {
    const { ownNotarisations } = this.record(entry.height)
    return ownNotarisations.size === 0 || ownNotarisations.has(entry.hash) ? 0 : Infinity
  }
}

/** Returns one commit vote per voter at the record's height, keyed by voter. */
export function votersAt(record: RoundRecord): ReadonlyMap<string, Vote> {
  const voters = new Map<string, Vote>()
  for (const { votes } of record.finalise.values())
    for (const vote of votes) if (!voters.has(cachedHex(vote.voter))) voters.set(cachedHex(vote.voter), vote)
  return voters
}

/**
 * Finalises a block locally with whatever votes the block has received, without requiring a quorum.
 * @returns the number of those votes
 */
export function declareFinal(rounds: RankedRounds, record: RoundRecord, entry: BlockEntry): number {
  const votes = record.finalise.get(entry.hash)?.inOrder() ?? []
  record.finalisation = certificateOf(VOTE_FINALISE, entry.height, entry.hashBytes, votes)
  rounds.markDirty()
  return votes.length
}

/**
 * Returns the executed block with the most commit votes at the record's height, or null if
 * none has been executed. The lower hash breaks ties.
 */
export function leadingBlock(rounds: RankedRounds, record: RoundRecord): BlockEntry | null {
  const executed = rounds.tree.at(record.height).filter(entry => rounds.tree.stateOf(entry) !== null)
  const count = (entry: BlockEntry): number => record.finalise.get(entry.hash)?.size ?? 0
  return executed.sort((a, b) => count(b) - count(a) || (a.hash < b.hash ? -1 : 1))[0] ?? null
}

/**
 * Returns the weight of the voters and the total weight of the validator set at a height. Both are
 * 0 while the set is unknown.
 */
export function weightOf(
  rounds: RankedRounds,
  height: number,
  voters: Iterable<string>
): { weight: number; total: number } {
  const set = rounds.setAt(height)
  if (set === null) return { weight: 0, total: 0 }
  return { weight: [...voters].reduce((sum, voter) => sum + (set.weights.get(voter) ?? 0), 0), total: set.total }
}

/** Returns the node's own public key in hex, the form that tallies use. */
export function selfKeyOf([, options]: RoundsArguments): string {
  return toHex(options.self)
}
