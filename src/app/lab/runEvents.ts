/** Lists the events of a run that the lab narrates and steps through. */
import type { LabAction, LabFetch, LabScript } from '#shared/lab/lab'
import { BLOCK, findMessageIndex, VOTE } from './moment.ts'
import type { HeightTimeline, Trace } from './trace.ts'

export interface BlockEvent {
  kind: 'proposed' | 'voted' | 'notarised' | 'final'
  at: number
  node: number
  /** The index of the block in the trace. */
  block: number
}

export type RunEvent =
  | BlockEvent
  | { kind: 'due'; at: number; height: number }
  | { kind: 'fetched'; at: number; fetch: LabFetch }
  | { kind: 'evidence'; at: number; node: number }
  | { kind: 'faultStarts' | 'faultEnds'; at: number; act: LabAction }
  | { kind: 'violation'; at: number }

/** Among events at the same time, the narration mentions the kind that comes last here. */
const IMPORTANCE: readonly RunEvent['kind'][] = [
  'fetched',
  'due',
  'voted',
  'proposed',
  'notarised',
  'final',
  'evidence',
  'faultEnds',
  'faultStarts',
  'violation'
]
/** In these families, blocks are due at multiples of the block interval, and rank 0 is the leader. */
const GRID_FAMILIES = new Set(['chaos', 'midnight'])
/** A node that waits for this many maximum message delays is waiting for a timeout. */
const TIMEOUT_DELAYS = 4

export const hasLeader = ({ room }: Trace): boolean => GRID_FAMILIES.has(room.rules.family)
export const longWaitMs = ({ room }: Trace): number => TIMEOUT_DELAYS * room.wayMs

/**
 * Returns when the round for a height starts, whether or not a block is proposed then. Returns null
 * if the trace cannot tell.
 */
export function roundStart(trace: Trace, height: number): number | null {
  const { heights, room } = trace
  const proposedAt = heights.get(height)?.proposedAt ?? null
  if (!hasLeader(trace)) return proposedAt
  const parent = heights.get(height - 1)
  if (height > 1 && (parent === undefined || parent.notarised.size === 0)) return proposedAt
  const onGrid = (Math.floor((parent?.proposedAt ?? 0) / room.intervalMs) + 1) * room.intervalMs
  const due = Math.max(onGrid, parent?.notarised.values().next().value?.at ?? 0)
  return proposedAt !== null && proposedAt - due < longWaitMs(trace) ? proposedAt : due
}

/** Returns when a fault takes effect, or null if the run does not send the message that it affects. */
export function faultTime(trace: Trace, act: LabAction): number | null {
  if (!('message' in act)) return act.at
  const index = findMessageIndex(trace, act.message)
  return index === null ? null : trace.messages.sentAt[index]!
}

/** Finds the first announcement of each block, and each node's first vote for it. */
function sendingEvents({ messages: m, length, nodes, blocks }: Trace): BlockEvent[] {
  const events: BlockEvent[] = []
  const announced = new Set<number>()
  const voted = new Set<number>()
  for (let i = 0; i < length; i++) {
    const kind = m.kind[i]!
    const block = m.block[i]!
    const node = m.from[i]!
    const at = m.sentAt[i]!
    if (kind === BLOCK && !announced.has(block)) {
      announced.add(block)
      events.push({ kind: 'proposed', at, node: blocks[block]!.proposer, block })
    } else if (kind === VOTE && !voted.has(block * nodes + node)) {
      voted.add(block * nodes + node)
      events.push({ kind: 'voted', at, node, block })
    }
  }
  return events
}

const milestoneEvents = (timeline: HeightTimeline): BlockEvent[] =>
  (['notarised', 'final'] as const).flatMap(kind =>
    [...timeline[kind]].map(([node, { at, block }]) => ({ kind, at, node, block }))
  )

/** Finds the rounds that start without a proposal. */
const dueEvents = (trace: Trace): RunEvent[] =>
  [0, ...trace.heights.keys()].flatMap(parent => {
    const at = roundStart(trace, parent + 1)
    return at === null || at === trace.heights.get(parent + 1)?.proposedAt
      ? []
      : [{ kind: 'due', at, height: parent + 1 }]
  })

function faultEvents(trace: Trace, act: LabAction): RunEvent[] {
  const at = faultTime(trace, act)
  const until = 'until' in act ? act.until : null
  return [
    ...(at === null ? [] : [{ kind: 'faultStarts' as const, at, act }]),
    ...(until === null ? [] : [{ kind: 'faultEnds' as const, at: until, act }])
  ]
}

const cache = new WeakMap<Trace, { until: number; acts: LabScript['acts']; events: RunEvent[] }>()

/** Returns the run's events in order of time, and in order of importance within one millisecond. */
export function eventsOf(trace: Trace, { acts }: LabScript): readonly RunEvent[] {
  const cached = cache.get(trace)
  if (cached?.until === trace.until && cached.acts === acts) return cached.events
  const events: RunEvent[] = [
    ...sendingEvents(trace),
    ...trace.timelines.flatMap(milestoneEvents),
    ...dueEvents(trace),
    ...trace.fetches.map(fetch => ({ kind: 'fetched' as const, at: fetch.at, fetch })),
    ...[...trace.convicted].map(([node, at]) => ({ kind: 'evidence' as const, at, node })),
    ...acts.flatMap(act => faultEvents(trace, act)),
    ...(trace.broken === null ? [] : [{ kind: 'violation' as const, at: trace.broken.at }])
  ].sort((a, b) => a.at - b.at || IMPORTANCE.indexOf(a.kind) - IMPORTANCE.indexOf(b.kind))
  cache.set(trace, { until: trace.until, acts, events })
  return events
}
