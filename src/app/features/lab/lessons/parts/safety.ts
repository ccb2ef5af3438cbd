/** The experiments of part 2: safety. */
import type { SimApi } from '../../../../../bridge/api'
import { facts, runNames } from '../../../../i18n/course/results'
import { safetyText as text } from '../../../../i18n/course/safety'
import { finalBlocks } from '../../finalBlocks'
import { outageAt } from '../../moment'
import type { Trace } from '../../trace'
import {
  FAULT_MS,
  FERN,
  MOTH,
  OTTER,
  QUARTZ,
  WREN,
  crash,
  equivocate,
  firstNodes,
  partition
} from '../../scriptedFaults'
import {
  answerWhere,
  finalSinceFault,
  forkTime,
  hasProgress,
  messageRecords,
  momentHref,
  progressFact,
  showRuns,
  simulate
} from '../experiments'
import {
  flawedRule,
  hasForked,
  hasHalted,
  sidesFinalising,
  soundRule,
  type AnswerReader
} from '../flawedRuleExperiment'
import type { Figure, NamedRun } from '../figures/figure'
import type { Experiment, Outcome, Part } from '../lesson'
import { partitionScene, twoPhasesScene } from '../scenes/safety'

/** A time at which all votes for block 3 that can arrive have arrived. */
const VOTES_ARRIVED_MS = 6400

const twoPartitions: Experiment = async api => {
  const first = await simulate(api, runNames.split(2, 3), { acts: [partition([MOTH, FERN])] })
  const second = await simulate(api, runNames.split(1, 4), { acts: [partition([MOTH])] })
  const [a, b] = [hasProgress(first), hasProgress(second)]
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

/** Draws who sent the commit votes of the first two conflicting final blocks, if there are any. */
function overlapFigures(trace: Trace): Figure[] {
  const commitVotes = messageRecords(trace).filter(({ kind }) => kind === 'final')
  const votersFor = (block: number) => [
    ...new Set(commitVotes.filter(vote => vote.block === block).map(({ from }) => from))
  ]
  for (const { height, final } of trace.timelines) {
    const blocks = [...new Set([...final.values()].map(({ block }) => block))]
    if (blocks.length > 1)
      return [{ kind: 'overlap', overlap: { height, names: trace.room.names, voters: blocks.map(votersFor) } }]
  }
  return []
}

/**
 * Splits the honest nodes while the last `byzantine` nodes equivocate and reach both sides. With these
 * seeds, the two sides prefer different blocks at the first height of the partition, and can finalise
 * them before the next height begins.
 */
function attack(api: SimApi, nodes: number, byzantine: number, left: number): Promise<NamedRun> {
  const acts = [
    ...firstNodes(nodes)
      .slice(-byzantine)
      .map(node => equivocate(node)),
    partition(firstNodes(left))
  ]
  return simulate(api, runNames.byzantine(byzantine, nodes), { seed: nodes === 4 ? 4 : 48, nodes, acts }, 13_500)
}

const reportAttacks = (weaker: NamedRun, stronger: NamedRun): Omit<Outcome, 'answer'> => ({
  facts: [weaker, stronger].map(run => facts.fork(run.name, forkTime(run))),
  figures: overlapFigures(stronger.trace),
  href: momentHref(stronger, forkTime(stronger) ?? FAULT_MS)
})

const overlapOfFour: Experiment = async api => {
  const [one, two] = [await attack(api, 4, 1, 1), await attack(api, 4, 2, 1)]
  return {
    answer: answerWhere({ both: forkTime(one) !== null, second: forkTime(two) !== null, neither: true }),
    ...reportAttacks(one, two)
  }
}

const overlapOfSeven: Experiment = async api => {
  const [two, three] = [await attack(api, 7, 2, 2), await attack(api, 7, 3, 2)]
  return {
    answer: answerWhere({ two: forkTime(two) !== null, three: forkTime(three) !== null, more: true }),
    ...reportAttacks(two, three)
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
    prediction: flawedRule('received-votes-only', pairsInPartition),
    transfer: reallyCrashed
  },
  'quorum-overlap': { text: text['quorum-overlap'], prediction: overlapOfFour, transfer: overlapOfSeven },
  'two-phases': {
    text: text['two-phases'],
    scene: twoPhasesScene,
    prediction: flawedRule('revote-without-lock', safetyOfOnePhase),
    transfer: soundRule('votes-not-persisted', worstOfRestarts)
  },
  accountability: { text: text.accountability, prediction: misbehaviour('two'), transfer: misbehaviour('quiet') }
}
