/**
 * Follows a node's contact with its room, and finds the cause while it has none. A failed WebSocket
 * does not say why it failed, so the monitor asks the server over HTTP.
 */
import type { ConnectionView } from '#shared/views/status'
import type { PeerState } from '../../base/peerBook.ts'
import type { NetworkInfo, ServerAnswer, ServerProbe } from '../../ports.ts'

/** How long a node may be without contact before the cause is sought. A dial takes less. */
const GRACE_MS = 2000
/** The pause between probes, which keeps a blocked class from flooding the network. */
const PROBE_INTERVAL_MS = 5000
/** How often in a row the server must answer before its link is blamed. After a restart, a dial can take seconds. */
const PROBES_BEFORE_BLAME = 3
/**
 * On a slow link, the link is not blamed until this many round trips have passed as well. They cover a
 * first dial that runs out of time, a second with TLS, and the greetings that follow.
 */
const CONNECT_ROUND_TRIPS = 20
/** A probe that takes longer than the slowest Wi-Fi's round trip has waited for something else. */
const MAX_ROUND_TRIP_MS = 3000
/** A peer counts as silent after this many failed requests in a row, with no new final block in between. */
const SILENT_AFTER_FAILURES = 3

type State = ConnectionView['state']

const MESSAGES: Record<State, string> = {
  connecting: 'The node is connecting to the room’s server.',
  connected: 'The node is connected to the room.',
  'room-replaced':
    'The server has replaced this room with a new one, so nothing more becomes final here. Start the node again with the server’s address to join the new room.',
  'no-such-room':
    'The server no longer has this room. It may have been deleted or have expired. Ask its owner for a new address, and start the node again with that.',
  'room-unavailable':
    'The server refuses this room, because the room is damaged or the server is at one of its limits. Ask the server’s operator. The node keeps trying.',
  'websocket-blocked':
    'The server answers over HTTP, but the WebSocket connection to it fails. Allow WebSockets in the firewall or filter; a reverse proxy must forward the Upgrade and Connection headers. The node keeps trying.',
  'server-silent':
    'The server does not answer. It may be asleep or overloaded, or the network may be dropping packets. The node keeps trying.',
  'server-unreachable':
    'No server is reachable. Check that it is running and that this device is on its network. The node keeps trying.',
  'server-full': 'The server is full. The node will join when another leaves, or when the room has disk space again.',
  stopped: 'The node has stopped.'
}

const STATE_OF_ANSWER = {
  full: 'server-full',
  'other-room': 'room-replaced',
  'no-such-room': 'no-such-room',
  'room-unavailable': 'room-unavailable',
  silent: 'server-silent',
  unreachable: 'server-unreachable'
} as const

/** One answer with the node's own room disproves these. */
const ROOM_PROBLEMS = new Set<State>(['room-replaced', 'no-such-room', 'room-unavailable'])

interface Observed {
  now(): number
  peers(): readonly Pick<PeerState, 'publicKey' | 'light' | 'failures'>[]
  finalHeight(): number
  relays(): NetworkInfo['relays']
  /** @param isNews whether a problem has begun, changed or ended */
  onChange(view: ConnectionView, isNews: boolean): void
}

const isProblem = (state: State): boolean => state !== 'connecting' && state !== 'connected'

export class ConnectionMonitor {
  readonly node: Observed
  readonly probe: ServerProbe | undefined
  #state: State = 'connecting'
  /** Counts the changes between contact and none, so that a probe from before the latest one is discarded. */
  #period = 0
  #probeAt: number | null = null
  #isProbing = false
  #answersInARow = 0
  /** When the first of those answers came, and how long the slowest took. */
  #answering = { since: 0, roundTripMs: 0 }
  #height = 0
  /** The failed requests from before the latest final block. */
  #excusedFailures = 0

  /** @param probe omitted for a node that has no server to ask */
  constructor(node: Observed, probe: ServerProbe | undefined) {
    this.node = node
    this.probe = probe
  }

