/** Searches the blocks that the page has loaded. */
import type { BlockView } from '#shared/views/chain'

/** Maximum number of results. A proposer's older blocks can still be found by height. */
const MAX_SEARCH_RESULTS = 100

/**
 * @param query a height, a hash prefix or part of a proposer's name, in lower case
 * @returns the matching blocks, newest first
 */
export function matchingBlocks(blocks: readonly BlockView[], query: string): BlockView[] {
  return blocks
    .filter(
      b =>
        String(b.height) === query ||
        (query.length >= 4 && b.hash.startsWith(query)) ||
        b.proposerName.toLowerCase().includes(query)
    )
    .sort((a, b) => b.height - a.height || a.rank - b.rank)
    .slice(0, MAX_SEARCH_RESULTS)
}

/**
 * Returns a proposer's final and notarised blocks, newest first. Proposals that lost are not
 * included.
 */
export const blocksWonBy = (blocks: readonly BlockView[], publicKey: string): BlockView[] =>
  blocks
    .filter(({ proposer, status }) => proposer === publicKey && (status === 'final' || status === 'notarised'))
    .sort((a, b) => b.height - a.height)
    .slice(0, MAX_SEARCH_RESULTS)
