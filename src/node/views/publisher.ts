/**
 * Sends views to subscribers: only slices that changed, at most ten times a second, the next only after the last was taken, nothing while hidden. Ten
 * thousand single callbacks would block a page for a fifth of a second; ten coalesced ones do not show.
 */
import type { EventView, NodeSlices, Pulse, SliceName, Update } from '../../bridge/views'
import type { Clock } from '../clock'

/** What changes within this time of a first change is told with it: votes come in bunches, and a person takes it for the same moment. Ten updates a second at most. */
const GATHER_MS = 100
/** Between two updates of a live node: four a second tell how a block becomes final, and each one is a painting of the page. */
export const LIVE_PACE_MS = 250
/** While changes keep coming, a live node's update waits for their end so long at most: where a block is final in this time, it is painted once. */
export const LIVE_BUNCH_MS = 400
/** What time and routine change, such as who counts as present, is looked at so often where nothing else happens: each look derives all views. */
const ROUTINE_MS = 1500
/** Pulses kept for the next update; more are counted, not sent. */
const PULSES_KEPT = 256

/**
 * What is compared of slices that tell the time. Time that passes is no change: a node at rest would
 * send them five times a second. The age of a link is sent again after ten seconds.
 */
const COMPARED: { [Name in SliceName]?: (slice: NodeSlices[Name]) => unknown } = {
  status: status => ({ ...status, at: 0 }),
  peers: peers => peers.map(peer => ({ ...peer, sinceS: Math.floor(peer.sinceS / 10) }))
}

/**
 * What somebody waits for in slices that are mostly counts. With each message of a peer some count rises: it goes along with the next update, or by itself after `COUNTS_MS`. In a room of five
 * half of all updates would be of nothing else.
 */
const AWAITED: { [Name in SliceName]?: (slice: NodeSlices[Name]) => unknown } = {
  peers: peers => peers.map(({ cut, name, peerId, transport }) => [peerId, transport, name, cut]),
  info: ({ addresses, dataPath, knownRules, light, missing, relays }) => [addresses, dataPath, knownRules, light?.newestHeadMs, missing, relays],
  storage: ({ budgetBytes, snapshots, troubles }) => [budgetBytes, snapshots.length, troubles]
}
/** How old counts may be where nothing else happens. */
const COUNTS_MS = 2000

interface Subscriber<U> {
  listener: (update: U) => void | Promise<void>
  sent: Map<SliceName, string>
  /** What was awaited of the slices that were sent. */
  awaited: Map<SliceName, string>
  lastSeq: number
  busy: boolean
}

export interface PublisherSource<U> {
  slices(): Partial<NodeSlices>
  eventsSince(seq: number): EventView[]
  /** Adds what a plain update does not have. */
  decorate(update: Update): U
}

export class Publisher<U extends Update> {
  readonly #subscribers = new Map<number, Subscriber<U>>()
  #nextId = 1
  #version = 0
  #visible = true
  #due = false
  #cancel: (() => void) | null = null
  #pulses: Pulse[] = []
  #dropped = 0
  #toldAt = -Infinity
  #lookedAt = -Infinity
  /** The first and the newest change that wait to be told. */
  #bunch = { from: -Infinity, to: -Infinity }
  readonly #texts = new Map<string, { slice: unknown; text: string }>()

  constructor(
    readonly source: PublisherSource<U>,
    readonly clock: Clock,
    /** Least time between two updates. */
    readonly paceMs = GATHER_MS,
    /** Longest wait for the end of a bunch of changes. */
    readonly bunchMs = 0
  ) {}

  subscribe(listener: Subscriber<U>['listener']): number {
    const id = this.#nextId++
    this.#subscribers.set(id, { listener, sent: new Map(), awaited: new Map(), lastSeq: 0, busy: false })
    this.#tell(0)
    return id
  }

  unsubscribe(id: number): void {
    this.#subscribers.delete(id)
  }

  get isVisible(): boolean {
    return this.#visible
  }

  setVisible(visible: boolean): void {
    this.#visible = visible
    if (visible) this.#tell(0)
  }

