/** Keeping in touch: saying hello and "I am here", and asking peers what they know while a round does not end (R7: what is missing is pulled). */
import { equalBytes, toHex } from '../../core/bytes'
import { ROLE_FULL } from '../../core/schema'
import type { Hello } from '../../core/schema'
import { presenceBytes } from '../../core/signing'
import { isAlive, isQuorum } from '../../core/state/worldState'
import { PROTOCOL_MAJOR } from '../../core/wire'
import type { Desk } from '../desk'
import type { PeerId } from '../ports'

/** Slots between two questions "what do you know above my final block?" while the round does not end. */
export const ASK_EVERY_SLOTS = 2
/** A node that is among others again, or has caught up with what it had heard of, asks sooner: after this part of that time, then after twice as much each time. */
const FIRST_WAIT = 1 / 16
/** Peers asked at once. Two, so that one liar cannot keep a node in the dark. */
const ASK_PEERS = 2
/** Slots between two presence messages. */
const PRESENCE_SLOTS = 2
/** Who is among others again after none hears from all of them before it speaks, for so many slots at most … */
const GREETING_SLOTS = 1
/** … and for so many while it catches up: by promises that it gives too early, those who return together could make another chain final than those who stayed. */
const LISTENING_SLOTS = 12
/** Whose vote alone makes blocks final looks for the others first, for so many slots: they may have gone on without it. */
const SEEKING_SLOTS = 3

export class Contact {
  #askAt = 0
  /** From the last question to the next, ms. */
  #askWait = 0
  #presenceAt = 0
  #greetAt = 0
  /** From the last greeting of strangers to the next, ms. */
  #greetWait = 0
  /** When it last came among others; null: it has heard them. */
  #cameAt: number | null = null
  /** When it opened alone, with such a vote; null: it has heard somebody, or waited long enough. */
  #seekingSince: number | null

  constructor(
    readonly desk: Desk,
    now: number
  ) {
    this.#seekingSince = this.#decidesAlone() ? now : null
  }

  /** Is this node's vote a quorum, in a room that has others? */
  #decidesAlone(): boolean {
    const { rounds, publicKey, tree, genesis } = this.desk
    const { height, state } = tree.final
    const set = rounds.setAt(rounds.round)
    if (height === 0 || state === null || set === null || !isQuorum(set.weights.get(toHex(publicKey)) ?? 0, set.total)) return false
    return state.agents().some(agent => !equalBytes(agent.publicKey, publicKey) && isAlive(agent, height, genesis.heartbeatTtl))
  }

  /** Registered weight of the round's set, and how much of it was heard from lately (this node included). */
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

  /** Lets the rounds begin once this node knows where the others are. */
  hearFirst(now: number): void {
    if (this.#seekingSince !== null || this.#cameAt !== null) this.#listen(now)
  }

  #listen(now: number): void {
    const { peers, rounds, tree } = this.desk
    const { slotMs } = tree.final.state!.config
    if (this.#seekingSince !== null) {
      const until = this.#seekingSince + SEEKING_SLOTS * slotMs
      // A light node knows nothing of what was decided.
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
   * Begins a row of questions that come one soon after the other. What a node has heard of the others' heights is old when it has caught up with it, and whoever told it may have
   * been behind: the next presence would be seconds away.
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
   * Says hello again to those who have not answered: a tab that opens is linked before it listens. Questions about a late round would not come to them as long as this node reads one round after
   * the other. @returns when to call again, this node's clock
   */
  greetStrangers(now: number): number {
    if (!this.desk.peers.hasStrangers) return Infinity
    if (this.#greetAt > now) return this.#greetAt
    const longest = ASK_EVERY_SLOTS * this.desk.tree.final.state!.config.slotMs
    // The first hello has just gone out.
    if (this.#greetWait > 0) for (const peer of this.desk.peers.strangers().slice(0, ASK_PEERS)) this.desk.ask(peer, 'helloRequest', this.hello())
    this.#greetWait = Math.min(longest, Math.max(2 * this.#greetWait, Math.ceil(longest * FIRST_WAIT)))
    return (this.#greetAt = now + this.#greetWait)
  }

  /** @returns when to call again, this node's clock */
  askAbout(now: number): number {
    const { peers, rounds, tree } = this.desk
    const { slotMs } = tree.final.state!.config
    const longest = ASK_EVERY_SLOTS * slotMs
    // A round is late one slot after its best rank should have been notarised, or when finality lags behind the rounds. Who has just come or caught up has entered its round
    // by reading, which says nothing of the others: it goes by the time of its final block alone.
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
      // How high it is now: what it has not made final says nothing of how much is final there.
      this.desk.ask(peer, 'helloRequest', this.hello())
    }
    return this.#askAt
  }

  /** @returns when to call again, this node's clock */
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
