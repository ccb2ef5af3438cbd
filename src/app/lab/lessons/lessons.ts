/**
 * Defines the simulations behind each lesson. The correct answers are computed from their results
 * rather than hard-coded.
 */
import type { Act, LabScript } from '../../../bridge/lab'
import type { LessonName } from '../../i18n/lessons'
import { lessonText } from '../../i18n/lessons'
import { figuresOf } from '../figures'
import type { Trace } from '../trace'

/** One of the runs that a question asks about. */
export interface Staged {
  name: string
  script: LabScript
}

/** The runs behind a question, and how to read the answer from them. */
export interface OnRuns {
  runs: readonly Staged[]
  /** The length of each run, in virtual ms. */
  until: number
  /** Returns the index of the answer that the traces support. */
  answer: (traces: readonly Trace[]) => number
  facts: (traces: readonly Trace[]) => string[]
}

export interface Lesson {
  name: LessonName
  /**
   * For a lesson that compares a flawed rule with a sound one (docs/ASWRITTEN.md): the rule's id,
   * and the index of the answer that is correct if the rule fails.
   */
  rule: { id: string; fails: number } | null
  /** The seeds allowed for the follow-up question, or null to allow any seed. */
  seeds: readonly number[] | null
  /**
   * Builds the experiment for a lesson that uses lab runs. The follow-up question tests the same
   * idea with another seed and setup.
   */
  on: ((seed: number, isAgain: boolean) => OnRuns) | null
}

/** The seed of the first question. The follow-up question uses a random seed. */
export const FIRST_SEED = 7
/** Faults start at this time, after two blocks have been proposed. */
const FROM = 4500
const { facts } = lessonText

const room = (script: Partial<LabScript>): LabScript => ({ family: 'midnight', mode: 'lowestHash', seed: FIRST_SEED, nodes: 5, acts: [], ...script })
const out = (node: number): Act => ({ do: 'off', node, at: FROM, until: null })
const quiet = (node: number): Act => ({ do: 'lie', node, at: FROM, how: 'quiet' })
const tear = (size: number): Act => ({ do: 'split', left: Array.from({ length: size }, (_, node) => node), at: FROM, until: null })

const waitOf = (trace: Trace): number => figuresOf(trace)?.wait ?? Infinity
/** Counts the blocks that became final after the faults started. */
const finalSince = ({ stories }: Trace): number => stories.filter(({ final }) => [...final.values()].some(({ at }) => at > FROM)).length
const makersOf = (trace: Trace): number[] =>
  trace.stories.flatMap(({ final }) => [...final.values()].slice(0, 1).map(({ block }) => trace.blocks[block]!.maker))

/**
 * Picks an answer index according to which of two runs makes progress: neither, the first, the
 * second or both.
 */
const whichGoesOn = (traces: readonly Trace[], [neither, first, second, both]: readonly [number, number, number, number]): number => {
  const [a, b] = traces.map(trace => finalSince(trace) > 0)
  return a && b ? both : a ? first : b ? second : neither
}
const named = (runs: readonly Staged[], traces: readonly Trace[], tell: (name: string, trace: Trace) => string): string[] =>
  traces.map((trace, i) => tell(runs[i]!.name, trace))

/**
 * A run counts as faster only if its time to finality is below this fraction of the other's.
 * Smaller differences are noise from how often a crashed node is ranked first.
 */
const SAME_WAIT = 0.6
/** The long run covers about twenty blocks, and the short run about seven. */
const LONG_MS = 44_000
const SHORT_MS = 16_000

