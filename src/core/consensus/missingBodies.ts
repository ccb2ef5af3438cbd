/**
 * Which blocks a node has to ask for: those that are certified, and those that it takes to vote.
 */
import { toHex } from '../bytes'
import type { BlockEntry, BlockTree } from '../chain/blockTree'
import { memo } from '../memo'
import type { RoundRecord } from './roundRecord'

/**
 * @param records of rounds that are not final
 * @param round the height being decided
 * @returns hashes of blocks whose body is not here
 */
export function missingBodies(tree: BlockTree, records: Iterable<RoundRecord>, round: number): string[] {
  const hashes: string[] = []
  for (const record of records) {
    if (record.height <= tree.final.height) continue
    const wanted = [...record.notarisations.keys(), ...(record.finalisation === null ? [] : [toHex(record.finalisation.hash)])]
    if (record.height <= round) wanted.push(...forVote(tree, record))
    for (const hash of wanted) if (tree.get(hash)?.transactions == null && !hashes.includes(hash)) hashes.push(hash)
  }
  return hashes
}

/**
 * In a compact family only the first in line shows its body unasked; the others' are wanted when
 * their time comes near.
 */
function forVote(tree: BlockTree, { height, wanted }: RoundRecord): string[] {
  const all = tree.at(height)
  const sifted = siftedOf(all)
  const canWait = ({ header, parent }: BlockEntry): boolean => {
    const state = tree.get(parent)?.state
    return header.rank > 0 && state != null && tree.rules.familyOf(state).compact
  }
  for (; sifted.count < all.length; sifted.count++) if (!canWait(all[sifted.count]!)) sifted.pressing.push(all[sifted.count]!)
  const hashes: string[] = []
  for (const entry of wanted.size > 0 ? all : sifted.pressing)
    if (entry.transactions === null && (wanted.has(entry.hash) || !canWait(entry))) hashes.push(entry.hash)
  return hashes
}

/** This is asked with every block that comes, and what can wait once always can. By the tree's list of a height, which grows in place and is replaced when a block leaves. */
const siftedOf = memo((_all: readonly BlockEntry[]) => ({ count: 0, pressing: [] as BlockEntry[] }))
