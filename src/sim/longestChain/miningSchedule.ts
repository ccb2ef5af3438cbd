/**
 * Decides when each block is found and by which node. Proof of work is a Poisson process, so the
 * gaps are exponential and each winner is drawn in proportion to hash power. The schedule depends
 * only on the seed, the interval and the hash power, so a fault never changes any node's luck.
 */
import { Random, streams } from '../engine/random.ts'

/** The number of values that `Random.uint32` can return. */
const UINT32_RANGE = 0x1_0000_0000

/**
 * Draws from the exponential distribution with mean 1, by von Neumann's method. It needs only
 * comparisons, whereas `Math.log` may round differently in each JavaScript engine. A descending
 * run that starts at x has an odd length with probability e^-x.
 */
export function drawExponential(random: Random): number {
  for (let whole = 0; ; whole++) {
    const first = random.uint32()
    let last = first
    let next = random.uint32()
    let length = 1
    for (; next < last; length++) [last, next] = [next, random.uint32()]
    if (length % 2 === 1) return whole + first / UINT32_RANGE
  }
}

export class MiningSchedule {
  readonly intervalMs: number
  readonly power: readonly number[]
  readonly #random: Random
  readonly #totalPower: number
  #time = 0

  constructor(seed: number, intervalMs: number, power: readonly number[]) {
    this.intervalMs = intervalMs
    this.power = power
    this.#random = new Random(seed, streams.mining)
    this.#totalPower = power.reduce((sum, each) => sum + each, 0)
  }

  /** Returns the time and the miner of the next block. */
  next(): { at: number; miner: number } {
    this.#time += drawExponential(this.#random) * this.intervalMs
    let ticket = this.#random.below(this.#totalPower)
    let miner = 0
    while (ticket >= this.power[miner]!) ticket -= this.power[miner++]!
    return { at: Math.ceil(this.#time), miner }
  }
}
