/**
 * Keeps a full node in contact with its peers. It sends hello and presence messages, and polls
 * peers for missing data while a round is overdue (R7).
 */
import { equalBytes, toHex } from '../../core/encoding/bytes'
import { ROLE_FULL } from '../../core/schema'
import type { Hello } from '../../core/schema'
import { presenceBytes } from '../../core/crypto/signing'
import { isAlive, isQuorum } from '../../core/state/worldState'
import { PROTOCOL_MAJOR } from '../../core/encoding/wire'
import type { NodeContext } from '../base/nodeContext'
import type { PeerId } from '../ports'

/**
 * The number of slots between polls while a round is overdue. Each poll asks peers for their
 * unfinalised blocks and votes.
 */
export const POLL_INTERVAL_SLOTS = 2
/**
 * The number of slots between polls in a large room that lacks a quorum. Each reply repeats the
 * whole tentative chain, so at the usual rate the replies would be most of the room's traffic.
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
const PEERS_PER_POLL = 2
/**
 * The number of slots between the presence messages in which this node announces itself and its
 * height.
 */
export const PRESENCE_SLOTS = 2
/**
 * The maximum number of slots that a reconnected node waits for every peer's hello message before
 * it votes.
 */
const HELLO_WAIT_SLOTS = 1
/**
 * The maximum number of slots that a reconnected node spends catching up before it votes. Without
 * this wait, nodes that return together could finalise a different chain from the nodes that
 * stayed.
 */
const CATCH_UP_WAIT_SLOTS = 12
/**
 * The number of slots that a node waits for peers at start-up if its own vote is a quorum. The
 * peers may have continued the chain without it.
 */
const PEER_WAIT_SLOTS = 3

export class PeerContact {
  #pollAt = 0
  /** The delay between the last poll and the next. */
  #pollBackoffMs = 0
  /** The round of the last poll, and the number of its votes that this node had then. */
  #polled = { round: 0, votes: 0 }
  /** Whether a poll is being put off until more validators are present. */
  #isAwaitingQuorum = false
  #presenceAt = 0
  #helloAt = 0
  /** The delay before hello is sent again to peers that have not answered. */
  #helloBackoffMs = 0
  /**
   * When this node gained peers after having none, or null once it has finished waiting for them.
   */
  #reconnectedAt: number | null = null
  /**
   * The time at which this node began to wait for peers because its own vote is a quorum. Null once
   * a full node has answered or the wait has expired.
   */
  #awaitingPeersSince: number | null

  constructor(
    readonly context: NodeContext,
    now: number
  ) {
    this.#awaitingPeersSince = this.#hasQuorumAlone() ? now : null
  }

