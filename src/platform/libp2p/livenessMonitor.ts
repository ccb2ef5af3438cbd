import type { Connection, Libp2p } from '@libp2p/interface'
import { asError, closeStream } from './frames.ts'
import { FIRST_PING_DELAY_MS, PING_INTERVAL_MS, PING_TIMEOUT_MS, ACTIVE_PEER_PING_INTERVAL_MS } from './limits.ts'
import { roundTripsMs } from './roundTrip.ts'

/** libp2p's ping protocol, which every node serves. */
const PING_PROTOCOL = '/ipfs/ping/1.0.0'
/**
 * Timeouts are counted in steps of this length. A suspended device receives nothing, so a
 * suspension of any length counts as only one step.
 */
const AWAKE_STEP_MS = 1000

/**
 * The ping in flight on each connection. A connection has at most one, because libp2p rejects a
 * second ping stream. Pings that piled up while the peer was suspended would be rejected too.
 */
const pendingPings = new WeakMap<Connection, Promise<void>>()

/**
 * Pings by opening a stream, which takes one round trip. Resolves when the peer responds and
 * rejects if the stream or connection ends. The caller applies its own timeout.
 */
function ping(connection: Connection): Promise<void> {
  const { signal } = new AbortController()
  const pending =
    pendingPings.get(connection) ??
    connection.newStream(PING_PROTOCOL, { signal, runOnLimitedConnection: true }).then(closeStream)
  pendingPings.set(connection, pending)
  const clear = (): boolean => pendingPings.delete(connection)
  pending.then(clear, clear)
  return pending
}

async function waitWhileAwake(ms: number, settled: AbortSignal): Promise<void> {
  for (let remainingMs = ms; remainingMs > 0 && !settled.aborted; remainingMs -= AWAKE_STEP_MS)
    await new Promise(resolve => setTimeout(resolve, Math.min(remainingMs, AWAKE_STEP_MS)))
}

/**
 * Retries a failed ping once. If a peer was suspended during a ping, it aborts the expired ping
 * stream when it resumes. Only a second ping can distinguish that case from a closed link.
 */
const pingWithRetry = (connection: Connection): Promise<void> => ping(connection).catch(() => ping(connection))

/**
 * Pings a connection and aborts it if the ping fails or times out.
 * @param timeoutMs the time allowed, beyond the connection's usual round trip
 * @returns whether the peer responded
 */
export async function isAlive(connection: Connection, timeoutMs: number): Promise<boolean> {
  const settled = new AbortController()
  const timeout = waitWhileAwake(timeoutMs + roundTripsMs(connection, 1), settled.signal).then(() =>
    Promise.reject(new Error('the peer did not respond to a ping'))
  )
  try {
    await Promise.race([pingWithRetry(connection), timeout])
    return true
  } catch (error) {
    connection.abort(asError(error))
    return false
  } finally {
    timeout.catch(() => undefined)
    settled.abort()
  }
}

/**
 * Detects and closes links that have died silently. Each ping opens a stream (a new data channel on
 * WebRTC) and costs both sides more than many messages do, so peers whose messages are arriving are
 * pinged less often. Relayed links are not pinged: the relay pings both ends, and closes the link
 * when it loses either.
 */
export class LivenessMonitor {
  readonly #libp2p: Pick<Libp2p, 'getConnections'>
  readonly #lastMessageAt = new Map<string, number>()
  readonly #pingedAt = new WeakMap<Connection, number>()

  constructor(libp2p: Pick<Libp2p, 'getConnections'>) {
    this.#libp2p = libp2p
  }

  /** Records that a message arrived directly from this peer. */
  recordMessage(peer: string, now: number): void {
    this.#lastMessageAt.set(peer, now)
  }

  /** Whether a message has recently arrived directly from this peer. */
  isActive(peer: string, now: number): boolean {
    return Math.abs(now - (this.#lastMessageAt.get(peer) ?? 0)) < PING_INTERVAL_MS
  }

  forget(peer: string): void {
    this.#lastMessageAt.delete(peer)
  }

  /** Pings every connection that is due. Called periodically. */
  upkeep(now: number): void {
    for (const connection of this.#libp2p.getConnections())
      if (
        connection.status === 'open' &&
        connection.direct &&
        !pendingPings.has(connection) &&
        now >= this.#dueAt(connection, now)
      )
        void this.#checkLink(connection, now)
  }

  #dueAt(connection: Connection, now: number): number {
    const pingedAt = this.#pingedAt.get(connection)
    // The clock was set back, and a dead link must not stay open until it has caught up.
    if (now < (pingedAt ?? connection.timeline.open)) return now
    // Ping a new link early. `LinkManager` closes other links to the same peer only after the new
    // link has answered a ping.
    if (pingedAt === undefined) return connection.timeline.open + FIRST_PING_DELAY_MS
    const isActive = this.isActive(connection.remotePeer.toString(), now)
    return pingedAt + (isActive ? ACTIVE_PEER_PING_INTERVAL_MS : PING_INTERVAL_MS)
  }

  async #checkLink(connection: Connection, now: number): Promise<void> {
    this.#pingedAt.set(connection, now)
    if (await isAlive(connection, PING_TIMEOUT_MS)) connection.rtt = Date.now() - now
  }
}
