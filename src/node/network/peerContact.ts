/**
 * Keeps a full node in contact with its peers. It sends hello and presence messages, and polls
 * peers for missing data while a round is overdue (R7).
 */
import { equalBytes, toHex } from '#core/encoding/bytes'
import { ROLE_FULL } from '#core/schema'
import type { Hello } from '#core/schema'
import { presenceBytes } from '#core/crypto/signing'
import { aliveAgents } from '#core/state/agentOrdering'
import { isQuorum } from '#core/state/worldState'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import { isAuthority } from '#core/transactions/rule'
import { ABSENT_AFTER_SLOTS } from '../base/nodeContext.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { MAX_SAMPLE_LAG_BLOCKS } from '../base/roomClock.ts'
import type { PeerId } from '../ports.ts'
import { nextBackoff, PEERS_PER_POLL, POLL_INTERVAL_SLOTS, RoundPoller } from './roundPoller.ts'
import type { PollOutcome } from './roundPoller.ts'

/**
 * The number of slots between the presence messages in which this node announces itself and its
 * height.
 */
export const PRESENCE_SLOTS = 2
/** The most slots between two presence messages in a large room. It is less than the silence of R14. */
const MAX_PRESENCE_SLOTS = 6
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
  readonly context: NodeContext
  readonly #poller: RoundPoller
  #presenceSentAt = -Infinity
  #presenceAt = 0
  #helloAt = 0
  /** When this node last gained a peer. */
  #linkedAt = 0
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

  constructor(context: NodeContext, now: number) {
    this.context = context
    this.#poller = new RoundPoller(context, this)
    this.#awaitingPeersSince = this.#hasQuorumAlone() ? now : null
  }

  /** Returns whether this node's vote alone is a quorum in a room that has other active agents. */
  #hasQuorumAlone(): boolean {
    const { rounds, publicKey, tree, genesis } = this.context
    const { height, state } = tree.final
    const set = rounds.setAt(rounds.round)
    if (height === 0 || state === null || set === null || !isQuorum(set.weights.get(toHex(publicKey)) ?? 0, set.total))
      return false
    return aliveAgents(state, genesis.heartbeatTtl).some(agent => !equalBytes(agent.publicKey, publicKey))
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
    if (fresh.length > 0) [this.#linkedAt, this.#helloAt, this.#helloBackoffMs] = [now, now, 0]
    if (fresh.length > 0 || !this.context.rounds.savesTraffic) this.#poller.pollSoon()
    if (!alone) return
    this.resetPollBackoff()
    this.#reconnectedAt = now
  }

  /** Restarts every timer after room time has stepped back. */
  resetTimers(now: number): void {
    this.#poller.pollSoon()
    this.#presenceAt = this.#helloAt = 0
    this.#presenceSentAt = -Infinity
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
    this.#poller.reset()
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
    const { rounds, tree } = this.context
    const maxBackoffMs = rounds.repeatDelay(POLL_INTERVAL_SLOTS * tree.final.state!.config.slotMs, now - this.#linkedAt)
    // Send nothing on the first call, because `takeLinks` has only just sent a hello.
    if (this.#helloBackoffMs > 0)
      for (const peer of this.context.peers.unidentifiedPeers().slice(0, PEERS_PER_POLL))
        this.context.requestOnce(peer, 'helloRequest', this.hello())
    this.#helloBackoffMs = nextBackoff(this.#helloBackoffMs, maxBackoffMs)
    return (this.#helloAt = now + this.#helloBackoffMs)
  }

  /**
   * Polls peers for missing data if the current round is overdue.
   * @returns the local time at which to call again
   */
  pollRounds(now: number): number {
    return this.#poller.poll(now)
  }

  /** Must be called when a poll has been answered or has failed. */
  notePollOutcome(peer: PeerId, outcome: PollOutcome): void {
    this.#poller.noteOutcome(peer, outcome)
  }

  /**
   * Reacts to a message from an agent (hex key) that was absent. In a large room, the requests that
   * failed during a partition would otherwise keep polls away from the other side for long.
   */
  noteReturn(agent: string): void {
    const { context } = this
    if (context.rounds.isLargeRoom(context.rounds.round)) context.peers.stopSkipping(agent)
    this.#poller.noteReturn(agent)
  }

  /**
   * Whether a large room has stalled although a quorum is present. Tentative blocks would then only
   * add to its load and split the next rounds' votes. A leak needs them in any case (R12).
   */
  isMerelySlow(now: number): boolean {
    const { rounds, genesis } = this.context
    if (!rounds.savesTraffic || genesis.leakAfter > 0) return false
    const { present, weight } = this.present(now)
    return isQuorum(present, weight)
  }

  /**
   * Returns until when a large room can do without this node's presence message. A vote shows its
   * presence just as well, and a congested room needs its capacity for votes. Some messages remain,
   * because votes carry no clock, and one that arrives after its block is final is dropped. The
   * authority skips none, because a goodbye depends on having seen it (R13).
   */
  #presenceSparedUntil(): number {
    const { rounds, tree, genesis, publicKey, votedAt, isCongested } = this.context
    if (!rounds.savesTraffic || isAuthority(genesis, publicKey)) return 0
    const { slotMs } = tree.final.state!.config
    const { intervalMs } = rounds
    const latest =
      this.#presenceSentAt +
      Math.min(
        MAX_PRESENCE_SLOTS * slotMs,
        intervalMs + (ABSENT_AFTER_SLOTS - 1) * slotMs,
        MAX_SAMPLE_LAG_BLOCKS * intervalMs
      )
    return isCongested ? latest : Math.min(latest, votedAt + PRESENCE_SLOTS * slotMs)
  }

  /**
   * Publishes a presence message if one is due.
   * @returns the local time at which to call again
   */
  publishPresence(now: number): number {
    const { context } = this
    if (this.#presenceAt > now) return this.#presenceAt
    const { final } = context.tree
    const sparedUntil = this.#presenceSparedUntil()
    // The node must wake at the usual rate all the same, or it would seem to have slept.
    if (sparedUntil > now) return Math.min(sparedUntil, now + PRESENCE_SLOTS * final.state!.config.slotMs)
    this.#presenceSentAt = now
    this.#presenceAt = now + PRESENCE_SLOTS * final.state!.config.slotMs
    if (context.agent(context.publicKey) === null || !context.canSign || context.isAside) return this.#presenceAt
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