  /** Returns whether this node's vote alone is a quorum in a room that has other active agents. */
  #hasQuorumAlone(): boolean {
    const { rounds, publicKey, tree, genesis } = this.context
    const { height, state } = tree.final
    const set = rounds.setAt(rounds.round)
    if (height === 0 || state === null || set === null || !isQuorum(set.weights.get(toHex(publicKey)) ?? 0, set.total))
      return false
    return state
      .agents()
      .some(agent => !equalBytes(agent.publicKey, publicKey) && isAlive(agent, height, genesis.heartbeatTtl))
  }

  /**
   * Returns the total weight and size of the current round's validator set, and the weight that was
   * seen recently, including this node.
   */
  present(now: number): { weight: number; present: number; validators: number } {
    const { context } = this
    const set = context.rounds.setAt(context.rounds.round)
    if (set === null) return { weight: 0, present: 0, validators: 0 }
    const since = context.presentSince(now)
    let present = 0
    for (const [voter, weight] of set.weights) if (context.isPresent(voter, since)) present += weight
    return { weight: set.total, present, validators: set.weights.size }
  }

  takeLinks(peers: readonly PeerId[], now: number): void {
    const alone = this.context.peers.size === 0
    const fresh = this.context.peers.replaceLinks(peers)
    for (const peer of fresh) this.context.requestOnce(peer, 'helloRequest', this.hello())
    if (fresh.length > 0) [this.#helloAt, this.#helloBackoffMs] = [now, 0]
    this.#pollAt = 0
    if (!alone) return
    this.resetPollBackoff()
    this.#reconnectedAt = now
  }

  /** Restarts every timer after room time has stepped back. */
  resetTimers(now: number): void {
    this.#pollAt = this.#presenceAt = this.#helloAt = 0
    this.#reconnectedAt &&= now
    this.#awaitingPeersSince &&= now
    this.context.rounds.stayPassiveUntil(now)
  }

  /** Delays voting until this node knows how far its peers have progressed. */
  delayVotingUntilSynced(now: number): void {
    if (this.#awaitingPeersSince !== null || this.#reconnectedAt !== null) this.#updateVotingDelay(now)
  }

  #updateVotingDelay(now: number): void {
    const { peers, rounds, tree } = this.context
    const { slotMs } = tree.final.state!.config
    if (this.#awaitingPeersSince !== null) {
      const until = this.#awaitingPeersSince + PEER_WAIT_SLOTS * slotMs
      // Light nodes do not count, because they do not know what has been decided.
      if (now < until && peers.all().every(({ publicKey, light }) => publicKey === null || light))
        return rounds.stayPassiveUntil(until)
      this.#awaitingPeersSince = null
    }
    if (this.#reconnectedAt === null) return
    const behind = peers.maxLead(tree.final.height) > 1
    const until = behind
      ? this.#reconnectedAt + CATCH_UP_WAIT_SLOTS * slotMs
      : peers.hasUnidentifiedPeers
        ? this.#reconnectedAt + HELLO_WAIT_SLOTS * slotMs
        : now
    rounds.stayPassiveUntil(until)
    if (until <= now) this.#reconnectedAt = null
  }

  /**
   * Restarts polling at the shortest interval. Call it after catching up, because the node may
   * still be behind: the peers' known heights are stale by then, and the peer that supplied the
   * blocks may have been behind too. The next presence message could be seconds away.
   */
  resetPollBackoff(): void {
    this.#pollAt = 0
    this.#pollBackoffMs = 0
  }

  hello(): Hello {
    const { networkId, publicKey, head, tree } = this.context
    const { height: finalHeight, hashBytes: finalHash } = tree.final
    return {
      protocolMajor: PROTOCOL_MAJOR,
      role: ROLE_FULL,
      networkId,
      publicKey,
      height: head.height,
      finalHeight,
      finalHash
    }
  }

  /**
   * Sends hello again to peers that have not answered, because a new tab is connected before it
   * handles requests. Round polling also sends hello, but it does not run while this node's rounds
   * keep advancing.
   * @returns the local time at which to call again
   */
  retryHellos(now: number): number {
    if (!this.context.peers.hasUnidentifiedPeers) return Infinity
    if (this.#helloAt > now) return this.#helloAt
    const maxBackoffMs = POLL_INTERVAL_SLOTS * this.context.tree.final.state!.config.slotMs
    // Send nothing on the first call, because `takeLinks` has only just sent a hello.
    if (this.#helloBackoffMs > 0)
      for (const peer of this.context.peers.unidentifiedPeers().slice(0, PEERS_PER_POLL))
        this.context.requestOnce(peer, 'helloRequest', this.hello())
    this.#helloBackoffMs = Math.min(
      maxBackoffMs,
      Math.max(2 * this.#helloBackoffMs, Math.ceil(maxBackoffMs * INITIAL_BACKOFF_FRACTION))
    )
    return (this.#helloAt = now + this.#helloBackoffMs)
  }

  /**
   * Polls peers for missing data if the current round is overdue.
   * @returns the local time at which to call again
   */
  pollRounds(now: number): number {
    const { peers, rounds, tree } = this.context
    const { slotMs } = tree.final.state!.config
    const maxBackoffMs = POLL_INTERVAL_SLOTS * slotMs
    // A round is overdue one block interval and two slots after this node entered it. Just after
    // joining or catching up, while the backoff is still growing, the entry time says nothing about
    // the room's progress. The delay is then measured from the final block's timestamp.
    const entered = this.#pollBackoffMs < maxBackoffMs ? 0 : (rounds.record(rounds.round).enteredAt ?? now)
    const late = Math.max(entered, tree.final.header.timestamp) + rounds.intervalMs + 2 * slotMs
    const due = Math.max(late, this.#pollAt)
    this.#isAwaitingQuorum = false
    if (due > now) return due
    const idleUntil = this.#pollAt + (IDLE_POLL_INTERVAL_SLOTS - POLL_INTERVAL_SLOTS) * slotMs
    this.#isAwaitingQuorum = now < idleUntil && this.#pollBackoffMs === maxBackoffMs && this.#isPollFutile(now)
    if (this.#isAwaitingQuorum) return idleUntil
    this.#polled = { round: rounds.round, votes: this.#votesInRound() }
    this.#pollBackoffMs = Math.min(
      maxBackoffMs,
      Math.max(2 * this.#pollBackoffMs, Math.ceil(maxBackoffMs * INITIAL_BACKOFF_FRACTION))
    )
    this.#pollAt = now + this.#pollBackoffMs
    for (let i = 0; i < PEERS_PER_POLL; i++) {
      const peer = peers.next()
      if (peer === null) break
      this.context.requestOnce(peer, 'roundsRequest', { from: tree.final.height })
      // Also ask for the peer's height, because a rounds reply does not show how many blocks it has
      // finalised.
      this.context.requestOnce(peer, 'helloRequest', this.hello())
    }
    return this.#pollAt
  }

  /**
   * Reacts to a message from an agent (hex key) that was absent. In a large room, the requests that
   * failed during a partition would otherwise keep polls away from the other side for long.
   */
  noteReturn(agent: string): void {
    const { context } = this
    if (context.rounds.isLargeRoom(context.rounds.round)) context.peers.stopSkipping(agent)
    if (this.#isAwaitingQuorum) context.upkeepAt = 0
  }

  /**
   * Whether a large room has too few validators present to end its round, and the last poll brought
   * no vote. Polls that bring votes continue, because they are all that a node has if gossip fails.
   */
  #isPollFutile(now: number): boolean {
    const { rounds } = this.context
    const { round, votes } = this.#polled
    if (!rounds.isLargeRoom(round) || round !== rounds.round || votes !== this.#votesInRound()) return false
    const { present, weight } = this.present(now)
    return !isQuorum(present, weight)
  }

  #votesInRound(): number {
    const { rounds } = this.context
    return [...rounds.record(rounds.round).notarise.values()].reduce((sum, { size }) => sum + size, 0)
  }

  /**
   * Publishes a presence message if one is due.
   * @returns the local time at which to call again
   */
  publishPresence(now: number): number {
    const { context } = this
    if (this.#presenceAt > now) return this.#presenceAt
    const { final } = context.tree
    this.#presenceAt = now + PRESENCE_SLOTS * final.state!.config.slotMs
    if (context.agent(context.publicKey) === null || !context.canSign) return this.#presenceAt
    const unsigned = {
      sender: context.publicKey,
      time: Math.round(context.localNow),
      height: context.head.height,
      finalHeight: final.height,
      finalHash: final.hashBytes,
      signature: new Uint8Array(64)
    }
    context.publish('presence', 'presence', {
      ...unsigned,
      signature: context.signer.sign(presenceBytes(context.networkId, unsigned))
    })
    return this.#presenceAt
  }
}
