/** The experiments of part 2: safety. */
import { facts, runNames } from '#app/i18n/course/results'
import { safetyText as text } from '#app/i18n/course/safety'
import { finalBlocks } from '../../finalBlocks'
import { outageAt } from '../../moment'
import { FAULT_MS, FERN, MOTH, OTTER, QUARTZ, WREN, crash, partition } from '../../scriptedFaults'
import { answerWhere, finalSinceFault, forkTime, hasProgress, progressFact, showRuns, simulate } from '../experiments'
import {
  flawedRule,
  hasForked,
  hasHalted,
  sidesFinalising,
  soundRule,
  type AnswerReader
} from '../flawedRuleExperiment'
import type { NamedRun } from '../experiments'
import type { Experiment, Part } from '../lesson'
import {
  accountabilityScene,
  attack,
  overlapStory,
  partitionScene,
  quorumOverlapScene,
  quorumSizeScene,
  twoPhasesScene
} from '../scenes/safety'

/** A time at which all votes for block 3 that can arrive have arrived. */
const VOTES_ARRIVED_MS = 6400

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

const exactlyTwoThirds: Experiment = async api => {
  const repairedAt = 10_000
  const run = await simulate(
    api,
    runNames.split(2, 4),
    { nodes: 6, acts: [partition([MOTH, FERN], FAULT_MS, repairedAt)] },
    21_500
  )
  const finalAt = finalSinceFault(run.trace)[0]?.finalAt ?? Infinity
  return {
    answer: answerWhere({ continues: finalAt < repairedAt, resumes: finalAt < Infinity, halts: true }),
    facts: [facts.resumed(repairedAt, finalAt)],
    ...showRuns([run], run, VOTES_ARRIVED_MS)
  }
}

const reallyCrashed: Experiment = async api => {
  const run = await simulate(api, runNames.crashed(2, 5), { acts: [crash(FERN), crash(WREN)] }, 25_500)
  const waitMs = finalSinceFault(run.trace)[0]?.waitMs ?? Infinity
  return {
    answer: answerWhere({ atOnce: waitMs < run.trace.room.intervalMs, later: waitMs < Infinity, never: true }),
    facts: [progressFact(run)],
    ...showRuns([run], run, 14_000)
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

const overlapOfSeven: Experiment = async api => {
  const two = await attack(api, 7, 2)
  const three = await attack(api, 7, 3)
  const story = overlapStory(three)
  return {
    answer: answerWhere({ two: forkTime(two) !== null, three: forkTime(three) !== null, more: true }),
    facts: [two, three].map(forkFact),
    figures: [{ kind: 'story', story }],
    href: story.href
  }
}

const misbehaviour =
  (how: 'two' | 'quiet'): Experiment =>
  async api => {
    const runName = how === 'two' ? runNames.equivocation : runNames.silence
    const run = await simulate(api, runName, { acts: [{ do: 'lie', node: QUARTZ, at: FAULT_MS, how }] })
    const { convicted, room } = run.trace
    const name = room.names[QUARTZ]!
    const evidenceAt = convicted.get(QUARTZ)
    return {
      answer: answerWhere({ nothing: convicted.size === 0, culprit: convicted.size === 1 && evidenceAt !== undefined }),
      facts: [evidenceAt === undefined ? facts.noEvidence : facts.evidence(name, evidenceAt), progressFact(run)],
      ...showRuns([run], run, evidenceAt ?? finalSinceFault(run.trace)[0]!.lastFinalAt)
    }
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
    transfer: soundRule('votes-not-persisted', worstOfRestarts)
  },
  accountability: {
    text: text.accountability,
    scene: accountabilityScene,
    prediction: misbehaviour('two'),
    transfer: misbehaviour('quiet')
  }
}
