/**
 * Plans from a seed when visitors join and leave a room. Node 0 is the server, which stays. A plan
 * combines habits, which are patterns of user behaviour that a room must tolerate. Each habit has
 * its own random stream, so adding one does not change the others.
 */
import type { Fault } from '../faults/faultPlan.ts'
import { Random, streams } from '../engine/random.ts'

/** The time that a browser gives a closing page to announce that its node is leaving. */
const GOODBYE_MS = 300
/**
 * The probability, in permille, that a visitor arrives in a given second. On average one visitor
 * arrives every twenty seconds.
 */
const ARRIVAL_PERMILLE = 50
/** The shortest and longest stay of a visitor who arrives alone. */
const STAY_MS = [20_000, 300_000] as const
/**
 * The percentage of individual visitors who announce that they are leaving. Another
 * `KILLED_PERCENT` percent have their tab killed. The tabs of the remaining visitors freeze for a
 * minute and then continue.
 */
const GOODBYE_PERCENT = 70
const KILLED_PERCENT = 20
const FREEZE_MS = 60_000
const AFTER_FREEZE_MS = [20_000, 120_000] as const
/**
 * The smallest and largest number of visitors in a group. The next two ranges give the time between
 * groups and the length of a group's stay.
 */
const GROUP_SIZE = [3, 8] as const
const GROUP_EVERY_MS = [120_000, 360_000] as const
const GROUP_STAY_MS = [30_000, 240_000] as const
/**
 * The number of students in a class. They arrive within half a minute, and all their laptops close
 * within ten seconds at the end of each lesson.
 */
const CLASS_SIZE = 20
const ARRIVAL_MS = 30_000
const DEPARTURE_MS = 10_000
const LESSON_MS = [180_000, 360_000] as const
const BREAK_MS = [120_000, 360_000] as const
/**
 * The shortest and longest time between server restarts. `RESTART_MS` gives the range for the
 * downtime of each restart.
 */
const RESTART_EVERY_MS = [240_000, 600_000] as const
const RESTART_MS = [2000, 15_000] as const
/**
 * The number of tabs that a browser restores together. `TABS_EVERY_MS` is the time between two such
 * restores. In that time the tabs fall too far behind to catch up block by block.
 */
const TABS = 4
const TABS_EVERY_MS = [300_000, 600_000] as const
/**
 * The shortest and longest time between two episodes of clock drift. The next two constants give
 * the duration of an episode and the maximum drift.
 */
const DRIFT_EVERY_MS = [20_000, 90_000] as const
const DRIFT_MS = [10_000, 60_000] as const
const MAX_DRIFT_PERMILLE = 100
/** How often the server's operator checks whether the room has stalled. */
const OPERATOR_CHECK_INTERVAL_MS = 10_000

type Span = readonly [number, number]

/** Collects the nodes and faults that the patterns of visitor behaviour (habits) add to a run. */
class VisitPlanner {
  readonly endMs: number
  readonly faults: Fault[] = []
  /** The number of nodes so far, including the server. */
  nodes = 1

  constructor(endMs: number) {
    this.endMs = endMs
  }

  /** Allocates a node with a new key and returns its number. */
  newcomer(): number {
    return this.nodes++
  }

  visit(node: number, from: number, to: number, withGoodbye: boolean): void {
    const until = Math.min(to, this.endMs)
    if (from >= until) return
    if (withGoodbye && until < this.endMs)
      this.faults.push({ kind: 'goodbye', node, at: Math.max(from, until - GOODBYE_MS) })
    this.faults.push({ kind: 'visit', node, writes: withGoodbye ? 'kept' : 'torn', at: from, until })
  }

  add(fault: Exclude<Fault, { kind: 'anchor' | 'goodbye' | 'liar' }>): void {
    if (fault.at < this.endMs) this.faults.push({ ...fault, until: Math.min(fault.until, this.endMs) })
  }
}

const within = (random: Random, [min, max]: Span): number => random.between(min, max)

/** Yields times separated by random intervals. */
function* randomTimes(random: Random, pause: Span, endMs: number): Generator<number> {
  for (let at = within(random, pause); at < endMs; at += within(random, pause)) yield at
}

/** Plans visitors who arrive and leave independently. */
function planSingleVisitors(random: Random, planner: VisitPlanner): void {
  for (let second = 3000; second < planner.endMs; second += 1000) {
    if (!random.chance(ARRIVAL_PERMILLE)) continue
    const node = planner.newcomer()
    const from = second + random.below(1000)
    const to = from + within(random, STAY_MS)
    const how = random.below(100)
    if (how < GOODBYE_PERCENT + KILLED_PERCENT) planner.visit(node, from, to, how < GOODBYE_PERCENT)
    else {
      planner.add({ kind: 'freeze', node, at: to, until: to + FREEZE_MS })
      planner.visit(node, from, to + FREEZE_MS + within(random, AFTER_FREEZE_MS), true)
    }
  }
}

/**
 * Plans groups that arrive together and leave together, either by announcing their departure or by
 * closing the browser.
 */
