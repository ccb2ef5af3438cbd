import type { Connection } from '@libp2p/interface'
import { transportOf } from './linkManager.ts'

/**
 * The node's connections, except those of its followers, so that work on links does not grow with
 * their number. libp2p's own list includes them, and takes quadratic time to build.
 *
 * A connection that arrives at a server is undecided until the client shows whether it wants gossip
 * or a feed. Until then it is only checked for liveness.
 */
export class ConnectionTable {
  readonly isServer: boolean
  readonly #decided = new Set<Connection>()
  readonly #undecided = new Set<Connection>()

  constructor(isServer: boolean) {
    this.isServer = isServer
  }

  add(connection: Connection): void {
    if (connection.status !== 'open') return
    const isClient = this.isServer && connection.direction === 'inbound' && transportOf(connection) === 'websocket'
    ;(isClient ? this.#undecided : this.#decided).add(connection)
  }

  /** Records that the client takes part in gossip. */
  decide(connection: Connection): void {
    this.#undecided.delete(connection)
    if (connection.status === 'open') this.#decided.add(connection)
  }

  /**
   * Removes a connection that has closed or become a follower's.
   * @returns whether it was decided
   */
  remove(connection: Connection): boolean {
    this.#undecided.delete(connection)
    return this.#decided.delete(connection)
  }

  isDecided(connection: Connection): boolean {
    return this.#decided.has(connection)
  }

  isUndecided(connection: Connection): boolean {
    return this.#undecided.has(connection)
  }

  decided(): Connection[] {
    return [...this.#decided]
  }

  all(): Connection[] {
    return [...this.#decided, ...this.#undecided]
  }
}
