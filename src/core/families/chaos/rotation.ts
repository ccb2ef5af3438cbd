/**
 * The round-robin proposer order of the chaos family, in which producers sit on a circle and a
 * pointer moves around it.
 * A producer's position is its ticket, H("rotation", cycle seed, public key). Rank 0 of a height is
 * the first ticket after the pointer, and the other ranks continue around the circle. After each
 * block the pointer moves to rank 0's ticket, regardless of who proposed the block. When no ticket
 * is left after the pointer, a new cycle starts with a new seed and therefore a new order.
 * A position does not depend on the other producers. An agent that is a producer for a whole cycle
 * therefore ranks first exactly once in it, however many others join or leave. Using the height
 * modulo the number of producers would shift every producer whenever that number changed.
 */
import { compareBytes } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { ByteVectorType, ContainerType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'
import { byTicket } from '../common.ts'
import type { RankedProposer } from '../family.ts'

const Bytes32 = new ByteVectorType(32)

/**
 * One cycle of the round-robin proposer order, which is one pass through all producers. The chain
 * state stores the cycle's first height, its seed and a pointer (`last`). The pointer is the
 * position hash (ticket) of the producer that most recently ranked first. It is all zeros at the
 * start of a cycle.
 */
export const Cycle = new ContainerType({ start: new UintNumberType(4), seed: Bytes32, last: Bytes32 })
export type Cycle = ValueOf<typeof Cycle>

/**
 * The value of `Cycle.last` at the start of a rotation cycle, before any producer has ranked first.
 */
export const CYCLE_START_POINTER = new Uint8Array(32)

/** Returns a producer's ticket, the hash that determines its position in a cycle's order. */
export function ticketOf(seed: Uint8Array, producer: Uint8Array): Uint8Array {
  return taggedHash('rotation', seed, producer)
}

/**
 * Ranks the producers for the next height of a round-robin cycle.
 * @param producers public keys, in any order
 * @returns the ranking, best first, or null if the cycle has no producer left to rank first
 */
export function rankProducers(cycle: Cycle, producers: readonly Uint8Array[]): RankedProposer[] | null {
  const circle = producers.map(publicKey => ({ publicKey, ticket: ticketOf(cycle.seed, publicKey) })).sort(byTicket)
  const first = circle.findIndex(({ ticket }) => compareBytes(ticket, cycle.last) > 0)
  return first === -1 ? null : [...circle.slice(first), ...circle.slice(0, first)]
}
