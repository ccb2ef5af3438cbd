/** Checks that each of a node's queues and caches stays within its limit (S10). */
import { HOT_STATES } from '#core/chain/stateCache'
import {
  HEIGHT_WINDOW,
  RETAINED_FINAL_BLOCKS,
  MAX_KNOWN_PEERS,
  MAX_MEMPOOL_PER_SENDER,
  MAX_MEMPOOL_TRANSACTIONS,
  MAX_ORPHANS,
  MAX_REQUESTS
} from '#core/limits'
import type { NodeCore } from '#node/full/nodeCore'
import type { ReferenceChain } from './referenceChain.ts'
import { Violation } from './violation.ts'

export function checkLimits(node: number, core: NodeCore, nodeCount: number, chain: ReferenceChain): void {
  if (core.mempool.size > MAX_MEMPOOL_TRANSACTIONS)
    failLimit(node, 'mempool', core.mempool.size, MAX_MEMPOOL_TRANSACTIONS)
  if (core.mempool.size > MAX_MEMPOOL_PER_SENDER && core.mempool.maxSenderCount > MAX_MEMPOOL_PER_SENDER)
    failLimit(node, 'mempool of one sender', core.mempool.maxSenderCount, MAX_MEMPOOL_PER_SENDER)
  if (core.orphanCount > MAX_ORPHANS) failLimit(node, 'orphans', core.orphanCount, MAX_ORPHANS)
  if (core.requestCount > MAX_REQUESTS) failLimit(node, 'requests', core.requestCount, MAX_REQUESTS)
  if (core.peers.size > MAX_KNOWN_PEERS) failLimit(node, 'peers', core.peers.size, MAX_KNOWN_PEERS)
  if (core.tree.states.size > HOT_STATES) failLimit(node, 'hot states', core.tree.states.size, HOT_STATES)
  const maxTreeSize = (HEIGHT_WINDOW + RETAINED_FINAL_BLOCKS) * 2 * Math.max(4, nodeCount)
  if (core.tree.size > maxTreeSize) failLimit(node, 'block tree', core.tree.size, maxTreeSize)
  // A node retains votes and validators' ratings of blocks (opinions) for the same number of
  // final heights as it retains blocks.
  const prunedHeight = core.tree.final.height - RETAINED_FINAL_BLOCKS - 1
  if (core.rounds.peek(prunedHeight) !== undefined)
    failLimit(node, 'votes on final heights', RETAINED_FINAL_BLOCKS + 1, RETAINED_FINAL_BLOCKS)
  if (core.opinions.forBlock(prunedHeight, chain.at(prunedHeight)?.hash ?? '').length > 0)
    failLimit(node, 'opinions on final heights', RETAINED_FINAL_BLOCKS + 1, RETAINED_FINAL_BLOCKS)
}

function failLimit(node: number, what: string, size: number, limit: number): never {
  throw new Violation('S10', `node ${node}: the size of ${what} is ${size}, above the limit of ${limit}`)
}
