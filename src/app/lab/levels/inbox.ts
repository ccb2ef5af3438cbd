/** Reads from a trace which proposals have reached a node. */
import { ARRIVED, BLOCK } from '../moment.ts'
import type { Trace } from '../trace.ts'
import { messageIndices } from './checks/attempt.ts'

/** Enough hex digits to tell the blocks of one height apart at a glance. */
const HASH_DIGITS = 4

/** Lists the blocks of one height that their proposers have delivered to `node` by time `at`. */
export function receivedProposals(trace: Trace, height: number, node: number, at: number) {
  const { messages: m } = trace
  return messageIndices(trace)
    .filter(i => m.kind[i] === BLOCK && m.height[i] === height && m.to[i] === node)
    .filter(i => m.fate[i] === ARRIVED && m.arriveAt[i]! <= at)
    .map(i => ({
      from: m.from[i]!,
      hash: trace.blocks[m.block[i]!]!.hash.slice(0, HASH_DIGITS),
      tookMs: m.arriveAt[i]! - m.sentAt[i]!
    }))
    .sort((a, b) => a.from - b.from)
}
