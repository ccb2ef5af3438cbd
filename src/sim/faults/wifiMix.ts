/**
 * Plans a class on bad Wi-Fi. Every message takes 200 to 1,500 ms, each phone's radio stalls about once a minute, a
 * third of the phones are blocked half of the time, and so is the server. Nobody leaves.
 */
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import type { Scenario } from '../engine/scenario.ts'
import type { Fault } from './faultPlan.ts'
import type { HallMixOptions } from './hallMix.ts'
import { lectureScenario } from './lectureMix.ts'
import { FAULTY_SHARE } from './roomMix.ts'

type Range = readonly [number, number]

interface Span {
  at: number
  until: number
}

const ARRIVAL_MS: Range = [2000, 25_000]
const DELAY_MS: Range = [200, 1500]
/** How long a radio holds its messages, and the mean time between two such stalls. */
const STALL_MS: Range = [1000, 8000]
const STALL_GAP_MS = 60_000
/** How long one task blocks a slow phone, or the server. */
const PHONE_TASK_MS: Range = [100, 2000]
const SERVER_TASK_MS: Range = [100, 1000]
const SLOW_PHONE_EVERY = 3
/** The students of a class whose size the seed picks. */
const SMALL_STUDENTS: Range = [4, 24]

/** Returns spans of the given length with random gaps, all within `period`. */
function planSpans(random: Random, period: Span, lengthMs: Range, meanGapMs: number): Span[] {
  const spans: Span[] = []
  for (let at = period.at + random.below(meanGapMs); at < period.until;) {
    const until = Math.min(period.until, at + random.between(...lengthMs))
    spans.push({ at, until })
    at = until + 1 + random.below(2 * meanGapMs)
  }
  return spans
}

function planBusyDevice(random: Random, node: number, period: Span, taskMs: Range): Fault[] {
  const meanTaskMs = (taskMs[0] + taskMs[1]) >> 1
  return planSpans(random, period, taskMs, meanTaskMs).map(span => ({ kind: 'freeze', node, ...span }))
}

function planBadWifi(random: Random, { nodes, virtualMs }: Scenario, period: Span): Fault[] {
  const [minMs, maxMs] = DELAY_MS
  const phones = Array.from({ length: nodes - 1 }, (_, i) => i + 1)
  return [
    { kind: 'delay', milli: 1000, ms: maxMs - minMs, ...period },
    ...planBusyDevice(random, 0, period, SERVER_TASK_MS),
    ...phones.flatMap((node): Fault[] => [
      { kind: 'visit', node, writes: 'kept', at: random.between(...ARRIVAL_MS), until: virtualMs + 1 },
      { kind: 'slow', node, ms: minMs, ...period },
      ...planSpans(random, period, STALL_MS, STALL_GAP_MS).flatMap((span): Fault[] => [
        { kind: 'clog', from: node, to: null, ...span },
        { kind: 'clog', from: null, to: node, ...span }
      ]),
      ...(node % SLOW_PHONE_EVERY === 0 ? planBusyDevice(random, node, period, PHONE_TASK_MS) : [])
    ])
  ]
}

export interface SlowClass {
  seed: number
  students: number
  /** When the Wi-Fi is bad. Before and afterwards it is ideal. */
  period: Span
}

/** A room in which nothing goes wrong except that the network and some devices are slow. */
export function slowClassRun({ seed, students, period }: SlowClass, changes: Partial<Scenario> = {}): Run {
  const scenario = lectureScenario({ seed, nodes: students + 1, ...changes }, period.until)
  return { scenario, plan: planBadWifi(new Random(seed, streams.wifi), scenario, period) }
}

/** A slow class in which messages may also be lost, and some phones may be cut off from the server. */
export function wifiMixRun({ nodes, committeeSize, byzantine: _, ...options }: HallMixOptions): Run {
  const random = new Random(options.seed, streams.wifi)
  const students = random.between(...SMALL_STUDENTS)
  const until = Math.floor(options.virtualMs * FAULTY_SHARE)
  const period = { at: random.below(until >> 2), until }
  const scenario = lectureScenario(
    { ...options, nodes: nodes ?? students + 1, ...(committeeSize !== null && { committeeSize }) },
    until
  )
  const plan = planBadWifi(random, scenario, period)
  if (random.chance(500)) plan.push({ kind: 'loss', milli: 30, ...period })
  if (random.chance(700)) {
    const at = random.between(until >> 2, until - 1)
    const left = Array.from({ length: scenario.nodes }, (_, node) => node).filter(
      node => node === 0 || random.chance(600)
    )
    plan.push({ kind: 'partition', left, oneWay: false, at, until: Math.min(until, at + random.between(5000, 60_000)) })
  }
  return { scenario, plan }
}
