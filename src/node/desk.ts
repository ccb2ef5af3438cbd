/**
 * What the parts of one node share: the facts they all look at, and the tray into which each lays what it wants done. The desk decides nothing; a part that has a subject
 * of its own (anchors, catching up, own transactions …) keeps its own state and meets the others only here.
 */
import { hexOf, toHex } from '../core/bytes'
import type { BlockEntry, BlockTree } from '../core/chain/blockTree'
import type { ChainRules } from '../core/chain/execute'
import { Mempool } from '../core/chain/mempool'
import { seatHolders } from '../core/chain/seatsFirst'
import type { MempoolLimits } from '../core/chain/mempool'
import type { RankedRounds } from '../core/consensus/rankedRounds'
import type { Signer } from '../core/crypto/ed25519'
import type { AgentRecord, Genesis } from '../core/schema'
import type { MessageOf } from '../core/wire'
import type { CoreEvent, Effect, RequestName, SharedEffect } from './messages'
import { Outbox } from './outbox'
import type { Asked } from './outbox'
import { PeerBook } from './peers/peerBook'
import { RoomClock } from './peers/roomClock'
import type { PeerId } from './ports'
import { Roll, Times } from './peers/roll'

/** Slots after which a validator that was not heard from counts as absent. */
const ABSENT_AFTER_SLOTS = 5

/** `hashes` are the blocks that it asks for, `from` is the first height of a range. */
interface PendingRequest extends Asked {
  hashes: readonly string[]
  from: number
}

export class Desk extends Outbox<Exclude<Effect, SharedEffect>, PendingRequest> {
  readonly mempool: Mempool
  readonly peers = new PeerBook()
  /** When each agent was last heard from, this node's clock. */
  readonly heard: Times
  readonly clock: RoomClock
  /** The greatest height at which the disk refused a promise because this key may have given another one elsewhere (R6). */
  silentAt = 0
  /** The greatest height up to which the disk will refuse more of them: this key has been there. */
  closedUpTo = 0
  readonly publicKey: Uint8Array
  /** The block that this node builds on. */
  head: BlockEntry
  /** When upkeep is due next, this node's clock; 0: now. */
  touchAt = 0

  /** The time of the newest input by this device's clock. */
  ownNow: number

  /** @param now the time of the newest input, the room's */
  constructor(
    readonly rules: ChainRules,
    readonly signer: Signer,
    readonly tree: BlockTree,
    readonly rounds: RankedRounds,
    public now: number,
    limits?: MempoolLimits,
    roll = new Roll()
  ) {
    super()
    this.heard = new Times(roll)
    this.clock = new RoomClock(roll)
    this.mempool = new Mempool(limits, () => seatHolders(tree.final.state!, rules.genesis))
    this.publicKey = signer.publicKey
    this.head = tree.final
    this.ownNow = now
  }

  get genesis(): Genesis {
    return this.rules.genesis
  }

  get networkId(): Uint8Array {
    return this.rules.networkId
  }

  /** The newest block that this node goes by: its head, or the final one as long as the head has not followed it. */
  get tip(): BlockEntry {
    return this.tree.isAncestor(this.tree.final, this.head) ? this.head : this.tree.final
  }

  /** Final blocks by which the room is ahead of this node, as far as its peers tell. */
  get behind(): number {
    const { height, header } = this.tree.final
    return this.peers.behind(height, this.votes, (this.now - header.timestamp) / this.rounds.intervalMs)
  }

  /** Whether the owner of a public key (hex) votes in this round. */
  readonly votes = (publicKey: string): boolean => this.rounds.setAt(this.rounds.round)?.weights.has(publicKey) ?? false

  /** Whether this network has the rules for people who leave (R13 to R17). */
  get knowsLeaving(): boolean {
    return this.tree.final.state!.knowsLeaving
  }

  /** The registry as of the head. */
  agent(publicKey: Uint8Array): AgentRecord | null {
    return this.head.state?.agent(publicKey) ?? null
  }

  /** Hash of the block that is final at this height; null above the final one, and where its state remembers none any more. */
  finalAt(height: number): string | null {
    const { final } = this.tree
    if (height === final.height) return final.hash
    const record = final.state!.blockRecord(height)
    return record === null ? null : toHex(record.hash)
  }

  /** This node's own clock: who was heard from since counts as present. */
  presentSince(now: number): number {
    return now - ABSENT_AFTER_SLOTS * this.rounds.slotMs - this.rounds.intervalMs
  }

  /** A key that has to keep silent in this round is missing, though its node is here. */
  get maySpeak(): boolean {
    return this.rounds.round > this.silentAt
  }

  isPresent(publicKey: string, since: number): boolean {
    return publicKey === hexOf(this.publicKey) ? this.maySpeak : this.heard.get(publicKey) >= since
  }

  /** Something that it signed at this time, of a clock about right, says that it was here then. */
  noteAlive(publicKey: string, time: number): void {
    this.heard.set(publicKey, Math.max(this.heard.get(publicKey), Math.min(this.now, time)))
  }

  // ------------------------------------------------------------------------------------- outwards

  event(event: CoreEvent): void {
    this.effect({ type: 'event', event })
  }

  /** @returns the number under which the answer will come; null when too many requests are under way */
  request<N extends RequestName>(
    to: PeerId,
    name: N,
    value: MessageOf<N>['value'],
    about: Partial<Pick<PendingRequest, 'hashes' | 'from'>> = {}
  ): number | null {
    return this.send({ name, to, hashes: [], from: 0, ...about }, value)
  }

  /** A request that is not repeated while the same peer still owes its answer: a few silent peers must not take all the room that there is for requests. */
  ask<N extends RequestName>(to: PeerId, name: N, value: MessageOf<N>['value']): void {
    if (!this.inFlight(name, to)) this.request(to, name, value)
  }
}
