/** The experiments of part 5: longest-chain consensus. */
import type { SimApi } from '#bridge/api'
import { chainHorizonMs, type ChainTrace } from '#bridge/lab/longestChain'
import type { Attack } from '#bridge/lab/longestChainAttacks'
import { longestChainText as text } from '#app/i18n/course/longestChain'
import { facts } from '#app/i18n/course/results'
import { doubleSpendHref, parseSelfishMiningLink, selfishMiningHref } from '../../attacks/attackLinks'
import { proportionOf, shareOf, sumOf, type Estimate } from '../../attacks/estimates'
import { measureDoubleSpend, measureSelfishMining } from '../../attacks/measurements'
import { exactSuccess, selfishShare } from '../../attacks/theory'
import { bothHorizonMs } from '../../longestChain/bothRuns'
import { chainHref } from '../../longestChain/chainRuns'
import { chainStats, partitionStats, reorganisations } from '../../longestChain/chainStats'
import { answerWhere, valueOf } from '../experiments'
import type { Experiment, Part } from '../lesson'
import { PARTITIONED, SPLIT, forksScene, mineHonestly, splitMinersScene } from '../scenes/longestChain'
import { confirmationsScene, selfishScene } from '../scenes/miningAttacks'
import { repeatAttack } from '../scenes/repeatAttack'

/** The mean block intervals that the lesson on forks compares, in ms. */
const [FAST_MS, SLOW_MS] = [500, 5000]
/** A run in which even the long interval has a fork among its first blocks. */
const EARLY_FORK = { seed: 16, nodes: 5, pace: SLOW_MS, acts: [] }

const naturalForks: Experiment = async api => {
  const { stale, mined, reorganisations: switches } = chainStats(await mineHonestly(api, FAST_MS))
  return { answer: switches > 0 ? 'sometimes' : 'never', facts: [facts.stale(FAST_MS, stale, mined)] }
}

const longerInterval: Experiment = async api => {
  const fast = chainStats(await mineHonestly(api, FAST_MS))
  const slow = chainStats(await mineHonestly(api, SLOW_MS))
  const ratio = slow.stale / slow.mined / (fast.stale / fast.mined)
  const trace = valueOf(await api.runLongestChain(EARLY_FORK, chainHorizonMs(EARLY_FORK)))
  const { at } = reorganisations(trace)[0]!
  return {
    answer: answerWhere({ none: ratio === 0, tenth: ratio < 0.2, same: ratio > 0.7 }),
    facts: [facts.stale(FAST_MS, fast.stale, fast.mined), facts.stale(SLOW_MS, slow.stale, slow.mined)],
    figures: [{ kind: 'tree', trace, at }],
    href: chainHref(EARLY_FORK, at)
  }
}

/** Returns the nodes that abandoned the longest branch, and when the last of them did. */
function deepestReorganisation(trace: ChainTrace): { nodes: number[]; at: number } {
  const { nodes, previous } = reorganisations(trace).sort((a, b) => b.depth - a.depth)[0]!
  return { nodes, at: trace.tips.findLast(change => change.previous === previous && change.depth > 0)!.at }
}

function sidesFact(trace: ChainTrace): string {
  const { left, right, dropped, lostConfirmations } = partitionStats(trace, SPLIT)
  return facts.sides(left, right, dropped, lostConfirmations)
}

const evenMiners: Experiment = async api => {
  const trace = valueOf(await api.runLongestChain(PARTITIONED, bothHorizonMs(PARTITIONED)))
  const { left, right, dropped } = partitionStats(trace, SPLIT)
  return {
    answer: answerWhere({ halts: left === 0 || right === 0, drops: dropped > 0, merges: true }),
    facts: [sidesFact(trace)]
  }
}

const powerfulMinority: Experiment = async api => {
  const script = { ...PARTITIONED, power: [38, 38, 8, 8, 8] }
  const trace = valueOf(await api.runLongestChain(script, bothHorizonMs(script)))
  const { nodes, at } = deepestReorganisation(trace)
  return {
    answer: nodes.some(node => SPLIT.left.includes(node)) ? 'three' : 'two',
    facts: [sidesFact(trace)],
    figures: [{ kind: 'tree', trace, at }],
    href: chainHref(script, at)
  }
}

const minorityAttack: Experiment = async api => {
  const attempts = await repeatAttack(api, { kind: 'doubleSpend', percent: 30, confirmations: 6 })
  const { rate, hits, total } = proportionOf(sumOf(attempts))
  return {
    answer: answerWhere({
      never: rate === 0,
      rarely: rate < 0.01,
      sixth: Math.abs(rate - 1 / 6) < 0.04,
      most: rate > 0.5
    }),
    facts: [facts.doubleSpend(hits, total, exactSuccess(0.3, 6))]
  }
}

const majorityAttack: Experiment = async api => {
  const percent = 55
  const confirmations = 10
  const results = valueOf(await measureDoubleSpend(api, { percent }, { runs: 200 }))
  const { measured, exact, successes } = results.points[confirmations]!
  return {
    answer: answerWhere({ rarely: measured.rate < 0.1, half: measured.rate < 0.7, always: measured.rate > 0.98 }),
    facts: [facts.doubleSpend(measured.hits, measured.total, exact)],
    figures: [{ kind: 'doubleSpend', results, confirmations }],
    href: doubleSpendHref({ percent, confirmations, run: successes[0]! })
  }
}

/** The number of short runs among which a typical one is chosen. */
const SAMPLE_RUNS = 10

/** Returns the number of the run whose share is closest to `rate`. Single runs vary widely. */
async function typicalRun(api: SimApi, attack: Attack, rate: number): Promise<number> {
  const { seed } = parseSelfishMiningLink('').settings
  const distances: number[] = []
  for (let run = 1; run <= SAMPLE_RUNS; run++) {
    const { hits, total } = valueOf(await api.traceAttack(attack, seed, run)).tally
    distances.push(Math.abs(hits / total - rate))
  }
  return 1 + distances.indexOf(Math.min(...distances))
}

const selfishOutcome = (percent: number, gammaPercent: number, { rate, total, low, high }: Estimate) => ({
  answer: answerWhere({ less: high < percent / 100, more: low > percent / 100, same: true }),
  facts: [facts.selfish(rate, total, selfishShare(percent / 100, gammaPercent / 100))]
})

const losingTies: Experiment = async api =>
  selfishOutcome(40, 0, shareOf(await repeatAttack(api, { kind: 'selfishMining', percent: 40, gammaPercent: 0 })))

const winningTies: Experiment = async api => {
  const percent = 20
  const gammaPercent = 100
  const results = valueOf(await measureSelfishMining(api, { gammaPercent }, { runs: 90 }))
  const { measured } = results.points.find(point => point.percent === percent)!
  const run = await typicalRun(api, { kind: 'selfishMining', percent, gammaPercent }, measured.rate)
  return {
    ...selfishOutcome(percent, gammaPercent, measured),
    figures: [{ kind: 'selfishMining', results, percent }],
    href: selfishMiningHref({ percent, gammaPercent, run })
  }
}

export const lessons: Part = {
  forks: { text: text.forks, scene: forksScene, prediction: naturalForks, transfer: longerInterval },
  'longest-chain-partition': {
    text: text['longest-chain-partition'],
    scene: splitMinersScene,
    prediction: evenMiners,
    transfer: powerfulMinority
  },
  confirmations: {
    text: text.confirmations,
    scene: confirmationsScene,
    prediction: minorityAttack,
    transfer: majorityAttack
  },
  'selfish-mining': { text: text['selfish-mining'], scene: selfishScene, prediction: losingTies, transfer: winningTies }
}
