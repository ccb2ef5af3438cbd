/**
 * Publishes a node's views to subscribers. Each update holds only the changed parts (slices).
 * Updates are sent at most ten times per second, only after the subscriber has handled the previous
 * one, and never while the page is hidden. Ten thousand separate callbacks would block the page for
 * 200 ms, whereas ten coalesced updates are unnoticeable.
 */
import { changedPositions } from '#shared/views/agentLookup'
import type { AgentView } from '#shared/views/agents'
import type { EventView } from '#shared/views/events'
import type { MessagePulse } from '#shared/views/network'
import type { NodeSlices, SliceName, Update } from '#shared/views/update'
import type { Clock } from '../../clock.ts'

/**
 * Changes within this time of the first are sent in one update, which limits updates to ten per
 * second. Votes arrive in bursts, and the user perceives them as simultaneous.
 */
const COALESCE_MS = 100
/**
 * The minimum time between a live node's updates. Each update repaints the page, and four per
 * second are enough to show a block becoming final.
 */
export const LIVE_PACE_MS = 250
/**
 * The longest that a live node delays an update while changes keep arriving. A block that is
 * finalised within this time causes only one repaint.
 */
export const LIVE_MAX_BURST_MS = 400
/**
 * How often an idle node checks for gradual changes, such as which validators count as present.
 * Each check derives all views.
 */
const ROUTINE_REFRESH_MS = 1500
/**
 * The number of pulses (sent or received messages to animate) buffered for the next update. Further
 * ones are only counted.
 */
const MAX_PENDING_PULSES = 256

/**
 * For slices that contain a time, selects what to compare when checking for a change. Otherwise the
 * mere passing of time would make an idle node send these slices in every update. The age of a peer
 * connection is rounded, so that it is resent every ten seconds.
 */
const COMPARED_FIELDS: { [Name in SliceName]?: (slice: NodeSlices[Name]) => unknown } = {
  status: status => ({ ...status, at: 0 }),
  peers: peers => peers.map(peer => ({ ...peer, sinceS: Math.floor(peer.sinceS / 10) }))
}

/**
 * Selects the fields that must be sent promptly in slices that consist mostly of counters. Every
 * peer message increments some counter, so counter changes wait for the next update or for
 * `MAX_COUNTER_AGE_MS`. Otherwise half of all updates in a room of five would contain only
 * counters.
 */
const URGENT_FIELDS: { [Name in SliceName]?: (slice: NodeSlices[Name]) => unknown } = {
  peers: peers => peers.map(({ cut, name, peerId, transport }) => [peerId, transport, name, cut]),
  info: ({ addresses, dataPath, knownRules, light, missing, relays }) => [
    addresses,
    dataPath,
    knownRules,
    light?.newestHeadMs,
    missing,
    relays
  ],
  storage: ({ budgetBytes, snapshots, problems }) => [budgetBytes, snapshots.length, problems]
}
/** How stale counters may become when nothing else changes. */
const MAX_COUNTER_AGE_MS = 2000

interface Subscriber<U> {
  listener: (update: U) => void | Promise<void>
  sent: Map<SliceName, string>
  /** The urgent fields of each slice, serialised as they were last sent. */
  urgent: Map<SliceName, string>
  lastSeq: number
  busy: boolean
}

export interface PublisherSource<U> {
  slices(): Partial<NodeSlices>
  eventsSince(seq: number): EventView[]
  /** Adds source-specific fields to an update. */
  decorate(update: Update): U
}

export class Publisher<U extends Update> {
  readonly source: PublisherSource<U>
  readonly clock: Clock
  /** The minimum time between two updates. */
  readonly paceMs: number
  /** The maximum time to wait for a burst of changes to end. */
  readonly maxBurstMs: number
  readonly #subscribers = new Map<number, Subscriber<U>>()
  #nextId = 1
  #version = 0
  #visible = true
  #due = false
  #cancel: (() => void) | null = null
  #pulses: MessagePulse[] = []
  #dropped = 0
  #lastSentAt = -Infinity
  #lastDerivedAt = -Infinity
  /** The times of the first and the latest change that have not been sent yet. */
  #burst = { from: -Infinity, to: -Infinity }
  readonly #serialised = new Map<string, { slice: unknown; text: string }>()
  /** The last list of agents, and how often it has changed. */
  #agents: { rows: readonly AgentView[]; changes: number } = { rows: [], changes: 0 }

  constructor(source: PublisherSource<U>, clock: Clock, paceMs = COALESCE_MS, maxBurstMs = 0) {
    this.source = source
    this.clock = clock
    this.paceMs = paceMs
    this.maxBurstMs = maxBurstMs
  }

  subscribe(listener: Subscriber<U>['listener']): number {
    const id = this.#nextId++
    this.#subscribers.set(id, { listener, sent: new Map(), urgent: new Map(), lastSeq: 0, busy: false })
    this.#schedule(0)
    return id
  }

  unsubscribe(id: number): void {
    this.#subscribers.delete(id)
  }

  get isVisible(): boolean {
    return this.#visible
  }

  /** Whether updates reach anyone. */
  get isRead(): boolean {
    return this.#visible && this.#subscribers.size > 0
  }

  setVisible(visible: boolean): void {
    this.#visible = visible
    if (visible) this.#schedule(0)
  }

