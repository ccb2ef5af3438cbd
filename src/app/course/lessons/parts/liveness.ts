/** The experiments of part 3: liveness. */
import { livenessText as text } from '#app/i18n/course/liveness'
import { facts, runNames } from '#app/i18n/course/results'
import { outcomeOf } from '#app/lab/runDifference'
import { finalBlockAt, finalBlocks, type FinalBlock } from '#app/lab/finalBlocks'
import { LAST_OF_FOUR } from '#app/lab/flawedRules/flaws'
import { FAULT_MS, FERN, MOTH, WREN, crash, equivocate, firstNodes, slow } from '#app/lab/scriptedFaults'
import {
  answerWhere,
  finalSinceFault,
  forkTime,
  hasProgress,
  messageRecords,
  progressFact,
  simulate
} from '../experiments.ts'
import { flawedRule, hasHalted, type AnswerReader } from '../flawedRuleExperiment.ts'
import type { NamedRun } from '../experiments.ts'
import type { Evidence, Experiment, Part } from '../lesson.ts'
import { TIMEOUT_MS } from '../scenes/cast.ts'
import { faultThreshold, sizingStory } from '../scenes/faultThreshold.ts'
import { growthStory, lateLeaderStory, leaderFailure, leaderOrLottery } from '../scenes/liveness.ts'
import { required } from '../scenes/required.ts'
import { slowNetworkStory, slowOrDeadScene } from '../scenes/slowOrDead.ts'
import { loneCriticStory, vetoScene } from '../scenes/veto.ts'

/** The rules under which a leader proposes, and backups follow one slot after another. */
const WITH_BACKUPS = { mode: 'leader' }

/** Returns the first final block since the fault that the first-ranked node did not propose. */
const firstByBackup = ({ trace }: NamedRun): FinalBlock | undefined =>
  finalSinceFault(trace).find(({ rank }) => rank > 0)

const crashedLeader: Experiment = async api => {
  const run = await simulate(api, runNames.crashedNode, { ...WITH_BACKUPS, acts: [crash(MOTH)] })
  const { proposer, height, waitMs, rank } = firstByBackup(run)!
  return {
    answer: answerWhere({ backup: rank === 1 }),
    facts: [facts.backup(run.trace.room.names[proposer]!, height, waitMs)]
  }
}

const slowLeader: Experiment<Evidence> = async api => {
  const run = await simulate(api, runNames.slowNode, { ...WITH_BACKUPS, acts: [slow(MOTH, 2000)] })
  const { blocks } = run.trace
  const { timeline } = firstByBackup(run)!
  const hasLeaderProposed = timeline.blocks.some(block => blocks[block]!.proposer === MOTH && blocks[block]!.rank === 0)
  return {
    answer: answerWhere({ fork: forkTime(run) !== null, backup: hasLeaderProposed }),
    facts: [],
    tell: () => lateLeaderStory(run)
  }
}

/** One wait counts as far shorter than another if it is below this fraction of it. */
const FAR_SHORTER = 0.75

const leaderOrAll: Experiment = async api => {
  const script = { nodes: 4, acts: [crash(FERN)] }
  const leader = await simulate(api, runNames.withLeader, { ...script, mode: 'leader' }, 21_500)
  const all = await simulate(api, runNames.allPropose, script, 21_500)
  const a = firstByBackup(leader)!
  const b = firstByBackup(all)!
  return {
    answer: answerWhere({
      leader: a.waitMs < b.waitMs * FAR_SHORTER,
      all: b.waitMs < a.waitMs * FAR_SHORTER,
      equal: true
    }),
    facts: [facts.wait(leader.name, a.height, a.waitMs), facts.wait(all.name, b.height, b.waitMs)]
  }
}

const messageGrowth: Experiment<Evidence> = async api => {
  const small = await simulate(api, runNames.nodes(5), { nodes: 5 }, 7500)
  const large = await simulate(api, runNames.nodes(10), { nodes: 10 }, 7500)
  const messages = ({ trace }: NamedRun): number => outcomeOf(trace, trace.heights.get(3)).messages
  const growth = messages(large) / messages(small)
  return {
    answer: answerWhere({ same: growth < 1.5, double: growth < 3, square: growth >= 4 && growth <= 5 }),
    facts: [small, large].map(run => facts.messages(run.name, messages(run))),
    tell: () => growthStory(small, large)
  }
}

const kindsOfFault: Experiment = async api => {
  const one = await simulate(api, runNames.crashed(1, 4), { nodes: 4, acts: [crash(FERN)] })
  const byzantine = await simulate(api, runNames.byzantine(1, 4), { nodes: 4, acts: [equivocate(FERN)] })
  const two = await simulate(api, runNames.crashed(2, 4), { nodes: 4, acts: [crash(FERN), crash(WREN)] })
  const runs = [one, byzantine, two]
  const a = hasProgress(one)
  const b = hasProgress(byzantine)
  const c = hasProgress(two)
  return {
    answer: answerWhere({ all: a && b && c, oneFault: a && b, crashes: a && c, crashOnly: a }),
    facts: runs.map(progressFact)
  }
}

