/** Finds out why a proposer lost its turn, where the cause is not a late or missing block. */
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex } from '#core/encoding/bytes'
import { VERDICT_REJECT, VOTE_NOTARISE } from '#core/schema'
import { quorumWeight } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'

/**
 * Returns the validators that disapprove of a block and have not voted for it, if the block lacks a
 * quorum and their votes would complete one. Otherwise their opinions decide nothing, and the list
 * is empty.
 */
export function holdoutsOf({ opinions, rounds }: NodeCore, entry: BlockEntry): Uint8Array[] {
  const critics = opinions.forBlock(entry.height, entry.hash).filter(({ verdict }) => verdict === VERDICT_REJECT)
  if (critics.length === 0) return []
  const set = rounds.setAt(entry.height)
  const record = rounds.peek(entry.height)
  // A recovery checkpoint discards the votes of a round.
  if (set === null || record === undefined || record.notarise.size === 0) return []
  const ballot = record.ballot(VOTE_NOTARISE, entry.hash)
  const holdouts = critics.map(({ agent }) => agent).filter(agent => ballot?.has(cachedHex(agent)) !== true)
  const withheld = holdouts.reduce((sum, agent) => sum + (set.weights.get(cachedHex(agent)) ?? 0), 0)
  const missing = quorumWeight(set.total) - rounds.weights(entry).notarised
  return missing > 0 && withheld >= missing ? holdouts : []
}

/** Returns the turn that this node's agent chose not to use on the block with this hash, if any. */
export function ownSkipOn(core: NodeCore, parent: string): { rank: number; reason: 'interval' | 'script' } | null {
  const attempt = core.production.attempts().find(({ tip }) => tip === parent)
  return attempt?.reason === 'interval' || attempt?.reason === 'script'
    ? { rank: attempt.rank, reason: attempt.reason }
    : null
}
