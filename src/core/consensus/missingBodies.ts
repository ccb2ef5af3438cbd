/**
 * Which blocks a node has to ask for: those that are certified, and those that it takes to vote.
 */
import { toHex } from '../bytes'
import type { BlockTree } from '../chain/blockTree'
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
  const hashes: string[] = []
  // Nearly all have the same parent.
  let on = ''
  let isCompact = false
  for (const { hash, header, parent, transactions } of tree.at(height)) {
    if (transactions !== null) continue
    if (parent !== on) {
      const state = tree.get((on = parent))?.state
      isCompact = state != null && tree.rules.familyOf(state).compact
    }
    if (!isCompact || header.rank === 0 || (wanted.size > 0 && wanted.has(hash))) hashes.push(hash)
  }
  return hashes
}