const sizeForThreeFaults: Experiment<Evidence> = async api => {
  const faulty = firstNodes(3)
  const withCrashes = (nodes: number) => simulate(api, '', { nodes, acts: faulty.map(node => crash(node)) }, 11_500)
  const seven = await withCrashes(7)
  const nine = await withCrashes(9)
  const ten = await withCrashes(10)
  return {
    answer: answerWhere({ seven: hasProgress(seven), nine: hasProgress(nine), ten: hasProgress(ten) }),
    facts: [],
    tell: () => sizingStory([seven, nine, ten], faulty)
  }
}

/** Lists what the nodes other than Fern received after the fault, in order of arrival. */
const receivedByOthers = ({ trace }: NamedRun) =>
  messageRecords(trace)
    .filter(({ to, fate, arriveAt }) => to !== FERN && fate === 'arrived' && arriveAt > FAULT_MS)
    .map(({ arriveAt, from, to, kind, height }) => ({ arriveAt, from, key: [arriveAt, from, to, kind, height].join() }))
    .sort((a, b) => a.arriveAt - b.arriveAt || (a.key < b.key ? -1 : 1))

const slowOrDead: Experiment = async api => {
  const dead = await simulate(api, runNames.crashedNode, { acts: [crash(FERN)] })
  const alive = await simulate(api, runNames.slowNode, { acts: [slow(FERN, 6000)] })
  const ifDead = receivedByOthers(dead)
  const ifAlive = receivedByOthers(alive)
  const same = ifAlive.findIndex(({ key }, i) => key !== ifDead[i]?.key)
  const { from, arriveAt } = ifAlive[same]!
  return {
    answer: answerWhere({ arrival: from === FERN }),
    facts: [facts.indistinguishable(same, arriveAt, alive.trace.room.names[from]!)]
  }
}

const slowNetwork: Experiment<Evidence> = async api => {
  const extraMs = 1500
  const recoversAt = 14_000
  const acts = firstNodes(5).map(node => slow(node, extraMs, FAULT_MS, recoversAt))
  const run = await simulate(api, runNames.slower(extraMs), { acts }, 21_500)
  const blocks = finalBlocks(run.trace)
  const last = blocks.at(-1)!
  return {
    answer: answerWhere({
      fork: forkTime(run) !== null,
      halts: last.finalAt < recoversAt,
      late: last.waitMs < extraMs
    }),
    facts: [],
    tell: () => slowNetworkStory(run, extraMs, recoversAt)
  }
}

const turnOfDislikedProposer: AnswerReader = ({ trace }) => {
  const { height } = trace.blocks.find(({ proposer, rank }) => proposer === LAST_OF_FOUR && rank === 0)!
  const winner = finalBlockAt(trace, height)?.proposer
  return answerWhere({ outvoted: winner === LAST_OF_FOUR, delayed: winner !== undefined, halts: hasHalted(trace) })
}

const loneCritic: Experiment<Evidence> = async api => {
  const run = await simulate(api, '', { nodes: 4, acts: [{ do: 'lie', node: MOTH, at: FAULT_MS, how: 'quiet' }] })
  const best = finalSinceFault(run.trace).find(({ rank, proposer }) => rank === 0 && proposer !== MOTH)
  const waitMs = best?.waitMs ?? Infinity
  return {
    answer: answerWhere({ onTime: waitMs < TIMEOUT_MS, late: best !== undefined, halts: true }),
    facts: [],
    tell: () => loneCriticStory(run, required(best, 'a final block'))
  }
}

export const lessons: Part = {
  'leader-failure': {
    text: text['leader-failure'],
    scene: leaderFailure,
    prediction: crashedLeader,
    transfer: slowLeader
  },
  'leader-or-lottery': {
    text: text['leader-or-lottery'],
    scene: leaderOrLottery,
    prediction: leaderOrAll,
    transfer: messageGrowth
  },
  'fault-threshold': {
    text: text['fault-threshold'],
    scene: faultThreshold,
    prediction: kindsOfFault,
    transfer: sizeForThreeFaults
  },
  'slow-or-dead': { text: text['slow-or-dead'], scene: slowOrDeadScene, prediction: slowOrDead, transfer: slowNetwork },
  veto: {
    text: text.veto,
    scene: vetoScene,
    prediction: flawedRule('veto-for-ever', turnOfDislikedProposer),
    transfer: loneCritic
  }
}
