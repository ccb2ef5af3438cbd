/** The experiments of part 6: real systems. */
import { realSystemsText as text } from '#app/i18n/course/realSystems'
import { facts, runNames } from '#app/i18n/course/results'
import { finalBlocks } from '#app/lab/finalBlocks'
import { FAULT_MS, FERN, MOTH, WREN, crash, firstNodes, partition, slow } from '#app/lab/scriptedFaults'
import { answerWhere, finalSinceFault, forkTime, hasProgress, simulate } from '../experiments.ts'
import { flawedRule, hasForked, sidesFinalising, type AnswerReader } from '../flawedRuleExperiment.ts'
import type { NamedRun } from '../experiments.ts'
import type { Evidence, Experiment, Part } from '../lesson.ts'
import {
  catchingUpStory,
  forcedRecoveryScene,
  forgedProofStory,
  lightClientsScene,
  messageDelaysScene,
  tentativeStory
} from '../scenes/realSystems.ts'

const proofSize: Experiment = async api => {
  const check = await api.checkMerkleProof({ balance: 25, claimedBalance: 25 })
  const hashes = check.steps.filter(({ sibling }) => sibling !== null).length
  const { accounts, computed, genuine } = check.steps.at(-1)!
  return {
    answer: answerWhere({ logarithm: 2 ** hashes === accounts && computed === genuine }),
    facts: [facts.proofSize(accounts, hashes)]
  }
}

const forgedBalance: Experiment<Evidence> = async api => {
  const check = await api.checkMerkleProof({ balance: 25, claimedBalance: 2500 })
  const different = check.steps.filter(({ computed, genuine }) => computed !== genuine).length
  return {
    answer: answerWhere({
      accepted: different === 0,
      oneStep: different === 1,
      rejected: different === check.steps.length
    }),
    facts: [],
    tell: () => forgedProofStory(check)
  }
}

const waitingItOut: Experiment<Evidence> = async api => {
  const repairedAt = FAULT_MS + 8000
  const run = await simulate(
    api,
    runNames.split(2, 5),
    { nodes: 7, acts: [partition([MOTH, FERN], FAULT_MS, repairedAt)] },
    19_500
  )
  const missed = finalSinceFault(run.trace).filter(({ finalAt }) => finalAt < repairedAt)
  const caughtUpAt = Math.max(
    ...missed.flatMap(({ timeline }) => [MOTH, FERN].map(node => timeline.final.get(node)?.at ?? Infinity))
  )
  return {
    answer: answerWhere({
      rollback: forkTime(run) !== null,
      excluded: caughtUpAt === Infinity,
      time: missed.length > 0
    }),
    facts: [],
    tell: () => catchingUpStory(run, repairedAt, caughtUpAt)
  }
}

function meanLatencyMs({ trace }: NamedRun): number {
  const blocks = finalBlocks(trace)
  return blocks.reduce((sum, { finalAt, proposedAt }) => sum + finalAt - proposedAt, 0) / blocks.length
}

const messageDelays: Experiment = async api => {
  const extraMs = 100
  const usual = await simulate(api, runNames.usual, {}, 9500)
  const slower = await simulate(
    api,
    runNames.slower(extraMs),
    { acts: firstNodes(5).map(node => slow(node, extraMs, 0)) },
    9500
  )
  const delays = Math.round((meanLatencyMs(slower) - meanLatencyMs(usual)) / extraMs)
  return {
    answer: answerWhere({ one: delays === 1, two: delays === 2, three: delays === 3, five: delays === 5 }),
    facts: [usual, slower].map(run => facts.latency(run.name, meanLatencyMs(run)))
  }
}

const tentativeChain: Experiment<Evidence> = async api => {
  const run = await simulate(api, runNames.crashed(2, 5), { acts: [crash(FERN), crash(WREN)] }, 21_500)
  const heights = run.trace.timelines.filter(({ proposedAt }) => proposedAt > FAULT_MS).length
  return {
    answer: answerWhere({ final: hasProgress(run), tentative: heights > 1, nothing: true }),
    facts: [],
    tell: () => tentativeStory(run)
  }
}

/** The server is on the partition's left side. */
const sidesAfterRestart: AnswerReader = trial => {
  const { left, right } = sidesFinalising(trial)
  return answerWhere({
    fork: left && right && hasForked(trial.trace),
    recovers: left && !right,
    majority: right && !left
  })
}

export const lessons: Part = {
  'light-clients': {
    text: text['light-clients'],
    scene: lightClientsScene,
    prediction: proofSize,
    transfer: forgedBalance
  },
  'forced-recovery': {
    text: text['forced-recovery'],
    scene: forcedRecoveryScene,
    prediction: flawedRule('forced-restart', sidesAfterRestart),
    transfer: waitingItOut
  },
  'real-protocols': {
    text: text['real-protocols'],
    scene: messageDelaysScene,
    prediction: messageDelays,
    transfer: tentativeChain
  }
}
