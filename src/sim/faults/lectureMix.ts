/**
 * Plans a lecture whose students use phones. They join within a minute, wake together for each
 * question and now and then alone, and their screens lock soon after the last touch. Most of the
 * room is therefore asleep most of the time, and it fills and empties within seconds.
 */
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import { STANDARD, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { WRITES } from './faultPlan.ts'
import type { Fault } from './faultPlan.ts'
import { PAUSE_LIMIT_MS } from './hallMix.ts'
import type { HallMixOptions } from './hallMix.ts'
import { HIDDEN_RUN_MS, planAnyLock, planLock } from './phoneLocks.ts'
import type { Lock } from './phoneLocks.ts'
import { closeLinksDuring, FAULTY_SHARE, MIN_SETTLE_MS } from './roomMix.ts'

type Range = readonly [number, number]

const ARRIVAL_MS: Range = [2000, 60_000]
/** The time from the last touch until a phone locks by itself. Each phone has its own. */
const SCREEN_TIMEOUT_MS: Range = [30_000, 45_000]
/** The share of uses, in permille, after which the student locks the phone at once. */
const BY_HAND_PERMILLE = 300
const QUESTION_INTERVAL_MS = 180_000
/** The share of students, in permille, that answer a question. */
const ANSWER_PERMILLE = 800
/** The longest time between two looks at the phone without a question. */
const MAX_GLANCE_GAP_MS = 720_000
/** The students of a small lecture and its seats. Small lectures are cheap, and cross every threshold often. */
const SMALL_STUDENTS: Range = [4, 24]
const SMALL_SEATS: Range = [4, 8]

/** Returns one student's arrival and locks. The last lock ends at `endMs`. */
function planStudent(random: Random, node: number, endMs: number): { arrivesAt: number; locks: Lock[] } {
  const arrivesAt = Math.min(random.between(...ARRIVAL_MS), endMs >> 1)
  const timeoutMs = random.between(...SCREEN_TIMEOUT_MS)
  const uses = [{ at: arrivesAt, ms: random.between(10_000, 60_000) }]
  for (let at = QUESTION_INTERVAL_MS; at < endMs; at += QUESTION_INTERVAL_MS)
    if (random.chance(ANSWER_PERMILLE)) uses.push({ at: at + random.below(15_000), ms: random.between(5000, 20_000) })
  for (let at = arrivesAt + random.below(MAX_GLANCE_GAP_MS); at < endMs; at += random.below(MAX_GLANCE_GAP_MS))
    uses.push({ at, ms: random.between(2000, 15_000) })
  const locks: Lock[] = []
  let locksAt = arrivesAt
  for (const { at, ms } of [...uses.filter(use => use.at < endMs).sort((a, b) => a.at - b.at), { at: endMs, ms: 0 }]) {
    if (at > locksAt) locks.push({ node, at: locksAt, until: at })
    locksAt = Math.max(locksAt, at + ms + (random.chance(BY_HAND_PERMILLE) ? 1000 : timeoutMs))
  }
  return { arrivesAt, locks }
}

/** @param laptops the number of students whose devices never lock */
function planStudents(random: Random, scenario: Scenario, planOne: (lock: Lock) => Fault[], laptops = 0): Fault[] {
  const students = Array.from({ length: scenario.nodes - 1 }, (_, i) => planStudent(random, i + 1, scenario.healAtMs))
  return students.flatMap(({ arrivesAt, locks }, i): Fault[] => [
    { kind: 'visit', node: i + 1, writes: 'kept', at: arrivesAt, until: scenario.virtualMs + 1 },
    ...(i < laptops ? [] : locks.flatMap(planOne))
  ])
}

/** Returns a default room with a server and students, whose faults end at `healAtMs`. */
export const lectureScenario = (changes: Parameters<typeof createScenario>[1], healAtMs: number): Scenario =>
  createScenario('fault-free', {
    hall: true,
    visitors: true,
    keepsSeats: true,
    singleProposal: true,
    pauseLimitMs: PAUSE_LIMIT_MS,
    clockOffsetMs: STANDARD.clockOffsetMs,
    transfersPerMinute: 12,
    socialPerMinute: 0,
    ...changes,
    healAtMs,
    virtualMs: healAtMs + MIN_SETTLE_MS
  })

export interface Lecture {
  seed: number
  students: number
  /** How long the phones keep locking. They then stay awake until the room has settled. */
  lectureMs: number
  /** The share of locks, in permille, before which the phone says no goodbye. */
  lostPermille: number
  /** The number of students whose devices never lock. Defaults to 0. */
  laptops?: number
}

/** A default room in which nothing goes wrong except that phones lock. */
export function lectureRun(
  { seed, students, lectureMs, lostPermille, laptops }: Lecture,
  changes: Partial<Scenario> = {}
): Run {
  const random = new Random(seed, streams.lecture)
  const scenario = lectureScenario({ seed, nodes: students + 1, ...changes }, lectureMs)
  const planOne = (lock: Lock): Fault[] =>
    planLock(random, lock, random.below(1000) < lostPermille ? null : HIDDEN_RUN_MS)
  return { scenario, plan: planStudents(random, scenario, planOne, laptops) }
}

/** A lecture with every kind of lock, in which the server may restart and the Wi-Fi may fail. */
export function lectureMixRun({ nodes, committeeSize, byzantine: _, ...options }: HallMixOptions): Run {
  const random = new Random(options.seed, streams.lecture)
  const students = random.between(...SMALL_STUDENTS)
  const seats = random.between(...SMALL_SEATS)
  const size = committeeSize ?? (nodes === null ? seats : null)
  const endMs = Math.floor(options.virtualMs * FAULTY_SHARE)
  const scenario = lectureScenario(
    { ...options, nodes: nodes ?? students + 1, ...(size !== null && { committeeSize: size }) },
    endMs
  )
  const plan = planStudents(random, scenario, lock => planAnyLock(random, lock))
  const span = (maxMs: number): { at: number; until: number } => {
    const at = random.between(endMs >> 2, endMs - 1)
    return { at, until: Math.min(endMs, at + random.between(500, maxMs)) }
  }
  if (random.chance(400)) plan.push({ kind: 'crash', node: 0, writes: random.pick(WRITES), ...span(20_000) })
  if (random.chance(400)) {
    const outage = span(45_000)
    const connected = Array.from({ length: scenario.nodes }, (_, node) => node).filter(
      node => node === 0 || random.chance(500)
    )
    plan.push(
      { kind: 'partition', left: connected, oneWay: false, ...outage },
      ...closeLinksDuring(random, connected, outage)
    )
  }
  if (random.chance(400)) plan.push({ kind: 'loss', milli: random.between(10, 80), at: 0, until: endMs })
  return { scenario, plan }
}
