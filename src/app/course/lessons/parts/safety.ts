/** The experiments of part 2: safety. */
import { facts, runNames } from '#app/i18n/course/results'
import { safetyText as text } from '#app/i18n/course/safety'
import { finalBlocks } from '#app/lab/finalBlocks'
import { outageAt } from '#app/lab/moment'
import { FAULT_MS, FERN, MOTH, OTTER, QUARTZ, WREN, crash, equivocate, partition } from '#app/lab/scriptedFaults'
import { answerWhere, finalSinceFault, forkTime, hasProgress, progressFact, simulate } from '../experiments.ts'
import {
  flawedRule,
  hasForked,
  hasHalted,
  sidesFinalising,
  soundRule,
  withStory,
  type AnswerReader
} from '../flawedRuleExperiment.ts'
import type { NamedRun } from '../experiments.ts'
import type { Evidence, Experiment, Part } from '../lesson.ts'
import { nameOf } from '../scenes/cast.ts'
import {
  accountabilityScene,
  attack,
  overlapStory,
  partitionScene,
  quorumOverlapScene,
  quorumSizeScene
} from '../scenes/safety.ts'
import { crashedStory, silenceStory, twoThirdsStory } from '../scenes/safetyEvidence.ts'
import { storedVotesStory, twoPhasesScene } from '../scenes/twoPhases.ts'

const twoPartitions: Experiment = async api => {
  const first = await simulate(api, runNames.split(2, 3), { acts: [partition([MOTH, FERN])] })
  const second = await simulate(api, runNames.split(1, 4), { acts: [partition([MOTH])] })
  const a = hasProgress(first)
  const b = hasProgress(second)
  return {
    answer: answerWhere({ both: a && b, first: a, second: b, neither: true }),
    facts: [first, second].map(progressFact)
  }
}

const exactlyTwoThirds: Experiment<Evidence> = async api => {
  const repairedAt = 10_000
  const left = [MOTH, FERN]
  const run = await simulate(api, '', { nodes: 6, acts: [partition(left, FAULT_MS, repairedAt)] }, 21_500)
  const finalAt = finalSinceFault(run.trace)[0]?.finalAt ?? Infinity
  return {
    answer: answerWhere({ continues: finalAt < repairedAt, resumes: finalAt < Infinity, halts: true }),
    facts: [],
    tell: () => twoThirdsStory(run, left)
  }
}

const reallyCrashed: Experiment<Evidence> = async api => {
  const crashed = [FERN, WREN]
  const run = await simulate(api, '', { acts: crashed.map(node => crash(node)) }, 25_000)
  const waitMs = finalSinceFault(run.trace)[0]?.waitMs ?? Infinity
  return {
    answer: answerWhere({ atOnce: waitMs < run.trace.room.intervalMs, later: waitMs < Infinity, never: true }),
    facts: [],
    tell: () => crashedStory(run, crashed)
  }
}

const forkFact = (run: NamedRun): string => facts.fork(run.name, forkTime(run))

const overlapOfFour: Experiment = async api => {
  const one = await attack(api, 4, 1)
  const two = await attack(api, 4, 2)
  return {
    answer: answerWhere({ both: forkTime(one) !== null, second: forkTime(two) !== null, neither: true }),
    facts: [one, two].map(forkFact)
  }
}

const overlapOfSeven: Experiment<Evidence> = async api => {
  const two = await attack(api, 7, 2)
  const three = await attack(api, 7, 3)
  return {
    answer: answerWhere({ two: forkTime(two) !== null, three: forkTime(three) !== null, more: true }),
    facts: [forkFact(two)],
    tell: () => overlapStory(three)
  }
}

function culpritIn({ trace: { convicted } }: NamedRun): string | null {
  return answerWhere({ nothing: convicted.size === 0, culprit: convicted.size === 1 && convicted.has(QUARTZ) })
}

const equivocation: Experiment = async api => {
  const run = await simulate(api, runNames.equivocation, { acts: [equivocate(QUARTZ)] })
  const evidenceAt = run.trace.convicted.get(QUARTZ)
  const evidence = evidenceAt === undefined ? facts.noEvidence : facts.evidence(nameOf(QUARTZ), evidenceAt)
  return { answer: culpritIn(run), facts: [evidence, progressFact(run)] }
}

const deliberateSilence: Experiment<Evidence> = async api => {
  const run = await simulate(api, '', { acts: [{ do: 'lie', node: QUARTZ, at: FAULT_MS, how: 'quiet' }] })
  return { answer: culpritIn(run), facts: [], tell: () => silenceStory(run) }
}

const pairsInPartition: AnswerReader = trial => {
  const { left, right } = sidesFinalising(trial)
  return answerWhere({ fork: left && right && hasForked(trial.trace), oneSide: left !== right, halts: !left && !right })
}

const safetyOfOnePhase: AnswerReader = ({ trace }) =>
  answerWhere({ fork: hasForked(trace), halts: hasHalted(trace), safe: true })

const worstOfRestarts: AnswerReader = ({ script, trace }) => {
  const isDown = (node: number, at: number): boolean => outageAt(script, node, at) !== null
  const isDuringOutage = finalBlocks(trace).some(({ finalAt }) => isDown(OTTER, finalAt) && isDown(WREN, finalAt))
  return answerWhere({ fork: hasForked(trace), halts: !isDuringOutage, safe: true })
}

export const lessons: Part = {
  partition: { text: text.partition, scene: partitionScene, prediction: twoPartitions, transfer: exactlyTwoThirds },
  'quorum-size': {
    text: text['quorum-size'],
    scene: quorumSizeScene,
    prediction: flawedRule('received-votes-only', pairsInPartition),
    transfer: reallyCrashed
  },
  'quorum-overlap': {
    text: text['quorum-overlap'],
    scene: quorumOverlapScene,
    prediction: overlapOfFour,
    transfer: overlapOfSeven
  },
  'two-phases': {
    text: text['two-phases'],
    scene: twoPhasesScene,
    prediction: flawedRule('revote-without-lock', safetyOfOnePhase),
    transfer: withStory(soundRule('votes-not-persisted', worstOfRestarts), storedVotesStory)
  },
  accountability: {
    text: text.accountability,
    scene: accountabilityScene,
    prediction: equivocation,
    transfer: deliberateSilence
  }
}
