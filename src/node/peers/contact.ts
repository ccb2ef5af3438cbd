/**
 * Keeps a full node in contact with its peers. It sends hello and presence messages, and polls
 * peers for missing data while a round is overdue (R7).
 */
import { equalBytes, toHex } from '../../core/bytes'
import { ROLE_FULL } from '../../core/schema'
import type { Hello } from '../../core/schema'
import { presenceBytes } from '../../core/signing'
import { isAlive, isQuorum } from '../../core/state/worldState'
import { PROTOCOL_MAJOR } from '../../core/wire'
import type { Desk } from '../desk'
import type { PeerId } from '../ports'

/** The interval at which peers are polled for unfinalised data while a round is overdue. */
export const ASK_EVERY_SLOTS = 2
/**
 * After reconnecting or catching up, a node first waits only this fraction of the polling interval,
 * and doubles the wait after each poll.
 */
const FIRST_WAIT = 1 / 16
/**
 * The number of peers asked in each poll. With two, a single Byzantine peer cannot withhold data
 * from the node.
 */
const ASK_PEERS = 2
/** The interval between presence messages. */
const PRESENCE_SLOTS = 2
/** After reconnecting, a node waits at most this long for every peer's hello before it votes. */
const GREETING_SLOTS = 1
/**
 * After reconnecting, a node that is behind waits at most this long to catch up before it votes.
 * Otherwise, nodes that return together could finalise a different chain from the nodes that
 * stayed.
 */
const LISTENING_SLOTS = 12
/**
 * A node whose vote alone is a quorum waits this long for peers at start-up, because they may have
 * continued without it.
 */
const SEEKING_SLOTS = 3

export class Contact {
  #askAt = 0
  /** The delay between the last poll and the next. */
  #askWait = 0
  #presenceAt = 0
  #greetAt = 0
  /** The delay before hello is sent again to peers that have not answered. */
  #greetWait = 0
  /**
   * When this node gained peers after having none, or null once it has finished waiting for them.
   */
  #cameAt: number | null = null
  /**
   * When this node started with a quorum of its own, or null once a full peer has answered or the
   * wait has expired.
   */
  #seekingSince: number | null

  constructor(
    readonly desk: Desk,
    now: number
  ) {
    this.#seekingSince = this.#decidesAlone() ? now : null
  }

