/**
 * The weighted leader lottery, used by those modes of the midnight family that have a leader. It
 * uses neither modulo nor floating point, so a candidate's probability equals its share of the
 * total weight W to within W/2²⁵⁶.
 * An attacker who knows the draw and can still change the candidate list could choose the winner.
 * It could register a key that sorts into the right position, reactivate an agent or make a
 * deposit. The list is therefore fixed before the draw is known. When block h is executed, its
 * beacon value selects from the candidates in the state *before* h. The winner is stored as the
 * leader of h + 2 (`LeaderMemory`).
 */
import { compareBytes } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { ByteVectorType, ContainerType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'

const Bytes32 = new ByteVectorType(32)

/** The number of bits in the lottery's random value, which is a SHA-256 hash. */
const DRAW_BITS = 256n

/**
 * The public keys of the leaders of the next two heights. A key is all zeros if that height's
 * lottery had no candidates.
 */
export const LeaderMemory = new ContainerType({ next: Bytes32, afterNext: Bytes32 })
export type LeaderMemory = ValueOf<typeof LeaderMemory>

export const NO_LEADER = new Uint8Array(32)

export interface LotteryCandidate {
  publicKey: Uint8Array
  /** The candidate's weight in the lottery, a positive integer. */
  weight: number
}

/**
 * Returns the random value that selects the leader, H("leader", rankSeed). It is read as a
 * big-endian integer below 2²⁵⁶.
 */
export function leaderDraw(rankSeed: Uint8Array): Uint8Array {
  return taggedHash('leader', rankSeed)
}

/**
 * Draws a leader at random, with a probability proportional to its weight. The candidates are laid
 * out on a line in ascending key order. Each covers an interval as long as its weight. The random
 * value, scaled to the total weight, selects one interval.
 * @returns the leader's public key, or null if there are no candidates
 */
export function drawLeader(rankSeed: Uint8Array, candidates: readonly LotteryCandidate[]): Uint8Array | null {
  const total = candidates.reduce((sum, { weight }) => sum + weight, 0)
  let left = Number((toInteger(leaderDraw(rankSeed)) * BigInt(total)) >> DRAW_BITS)
  for (const { publicKey, weight } of [...candidates].sort((a, b) => compareBytes(a.publicKey, b.publicKey))) {
    if (left < weight) return publicKey
    left -= weight
  }
  return null
}

function toInteger(bytes: Uint8Array): bigint {
  return bytes.reduce((value, byte) => (value << 8n) | BigInt(byte), 0n)
}