const ON_RUNS: Partial<Record<LessonName, NonNullable<Lesson['on']>>> = {
  leader(seed, isAgain) {
    const [nodes, acts] = isAgain ? [7, [out(1), out(4)]] : [4, [out(1)]]
    const runs = [
      { name: 'With a leader', script: room({ seed, nodes, acts, mode: 'leader' }) },
      { name: 'All nodes propose', script: room({ seed, nodes, acts }) }
    ]
    return {
      runs,
      until: LONG_MS,
      answer: traces => {
        const [leader, all] = traces.map(waitOf) as [number, number]
        return all < leader * SAME_WAIT ? 0 : leader < all * SAME_WAIT ? 1 : 2
      },
      facts: traces => named(runs, traces, (name, trace) => facts.wait(name, waitOf(trace), figuresOf(trace)?.messages ?? 0))
    }
  },
  speed(seed, isAgain) {
    const node = isAgain ? 3 : 2
    const acts: Act[] = [{ do: 'slow', node, at: 0, until: null, ms: 400 }]
    const runs = [
      { name: 'Smallest ticket', script: room({ seed, acts }) },
      { name: 'First to be seen', script: room({ seed, acts, mode: 'firstToQuorum' }) }
    ]
    const made = (trace: Trace): number => makersOf(trace).filter(maker => maker === node).length
    return {
      runs,
      until: LONG_MS,
      answer: traces => {
        const [ticket, seen] = traces.map(made) as [number, number]
        return seen < ticket ? 1 : ticket < seen ? 0 : 2
      },
      facts: traces => named(runs, traces, (name, trace) => facts.made(name, trace.room.names[node]!, made(trace), makersOf(trace).length))
    }
  },
  tear(seed, isAgain) {
    const runs = isAgain
      ? [
          { name: 'Two and five', script: room({ seed, nodes: 7, acts: [tear(2)] }) },
          { name: 'Three and four', script: room({ seed, nodes: 7, acts: [tear(3)] }) }
        ]
      : [
          { name: 'Two and three', script: room({ seed, acts: [tear(2)] }) },
          { name: 'One and four', script: room({ seed, acts: [tear(1)] }) }
        ]
    return {
      runs,
      until: SHORT_MS,
      answer: traces => whichGoesOn(traces, [3, 0, 1, 2]),
      facts: traces => named(runs, traces, (name, trace) => facts.goesOn(name, finalSince(trace)))
    }
  },
  backup(seed, isAgain) {
    const runs = [
      { name: isAgain ? 'Two nodes crashed' : 'Fern crashed', script: room({ seed, family: 'vision', mode: null, acts: isAgain ? [out(1), out(3)] : [out(1)] }) }
    ]
    return {
      runs,
      until: LONG_MS,
      answer: ([trace]) => (finalSince(trace!) > 0 ? 1 : 0),
      facts: traces => named(runs, traces, (name, trace) => facts.goesOn(name, finalSince(trace)))
    }
  },
  cheats(seed, isAgain) {
    const [nodes, few, many] = isAgain ? [7, [quiet(1), quiet(2)], [quiet(1), quiet(2), quiet(3)]] : [4, [quiet(1)], [quiet(1), quiet(2)]]
    const runs = [
      { name: isAgain ? 'Two silent nodes' : 'One silent node', script: room({ seed, nodes, acts: few }) },
      { name: isAgain ? 'Three silent nodes' : 'Two silent nodes', script: room({ seed, nodes, acts: many }) }
    ]
    return {
      runs,
      until: SHORT_MS,
      answer: traces => whichGoesOn(traces, [0, 1, 2, 2]),
      facts: traces => named(runs, traces, (name, trace) => facts.goesOn(name, finalSince(trace)))
    }
  }
}

/**
 * Over only twenty blocks, about one seed in five gives a misleading share of wins. These seeds
 * agree with the result over hundreds of blocks.
 */
const SEEDS: Partial<Record<LessonName, readonly number[]>> = { speed: [100, 101, 104, 105, 106, 107] }

const ON_RULES: Partial<Record<LessonName, Lesson['rule']>> = {
  ownBlock: { id: 'own-block-only', fails: 0 },
  grinding: { id: 'lowest-block-hash', fails: 2 },
  ofWhom: { id: 'received-votes-only', fails: 2 },
  sameWinner: { id: 'local-pool', fails: 1 },
  space: { id: 'plot-not-bound', fails: 1 },
  moods: { id: 'veto-for-ever', fails: 2 },
  influence: { id: 'personality-approves-invalid', fails: 1 }
}

export const LESSONS: readonly Lesson[] = (Object.keys(lessonText.lessons) as LessonName[]).map(name => ({
  name,
  on: ON_RUNS[name] ?? null,
  seeds: SEEDS[name] ?? null,
  rule: ON_RULES[name] ?? null
}))