  /** Returns whether this node's vote alone is a quorum in a room that has other active agents. */
  #decidesAlone(): boolean {
    const { rounds, publicKey, tree, genesis } = this.desk
    const { height, state } = tree.final
    const set = rounds.setAt(rounds.round)
    if (height === 0 || state === null || set === null || !isQuorum(set.weights.get(toHex(publicKey)) ?? 0, set.total)) return false
    return state.agents().some(agent => !equalBytes(agent.publicKey, publicKey) && isAlive(agent, height, genesis.heartbeatTtl))
  }

  /**
   * Returns the total weight and size of the current round's validator set, and the weight that was
   * seen recently, including this node.
   */
  present(now: number): { weight: number; present: number; validators: number } {
    const { desk } = this
    const set = desk.rounds.setAt(desk.rounds.round)
    if (set === null) return { weight: 0, present: 0, validators: 0 }
    const since = desk.presentSince(now)
    let present = 0
    for (const [voter, weight] of set.weights) if (desk.isPresent(voter, since)) present += weight
    return { weight: set.total, present, validators: set.weights.size }
  }

  takeLinks(peers: readonly PeerId[], now: number): void {
    const alone = this.desk.peers.size === 0
    const fresh = this.desk.peers.replaceLinks(peers)
    for (const peer of fresh) this.desk.ask(peer, 'helloRequest', this.hello())
    if (fresh.length > 0) [this.#greetAt, this.#greetWait] = [now, 0]
    this.#askAt = 0
    if (!alone) return
    this.askAgain()
    this.#cameAt = now
  }

  /** Delays voting until this node knows how far its peers have progressed. */
  hearFirst(now: number): void {
    if (this.#seekingSince !== null || this.#cameAt !== null) this.#listen(now)
  }

  #listen(now: number): void {
    const { peers, rounds, tree } = this.desk
    const { slotMs } = tree.final.state!.config
    if (this.#seekingSince !== null) {
      const until = this.#seekingSince + SEEKING_SLOTS * slotMs
      // Light nodes do not count, because they do not know what has been decided.
      if (now < until && peers.all().every(({ publicKey, light }) => publicKey === null || light)) return rounds.listenUntil(until)
      this.#seekingSince = null
    }
    if (this.#cameAt === null) return
    const behind = peers.furthest(tree.final.height) > 1
    const until = behind ? this.#cameAt + LISTENING_SLOTS * slotMs : peers.hasStrangers ? this.#cameAt + GREETING_SLOTS * slotMs : now
    rounds.listenUntil(until)
    if (until <= now) this.#cameAt = null
  }

  /**
   * Restarts polling at the shortest interval. By the time a node has caught up, its information
   * about peers' heights is stale, and its source may itself have been behind. The next presence
   * message could be seconds away.
   */
  askAgain(): void {
    this.#askAt = 0
    this.#askWait = 0
  }

  hello(): Hello {
    const { networkId, publicKey, head, tree } = this.desk
    const { height: finalHeight, hashBytes: finalHash } = tree.final
    return { protocolMajor: PROTOCOL_MAJOR, role: ROLE_FULL, networkId, publicKey, height: head.height, finalHeight, finalHash }
  }

  /**
   * Sends hello again to peers that have not answered, because a new tab is connected before it
   * handles requests. Round polling also sends hello, but it does not run while this node's rounds
   * keep advancing.
   * @returns the local time at which to call again
   */
  greetStrangers(now: number): number {
    if (!this.desk.peers.hasStrangers) return Infinity
    if (this.#greetAt > now) return this.#greetAt
    const longest = ASK_EVERY_SLOTS * this.desk.tree.final.state!.config.slotMs
    // On the first call, `takeLinks` has only just sent a hello.
    if (this.#greetWait > 0) for (const peer of this.desk.peers.strangers().slice(0, ASK_PEERS)) this.desk.ask(peer, 'helloRequest', this.hello())
    this.#greetWait = Math.min(longest, Math.max(2 * this.#greetWait, Math.ceil(longest * FIRST_WAIT)))
    return (this.#greetAt = now + this.#greetWait)
  }

  /**
   * Polls peers for missing data if the current round is overdue.
   * @returns the local time at which to call again
   */
  askAbout(now: number): number {
    const { peers, rounds, tree } = this.desk
    const { slotMs } = tree.final.state!.config
    const longest = ASK_EVERY_SLOTS * slotMs
    // A round is overdue one slot after its best-ranked block should have been notarised, or when
    // finality lags behind the rounds. A node that has just joined or caught up entered its round
    // by importing blocks, so its entry time is meaningless and only the final block's timestamp is
    // used.
    const entered = this.#askWait < longest ? 0 : (rounds.record(rounds.round).enteredAt ?? now)
    const late = Math.max(entered, tree.final.header.timestamp) + rounds.intervalMs + 2 * slotMs
    const due = Math.max(late, this.#askAt)
    if (due > now) return due
    this.#askWait = Math.min(longest, Math.max(2 * this.#askWait, Math.ceil(longest * FIRST_WAIT)))
    this.#askAt = now + this.#askWait
    for (let i = 0; i < ASK_PEERS; i++) {
      const peer = peers.next()
      if (peer === null) break
      this.desk.ask(peer, 'roundsRequest', { from: tree.final.height })
      // Also ask for the peer's height, because a rounds reply does not show how many blocks it has
      // finalised.
      this.desk.ask(peer, 'helloRequest', this.hello())
    }
    return this.#askAt
  }

  /**
   * Publishes a presence message if one is due.
   * @returns the local time at which to call again
   */
  tellPresence(now: number): number {
    const { desk } = this
    if (this.#presenceAt > now) return this.#presenceAt
    const { final } = desk.tree
    this.#presenceAt = now + PRESENCE_SLOTS * final.state!.config.slotMs
    if (desk.agent(desk.publicKey) === null || !desk.maySpeak) return this.#presenceAt
    const unsigned = {
      sender: desk.publicKey,
      time: Math.round(desk.ownNow),
      height: desk.head.height,
      finalHeight: final.height,
      finalHash: final.hashBytes,
      signature: new Uint8Array(64)
    }
    desk.publish('presence', 'presence', { ...unsigned, signature: desk.signer.sign(presenceBytes(desk.networkId, unsigned)) })
    return this.#presenceAt
  }
}
