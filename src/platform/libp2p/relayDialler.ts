import type { Connection, Libp2p } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { MAX_RELAY_DIAL_TIMEOUT_MS, RELAY_DIAL_TIMEOUT_MS } from './limits.ts'

/** libp2p reports this step when the socket is open and the handshake begins. */
const SOCKET_OPENED = 'upgrader:encrypt-outbound-connection'
/** Opening a socket takes at least one round trip and the handshake up to three. The fourth allows for variation. */
const HANDSHAKE_PER_OPENING = 4

const withinLimits = (ms: number): number => Math.min(MAX_RELAY_DIAL_TIMEOUT_MS, Math.max(RELAY_DIAL_TIMEOUT_MS, ms))

/**
 * Dials one relay, with timeouts that follow the link. A relay that is starting can leave a dial
 * unanswered, and is best dialled again soon. On a slow link, however, every short dial would fail.
 * The first timeout is therefore short, and it grows when a dial runs out of time or opens slowly.
 */
export class RelayDialler {
  readonly #libp2p: Pick<Libp2p, 'dial'>
  /** For each address, the time that the next dial has to open its socket, and at least has for its handshake. */
  readonly #timeoutsMs = new WeakMap<Multiaddr, number>()
  #pending: AbortController | undefined

  constructor(libp2p: Pick<Libp2p, 'dial'>) {
    this.#libp2p = libp2p
  }

  /** @param extraMs how much longer than usual the relay may take, because many nodes are dialling it */
  async dial(address: Multiaddr, extraMs: number): Promise<Connection> {
    const timeoutMs = this.#timeoutsMs.get(address) ?? RELAY_DIAL_TIMEOUT_MS
    const deadline = (this.#pending = new AbortController())
    const abortAfter = (ms: number) =>
      setTimeout(() => deadline.abort(new Error('the server did not answer in time')), ms + extraMs)
    const startedAt = performance.now()
    let openingMs = 0
    let timer = abortAfter(timeoutMs)
    const onProgress = ({ type }: { type: string }): void => {
      if (type !== SOCKET_OPENED || deadline.signal.aborted) return
      openingMs = performance.now() - startedAt
      clearTimeout(timer)
      timer = abortAfter(withinLimits(Math.max(timeoutMs, HANDSHAKE_PER_OPENING * openingMs)))
    }
    try {
      const connection = await this.#libp2p.dial(address, { signal: deadline.signal, onProgress })
      this.#timeoutsMs.set(address, withinLimits(2 * openingMs))
      return connection
    } catch (error) {
      if (deadline.signal.aborted) this.#timeoutsMs.set(address, withinLimits(2 * timeoutMs))
      throw error
    } finally {
      this.#pending = undefined
      clearTimeout(timer)
    }
  }

  /** Ends the dial that is under way, if any. */
  cancel(reason: Error): void {
    this.#pending?.abort(reason)
  }
}
