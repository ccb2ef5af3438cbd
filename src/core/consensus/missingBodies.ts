/**
 * Determines which block bodies a node must fetch, either because the block is certified or because
 * the node needs the body to vote.
 */
import { toHex } from '../encoding/bytes'
import type { BlockEntry, BlockTree } from '../chain/blockTree'
import { memo } from '../memo'
import type { RoundRecord } from './roundRecord'

/**
 * @param records The records of the unfinalised rounds.
 * @param round The height being decided.
 * @returns The hashes of the needed blocks whose body is missing.
 */
export function missingBodies(tree: BlockTree, records: Iterable<RoundRecord>, round: number): string[] {
  const hashes: string[] = []
  for (const record of records) {
    if (record.height <= tree.final.height) continue
    const wanted = [
      ...record.notarisations.keys(),
      ...(record.finalisation === null ? [] : [toHex(record.finalisation.hash)])
    ]
    if (record.height <= round) wanted.push(...bodiesNeededToVote(tree, record))
    for (const hash of wanted) if (tree.get(hash)?.transactions == null && !hashes.includes(hash)) hashes.push(hash)
  }
  return hashes
}

/**
 * Returns the blocks whose body this node must fetch in order to vote. In a `compact` consensus
 * family, only the top-ranked proposer sends its body unprompted. The other bodies are fetched
 * shortly before their vote time.
 */
function bodiesNeededToVote(tree: BlockTree, { height, wanted }: RoundRecord): string[] {
  const all = tree.at(height)
  const scan = scanOf(all)
  const canWait = ({ header, parent }: BlockEntry): boolean => {
    const state = tree.get(parent)?.state
    return header.rank > 0 && state != null && tree.rules.familyOf(state).compact
  }
  for (; scan.count < all.length; scan.count++) if (!canWait(all[scan.count]!)) scan.urgent.push(all[scan.count]!)
  const hashes: string[] = []
  for (const entry of wanted.size > 0 ? all : scan.urgent)
    if (entry.transactions === null && (wanted.has(entry.hash) || !canWait(entry))) hashes.push(entry.hash)
  return hashes
}

/**
 * Caches how far the blocks of a height have been scanned, because the scan runs for every incoming
 * block. A block whose body was not urgent never needs a second look. The key is the tree's array
 * for that height, which is appended to in place and replaced when a block is removed.
 */
const scanOf = memo((_all: readonly BlockEntry[]) => ({ count: 0, urgent: [] as BlockEntry[] }))
