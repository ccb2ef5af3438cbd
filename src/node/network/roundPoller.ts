/** Polls peers for the blocks, votes and certificates that gossip has not delivered (R7). */
import { isQuorum } from '#core/state/worldState'
import type { Hello } from '#core/schema'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerId } from '../ports.ts'
import { digestOf } from './roundDigest.ts'

/** The number of slots between polls while a round is overdue. */
export const POLL_INTERVAL_SLOTS = 2
/**
 * The number of slots between the polls of a large room that bring nothing new. At the usual rate,
 * they would add to the load that may have made the round late.
 */
const IDLE_POLL_INTERVAL_SLOTS = 8
/**
 * After reconnecting or catching up, a node first waits only this fraction of the polling interval,
 * and doubles the wait after each poll.
 */
const INITIAL_BACKOFF_FRACTION = 1 / 16
/**
 * The number of peers asked in each poll. With two, a single Byzantine peer cannot withhold data
 * from the node.
 */
export const PEERS_PER_POLL = 2

/** Returns the wait that follows `backoffMs` in a series that starts at 0 and doubles up to `maxMs`. */
export const nextBackoff = (backoffMs: number, maxMs: number): number =>
  Math.min(maxMs, Math.max(2 * backoffMs, Math.ceil(maxMs * INITIAL_BACKOFF_FRACTION)))

/** A reply is `useful` if it brought anything that this node lacked. */
export type PollOutcome = 'useful' | 'fruitless' | 'failed'

interface Contact {
  hello(): Hello
  present(now: number): { weight: number; present: number }
}

export class RoundPoller {
  readonly context: NodeContext
  readonly contact: Contact
  #pollAt = 0
  /** The delay between the last poll and the next. */
  #backoffMs = 0
  /** The round of the last poll, and the number of its votes that this node had then. */
  #polled = { round: 0, votes: 0 }
  /** The number of polls since one last brought anything new. */
  #fruitlessPolls = 0
  /** Whether a poll that is due is being put off, because it would probably bring nothing. */
  #isIdling = false
  /** When polling was last reset, by the local clock. */
  #resetAt = -Infinity
  /**
   * The peers that are back after an absence, and so are the likeliest to have what this node lacks.
   * The latest comes last. Some cannot be asked, because a poll from before their return is still unanswered.
   */
  #returned: PeerId[] = []
  /** When each unanswered poll of a room that saves traffic was sent, by the local clock. */
  readonly #sentAt = new Map<PeerId, number>()
  /** When a poll was last answered within a slot, which is the assumed bound on a round trip. */
  #promptAt = -Infinity

  constructor(context: NodeContext, contact: Contact) {
    this.context = context
    this.contact = contact
  }

  /** Lets the next poll go out as soon as the round is overdue. */
  pollSoon(): void {
    this.#pollAt = 0
  }

  /** Restarts polling at the shortest interval. */
  reset(): void {
    this.#pollAt = this.#backoffMs = this.#fruitlessPolls = 0
    this.#resetAt = this.context.localNow
  }

  /** Reacts to a message from an agent (hex key) that was absent. */
  noteReturn(agent: string): void {
    const peer = this.context.rounds.savesTraffic ? this.context.peers.linkTo(agent) : null
    if (peer !== null) this.#returned = [...this.#returned, peer].slice(-1 - PEERS_PER_POLL)
    this.#resume()
  }

  /** Returns to the usual interval. */
  #resume(): void {
    this.#fruitlessPolls = 0
    if (this.#isIdling) this.context.upkeepAt = 0
  }

