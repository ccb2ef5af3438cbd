/** The experiments of part 5: longest-chain consensus. */
import type { ChainTrace } from '#shared/lab/longestChain'
import { longestChainText as text } from '#app/i18n/course/longestChain'
import { facts } from '#app/i18n/course/results'
import { proportionOf, shareOf, sumOf, type Estimate } from '#app/lab/attacks/estimates'
import { exactSuccess, selfishShare } from '#app/lab/attacks/theory'
import { chainHref } from '#app/lab/longestChain/chainRuns'
import { chainStats, partitionStats, reorganisations } from '#app/lab/longestChain/chainStats'
import { answerWhere } from '../experiments.ts'
import type { Evidence, Experiment, Part } from '../lesson.ts'
import { forksScene, mineHonestly, PACE_MS, slowerBlocksStory, staleShare } from '../scenes/longestChain.ts'
import {
  confirmationsScene,
  MAJORITY,
  majorityStory,
  selfishScene,
  WELL_CONNECTED,
  winningTiesStory
} from '../scenes/miningAttacks.ts'
import { repeatAttack } from '../scenes/repeatAttack.ts'
import { required } from '../scenes/required.ts'
import { mineInSplit, minersStory, SPLIT, twoProtocolsScene } from '../scenes/twoProtocols.ts'

const naturalForks: Experiment = async api => {
  const { stale, mined, reorganisations: switches } = chainStats(await mineHonestly(api, PACE_MS.fast))
  return { answer: switches > 0 ? 'sometimes' : 'never', facts: [facts.stale(PACE_MS.fast, stale, mined)] }
}

const longerInterval: Experiment<Evidence> = async api => {
  const fast = await mineHonestly(api, PACE_MS.fast)
  const slow = await mineHonestly(api, PACE_MS.slow)
  const ratio = staleShare(slow) / staleShare(fast)
  return {
    answer: answerWhere({ none: ratio === 0, tenth: ratio < 0.2, same: ratio > 0.7 }),
    facts: [],
    tell: () => slowerBlocksStory(api, fast, slow)
  }
}

const evenMiners: Experiment = async api => {
  const { left, right, dropped, lostConfirmations } = partitionStats(await mineInSplit(api), SPLIT)
  return {
    answer: answerWhere({ halts: left === 0 || right === 0, drops: dropped > 0, merges: true }),
    facts: [facts.sides(left, right, dropped, lostConfirmations)]
  }
}

/** Returns the nodes that abandoned a branch after the repair, and when the last of them did. */
function lastReorganisation(trace: ChainTrace): { nodes: number[]; at: number } {
  const { nodes } = required(reorganisations(trace).at(-1), 'a reorganisation')
  return { nodes, at: Math.max(...trace.tips.flatMap(({ at, depth }) => (depth > 0 ? at : []))) }
}

const powerfulMinority: Experiment<Evidence> = async api => {
  const trace = await mineInSplit(api, [38, 38, 8, 8, 8])
  const { nodes, at } = lastReorganisation(trace)
  return {
    answer: nodes.some(node => SPLIT.left.includes(node)) ? 'three' : 'two',
    facts: [],
    tell: () => ({ steps: minersStory(trace).steps, href: chainHref(trace.script, at) })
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

const majorityAttack: Experiment<Evidence> = async api => {
  const { rate, hits, total } = proportionOf(sumOf(await repeatAttack(api, MAJORITY)))
  return {
    answer: answerWhere({ rarely: rate < 0.1, half: rate < 0.7, always: rate > 0.98 }),
    facts: [facts.doubleSpend(hits, total, exactSuccess(MAJORITY.percent / 100, MAJORITY.confirmations))],
    tell: () => majorityStory(api)
  }
}

const selfishOutcome = (percent: number, gammaPercent: number, { rate, total, low, high }: Estimate) => ({
  answer: answerWhere({ less: high < percent / 100, more: low > percent / 100, same: true }),
  facts: [facts.selfish(rate, total, selfishShare(percent / 100, gammaPercent / 100))]
})

const unhelpedInTies: Experiment = async api =>
  selfishOutcome(40, 0, shareOf(await repeatAttack(api, { kind: 'selfishMining', percent: 40, gammaPercent: 0 })))

const winningTies: Experiment<Evidence> = async api => {
  const { percent, gammaPercent } = WELL_CONNECTED
  const share = shareOf(await repeatAttack(api, WELL_CONNECTED))
  return { ...selfishOutcome(percent, gammaPercent, share), tell: () => winningTiesStory(api, share) }
}

export const lessons: Part = {
  forks: { text: text.forks, scene: forksScene, prediction: naturalForks, transfer: longerInterval },
  'longest-chain-partition': {
    text: text['longest-chain-partition'],
    scene: twoProtocolsScene,
    prediction: evenMiners,
    transfer: powerfulMinority
  },
  confirmations: {
    text: text.confirmations,
    scene: confirmationsScene,
    prediction: minorityAttack,
    transfer: majorityAttack
  },
  'selfish-mining': {
    text: text['selfish-mining'],
    scene: selfishScene,
    prediction: unhelpedInTies,
    transfer: winningTies
  }
}
