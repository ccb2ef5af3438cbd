/** Matches the messages of two runs with the same seed, and finds their first difference. */
import { FATES } from '#shared/lab/lab'
import type { LabScript } from '#shared/lab/lab'
import { ARRIVED, FINAL_VOTE, outageAt } from '../moment.ts'
import type { Trace } from '../trace.ts'

export interface Run {
  script: LabScript
  trace: Trace
}

/** The run without the user's last change, and the run with it. */
export const SIDES = ['before', 'now'] as const
export type Side = (typeof SIDES)[number]
export type Runs = Record<Side, Run>

/** How a message in the changed run differs from the same message in the other run. */
export type MessageChange =
  | 'lost'
  | 'corrupted'
  | 'delivered'
  | 'arrivalMoved'
  | 'duplicated'
  | 'single'
  | 'unsent'
  | 'added'
  | 'sendingMoved'
  | 'otherBlock'

export type FirstDifference = { at: number; node: number } & (
  | { what: 'down' | 'up' | 'progress' }
  /** `ms` is how much later the message is sent or arrives in the changed run. */
  | { what: MessageChange; side: Side; index: number; ms: number }
)

export interface Divergence {
  /** The end of the period that both runs cover. */
  until: number
  first: FirstDifference | null
  /** Whether every node reaches each quorum and finalises each block at the same time in both runs. */
  hasSameProgress: boolean
}

const CORRUPTED = FATES.indexOf('changed')

/** Returns the index of each block and vote by its identity. A second copy has an odd key. */
function indexMessages(trace: Trace, until: number): Map<number, number> {
  const { kind, height, from, to, nth } = trace.messages
  const indices = new Map<number, number>()
  for (let i = 0, end = trace.sentBy(until); i < end; i++) {
    if (kind[i]! > FINAL_VOTE) continue
    const key = 2 * ((((height[i]! * 4 + kind[i]!) * 256 + from[i]!) * 256 + to[i]!) * 256 + nth[i]!)
    indices.set(indices.has(key) ? key + 1 : key, i)
  }
  return indices
}

/**
 * Names each block by its proposer and by how many blocks that node had already proposed at the
 * height. Hashes would not do, because any earlier difference changes all of them.
 */
function blockNames({ blocks }: Trace): string[] {
  const counts = new Map<string, number>()
  return blocks.map(({ height, proposer }) => {
    const key = `${height}.${proposer}`
    counts.set(key, (counts.get(key) ?? 0) + 1)
    return `${key}.${counts.get(key)}`
  })
}

/** Describes a message that only one run has. */
function unmatched(runs: Runs, side: Side, index: number, isCopy: boolean): FirstDifference {
  const { from, to, sentAt, arriveAt } = runs[side].trace.messages
  return isCopy
    ? { what: side === 'now' ? 'duplicated' : 'single', side, index, ms: 0, at: arriveAt[index]!, node: to[index]! }
    : { what: side === 'now' ? 'added' : 'unsent', side, index, ms: 0, at: sentAt[index]!, node: from[index]! }
}

/** Compares a message that both runs have. Returns null if they handle it alike. */
function compareMessage(runs: Runs, was: number, index: number, isSameBlock: boolean): FirstDifference | null {
  const a = runs.before.trace.messages
  const b = runs.now.trace.messages
  const atSender = { side: 'now', index, node: b.from[index]!, at: Math.min(a.sentAt[was]!, b.sentAt[index]!) } as const
  if (a.sentAt[was] !== b.sentAt[index])
    return { ...atSender, what: 'sendingMoved', ms: b.sentAt[index]! - a.sentAt[was]! }
  if (!isSameBlock) return { ...atSender, what: 'otherBlock', ms: 0 }
  const arrived = a.fate[was] === ARRIVED
  const arrives = b.fate[index] === ARRIVED
  const atReceiver = { side: 'now', index, node: b.to[index]!, ms: b.arriveAt[index]! - a.arriveAt[was]! } as const
  if (arrived && !arrives)
    return { ...atReceiver, what: b.fate[index] === CORRUPTED ? 'corrupted' : 'lost', at: a.arriveAt[was]! }
  if (arrives && !arrived) return { ...atReceiver, what: 'delivered', at: b.arriveAt[index]! }
  return arrives && atReceiver.ms !== 0
    ? { ...atReceiver, what: 'arrivalMoved', at: Math.min(a.arriveAt[was]!, b.arriveAt[index]!) }
    : null
}

/** Yields the times at which a node is down in only one of the runs. */
function* outageDifferences({ before, now }: Runs): Generator<FirstDifference> {
  for (const act of [...before.script.acts, ...now.script.acts]) {
    if (act.do !== 'off' && act.do !== 'forget') continue
    for (const at of [act.at, act.until ?? act.at]) {
      const isDown = outageAt(now.script, act.node, at) !== null
      if (isDown !== (outageAt(before.script, act.node, at) !== null))
        yield { what: isDown ? 'down' : 'up', at, node: act.node }
    }
  }
}

/** Yields the times at which a node reaches a quorum or finalises a block in only one of the runs. */
function* progressDifferences(one: Trace, other: Trace): Generator<FirstDifference> {
  for (const timeline of one.heights.values())
    for (const kind of ['notarised', 'final'] as const)
      for (const [node, { at }] of timeline[kind])
        if (other.heights.get(timeline.height)?.[kind].get(node)?.at !== at) yield { what: 'progress', at, node }
}

export function divergenceOf(runs: Runs): Divergence {
  const before = runs.before.trace
  const now = runs.now.trace
  const until = Math.min(before.until, now.until)
  let first: FirstDifference | null = null
  const consider = (found: FirstDifference): void => {
    if (found.at <= until && found.at < (first?.at ?? Infinity)) first = found
  }
  for (const found of outageDifferences(runs)) consider(found)

  const remaining = indexMessages(before, until)
  const namesBefore = blockNames(before)
  const namesNow = blockNames(now)
  for (const [key, index] of indexMessages(now, until)) {
    const was = remaining.get(key)
    remaining.delete(key)
    const found =
      was === undefined
        ? unmatched(runs, 'now', index, key % 2 === 1)
        : compareMessage(
            runs,
            was,
            index,
            namesBefore[before.messages.block[was]!] === namesNow[now.messages.block[index]!]
          )
    if (found !== null) consider(found)
  }
  for (const [key, index] of remaining) consider(unmatched(runs, 'before', index, key % 2 === 1))

  const progress = [...progressDifferences(before, now), ...progressDifferences(now, before)].filter(
    ({ at }) => at <= until
  )
  progress.forEach(consider)
  return { until, first, hasSameProgress: progress.length === 0 }
}
