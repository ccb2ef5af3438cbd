/**
 * The record of a run's messages, blocks and events in time order. It is append-only, so any
 * earlier moment can be read again.
 */
import { bisect } from '#core/bisect'
import { TRACE_EVENT_KINDS } from '#shared/lab/lab'
import type {
  LabViolation,
  LabBlock,
  LabFetch,
  LabPiece,
  LabRoom,
  MessageColumns,
  CustomRulesError
} from '#shared/lab/lab'
import { TimeScale } from './timeScale.ts'

/**
 * The initial capacity of the arrays that store messages, one array per field. It is enough for
 * about ten blocks of a small network.
 */
const INITIAL_CAPACITY = 1024

/** The time at which a node notarised or finalised a block, and the index of that block. */
export interface Milestone {
  at: number
  block: number
}

/** The proposals, notarisations and finalisations at one height, across all nodes. */
export interface HeightTimeline {
  height: number
  /** When the first block at this height was proposed. */
  proposedAt: number
  /** The index of the first message for this height, or Infinity if there is none yet. */
  firstMessage: number
  /** The indices of all blocks proposed at this height. */
  blocks: number[]
  /** When each node notarised a block, and when it finalised one. */
  notarised: Map<number, Milestone>
  final: Map<number, Milestone>
}

function emptyColumns(length: number): MessageColumns {
  return {
    kind: new Uint8Array(length),
    height: new Uint32Array(length),
    from: new Uint8Array(length),
    to: new Uint8Array(length),
    nth: new Uint8Array(length),
    block: new Uint32Array(length),
    fate: new Uint8Array(length),
    sentAt: new Uint32Array(length),
    arriveAt: new Uint32Array(length)
  }
}

export class Trace {
  readonly room: LabRoom
  readonly fingerprintAt: number
  messages = emptyColumns(INITIAL_CAPACITY)
  /**
   * The number of stored messages. The arrays that hold them may have spare capacity beyond this
   * number.
   */
  length = 0
  readonly blocks: LabBlock[] = []
  /** What nodes fetched from their peers in late rounds, in order of time. */
  readonly fetches: LabFetch[] = []
  readonly heights = new Map<number, HeightTimeline>()
  /** The time up to which the trace is complete, in ms since the start. */
  until = 0
  /**
   * A hash of the run up to the time `fingerprintAt`, written as four words. It is empty until the
   * run reaches that time.
   */
  fingerprint = ''
  broken: LabViolation | null = null
  /** The first error raised by the user's custom rules. */
  scriptError: CustomRulesError | null = null
  /** For each node that signed two blocks or two votes, the time of the first evidence. */
  readonly convicted = new Map<number, number>()
  readonly scale: TimeScale
  /** The longest latency of any message so far. */
  maxLatencyMs = 0

  /**
   * @param busyScale the distance on the diagram's time axis that represents one millisecond with
   *   messages in flight
   */
  constructor(room: LabRoom, fingerprintAt: number, busyScale = 1) {
    this.room = room
    this.fingerprintAt = fingerprintAt
    this.scale = new TimeScale(room.intervalMs, busyScale)
  }

  get nodes(): number {
    return this.room.names.length
  }

  add({ until, messages, marks: events, blocks, fetches = [], digest, broken, scriptError }: LabPiece): void {
    for (const block of blocks) {
      this.#timelineFor(block.height, block.madeAt).blocks.push(this.blocks.length)
      this.blocks.push(block)
    }
    this.#append(messages)
    for (const fetch of fetches) this.fetches.push(fetch)
    for (let i = 0; i < events.at.length; i++) {
      const kind = TRACE_EVENT_KINDS[events.mark[i]!]!
      const at = events.at[i]!
      const offender = events.offender[i]!
      if (kind !== 'evidence')
        this.#addMilestone(kind, events.node[i]!, events.height[i]!, { at, block: events.block[i]! })
      else if (!this.convicted.has(offender)) this.convicted.set(offender, at)
    }
    this.until = until
    if (until === this.fingerprintAt) this.fingerprint = digest
    this.broken = broken
    this.scriptError = scriptError ?? null
    this.scale.extendTo(until)
  }

  #timelineFor(height: number, at: number): HeightTimeline {
    let timeline = this.heights.get(height)
    if (timeline === undefined)
      this.heights.set(
        height,
        (timeline = {
          height,
          proposedAt: at,
          firstMessage: Infinity,
          blocks: [],
          notarised: new Map(),
          final: new Map()
        })
      )
    return timeline
  }

  #append(more: MessageColumns): void {
    const added = more.kind.length
    if (this.length + added > this.messages.kind.length) {
      const wider = emptyColumns(Math.max(2 * this.messages.kind.length, this.length + added))
      for (const [name, column] of Object.entries(this.messages))
        wider[name as keyof MessageColumns].set(column as Uint8Array)
      this.messages = wider
    }
    for (const [name, column] of Object.entries(more))
      this.messages[name as keyof MessageColumns].set(column as Uint8Array, this.length)
    for (let i = 0; i < added; i++) {
      const sentAt = more.sentAt[i]!
      const arriveAt = more.arriveAt[i]!
      this.#timelineFor(more.height[i]!, sentAt).firstMessage = Math.min(
        this.heights.get(more.height[i]!)!.firstMessage,
        this.length + i
      )
      this.maxLatencyMs = Math.max(this.maxLatencyMs, arriveAt - sentAt)
      this.scale.addBusyPeriod(sentAt, arriveAt)
    }
    this.length += added
  }

  #addMilestone(kind: 'proved' | 'final', node: number, height: number, milestone: Milestone): void {
    const timeline = this.#timelineFor(height, milestone.at)
    const milestones = kind === 'final' ? timeline.final : timeline.notarised
    if (!milestones.has(node)) milestones.set(node, milestone)
  }

  /** Returns the number of messages sent up to and including this time. */
  sentBy(time: number): number {
    const { sentAt } = this.messages
    return bisect(0, this.length, i => sentAt[i]! > time)
  }

  /**
   * Returns the next or previous time at which a message is sent or arrives. If there is none, it
   * returns the end or the start of the trace.
   */
  step(time: number, forward: boolean): number {
    const { sentAt, arriveAt } = this.messages
    let best = forward ? this.until : 0
    const take = (at: number): void => {
      if (forward ? at > time && at < best : at < time && at > best) best = at
    }
    const [first, last] = forward
      ? [this.sentBy(time - this.maxLatencyMs - 1), this.length]
      : [this.sentBy(time - 2 * this.maxLatencyMs - 1), this.sentBy(time)]
    for (let i = first; i < last; i++) {
      take(sentAt[i]!)
      take(arriveAt[i]!)
      if (forward && sentAt[i]! > best) break
    }
    if (!forward && best === 0 && first > 0)
      return Math.max(sentAt[first - 1]!, arriveAt[first - 1]! < time ? arriveAt[first - 1]! : 0)
    return best
  }

  /** The proposals, notarisations and finalisations of each height, in order of height. */
  get timelines(): HeightTimeline[] {
    return [...this.heights.values()].sort((a, b) => a.height - b.height)
  }
}