function planGroups(random: Random, planner: VisitPlanner): void {
  for (const at of randomTimes(random, GROUP_EVERY_MS, planner.endMs)) {
    const until = at + within(random, GROUP_STAY_MS)
    const withGoodbye = random.chance(500)
    for (let left = within(random, GROUP_SIZE); left > 0; left--)
      planner.visit(planner.newcomer(), at + random.below(3000), until + random.below(5000), withGoodbye)
  }
}

/** Plans a class whose laptops all sleep during each break. */
function planLessons(random: Random, planner: VisitPlanner): void {
  const students = Array.from({ length: CLASS_SIZE }, () => planner.newcomer())
  for (const node of students) planner.visit(node, 2000 + random.below(ARRIVAL_MS), planner.endMs, false)
  for (
    let breakAt = ARRIVAL_MS + within(random, LESSON_MS);
    breakAt < planner.endMs;
    breakAt += within(random, LESSON_MS)
  ) {
    const resumeAt = breakAt + within(random, BREAK_MS)
    for (const node of students)
      planner.add({
        kind: 'sleep',
        node,
        at: breakAt + random.below(DEPARTURE_MS),
        until: resumeAt + random.below(ARRIVAL_MS)
      })
    breakAt = resumeAt + ARRIVAL_MS
  }
}

function planServerRestarts(random: Random, planner: VisitPlanner): void {
  for (const at of randomTimes(random, RESTART_EVERY_MS, planner.endMs))
    planner.add({
      kind: 'crash',
      node: 0,
      writes: random.chance(500) ? 'kept' : 'torn',
      at,
      until: at + within(random, RESTART_MS)
    })
}

/**
 * Plans a browser that restores several tabs, each running a node, and later closes them all
 * together.
 */
function planRestoredTabs(random: Random, planner: VisitPlanner): void {
  for (const at of randomTimes(random, TABS_EVERY_MS, planner.endMs)) {
    const until = at + within(random, GROUP_STAY_MS)
    for (let tab = 0; tab < TABS; tab++) planner.visit(planner.newcomer(), at + random.below(300), until, false)
  }
}

/** Plans clock drift on the server or on a visitor who is present. */
function planClockDrift(random: Random, planner: VisitPlanner): void {
  for (const at of randomTimes(random, DRIFT_EVERY_MS, planner.endMs)) {
    const driftPermille = random.between(1, MAX_DRIFT_PERMILLE) * (random.chance(500) ? 1 : -1)
    const present = planner.faults.flatMap(fault =>
      fault.kind === 'visit' && fault.at <= at && at < fault.until ? [fault.node] : []
    )
    planner.add({
      kind: 'clock',
      node: random.pick([0, ...present]),
      rateMilli: driftPermille,
      at,
      until: at + within(random, DRIFT_MS)
    })
  }
}

/** Plans an operator who issues a recovery checkpoint whenever the room has stalled. */
function planOperator(_random: Random, planner: VisitPlanner): void {
  for (let at = OPERATOR_CHECK_INTERVAL_MS; at < planner.endMs; at += OPERATOR_CHECK_INTERVAL_MS)
    planner.faults.push({ kind: 'anchor', at })
}

interface Habit {
  /** The description in `--help`. */
  readonly about: string
  readonly plan: (random: Random, planner: VisitPlanner) => void
}

/**
 * The patterns of user behaviour, in the order in which they are planned. `clocks` must follow the
 * patterns that add visitors, because it picks from the nodes that are present.
 */
const HABITS = {
  passing: {
    about:
      'a visitor every 20 s who stays 20 s to 5 min; 70 % send a goodbye, 20 % are killed, 10 % freeze for a minute',
    plan: planSingleVisitors
  },
  groups: { about: 'groups of 3 to 8 who arrive and leave together', plan: planGroups },
  class: {
    about: '20 students who close their laptops within ten seconds and return after the break',
    plan: planLessons
  },
  tabs: { about: 'four tabs of one browser that join a long-running room together', plan: planRestoredTabs },
  restarts: { about: 'the server restarts occasionally', plan: planServerRestarts },
  clocks: { about: 'clocks drift by up to 10 % and are then corrected', plan: planClockDrift },
  hand: { about: 'an operator issues a recovery checkpoint when the room stalls', plan: planOperator }
} as const satisfies Record<string, Habit>
export type HabitName = keyof typeof HABITS
export const HABIT_NAMES = Object.keys(HABITS) as HabitName[]

export function habitLines(): string[] {
  return HABIT_NAMES.map(name => `  ${name.padEnd(9)} ${HABITS[name].about}`)
}

export interface Visits {
  /** The number of nodes, including the server. */
  nodes: number
  plan: Fault[]
}

/** @param endMs The end of the run. Visitors who are present then do not leave. */
export function planVisits(seed: number, endMs: number, habits: readonly HabitName[]): Visits {
  const planner = new VisitPlanner(endMs)
  HABIT_NAMES.forEach((name, i) => {
    if (habits.includes(name)) HABITS[name].plan(new Random(seed, streams.visits + i), planner)
  })
  return { nodes: planner.nodes, plan: planner.faults }
}
