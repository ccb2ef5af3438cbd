/**
 * The status that the screens show for a block: the status from the node, or `fault` if the
 * proposer equivocated at that height.
 */
import type { BlockStatus, BlockView, Candidate } from '#shared/views/chain'

export type DisplayStatus = BlockStatus | 'fault'

export const STATUS_ICON: Record<DisplayStatus, string> = {
  tentative: '◌',
  proposed: '◌',
  notarised: '○',
  final: '✓',
  stale: '✕',
  fault: '!'
}

/** @param ranking the proposer ranking at the block's height, if known */
export function displayStatus(
  block: Pick<BlockView, 'status' | 'proposer'>,
  ranking: readonly Candidate[] | undefined
): DisplayStatus {
  const hasEquivocated = ranking?.some(c => c.proposer === block.proposer && c.disqualified) ?? false
  return hasEquivocated && block.status !== 'final' ? 'fault' : block.status
}

/** Whether the block still waits for votes after its family's deadline. */
export const isTimedOut = ({ acceptance }: Pick<BlockView, 'acceptance'>, status: DisplayStatus): boolean =>
  acceptance === 'timeout' && (status === 'proposed' || status === 'tentative')

/**
 * Returns whether vote counts can be shown for a block. It is false for a block that was finalised
 * through a descendant during sync. The node never saw that block's votes, so showing zero votes
 * would be wrong.
 */
export const hasVoteCounts = (block: Pick<BlockView, 'status' | 'notarisedWeight'>): boolean =>
  block.status !== 'final' || block.notarisedWeight > 0
