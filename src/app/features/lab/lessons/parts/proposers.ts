/** The experiments of part 4: who proposes. */
import type { Tally } from '#bridge/lab/longestChainAttacks'
import { proposersText as text } from '#app/i18n/course/proposers'
import { facts, runNames } from '#app/i18n/course/results'
import { sumOf } from '../../attacks/estimates'
import { measureSybil } from '../../attacks/measurements'
import { chainHref } from '../../longestChain/chainRuns'
import { finalBlockAt, finalBlocks } from '../../finalBlocks'
import { GRINDER, LAST_OF_FOUR } from '../../flawedRules/flaws'
import { FERN, MOTH, OTTER, firstNodes, partition, slow } from '../../scriptedFaults'
import type { Trace } from '../../trace'
import { answerNear, answerWhere, showRuns, simulate, valueOf } from '../experiments'
import { flawedRule, hasForked, hasHalted, shareOf, soundRule, type AnswerReader } from '../flawedRuleExperiment'
import type { NamedRun } from '../experiments'
import type { Experiment, Part } from '../lesson'
import { repeatAttack } from '../scenes/repeatAttack'
import { sybilScene } from '../scenes/sybil'
import { SHARE_RUN_MS, fairness, grinding, proofOfSpace, sameLeader } from '../scenes/proposers'

/** Returns the proposers of block 3 by the rank that each of them claimed. */
function ranking({ trace }: NamedRun): string[] {
  const blocks = trace.heights.get(3)!.blocks.map(block => trace.blocks[block]!)
  return blocks.sort((a, b) => a.rank - b.rank).map(({ proposer }) => trace.room.names[proposer]!)
}

const rankingInPartition: Experiment = async api => {
  const whole = await simulate(api, runNames.usual, {})
  const split = await simulate(api, runNames.split(2, 3), { acts: [partition([MOTH, FERN])] })
  return {
    answer: ranking(split).join() === ranking(whole).join() ? 'same' : 'different',
    facts: [facts.ranking(ranking(split))],
    ...showRuns([whole, split], split, 6030)
  }
}

const blocksOfOtter = ({ trace }: NamedRun): number =>
  finalBlocks(trace).filter(({ proposer }) => proposer === OTTER).length
const shareFact = (run: NamedRun): string =>
  facts.share(run.name, run.trace.room.names[OTTER]!, blocksOfOtter(run), finalBlocks(run.trace).length)

const lotteryOrRace: Experiment = async api => {
  const acts = [slow(OTTER, 400, 0)]
  const lottery = await simulate(api, runNames.smallestTicket, { acts }, SHARE_RUN_MS)
  const race = await simulate(api, runNames.orderOfArrival, { acts, mode: 'firstToQuorum' }, SHARE_RUN_MS)
  const byTicket = blocksOfOtter(lottery)
  const byArrival = blocksOfOtter(race)
  return {
    answer: answerWhere({ arrival: 2 * byArrival < byTicket, ticket: 2 * byTicket < byArrival, neither: true }),
    facts: [lottery, race].map(shareFact)
  }
}

const beyondTheTimeout: Experiment = async api => {
  const run = await simulate(api, runNames.smallestTicket, { acts: [slow(OTTER, 1500, 0)] }, SHARE_RUN_MS)
  const bestTickets = run.trace.blocks.filter(({ proposer, rank }) => proposer === OTTER && rank === 0)
  const won = blocksOfOtter(run)
  return {
    answer: answerWhere({ keeps: won >= bestTickets.length, shrinks: won > 0, none: true }),
    facts: [facts.bestTickets(run.trace.room.names[OTTER]!, bestTickets.length), shareFact(run)],
    ...showRuns([run], run, finalBlockAt(run.trace, bestTickets[0]!.height)!.finalAt)
  }
}

/** The linked run shows about fifty blocks, so that the attacker's share is close to its mean. */
const SYBIL_RUN_MS = 100_000

const sybilOutcome = (identities: number, { hits, total }: Tally) => ({
  answer: answerNear(hits / total, { fifth: 1 / 5, half: 1 / 2, most: 4 / 5 }),
  facts: [facts.identities(identities, hits / total, total)]
})

const chancePerKey: Experiment = async api =>
  sybilOutcome(16, sumOf(await repeatAttack(api, { kind: 'sybil', identities: 16, chances: 'identity' })))

const chanceByPower: Experiment = async api => {
  const results = valueOf(await measureSybil(api))
  const { identities, byHashPower } = results.points.at(-1)!
  const power = firstNodes(identities + results.others).map(node => (node < identities ? 1 : identities))
  return {
    ...sybilOutcome(identities, byHashPower),
    figures: [{ kind: 'sybil', results }],
    href: chainHref({ seed: 7, nodes: power.length, power, acts: [] }, SYBIL_RUN_MS)
  }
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
    transfer: soundRule('challenge-is-block-hash', winsAfterFirst)
  },
  fairness: { text: text.fairness, scene: fairness, prediction: lotteryOrRace, transfer: beyondTheTimeout },
  sybil: { text: text.sybil, scene: sybilScene, prediction: chancePerKey, transfer: chanceByPower },
  'proof-of-space': {
    text: text['proof-of-space'],
    scene: proofOfSpace,
    prediction: flawedRule('plot-not-bound', winsWithoutDisk),
    transfer: soundRule('challenge-only-from-blocks', fateOfChain)
  }
}