  /** Whether a full node of this room is connected and answers. */
  get isConnected(): boolean {
    return this.#state === 'connected'
  }

  get isStopped(): boolean {
    return this.#state === 'stopped'
  }

  /** Changes whenever contact is made or lost. */
  get period(): number {
    return this.#period
  }

  view(): ConnectionView | null {
    return this.probe === undefined ? null : { state: this.#state, message: MESSAGES[this.#state] }
  }

  /** Call it about once a second, and before reading the state. */
  observe(): void {
    if (this.isStopped) return
    const hasContact = this.#hasContact()
    if (hasContact !== this.isConnected) {
      this.#period++
      this.#probeAt = null
      this.#answersInARow = 0
      this.#enter(hasContact ? 'connected' : 'connecting')
    }
    if (hasContact || this.#isProbing || this.probe === undefined) return
    const now = this.node.now()
    // The clock may have been set back.
    this.#probeAt = Math.min(this.#probeAt ?? now + GRACE_MS, now + PROBE_INTERVAL_MS)
    if (now >= this.#probeAt) void this.#diagnose(this.probe)
  }

  stop(): void {
    this.#state = 'stopped'
    this.probe?.stop()
  }

  #hasContact(): boolean {
    const sources = this.node.peers().filter(({ publicKey, light }) => publicKey !== null && !light)
    if (sources.length === 0) return false
    const failures = Math.min(...sources.map(source => source.failures))
    const height = this.node.finalHeight()
    // A new final block excuses all failures so far. Without one, the excused count can only fall with the real one.
    const hasNewBlock = height !== this.#height
    this.#excusedFailures = hasNewBlock ? failures : Math.min(this.#excusedFailures, failures)
    this.#height = height
    return failures - this.#excusedFailures < SILENT_AFTER_FAILURES
  }

  async #diagnose(probe: ServerProbe): Promise<void> {
    const period = this.#period
    this.#isProbing = true
    const askedAt = this.node.now()
    const answer = await probe.ask()
    this.#isProbing = false
    if (answer === null || period !== this.#period) return
    this.#probeAt = this.node.now() + PROBE_INTERVAL_MS
    this.#noteRoundTrip(this.node.now() - askedAt)
    this.#enter(this.#stateAfter(answer))
  }

  #noteRoundTrip(elapsedMs: number): void {
    const earlier = this.#answersInARow === 0 ? { since: this.node.now(), roundTripMs: 0 } : this.#answering
    const roundTripMs = Math.max(earlier.roundTripMs, Math.min(elapsedMs, MAX_ROUND_TRIP_MS))
    this.#answering = { since: earlier.since, roundTripMs }
  }

  /** Whether the link is so slow that a node may still be connecting over it. */
  get #needsMoreTime(): boolean {
    const { since, roundTripMs } = this.#answering
    return Math.abs(this.node.now() - since) < CONNECT_ROUND_TRIPS * roundTripMs
  }

  #stateAfter(answer: ServerAnswer): State {
    this.#answersInARow = answer === 'same-room' ? this.#answersInARow + 1 : 0
    if (answer !== 'same-room') return STATE_OF_ANSWER[answer]
    const relays = this.node.relays()
    if (relays.some(({ error }) => error?.startsWith('the server is full'))) return 'server-full'
    if (this.#answersInARow < PROBES_BEFORE_BLAME) return ROOM_PROBLEMS.has(this.#state) ? 'connecting' : this.#state
    if (this.#needsMoreTime && this.#state !== 'websocket-blocked') return 'connecting'
    return relays.some(({ state }) => state === 'connected') ? 'server-silent' : 'websocket-blocked'
  }

  #enter(state: State): void {
    if (state === this.#state) return
    const isNews = isProblem(state) || (isProblem(this.#state) && state === 'connected')
    this.#state = state
    this.node.onChange({ state, message: MESSAGES[state] }, isNews)
  }
}
