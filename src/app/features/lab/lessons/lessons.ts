/**
 * Defines the simulations behind each lesson. The correct answers are computed from their results
 * rather than hard-coded.
 */
import type { LabAction, LabScript } from '../../../../bridge/lab'
import type { LessonName } from '../../../i18n/lessons'
import { lessonText } from '../../../i18n/lessons'
import { statsOf } from '../runStats'
import type { Trace } from '../trace'

/** One of the simulated runs that a lesson's question asks about. */
export interface NamedRun {
  name: string
  script: LabScript
}

/**
 * The simulated runs for a lesson's question, and a function that derives the correct answer from
 * them.
 */
export interface Experiment {
  runs: readonly NamedRun[]
  /** The length of each run, in virtual ms. */
  until: number
  /** Returns the index of the answer that the traces support. */
  answer: (traces: readonly Trace[]) => number
  facts: (traces: readonly Trace[]) => string[]
}

export interface Lesson {
  name: LessonName
  /**
   * For a lesson that compares a flawed rule with a sound one (docs/FLAWED-RULES.md): the rule's
   * id, and the index of the answer that is correct if the rule fails.
   */
  rule: { id: string; failureAnswer: number } | null
  /** The seeds allowed for the follow-up question, or null to allow any seed. */
  seeds: readonly number[] | null
  /**
   * Builds the experiment for a lesson that uses lab runs. The follow-up question tests the same
   * idea with another seed and setup.
   */
  buildExperiment: ((seed: number, isFollowUp: boolean) => Experiment) | null
}

/** The seed of the first question. The follow-up question uses a random seed. */
export const FIRST_SEED = 7
/** Faults start at this time, after two blocks have been proposed. */
const FAULT_START_MS = 4500
const { facts, runNames } = lessonText

const room = (script: Partial<LabScript>): LabScript => ({
  family: 'midnight',
  mode: 'lowestHash',
  seed: FIRST_SEED,
  nodes: 5,
  acts: [],
  ...script
})
const crash = (node: number): LabAction => ({ do: 'off', node, at: FAULT_START_MS, until: null })
const silence = (node: number): LabAction => ({ do: 'lie', node, at: FAULT_START_MS, how: 'quiet' })
const partition = (size: number): LabAction => ({
  do: 'split',
  left: Array.from({ length: size }, (_, node) => node),
  at: FAULT_START_MS,
  until: null
})

const finalityMsOf = (trace: Trace): number => statsOf(trace)?.finalityMs ?? Infinity
/** Counts the blocks that became final after the faults started. */
const blocksFinalSinceFault = ({ timelines }: Trace): number =>
  timelines.filter(({ final }) => [...final.values()].some(({ at }) => at > FAULT_START_MS)).length
const proposersOf = (trace: Trace): number[] =>
  trace.timelines.flatMap(({ final }) => [...final.values()].slice(0, 1).map(({ block }) => trace.blocks[block]!.maker))

/**
 * Picks an answer index according to which of two runs makes progress: neither, the first, the
 * second or both.
 */
const answerByProgress = (
  traces: readonly Trace[],
  [neither, first, second, both]: readonly [number, number, number, number]
): number => {
  const [a, b] = traces.map(trace => blocksFinalSinceFault(trace) > 0)
  return a && b ? both : a ? first : b ? second : neither
}
const describeRuns = (
  runs: readonly NamedRun[],
  traces: readonly Trace[],
  format: (name: string, trace: Trace) => string
): string[] => traces.map((trace, i) => format(runs[i]!.name, trace))

/**
 * A run counts as faster only if its time to finality is below this fraction of the other run's.
 * Smaller differences are noise. They depend on how often a crashed node happens to be the
 * first-ranked proposer.
 */
const FASTER_RATIO = 0.6
/**
 * The virtual lengths of the long and the short runs, which cover about twenty and about seven
 * blocks.
 */
const LONG_RUN_MS = 44_000
const SHORT_RUN_MS = 16_000