  /**
   * Polls if the current round is overdue.
   * @returns the local time at which to call again, or Infinity to wait for a reply
   */
  poll(now: number): number {
    const { peers, rounds, tree, localNow } = this.context
    const { slotMs } = tree.final.state!.config
    const intervalMs = POLL_INTERVAL_SLOTS * slotMs
    // A node that has kept up since its reset needs no burst of polls when a round is first late.
    if (rounds.savesTraffic && localNow - this.#resetAt > IDLE_POLL_INTERVAL_SLOTS * slotMs)
      this.#backoffMs = intervalMs
    // A round is overdue one block interval and two slots after this node entered it. Just after
    // joining or catching up, while the backoff is still growing, the entry time says nothing about
    // the room's progress. The delay is then measured from the final block's timestamp.
    const isStarting = this.#backoffMs < intervalMs
    const entered = isStarting ? 0 : (rounds.record(rounds.round).enteredAt ?? now)
    const late = Math.max(entered, tree.final.header.timestamp) + rounds.intervalMs + 2 * slotMs
    const due = Math.max(late, this.#pollAt)
    this.#isIdling = false
    if (due > now) return due
    // In a congested room, the next round is late for the same reason as the last.
    if (rounds.round !== this.#polled.round && !this.context.isCongested) this.#fruitlessPolls = 0
    const idleUntil = this.#pollAt + (this.#idleIntervalSlots(now) - POLL_INTERVAL_SLOTS) * slotMs
    this.#isIdling = now < idleUntil && this.#backoffMs === intervalMs
    if (this.#isIdling) return idleUntil
    // The answer to an earlier poll may be waiting in a queue, which another poll would lengthen.
    const returned = this.#returned.findLast(peer => peers.isAvailable(peer) && !this.#sentAt.has(peer)) ?? null
    const count = Math.max(PEERS_PER_POLL - this.#sentAt.size, returned === null ? 0 : 1)
    if (count === 0) return Infinity
    this.#returned = []
    this.#polled = { round: rounds.round, votes: this.#votesInRound() }
    if (!isStarting) this.#fruitlessPolls++
    this.#backoffMs = nextBackoff(this.#backoffMs, intervalMs)
    this.#pollAt = now + this.#backoffMs
    for (let i = 0; i < count; i++) {
      const peer = i === 0 && returned !== null ? returned : peers.next()
      if (peer === null) break
      this.#ask(peer, isStarting, now)
    }
    return this.#pollAt
  }

  #ask(peer: PeerId, isStarting: boolean, now: number): void {
    const { context } = this
    const { rounds, tree, genesis } = context
    if (!context.inFlight('roundsRequest', peer) && !this.#sentAt.has(peer)) {
      // A digest names voters by their place in the set, which differs between branches in a leak.
      const id =
        rounds.savesTraffic && genesis.leakAfter === 0
          ? context.request(peer, 'roundGapsRequest', digestOf(tree, rounds))
          : context.request(peer, 'roundsRequest', { from: tree.final.height })
      if (id !== null && rounds.savesTraffic) this.#sentAt.set(peer, context.localNow)
    }
    // A rounds reply does not show how many blocks the peer has finalised, but a hello does.
    if (isStarting || !rounds.savesTraffic || !this.#isHeard(peer, context.presentSince(now)))
      context.requestOnce(peer, 'helloRequest', this.contact.hello())
  }

  /** Whether the peer's gossip, which includes its height, has arrived since this time. */
  #isHeard(peer: PeerId, since: number): boolean {
    const { context } = this
    const publicKey = context.peers.all().find(note => note.peer === peer)?.publicKey ?? null
    return publicKey !== null && context.isPresent(publicKey, since)
  }

  /** Must be called when a poll has been answered or has failed. */
  noteOutcome(peer: PeerId, outcome: PollOutcome): void {
    const { context } = this
    const now = context.localNow
    const sentAt = this.#sentAt.get(peer)
    if (sentAt === undefined) return
    this.#sentAt.delete(peer)
    if (outcome === 'useful') this.#resume()
    const { slotMs } = context.tree.final.state!.config
    if (outcome !== 'failed' && now - sentAt <= slotMs) this.#promptAt = now
    // One slow peer proves nothing while others are prompt, and neither does a peer that has gone.
    const isAnyPrompt = Math.abs(now - this.#promptAt) <= (IDLE_POLL_INTERVAL_SLOTS + POLL_INTERVAL_SLOTS) * slotMs
    if (!isAnyPrompt && this.#isHeard(peer, context.clock.toRoom(sentAt))) context.congestedAt = now
  }

  /**
   * Returns the interval that the last polls call for. Polls that bring something continue at the
   * usual rate, because they are all that a node has if gossip fails.
   */
  #idleIntervalSlots(now: number): number {
    if (!this.context.rounds.savesTraffic)
      return this.#lacksQuorum(now) ? IDLE_POLL_INTERVAL_SLOTS : POLL_INTERVAL_SLOTS
    return Math.min(IDLE_POLL_INTERVAL_SLOTS, POLL_INTERVAL_SLOTS * 2 ** Math.max(0, this.#fruitlessPolls - 1))
  }

  /** Whether a large room has too few validators present to end its round, and the last poll brought no vote. */
  #lacksQuorum(now: number): boolean {
    const { rounds } = this.context
    const { round, votes } = this.#polled
    if (!rounds.isLargeRoom(round) || round !== rounds.round || votes !== this.#votesInRound()) return false
    const { present, weight } = this.contact.present(now)
    return !isQuorum(present, weight)
  }

  #votesInRound(): number {
    const { rounds } = this.context
    return [...rounds.record(rounds.round).notarise.values()].reduce((sum, { size }) => sum + size, 0)
  }
}
