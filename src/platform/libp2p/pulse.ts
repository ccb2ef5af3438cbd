import type { Connection, Libp2p } from '@libp2p/interface'
import { asError, closeStream } from './frames'
import { FIRST_PING_MS, PING_INTERVAL_MS, PING_TIMEOUT_MS, SELDOM_PING_MS } from './limits'

/** libp2p's ping protocol, which every node serves. */
const PING_PROTOCOL = '/ipfs/ping/1.0.0'
/**
 * Timeouts are counted in steps of this length. A suspended device receives nothing, so a
 * suspension of any length counts as only one step.
 */
const AWAKE_STEP_MS = 1000

/**
 * The ping in flight on each connection. There is at most one, because libp2p rejects a second ping
 * stream, including streams that piled up while the peer was suspended.
 */
const open = new WeakMap<Connection, Promise<void>>()

/**
 * Pings by opening a stream, which takes one round trip. Resolves when the peer responds and
 * rejects if the stream or connection ends. The caller applies its own timeout.
 */
function ask(connection: Connection): Promise<void> {
  const { signal } = new AbortController()
  const asked = open.get(connection) ?? connection.newStream(PING_PROTOCOL, { signal, runOnLimitedConnection: true }).then(closeStream)
  open.set(connection, asked)
  const over = (): boolean => open.delete(connection)
  asked.then(over, over)
  return asked
}

async function awakeFor(ms: number, settled: AbortSignal): Promise<void> {
  for (let left = ms; left > 0 && !settled.aborted; left -= AWAKE_STEP_MS) await new Promise(resolve => setTimeout(resolve, Math.min(left, AWAKE_STEP_MS)))
}

/**
 * Retries a failed ping once. A peer that was suspended during a ping aborts the expired stream
 * when it resumes, which is indistinguishable from a closed link until a second ping is sent.
 */
const askTwice = (connection: Connection): Promise<void> => ask(connection).catch(() => ask(connection))

/**
 * Pings a connection and aborts it if the ping fails or times out.
 * @returns whether the peer responded
 */
export async function isAlive(connection: Connection, withinMs: number): Promise<boolean> {
  const settled = new AbortController()
  const tooLate = awakeFor(withinMs, settled.signal).then(() => Promise.reject(new Error('the peer did not respond to a ping')))
  try {
    await Promise.race([askTwice(connection), tooLate])
    return true
  } catch (error) {
    connection.abort(asError(error))
    return false
  } finally {
    tooLate.catch(() => undefined)
    settled.abort()
  }
}

/**
 * Detects and closes links that have died silently. Each ping opens a stream (a new data channel on
 * WebRTC) and costs both sides more than many messages do, so peers whose messages are arriving are
 * pinged less often.
 */
export class Pulse {
  readonly #libp2p: Pick<Libp2p, 'getConnections'>
  readonly #heardAt = new Map<string, number>()
  readonly #askedAt = new WeakMap<Connection, number>()

  constructor(libp2p: Pick<Libp2p, 'getConnections'>) {
    this.#libp2p = libp2p
  }

  /** Records that a message arrived directly from this peer. */
  heard(peer: string, now: number): void {
    this.#heardAt.set(peer, now)
  }

  forget(peer: string): void {
    this.#heardAt.delete(peer)
  }

  /** Pings every connection that is due. Called periodically. */
  upkeep(now: number): void {
    for (const connection of this.#libp2p.getConnections())
      if (connection.status === 'open' && !open.has(connection) && now >= this.#dueAt(connection, now)) void this.#ask(connection, now)
  }

  #dueAt(connection: Connection, now: number): number {
    const askedAt = this.#askedAt.get(connection)
    // Ping a new link early, because `LinkManager` closes its duplicates only after it has answered
    // once.
    if (askedAt === undefined) return connection.timeline.open + FIRST_PING_MS
    const isHeard = now - (this.#heardAt.get(connection.remotePeer.toString()) ?? 0) < PING_INTERVAL_MS
    return askedAt + (isHeard ? SELDOM_PING_MS : PING_INTERVAL_MS)
  }

  async #ask(connection: Connection, now: number): Promise<void> {
    this.#askedAt.set(connection, now)
    if (await isAlive(connection, PING_TIMEOUT_MS)) connection.rtt = Date.now() - now
  }
}
