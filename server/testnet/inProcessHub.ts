/**
 * Links every pair of peers in one process, with partitions and latency on demand. It needs no
 * handshake, so a link works from the moment that both ends have started or a partition heals.
 */
import { RequestError } from '#node/ports'
import type { Delivery, Network, NetworkHandlers, PeerId, PeerLink, Topic } from '#node/ports'
import { MAX_GOSSIP_BYTES, MAX_REQUEST_BYTES, MAX_RESPONSE_BYTES } from '#platform/libp2p/limits'
import { TaskQueue } from './taskQueue.ts'

/** The most messages in transit to one peer. Further ones are lost, as on a congested link. */
const MAX_IN_TRANSIT = 100_000

/** A started peer. A peer that restarts is a new member, so earlier messages do not reach it. */
interface Member {
  readonly peerId: PeerId
  readonly handlers: NetworkHandlers
  readonly since: number
  /** Cancels the messages in transit to this member and the timeouts of its requests. */
  readonly pending: Set<() => void>
  blocked: ReadonlySet<PeerId>
}

export class InProcessHub {
  readonly tasks = new TaskQueue()
  readonly #members = new Map<PeerId, Member>()
  readonly #latencies = new Map<PeerId, number>()
  #sides: ReadonlyMap<PeerId, number> = new Map()

  /** Links only peers on the same side. An empty map heals the partition. */
  partition(sides: ReadonlyMap<PeerId, number>): void {
    this.#sides = sides
    this.#reportLinks()
  }

  /** Delays the messages to and from a peer. A link has the greater latency of its two ends. */
  setLatency(peer: PeerId, ms: number): void {
    this.#latencies.set(peer, ms)
  }

  createNetwork(peerId: PeerId): Network {
    let self: Member | null = null
    return {
      peerId,
      start: async handlers => {
        self = { peerId, handlers, since: Date.now(), pending: new Set(), blocked: new Set() }
        this.#members.set(peerId, self)
        this.#reportLinks()
      },
      publish: (topic, bytes) => {
        if (bytes.length > MAX_GOSSIP_BYTES)
          throw new RangeError(`a gossip message of ${bytes.length} bytes exceeds ${MAX_GOSSIP_BYTES} bytes`)
        return Promise.resolve(self === null ? { sent: [], failed: [] } : this.#publish(self, topic, bytes))
      },
      request: (peer, bytes, timeoutMs) => this.#request(self, peer, bytes, timeoutMs),
      links: () => (self === null ? [] : this.#linksOf(self)),
      info: () => ({ addresses: [], relays: [], peerConnectionsMade: 0, dataPath: 'none' }),
      cut: peers => {
        if (self !== null) self.blocked = new Set(peers)
      },
      // The validators stay linked whatever they send, so that only the caller injects faults.
      penalise: () => undefined,
      stop: async () => {
        const leaving = self
        if (leaving === null) return
        self = null
        this.#members.delete(peerId)
        for (const cancel of leaving.pending) cancel()
        this.#reportLinks()
      }
    }
  }

  #isLinked(a: Member, b: Member): boolean {
    return (
      a !== b &&
      this.#members.get(a.peerId) === a &&
      this.#members.get(b.peerId) === b &&
      this.#sides.get(a.peerId) === this.#sides.get(b.peerId)
    )
  }

  #isOpen(a: Member, b: Member): boolean {
    return this.#isLinked(a, b) && !a.blocked.has(b.peerId) && !b.blocked.has(a.peerId)
  }

  #peersOf(member: Member): Member[] {
    return [...this.#members.values()].filter(other => this.#isLinked(member, other))
  }

  #linksOf(member: Member): PeerLink[] {
    return this.#peersOf(member).map(({ peerId, since }) => ({
      peerId,
      transport: 'tab',
      since: Math.max(since, member.since)
    }))
  }

  #reportLinks(): void {
    for (const member of this.#members.values()) member.handlers.onLinks(this.#linksOf(member))
  }

  /**
   * Calls `arrive` in a later task, unless the link has closed by then.
   * @returns false if the message was not sent
   */
  #send(from: Member, to: Member, arrive: () => void): boolean {
    if (!this.#isOpen(from, to) || to.pending.size >= MAX_IN_TRANSIT) return false
    const ms = Math.max(this.#latencies.get(from.peerId) ?? 0, this.#latencies.get(to.peerId) ?? 0)
    const cancel = this.tasks.after(ms, () => {
      to.pending.delete(cancel)
      if (this.#isOpen(from, to)) arrive()
    })
    to.pending.add(cancel)
    return true
  }

  #publish(from: Member, topic: Topic, bytes: Uint8Array): Delivery {
    const delivery = { sent: [] as PeerId[], failed: [] as PeerId[] }
    for (const to of this.#peersOf(from)) {
      const isSent = this.#send(from, to, () => void to.handlers.onGossip(from.peerId, topic, bytes))
      delivery[isSent ? 'sent' : 'failed'].push(to.peerId)
    }
    return delivery
  }

  #request(from: Member | null, peer: PeerId, bytes: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const to = this.#members.get(peer)
    return new Promise((resolve, reject) => {
      const unreachable = (): RequestError => new RequestError('unreachable', `no link to ${peer}`)
      if (bytes.length > MAX_REQUEST_BYTES) return reject(new RequestError('too-large', 'the request is too large'))
      if (from === null || to === undefined) return reject(unreachable())
      const settle = (outcome: Uint8Array | RequestError): void => {
        cancelTimeout()
        from.pending.delete(cancel)
        if (outcome instanceof RequestError) reject(outcome)
        else resolve(outcome)
      }
      const cancel = (): void => settle(unreachable())
      const cancelTimeout = this.tasks.after(timeoutMs, () =>
        settle(new RequestError('timeout', `${peer} did not answer`))
      )
      from.pending.add(cancel)
      const answer = async (): Promise<void> => {
        const outcome = await to.handlers.onRequest(from.peerId, bytes).then(
          reply =>
            reply.length > MAX_RESPONSE_BYTES ? new RequestError('too-large', 'the reply is too large') : reply,
          () => new RequestError('refused', `${peer} refused the request`)
        )
        if (!this.#send(to, from, () => settle(outcome))) cancel()
      }
      if (!this.#send(from, to, () => void answer())) cancel()
    })
  }
}
