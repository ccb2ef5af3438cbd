/**
 * The vision family's lottery, which draws a height's proposer (the winner) and its backups.
 * `vectors/vision.json` has examples.
 *
 *     salt      H("mining-epoch-v1", chain id, height at which the family took effect)
 *     seed      H("mining", rankSeed, next height, salt, rotation)
 *     draw 0    u64(seed); draw i + 1: u64(H("reroll", seed, i))
 *     index     (u64 · n) >> 64 among the n remaining agents
 *
 * The draw is a Fisher–Yates shuffle that stops when the list is full. It never repeats an agent,
 * so the winner cannot be its own backup.
 *
 * The shuffle runs over the *roster*: all agents that registered long enough ago, in registration
 * order (sorted by key before rules version 7). A drawn agent is skipped unless it is in the
 * *pool*, the agents with a recent heartbeat. Shuffling only the pool would allow grinding. A
 * height's seed is known one block before its pool, so the proposer of that block could change the
 * whole draw by including or omitting one heartbeat. The roster is fixed before the seed is known,
 * so that proposer can only move an agent into or out of the list. All other agents keep their
 * order.
 */
import { u32le, u64le } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import type { RankedProposer } from '../family.ts'

/** The number of bits in the lottery's random value, which is read as a u64. */
const DRAW_BITS = 64n

/**
 * Returns the salt that is mixed into every lottery seed.
 * @param chainId the 32-byte genesis hash
 * @param began the height at which this consensus family took effect; including it gives each
 *   switch to the family a new salt
 */
export function epochSalt(chainId: Uint8Array, began: number): Uint8Array {
  return taggedHash('mining-epoch-v1', chainId, u32le(began))
}

/**
 * Returns the seed for one lottery draw of a winner and its backup proposers. A height gets a new
 * draw (a rotation) whenever all drawn proposers fail to propose.
 * @param rankSeed the beacon value of two heights earlier on the block's own branch
 * @param height the height of the block to propose
 * @param rotation the number of earlier draws at this height that produced no block
 */
export function rotationSeed(rankSeed: Uint8Array, height: number, salt: Uint8Array, rotation: number): Uint8Array {
  return taggedHash('mining', rankSeed, u64le(height), salt, u32le(rotation))
}

/**
 * A reusable buffer. Accessing `.buffer` of a small typed array would force the engine to allocate
 * one.
 */
const scratchView = new DataView(new ArrayBuffer(8))

/** Reads the first eight bytes as a little-endian integer. */
export function u64FromSeed(seed: Uint8Array): bigint {
  for (let i = 0; i < 8; i++) scratchView.setUint8(i, seed[i]!)
  return scratchView.getBigUint64(0, true)
}

/**
 * Scales a random 64-bit value to the range 0 to n − 1 without a modulo. The bias is at most n /
 * 2⁶⁴.
 */
export function indexOfDraw(draw: bigint, n: number): number {
  return Number((draw * BigInt(n)) >> DRAW_BITS)
}

/**
 * Returns the 32-byte hash (ticket) for random pick number `draw` of the lottery. Its first eight
 * bytes are that pick's random value.
 */
function ticketOfDraw(seed: Uint8Array, draw: number): Uint8Array {
  return draw === 0 ? seed : taggedHash('reroll', seed, u32le(draw - 1))
}

/**
 * Draws a winner and its backup proposers. This takes at most one hash per roster entry, and at
 * most `size` hashes if all entries are eligible.
 * @param roster distinct public keys; the entries of ineligible agents are never read
 * @param inPool returns whether the agent at a roster index is eligible
 * @returns the list with the winner first; shorter than `size` only if fewer agents are eligible
 */
export function drawList(
  seed: Uint8Array,
  roster: readonly Uint8Array[],
  inPool: (index: number) => boolean,
  size: number
): RankedProposer[] {
  const list: RankedProposer[] = []
  // The shuffle touches few entries, so record only the swaps instead of copying the roster.
  const moved = new Map<number, number>()
  for (let draw = 0; draw < roster.length && list.length < size; draw++) {
    const ticket = ticketOfDraw(seed, draw)
    const at = draw + indexOfDraw(u64FromSeed(ticket), roster.length - draw)
    const index = moved.get(at) ?? at
    moved.set(at, moved.get(draw) ?? draw)
    if (inPool(index)) list.push({ publicKey: roster[index]!, ticket })
  }
  return list
}

/**
 * Returns the pseudorandom time that a proposer waits within its slot (its jitter), from `minMs` to
 * `maxMs` − 1.
 * @param baseSeed the seed of the first lottery draw at this height
 */
export function jitterOf(baseSeed: Uint8Array, publicKey: Uint8Array, minMs: number, maxMs: number): number {
  return minMs + Number(u64FromSeed(taggedHash('jitter', baseSeed, publicKey)) % BigInt(maxMs - minMs))
}

/**
 * A proposer's rank, split into two parts. `rotation` is the number of the lottery draw at this
 * height, and each draw yields a winner and its backups. `slot` is the proposer's position within
 * that draw. Ranks count consecutively through all draws of a height.
 */
export interface ListPosition {
  rotation: number
  /** The proposer's position: 0 for the lottery winner, and k for the k-th backup. */
  slot: number
}

/**
 * @param size the number of proposers in one lottery draw (the winner and its backups), at least 1
 */
export function positionOfRank(rank: number, size: number): ListPosition {
  return { rotation: Math.floor(rank / size), slot: rank % size }
}

export function rankOfPosition({ rotation, slot }: ListPosition, size: number): number {
  return rotation * size + slot
}