const EXPERIMENTS: Partial<Record<LessonName, NonNullable<Lesson['buildExperiment']>>> = {
  leader(seed, isFollowUp) {
    const [nodes, acts] = isFollowUp ? [7, [crash(1), crash(4)]] : [4, [crash(1)]]
    const runs = [
      { name: runNames.withLeader, script: room({ seed, nodes, acts, mode: 'leader' }) },
      { name: runNames.allPropose, script: room({ seed, nodes, acts }) }
    ]
    return {
      runs,
      until: LONG_RUN_MS,
      answer: traces => {
        const [leader, all] = traces.map(finalityMsOf) as [number, number]
        return all < leader * FASTER_RATIO ? 0 : leader < all * FASTER_RATIO ? 1 : 2
      },
      facts: traces =>
        describeRuns(runs, traces, (name, trace) =>
          facts.wait(name, finalityMsOf(trace), statsOf(trace)?.messages ?? 0)
        )
    }
  },
  speed(seed, isFollowUp) {
    const node = isFollowUp ? 3 : 2
    const acts: LabAction[] = [{ do: 'slow', node, at: 0, until: null, ms: 400 }]
    const runs = [
      { name: runNames.smallestTicket, script: room({ seed, acts }) },
      { name: runNames.firstSeen, script: room({ seed, acts, mode: 'firstToQuorum' }) }
    ]
    const blocksWon = (trace: Trace): number => proposersOf(trace).filter(proposer => proposer === node).length
    return {
      runs,
      until: LONG_RUN_MS,
      answer: traces => {
        const [ticket, seen] = traces.map(blocksWon) as [number, number]
        return seen < ticket ? 1 : ticket < seen ? 0 : 2
      },
      facts: traces =>
        describeRuns(runs, traces, (name, trace) =>
          facts.made(name, trace.room.names[node]!, blocksWon(trace), proposersOf(trace).length)
        )
    }
  },
  tear(seed, isFollowUp) {
    const runs = isFollowUp
      ? [
          { name: runNames.twoAndFive, script: room({ seed, nodes: 7, acts: [partition(2)] }) },
          { name: runNames.threeAndFour, script: room({ seed, nodes: 7, acts: [partition(3)] }) }
        ]
      : [
          { name: runNames.twoAndThree, script: room({ seed, acts: [partition(2)] }) },
          { name: runNames.oneAndFour, script: room({ seed, acts: [partition(1)] }) }
        ]
    return {
      runs,
      until: SHORT_RUN_MS,
      answer: traces => answerByProgress(traces, [3, 0, 1, 2]),
      facts: traces => describeRuns(runs, traces, (name, trace) => facts.goesOn(name, blocksFinalSinceFault(trace)))
    }
  },
  backup(seed, isFollowUp) {
    const runs = [
      {
        name: isFollowUp ? runNames.twoCrashed : runNames.oneCrashed,
        script: room({ seed, family: 'vision', mode: null, acts: isFollowUp ? [crash(1), crash(3)] : [crash(1)] })
      }
    ]
    return {
      runs,
      until: LONG_RUN_MS,
      answer: ([trace]) => (blocksFinalSinceFault(trace!) > 0 ? 1 : 0),
      facts: traces => describeRuns(runs, traces, (name, trace) => facts.goesOn(name, blocksFinalSinceFault(trace)))
    }
  },
  cheats(seed, isFollowUp) {
    const [nodes, few, many] = isFollowUp
      ? [7, [silence(1), silence(2)], [silence(1), silence(2), silence(3)]]
      : [4, [silence(1)], [silence(1), silence(2)]]
    const runs = [
      { name: isFollowUp ? runNames.twoSilent : runNames.oneSilent, script: room({ seed, nodes, acts: few }) },
      { name: isFollowUp ? runNames.threeSilent : runNames.twoSilent, script: room({ seed, nodes, acts: many }) }
    ]
    return {
      runs,
      until: SHORT_RUN_MS,
      answer: traces => answerByProgress(traces, [0, 1, 2, 2]),
      facts: traces => describeRuns(runs, traces, (name, trace) => facts.goesOn(name, blocksFinalSinceFault(trace)))
    }
  }
}

/**
 * The seeds allowed for a lesson's follow-up question. In a run of only twenty blocks, about one
 * seed in five gives a node a misleading number of wins. The seeds listed here agree with the
 * result over hundreds of blocks.
 */
const FOLLOW_UP_SEEDS: Partial<Record<LessonName, readonly number[]>> = { speed: [100, 101, 104, 105, 106, 107] }

const FLAWED_RULE_LESSONS: Partial<Record<LessonName, Lesson['rule']>> = {
  ownBlock: { id: 'own-block-only', failureAnswer: 0 },
  grinding: { id: 'lowest-block-hash', failureAnswer: 2 },
  ofWhom: { id: 'received-votes-only', failureAnswer: 2 },
  sameWinner: { id: 'local-pool', failureAnswer: 1 },
  space: { id: 'plot-not-bound', failureAnswer: 1 },
  moods: { id: 'veto-for-ever', failureAnswer: 2 },
  influence: { id: 'personality-approves-invalid', failureAnswer: 1 }
}

export const LESSONS: readonly Lesson[] = (Object.keys(lessonText.lessons) as LessonName[]).map(name => ({
  name,
  buildExperiment: EXPERIMENTS[name] ?? null,
  seeds: FOLLOW_UP_SEEDS[name] ?? null,
  rule: FLAWED_RULE_LESSONS[name] ?? null
}))