  pulse(pulse: Pulse): void {
    if (this.#subscribers.size === 0 || !this.#visible) return
    if (this.#pulses.length >= PULSES_KEPT) this.#dropped++
    else this.#pulses.push(pulse)
    this.changed()
  }

  /** Something may have changed: an update follows, with all that changes until then. */
  changed(): void {
    this.#due = true
    const now = this.clock.now()
    this.#bunch.to = now
    if (this.#cancel !== null) return
    this.#tell(Math.max(GATHER_MS, this.#toldAt + this.paceMs - now))
    this.#bunch.from = now
  }

  /** Time has passed, or something has happened that seldom shows. To be called again and again. */
  routine(): void {
    if (this.#cancel === null && Math.abs(this.clock.now() - this.#lookedAt) >= ROUTINE_MS) this.changed()
  }

  stop(): void {
    this.#cancel?.()
    this.#subscribers.clear()
  }

  /** @param inMs at once for who has just come: it has an older state, or none */
  #tell(inMs: number): void {
    this.#due = true
    this.#cancel?.()
    this.#cancel = null
    if (!this.#visible || this.#subscribers.size === 0) return
    this.#bunch.from = -Infinity
    this.#cancel = this.clock.after(inMs, () => this.#ring())
  }

  #ring(): void {
    const { from, to } = this.#bunch
    const leftMs = Math.min(to + GATHER_MS, from + this.bunchMs) - this.clock.now()
    // More is left only by a clock that was set back.
    this.#cancel = leftMs > 0 && leftMs <= GATHER_MS ? this.clock.after(leftMs, () => this.#ring()) : null
    if (this.#cancel === null && this.#due && this.#visible) this.#push()
  }

  #push(): void {
    this.#due = false
    const slices = this.source.slices()
    const texts = Object.entries(slices).map(([name, slice]) => [name as SliceName, this.#textOf(name as SliceName, slice)] as const)
    const pulses = this.#pulses
    const droppedPulses = this.#dropped
    this.#pulses = []
    this.#dropped = 0
    const now = this.clock.now()
    const toldAt = this.#toldAt
    this.#lookedAt = now
    for (const [id, subscriber] of this.#subscribers) {
      if (subscriber.busy) {
        this.#due = true
        continue
      }
      const changed = texts.filter(([name, text]) => subscriber.sent.get(name) !== text)
      const events = this.source.eventsSince(subscriber.lastSeq)
      if (changed.length === 0 && events.length === 0 && pulses.length === 0) continue
      const awaited = changed.map(([name, text]) => [name, awaitedOf(name, slices[name]) ?? text] as const)
      const isAwaited = events.length > 0 || pulses.length > 0 || awaited.some(([name, text]) => subscriber.awaited.get(name) !== text)
      // Whatever happens next takes them along: a node is never still for long.
      if (!isAwaited && now - toldAt < COUNTS_MS) continue
      for (const [name, text] of awaited) subscriber.awaited.set(name, text)
      for (const [name, text] of changed) subscriber.sent.set(name, text)
      subscriber.lastSeq = events.at(-1)?.seq ?? subscriber.lastSeq
      this.#toldAt = now
      const update = { version: ++this.#version, slices: Object.fromEntries(changed.map(([name]) => [name, slices[name]])), events, pulses, droppedPulses }
      void this.#deliver(id, subscriber, this.source.decorate(update))
    }
    if (this.#due) this.changed()
  }

  /** What is compared. A slice that is derived once for each state is the same object until the next. */
  #textOf(name: SliceName, slice: unknown): string {
    const last = this.#texts.get(name)
    if (last !== undefined && last.slice === slice) return last.text
    const compared = COMPARED[name] as ((slice: unknown) => unknown) | undefined
    const text = JSON.stringify(compared ? compared(slice) : slice)
    this.#texts.set(name, { slice, text })
    return text
  }

  async #deliver(id: number, subscriber: Subscriber<U>, update: U): Promise<void> {
    subscriber.busy = true
    try {
      await subscriber.listener(update)
    } catch {
      // The page went away in the middle of a call: nobody is listening any more.
      this.#subscribers.delete(id)
    } finally {
      subscriber.busy = false
    }
  }
}

/** Null: all of it. */
function awaitedOf(name: SliceName, slice: unknown): string | null {
  const awaited = AWAITED[name] as ((slice: unknown) => unknown) | undefined
  return awaited === undefined ? null : JSON.stringify(awaited(slice))
}
