/** Measures the attacks in the simulator's worker, and puts the theory beside each measurement. */
import type { SimApi } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { ATTACK_LIMITS, giveUpDeficit } from '#shared/lab/longestChainAttacks'
import type { Attack, Tally } from '#shared/lab/longestChainAttacks'
import { attackText } from '#app/i18n/lab/attacks'
import { proportionOf, shareOf, sumOf, type Estimate } from './estimates.ts'
import { exactSuccess, nakamotoSuccess, selfishShare, selfishThreshold } from './theory.ts'

type AttackApi = Pick<SimApi, 'runAttacks'>

export interface Sampling<T> {
  seed?: number
  /** The number of runs for each point. The default suits a lesson, which should not wait. */
  runs?: number
  /** Stops the measurement after the current batch. It then fails with `cancelled`. */
  signal?: AbortSignal
  /** Receives the results so far after every round of batches, with the fraction that is done. */
  onProgress?: (partial: T, done: number) => void
}

/** The runs per point by default and per batch. A batch is short, so that cancelling is quick. */
const DOUBLE_SPEND_RUNS = { default: 500, batch: 100 }
const SHARE_RUNS = { default: 30, batch: 30 }

const CANCELLED: ApiFailure = { ok: false, code: 'cancelled', message: attackText.cancelled }

/** Runs the attacks in turn, one batch at a time, so that all points become precise together. */
async function measure<T>(
  api: AttackApi,
  attacks: readonly Attack[],
  sizes: typeof SHARE_RUNS,
  { seed = 1, runs = sizes.default, signal, onProgress }: Sampling<T>,
  summarise: (tallies: readonly (readonly Tally[])[]) => T
): Promise<ApiResult<T>> {
  const isCancelled = () => signal?.aborted === true
  const tallies = attacks.map((): Tally[] => [])
  for (let done = 0; done < runs; done += sizes.batch) {
    const count = Math.min(sizes.batch, runs - done)
    for (const [index, attack] of attacks.entries()) {
      if (isCancelled()) return CANCELLED
      const batch = await api.runAttacks({ attack, seed, first: done + 1, count })
      if (!batch.ok) return batch
      tallies[index]!.push(...batch.value)
    }
    if (isCancelled()) return CANCELLED
    onProgress?.(summarise(tallies), (done + count) / runs)
  }
  return { ok: true, value: summarise(tallies) }
}

export interface DoubleSpendResults {
  percent: number
  /** How many blocks behind the attacker is when it gives up. */
  giveUpDeficit: number
  /** The most by which giving up lowers the success rate at any of the points. */
  giveUpBias: number
  /** One point for each number of confirmations, so that number is also its index. */
  points: {
    confirmations: number
    measured: Estimate
    exact: number
    nakamoto: number
    /** The numbers of the attempts that succeeded. */
    successes: number[]
  }[]
}

/** Measures how often a private chain reverses a payment, for every number of confirmations. */
export function measureDoubleSpend(
  api: AttackApi,
  { percent }: { percent: number },
  sampling: Sampling<DoubleSpendResults> = {}
): Promise<ApiResult<DoubleSpendResults>> {
  const q = percent / 100
  const deficit = giveUpDeficit(percent)
  const depths = Array.from({ length: ATTACK_LIMITS.confirmations.max + 1 }, (_, depth) => depth)
  const attacks = depths.map((confirmations): Attack => ({ kind: 'doubleSpend', percent, confirmations }))
  return measure(api, attacks, DOUBLE_SPEND_RUNS, sampling, tallies => ({
    percent,
    giveUpDeficit: deficit,
    giveUpBias: Math.max(...depths.map(depth => exactSuccess(q, depth) - exactSuccess(q, depth, deficit))),
    points: tallies.map((attempts, confirmations) => ({
      confirmations,
      measured: proportionOf(sumOf(attempts)),
      exact: exactSuccess(q, confirmations),
      nakamoto: nakamotoSuccess(q, confirmations),
      successes: attempts.flatMap(({ hits }, index) => (hits > 0 ? [index + 1] : []))
    }))
  }))
}

export interface SelfishMiningResults {
  gammaPercent: number
  /** The hash power, from 0 to 1, above which the theory says that selfish mining gains. */
  threshold: number
  points: { percent: number; measured: Estimate; theory: number }[]
}

const SELFISH_PERCENTS = [5, 10, 15, 20, 25, 30, 35, 40, 45]

/** Measures a selfish miner's share of the main chain, for hash powers from 5 % to 45 %. */
export function measureSelfishMining(
  api: AttackApi,
  { gammaPercent }: { gammaPercent: number },
  sampling: Sampling<SelfishMiningResults> = {}
): Promise<ApiResult<SelfishMiningResults>> {
  const gamma = gammaPercent / 100
  const attacks = SELFISH_PERCENTS.map((percent): Attack => ({ kind: 'selfishMining', percent, gammaPercent }))
  return measure(api, attacks, SHARE_RUNS, sampling, tallies => ({
    gammaPercent,
    threshold: selfishThreshold(gamma),
    points: SELFISH_PERCENTS.map((percent, index) => ({
      percent,
      measured: shareOf(tallies[index]!),
      theory: selfishShare(percent / 100, gamma)
    }))
  }))
}
