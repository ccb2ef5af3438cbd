/** Types and limits for the lab's attacks on the longest-chain model. */
import type { ChainTrace } from './longestChain.ts'

/** One experiment. `percent` is the attacker's share of the hash power. */
export type Attack =
  | { kind: 'doubleSpend'; percent: number; confirmations: number }
  /** `gammaPercent` is the share of the honest hash power that joins the attacker in a tie. */
  | { kind: 'selfishMining'; percent: number; gammaPercent: number }
  /** `chances` says what a node's chance of mining the next block is proportional to. */
  | { kind: 'sybil'; identities: number; chances: 'identity' | 'hashPower' }

/** The whole numbers from `min` to `max` that are multiples of `step`. */
export interface Range {
  min: number
  max: number
  step?: number
}

export const ATTACK_LIMITS = {
  doubleSpendPercent: { min: 1, max: 60 },
  confirmations: { min: 0, max: 10 },
  /** From half of the hash power upwards, a selfish miner's lead may never end. */
  selfishPercent: { min: 5, max: 45, step: 5 },
  gammaPercent: { min: 0, max: 100, step: 25 },
  identities: { min: 1, max: 32 },
  seed: { min: 0, max: 999_999_999 },
  /** Runs are numbered from 1. */
  run: { min: 1, max: 1_000_000 },
  /** A batch occupies the worker until it is done. */
  batch: { min: 1, max: 500 }
} satisfies Record<string, Range>

export const isInRange = (value: number, { min, max, step = 1 }: Range): boolean =>
  value >= min && value <= max && value % step === 0

/** The attacker's node. In a Sybil attack, its other identities follow. */
export const ATTACKER = 0
/** The honest node whose chain the merchant watches. */
export const MERCHANT = 1
/**
 * The mean block interval, which is Bitcoin's. The formulas assume instant delivery, and the lab's
 * latency is negligible beside this interval.
 */
export const ATTACK_INTERVAL_MS = 600_000
/** The honest participants in a Sybil attack. Each has one identity. */
export const SYBIL_OTHERS = 4

/** A double spender gives up when its chance of ever getting ahead is below this. */
const HOPELESS_CHANCE = 0.001
/** The largest deficit that a double spender accepts, so that an even race also ends. */
const MAX_DEFICIT = 40

/** Returns how many blocks behind a double spender is when it gives up. */
export function giveUpDeficit(percent: number): number {
  const odds = percent / (100 - percent)
  let deficit = 1
  // From d blocks behind, the chance of ever getting ahead is odds^(d + 1).
  for (let chance = odds * odds; chance >= HOPELESS_CHANCE && deficit < MAX_DEFICIT; chance *= odds) deficit++
  return deficit
}

/** `count` consecutive runs of an attack. A run depends only on the attack, the seed and its number. */
export interface AttackBatch {
  attack: Attack
  seed: number
  first: number
  count: number
}

/**
 * The outcome of runs. For a double spend it counts successes and attempts. Otherwise it counts the
 * attacker's blocks and all blocks of the main chain.
 */
export interface Tally {
  hits: number
  total: number
}

export type DoubleSpendEvent = 'delivered' | 'published' | 'reversed' | 'gaveUp'
/**
 * What a selfish miner does after a block: it keeps its block private, publishes it to win a tie,
 * moves to the honest chain, publishes its only block to force a tie, publishes everything to
 * replace the honest blocks, or publishes just enough to match them.
 */
export type SelfishEvent = 'withheld' | 'wonTie' | 'adopted' | 'tied' | 'overrode' | 'matched'

/** One run in full, with the attack's turning points in time order. */
export interface AttackRun {
  trace: ChainTrace
  events: { at: number; kind: DoubleSpendEvent | SelfishEvent }[]
  /** The block that each node is extending, whenever that changes. It need not be the node's tip. */
  mining: { at: number; parents: number[] }[]
  tally: Tally
}