  addPulse(message: MessagePulse): void {
    if (this.#subscribers.size === 0 || !this.#visible) return
    if (this.#pulses.length >= MAX_PENDING_PULSES) this.#dropped++
    else this.#pulses.push(message)
    this.changed()
  }

  /**
   * Signals that the views may have changed. Schedules an update that includes all changes up to
   * the time it is sent.
   */
  changed(): void {
    this.#due = true
    const now = this.clock.now()
    this.#burst.to = now
    if (this.#cancel !== null) return
    this.#schedule(Math.max(COALESCE_MS, this.#lastSentAt + this.paceMs - now))
    this.#burst.from = now
  }

  /**
   * Schedules an update if the views have not been derived recently. Call it periodically, and
   * after inputs that rarely change a view.
   */
  routine(): void {
    if (this.#cancel === null && Math.abs(this.clock.now() - this.#lastDerivedAt) >= ROUTINE_REFRESH_MS) this.changed()
  }

  stop(): void {
    this.#cancel?.()
    this.#subscribers.clear()
  }

  /**
   * @param delayMs 0 for a new subscriber or a newly visible page, whose state is missing or stale
   */
  #schedule(delayMs: number): void {
    this.#due = true
    this.#cancel?.()
    this.#cancel = null
    if (!this.#visible || this.#subscribers.size === 0) return
    this.#burst.from = -Infinity
    this.#cancel = this.clock.after(delayMs, () => this.#onTimer())
  }

  #onTimer(): void {
    const { from, to } = this.#burst
    const leftMs = Math.min(to + COALESCE_MS, from + this.maxBurstMs) - this.clock.now()
    // The remaining time exceeds COALESCE_MS only if the clock was set back.
    this.#cancel = leftMs > 0 && leftMs <= COALESCE_MS ? this.clock.after(leftMs, () => this.#onTimer()) : null
    if (this.#cancel === null && this.#due && this.#visible) this.#push()
  }

  #push(): void {
    this.#due = false
    const slices = this.source.slices()
    const texts = Object.entries(slices).map(
      ([name, slice]) => [name as SliceName, this.#serialise(name as SliceName, slice)] as const
    )
    const pulses = this.#pulses
    const droppedPulses = this.#dropped
    this.#pulses = []
    this.#dropped = 0
    const now = this.clock.now()
    const lastSentAt = this.#lastSentAt
    this.#lastDerivedAt = now
    for (const [id, subscriber] of this.#subscribers) {
      if (subscriber.busy) {
        this.#due = true
        continue
      }
      const changed = texts.filter(([name, text]) => subscriber.sent.get(name) !== text)
      const events = this.source.eventsSince(subscriber.lastSeq)
      if (changed.length === 0 && events.length === 0 && pulses.length === 0) continue
      const urgent = changed.map(([name, text]) => [name, urgentFieldsOf(name, slices[name]) ?? text] as const)
      const isUrgent =
        events.length > 0 || pulses.length > 0 || urgent.some(([name, text]) => subscriber.urgent.get(name) !== text)
      // Counter-only changes wait for the next update, which is never far off.
      if (!isUrgent && now - lastSentAt < MAX_COUNTER_AGE_MS) continue
      for (const [name, text] of urgent) subscriber.urgent.set(name, text)
      for (const [name, text] of changed) subscriber.sent.set(name, text)
      subscriber.lastSeq = events.at(-1)?.seq ?? subscriber.lastSeq
      this.#lastSentAt = now
      const update = {
        version: ++this.#version,
        slices: Object.fromEntries(changed.map(([name]) => [name, slices[name]])),
        events,
        pulses,
        droppedPulses
      }
      void this.#deliver(id, subscriber, this.source.decorate(update))
    }
    if (this.#due) this.changed()
  }

  /**
   * Serialises one part of the views (a slice) for comparison. The text is cached by object
   * identity, because some slices are derived only once per state.
   */
  #serialise(name: SliceName, slice: unknown): string {
    if (name === 'agents') return this.#versionOfAgents(slice as AgentView[])
    const last = this.#serialised.get(name)
    if (last !== undefined && last.slice === slice) return last.text
    const compared = COMPARED_FIELDS[name] as ((slice: unknown) => unknown) | undefined
    const text = JSON.stringify(compared ? compared(slice) : slice)
    this.#serialised.set(name, { slice, text })
    return text
  }

  /** Stands in for the text of the agents, which has tens of megabytes in an old room. */
  #versionOfAgents(rows: readonly AgentView[]): string {
    const last = this.#agents
    const hasChanged = rows.length !== last.rows.length || changedPositions(last.rows, rows).length > 0
    this.#agents = { rows, changes: last.changes + Number(hasChanged) }
    return String(this.#agents.changes)
  }

  async #deliver(id: number, subscriber: Subscriber<U>, update: U): Promise<void> {
    subscriber.busy = true
    try {
      await subscriber.listener(update)
    } catch {
      // The page closed during the call, so drop the subscriber.
      this.#subscribers.delete(id)
    } finally {
      subscriber.busy = false
    }
  }
}

/**
 * Serialises the slice's urgent fields.
 * @returns null if the whole slice is urgent
 */
function urgentFieldsOf(name: SliceName, slice: unknown): string | null {
  const urgent = URGENT_FIELDS[name] as ((slice: unknown) => unknown) | undefined
  return urgent === undefined ? null : JSON.stringify(urgent(slice))
}
