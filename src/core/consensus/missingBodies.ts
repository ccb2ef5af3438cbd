/**
 * Determines which block bodies a node must fetch, either because the block is certified or because
 * the node needs the body to vote.
 */
import { toHex } from '../encoding/bytes.ts'
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import { memo } from '../memo.ts'
import type { RoundRecord } from './roundRecord.ts'

/**
 * @param records The records of the unfinalised rounds.
 * @param round The height being decided.
 * @returns The hashes of the needed blocks whose body is missing, the certified ones first. A hash may repeat.
 */
export function missingBodies(tree: BlockTree, records: Iterable<RoundRecord>, round: number): string[] {
  const certified: string[] = []
  const proposed: string[] = []
  for (const record of records) {
    if (record.height <= tree.final.height) continue
    certified.push(...record.notarisations.keys())
    if (record.finalisation !== null) certified.push(toHex(record.finalisation.hash))
    if (record.height <= round) proposed.push(...(record.fallback?.wanted ?? []), ...bodiesNeededToVote(tree, record))
  }
  return [...certified, ...proposed].filter(hash => tree.get(hash)?.transactions == null)
}

/**
 * Returns the blocks whose body this node must fetch in order to vote. Under `compact` consensus
 * rules, only the top-ranked proposer broadcasts its block body. The node fetches any other body
 * shortly before it is due to vote for that block.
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
 * Remembers how many blocks of a height have already been checked for a missing body. The check
 * runs for every incoming block, and a block whose body was not urgent need not be checked again.
 * The cache key is the block tree's array for that height. The tree appends to that array in place
 * and replaces the array when it removes a block.
 */
const scanOf = memo((_all: readonly BlockEntry[]) => ({ count: 0, urgent: [] as BlockEntry[] }))
