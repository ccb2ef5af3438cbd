/** The experiments of part 4: who proposes. */
import type { Tally } from '#shared/lab/longestChainAttacks'
import { proposersText as text } from '#app/i18n/course/proposers'
import { facts, runNames } from '#app/i18n/course/results'
import { sumOf } from '#app/lab/attacks/estimates'
import { finalBlocks } from '#app/lab/finalBlocks'
import { GRINDER, LAST_OF_FOUR } from '#app/lab/flawedRules/flaws'
import { FERN, MOTH, OTTER, partition } from '#app/lab/scriptedFaults'
import type { Trace } from '#app/lab/trace'
import { answerNear, answerWhere, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { flawedRule, hasForked, hasHalted, shareOf, soundRule, withStory } from '../flawedRuleExperiment.ts'
import type { AnswerReader } from '../flawedRuleExperiment.ts'
import type { Evidence, Experiment, Part } from '../lesson.ts'
import { nameOf } from '../scenes/cast.ts'
import { COMPARED_BLOCKS, SLOWNESS, fairness, runWithSlowOtter, tooSlowStory } from '../scenes/fairness.ts'
import { proofOfSpace, unansweredStory } from '../scenes/proofOfSpace.ts'
import { grinding, rankingIn, sameLeader, splitRankingStory, vrfStory } from '../scenes/proposers.ts'
import { repeatAttack } from '../scenes/repeatAttack.ts'
import { MANY_KEYS, moreComputers, sybilScene } from '../scenes/sybil.ts'

const rankingInPartition: Experiment<Evidence> = async api => {
  const left = [MOTH, FERN]
  const whole = await simulate(api, '', {})
  const split = await simulate(api, '', { acts: [partition(left)] })
  return {
    answer: rankingIn(split).join() === rankingIn(whole).join() ? 'same' : 'different',
    facts: [],
    tell: () => splitRankingStory(whole, split, left)
  }
}

const blocksOfOtter = ({ trace }: NamedRun, among = Infinity): number =>
  finalBlocks(trace)
    .slice(0, among)
    .filter(({ proposer }) => proposer === OTTER).length
const shareFact = (run: NamedRun): string =>
  facts.share(run.name, nameOf(OTTER), blocksOfOtter(run, COMPARED_BLOCKS), COMPARED_BLOCKS)

const lotteryOrRace: Experiment = async api => {
  const lottery = await runWithSlowOtter(api, 'lowestHash', SLOWNESS.slow, runNames.smallestTicket)
  const race = await runWithSlowOtter(api, 'firstToQuorum', SLOWNESS.slow, runNames.orderOfArrival)
  const byTicket = blocksOfOtter(lottery)
  const byArrival = blocksOfOtter(race)
  return {
    answer: answerWhere({ arrival: 2 * byArrival < byTicket, ticket: 2 * byTicket < byArrival, neither: true }),
    facts: [race, lottery].map(shareFact)
  }
}

const beyondTheTimeout: Experiment<Evidence> = async api => {
  const run = await runWithSlowOtter(api, 'lowestHash', SLOWNESS.tooSlow)
  const bestTickets = run.trace.blocks.filter(({ proposer, rank }) => proposer === OTTER && rank === 0)
  const won = blocksOfOtter(run)
  return {
    answer: answerWhere({ keeps: won >= bestTickets.length, shrinks: won > 0, none: true }),
    facts: [facts.bestTickets(nameOf(OTTER), bestTickets.length)],
    tell: () => tooSlowStory(run)
  }
}

const shareOfQuartz = ({ hits, total }: Tally): string | null =>
  answerNear(hits / total, { fifth: 1 / 5, half: 1 / 2, most: 4 / 5 })

const chancePerKey: Experiment = async api => {
  const { keys } = MANY_KEYS
  const rate = sumOf(await repeatAttack(api, { kind: 'sybil', identities: keys, chances: 'identity' }))
  return { answer: shareOfQuartz(rate), facts: [facts.identities(keys, rate.hits / rate.total, rate.total)] }
}

const chanceByComputer: Experiment<Evidence> = async api => {
  const { rate, story } = await moreComputers(api)
  return { answer: shareOfQuartz(rate), facts: [], tell: () => story }
}

const agreementOnLeader: AnswerReader = ({ trace: { nodes }, measured }) =>
  answerNear(measured['agree']! / 100, { always: 1, mostly: 1 - 1 / nodes, chance: 1 / nodes })

const shareOfGrinder = (trace: Trace, after: number): string | null =>
  answerNear(shareOf(trace, GRINDER, after), { fair: 1 / trace.nodes, half: 1 / 2, always: 1 })

const winsOfGrinder: AnswerReader = ({ trace }) => shareOfGrinder(trace, 0)

const winsAfterFirst: AnswerReader = ({ trace }) =>
  shareOfGrinder(trace, finalBlocks(trace).find(({ proposer }) => proposer === GRINDER)?.height ?? Infinity)

const winsWithoutDisk: AnswerReader = ({ trace }) => {
  const share = shareOf(trace, LAST_OF_FOUR)
  return answerNear(share, { equal: 1 / trace.nodes }) ?? (share > 1 / 2 ? 'cheat' : 'storers')
}

const fateOfChain: AnswerReader = ({ trace }) =>
  answerWhere({ fork: hasForked(trace), halts: hasHalted(trace), late: true })

export const lessons: Part = {
  'same-leader': {
    text: text['same-leader'],
    scene: sameLeader,
    prediction: flawedRule('local-pool', agreementOnLeader),
    transfer: rankingInPartition
  },
  grinding: {
    text: text.grinding,
    scene: grinding,
    prediction: flawedRule('lowest-block-hash', winsOfGrinder),
    transfer: withStory(soundRule('challenge-is-block-hash', winsAfterFirst), vrfStory)
  },
  fairness: { text: text.fairness, scene: fairness, prediction: lotteryOrRace, transfer: beyondTheTimeout },
  sybil: { text: text.sybil, scene: sybilScene, prediction: chancePerKey, transfer: chanceByComputer },
  'proof-of-space': {
    text: text['proof-of-space'],
    scene: proofOfSpace,
    prediction: flawedRule('plot-not-bound', winsWithoutDisk),
    transfer: withStory(soundRule('challenge-only-from-blocks', fateOfChain), unansweredStory)
  }
}
