/**
 * Counts the unregistered nodes that follow this server. It does not track its followers, but they
 * greet it when they connect and for as long as the room is paused.
 */
import { MAX_KNOWN_PEERS } from '#core/limits'
import type { Hello } from '#core/schema'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerId } from '../ports.ts'
import { MAX_POLL_SPAN_MS } from './feedReader.ts'

/** Two polls of a follower are at most two spans apart. */
const SILENT_AFTER_MS = 2 * MAX_POLL_SPAN_MS

export class WaitingNewcomers {
  readonly context: NodeContext
  /** The latest hello of each, oldest first. */
  readonly #greetings = new Map<PeerId, { publicKey: Uint8Array; at: number }>()

  constructor(context: NodeContext) {
    this.context = context
  }

  noteHello(from: PeerId, { publicKey }: Hello): void {
    const { isRelay, now, peers } = this.context
    if (!isRelay || peers.has(from) || this.#isRegistered(publicKey)) return
    this.#greetings.delete(from)
    if (this.#greetings.size >= MAX_KNOWN_PEERS) this.#greetings.delete(this.#greetings.keys().next().value!)
    this.#greetings.set(from, { publicKey, at: now })
  }

  /** Those in gossip are left to the peer book, which knows at once when they leave. */
  noteLinks(peers: readonly PeerId[]): void {
    for (const peer of peers) this.#greetings.delete(peer)
  }

  count(now: number): number {
    const recent = [...this.#greetings.values()].filter(({ at }) => Math.abs(now - at) <= SILENT_AFTER_MS)
    return recent.filter(({ publicKey }) => !this.#isRegistered(publicKey)).length
  }

  #isRegistered(publicKey: Uint8Array): boolean {
    return this.context.tree.final.state!.agent(publicKey) !== null
  }
}
