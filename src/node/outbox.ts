/**
 * What a core wants done, laid down until its driver takes it, and the requests that its peers owe
 * an answer to.
 */
import { MAX_REQUESTS } from '../core/limits'
import type { MessageOf } from '../core/wire'
import type { GossipName, RequestName, SharedEffect } from './messages'
import type { PeerId, Topic } from './ports'

/** A request that has not been answered yet. */
export interface Asked {
  name: RequestName
  to: PeerId
}

/**
 * `Own` are the effects that only this kind of node has, `Request` is what it remembers of a
 * request.
 */
export class Outbox<Own, Request extends Asked> {
  readonly #requests = new Map<number, Request>()
  #nextRequest = 1
  /** Null: none. Most inputs have one effect, and a list that begins empty takes room for seventeen. */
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

  /** All that was laid down since the last time. */
  takeEffects(): (SharedEffect | Own)[] {
    const effects = this.#effects ?? []
    this.#effects = null
    return effects
  }

  get requestCount(): number {
    return this.#requests.size
  }

  /**
   * @returns the number under which the answer will come; null when too many requests are under way
   */
  protected send(request: Request, value: MessageOf<RequestName>['value']): number | null {
    if (this.#requests.size >= MAX_REQUESTS) return null
    const id = this.#nextRequest++
    this.#requests.set(id, request)
    this.effect({ type: 'request', id, to: request.to, message: { kind: request.name, value } as MessageOf<RequestName> })
    return id
  }

  /** The request that this answer belongs to; each is answered once. */
  answered(id: number): Request | undefined {
    const request = this.#requests.get(id)
    this.#requests.delete(id)
    return request
  }

  underWay(): IterableIterator<Request> {
    return this.#requests.values()
  }

  /** @param to left out: to anybody */
  inFlight(name: RequestName, to?: PeerId): boolean {
    for (const request of this.#requests.values()) if (request.name === name && (to === undefined || request.to === to)) return true
    return false
  }
}
