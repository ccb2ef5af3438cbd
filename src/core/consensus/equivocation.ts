/**
 * Detects equivocation, which is two blocks by one proposer on the same parent (R3). The pair is
 * evidence against the proposer and disqualifies it for the round.
 */
import { equalBytes, toHex } from '../encoding/bytes.ts'
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import type { RoundRecord } from './roundRecord.ts'

export function isEquivocation(a: BlockEntry, b: BlockEntry): boolean {
  return a !== b && equalBytes(a.header.proposer, b.header.proposer) && a.parent === b.parent && a.hash !== b.hash
}

export function disqualify(record: RoundRecord, entry: BlockEntry): void {
  record.disqualified.add(proposalKey(entry))
}

export function isDisqualified(record: RoundRecord, entry: BlockEntry): boolean {
  return record.disqualified.size > 0 && record.disqualified.has(proposalKey(entry))
}

function proposalKey(entry: BlockEntry): string {
  return `${entry.parent}/${toHex(entry.header.proposer)}`
}

/**
 * Returns whether this node has committed to notarise a different block by the same proposer on the
 * same parent.
 */
export function hasVotedForEquivocation(tree: BlockTree, record: RoundRecord, entry: BlockEntry): boolean {
  for (const hash of record.ownNotarisations) {
    const other = tree.get(hash)
    if (other !== undefined && isEquivocation(other, entry)) return true
  }
  return false
}

/**
 * Disqualifies each proposer that has produced a second block since this node voted for its first.
 * This runs before voting, so the result does not depend on which block is examined first.
 */
export function disqualifyEquivocators(tree: BlockTree, record: RoundRecord): void {
  for (const hash of record.ownNotarisations) {
    const voted = tree.get(hash)
    if (voted?.transactions == null) continue
    if (
      tree
        .proposedBy(voted.header)
        .some(entry => isEquivocation(entry, voted) && entry.invalid === null && entry.transactions !== null)
    )
      disqualify(record, voted)
  }
}
