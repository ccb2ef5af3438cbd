/**
 * Queues a core's effects until the driver collects them, and tracks requests that await a reply.
 */
import { MAX_REQUESTS } from '#core/limits'
import type { MessageOf } from '#core/encoding/wire'
import type { GossipName, RequestName, SharedEffect } from './messages.ts'
import type { PeerId, Topic } from '../ports.ts'

/** A request that has not been answered yet. */
export interface SentRequest {
  name: RequestName
  to: PeerId
}

/**
 * `Own` is the type of the effects specific to one kind of node. `Request` is the data that it
 * stores for each pending request.
 */
export class EffectQueue<Own, Request extends SentRequest> {
  readonly #requests = new Map<number, Request>()
  #nextRequest = 1
  /**
   * The queued effects, or null if there are none. Most inputs produce one effect. Creating the
   * array with that effect saves memory, because V8 allocates 17 elements on the first push onto an
   * empty array.
   */
  #effects: (SharedEffect | Own)[] | null = null

  effect(effect: SharedEffect | Own): void {
    if (this.#effects === null) this.#effects = [effect]
    else this.#effects.push(effect)
  }

  publish<N extends GossipName>(topic: Topic, name: N, value: MessageOf<N>['value']): void {
    this.effect({ type: 'publish', topic, message: { kind: name, value } as MessageOf<N> })
  }

  penalise(peer: PeerId, reason: string): void {
    this.effect({ type: 'penalise', peer, reason })
  }

  /** Returns all queued effects and empties the queue. */
  takeEffects(): (SharedEffect | Own)[] {
    const effects = this.#effects ?? []
    this.#effects = null
    return effects
  }

  get requestCount(): number {
    return this.#requests.size
  }

  /**
   * Queues a request and records it as pending.
   * @returns the id that the reply will carry, or null if too many requests are pending
   */
  protected send(request: Request, value: MessageOf<RequestName>['value']): number | null {
    if (this.#requests.size >= MAX_REQUESTS) return null
    const id = this.#nextRequest++
    this.#requests.set(id, request)
    this.effect({
      type: 'request',
      id,
      to: request.to,
      message: { kind: request.name, value } as MessageOf<RequestName>
    })
    return id
  }

  /**
   * Removes and returns the pending request with this id, so that each request is answered only
   * once.
   */
  takeRequest(id: number): Request | undefined {
    const request = this.#requests.get(id)
    this.#requests.delete(id)
    return request
  }

  pendingRequests(): IterableIterator<Request> {
    return this.#requests.values()
  }

  /**
   * Whether a request of this kind is pending.
   * @param to the peer to check, or any peer if omitted
   */
  inFlight(name: RequestName, to?: PeerId): boolean {
    for (const request of this.#requests.values())
      if (request.name === name && (to === undefined || request.to === to)) return true
    return false
  }
}
