/**
 * Works out why a block won, using only the proposer ranking and which blocks arrived (R1). Each
 * consensus family ranks proposers differently, and `winnerText` supplies the wording for that.
 */
import type { BlockView, Candidate } from '#shared/views/chain'

export type WinnerStory =
  /** The top-ranked proposer won. `ranking` lists all candidates by rank. */
  | { kind: 'first'; winner: Candidate; ranking: readonly Candidate[] }
  /** The winner was the only candidate. */
  | { kind: 'only'; winner: Candidate }
  /**
   * A lower-ranked proposer won, because those ahead of it sent no block in time or equivocated.
   */
  | { kind: 'fallback'; winner: Candidate; skipped: Candidate[] }
  /** The ranking is unknown, because this node synced the block from its peers. */
  | { kind: 'unknown'; proposerName: string }

/** The fields of a winning block that the explanation needs. */
export type Winner = Pick<
  BlockView,
  'height' | 'proposer' | 'proposerName' | 'checkpointHeight' | 'lender' | 'lenderName'
> &
  Partial<Pick<BlockView, 'totalWeight'>>

/** @param candidates the proposer ranking at the block's height, in any order */
export function winnerStory(candidates: readonly Candidate[], block: Winner): WinnerStory {
  const ranking = [...candidates].sort((a, b) => a.rank - b.rank)
  const position = ranking.findIndex(c => c.proposer === block.proposer)
  const winner = ranking[position]
  if (!winner) return { kind: 'unknown', proposerName: block.proposerName }
  if (position > 0) return { kind: 'fallback', winner, skipped: ranking.slice(0, position) }
  return ranking.length === 1 ? { kind: 'only', winner } : { kind: 'first', winner, ranking }
}

/**
 * Returns the winning block of the latest decided height: the head or, if the head is only
 * proposed, its nearest decided ancestor.
 */
export function decidedHead(blocks: readonly BlockView[], headHash: string): BlockView | null {
  const byHash = new Map(blocks.map(b => [b.hash, b]))
  let block = byHash.get(headHash)
  while (block?.status === 'proposed') block = byHash.get(block.parent)
  return block ?? null
}
