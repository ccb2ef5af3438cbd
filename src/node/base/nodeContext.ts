/**
 * The state and the effect queue that all components of a full node share.
 *
 * The context makes no decisions. Each component (checkpoints, catch-up, own transactions and so
 * on) keeps its own state and uses the context for the data that others also need.
 */
import { cachedHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import type { ChainRules } from '#core/chain/execute'
import { Mempool } from '#core/chain/mempool'
import { prioritySenders } from '#core/chain/dutyPriority'
import type { MempoolLimits } from '#core/chain/mempool'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type { Signer } from '#core/crypto/ed25519'
import type { AgentRecord, Genesis } from '#core/schema'
import type { MessageOf } from '#core/encoding/wire'
import type { Features } from '#core/state/version'
import { AwakeClock } from '../awakeClock.ts'
import type { CoreEvent, Effect, RequestName, SharedEffect } from './messages.ts'
import { EffectQueue } from './effectQueue.ts'
import type { SentRequest } from './effectQueue.ts'
import { PeerBook } from './peerBook.ts'
import { QuorumTimestamp } from './quorumTimestamp.ts'
import { RoomClock } from './roomClock.ts'
import { RoomDelay } from './roomDelay.ts'
import type { PeerId } from '../ports.ts'
import { AgentIndex, AgentTimes } from './agentIndex.ts'

/**
 * A validator counts as absent once it has sent no message for one block interval plus this many
 * slots.
 */
export const ABSENT_AFTER_SLOTS = 5
/**
 * A running node has an input at least every second slot, when its presence message is due, and a
 * follower every third. A gap of more slots than this is an interruption.
 */
const MAX_INPUT_GAP_SLOTS = 5
/** A sign of congestion counts for this many slots, which is longer than the time between two failed polls. */
const CONGESTION_SLOTS = 16
/**
 * The largest factor on a node's waits. A congested room needs all of it, because other agents then send a third of
 * their presence messages. A larger one costs more for each absent proposer than it saves in split votes.
 */
const MAX_PATIENCE = 3
/**
 * A node may forget when it last saw an agent after this many slots, which is ten minutes at the
 * default pace and far longer than any wait.
 */
const FORGET_AFTER_SLOTS = 500
/** A node looks for agents to forget once it has seen this many, and again whenever that number has doubled. */
const MIN_AGENTS_TO_FORGET = 128

/**
 * An unanswered request. `hashes` lists the requested blocks, and `from` is the first height of a
 * requested range.
 */
interface PendingRequest extends SentRequest {
  hashes: readonly string[]
  from: number
}

export class NodeContext extends EffectQueue<Exclude<Effect, SharedEffect>, PendingRequest> {
  readonly rules: ChainRules
  readonly signer: Signer
  readonly tree: BlockTree
  readonly rounds: RankedRounds
  now: number
  readonly mempool: Mempool
  readonly peers = new PeerBook()
  /** When each agent was last seen, on the clock that the room's validators share (room time). */
  readonly lastSeen: AgentTimes
  readonly clock: RoomClock
  readonly delay = new RoomDelay()
  /**
   * Is read in room time at every input. A timeout that leads to an irreversible step must run
   * without interruption on this clock.
   */
  readonly awake: AwakeClock
  readonly #quorumTimestamp: QuorumTimestamp
  /** The size of the agent index at which absent agents are next forgotten. */
  #forgetAtSize: number
  /**
   * The highest height at which the store refused to record this node's vote or proposal, because
   * the key may already have signed a conflicting message elsewhere (R6). The node counts itself as
   * absent until its round is above this height.
   */
  silentAt = 0
  /**
   * The height up to which the store will refuse every vote and proposal, to prevent double
   * signing. The store reports it at start-up and with each refusal. Unlike `silentAt`, it can
   * cover heights at which the node has not tried to sign yet.
   */
  closedUpTo = 0
  /** Whether this node is a restored authority, which signs nothing at any height (see `NodeOptions`). */
  isRestored = false
  /** Whether this node is a server, which sends feeds to its followers. */
  isRelay = false
  /** Whether this node gets final blocks from a server's feed, and no gossip. */
  isFollowing = false
  /**
   * Whether this node has stepped aside because it may be suspended at any moment. It then gives up
   * its vote and its membership, as if it were leaving, and takes them back by itself.
   */
  isAside = false
  /** Whether a full node on another machine follows this server. */
  hasRemoteFollowers = false
  readonly publicKey: Uint8Array
  /** When this node last published a new vote, in room time. */
  votedAt = -Infinity
  /** When this node's polls last showed that messages take longer than a slot assumes, by the local clock. */
  congestedAt = -Infinity
  /** The block that this node builds on. */
  head: BlockEntry
  /**
   * When the periodic maintenance tasks are next due, on the room's shared clock. Set it to 0 to
   * run them immediately.
   */
  upkeepAt = 0

  /** The time of the latest input on this device's clock. */
  localNow: number

  /**
   * @param now the time of the latest input in room time, the clock that the room's validators
   *   share
   */
  constructor(
    rules: ChainRules,
    signer: Signer,
    tree: BlockTree,
    rounds: RankedRounds,
    now: number,
    limits?: MempoolLimits,
    sharedIndex?: AgentIndex
  ) {
    super()
    this.rules = rules
    this.signer = signer
    this.tree = tree
    this.rounds = rounds
    this.now = now
    const agentIndex = sharedIndex ?? new AgentIndex()
    // An agent that this node misses may be present for another node that shares the index.
    this.#forgetAtSize = sharedIndex === undefined ? MIN_AGENTS_TO_FORGET : Infinity
    this.lastSeen = new AgentTimes(agentIndex)
    this.clock = new RoomClock(agentIndex)
    this.awake = new AwakeClock(MAX_INPUT_GAP_SLOTS * tree.final.state!.config.slotMs)
    this.awake.read(now)
    this.#quorumTimestamp = new QuorumTimestamp(tree, rounds)
    this.mempool = new Mempool(
      limits,
      () => prioritySenders(tree.final.state!, rules.genesis),
      tree.final.state!.features
    )
    this.publicKey = signer.publicKey
    this.head = tree.final
    this.localNow = now
  }

  /**
   * Sets `now` and `localNow` for a new input.
   * @returns whether room time has stepped back, as it does when a fast clock is corrected. Each
   *   component must then reset its timers, which could otherwise be hours in the future.
   */
  setTime(localNow: number): boolean {
    const { slotMs } = this.tree.final.state!.config
    const before = this.now
    this.awake.maxGapMs = MAX_INPUT_GAP_SLOTS * slotMs
    if (this.clock.followsChain) this.clock.noteElapsed(localNow - this.localNow, slotMs)
    this.localNow = localNow
    if (this.clock.toRoom(localNow) < this.tree.final.header.timestamp) this.followChain()
    const signedAt = this.#quorumTimestamp.value
    if (this.clock.toRoom(localNow) < signedAt - this.awake.maxGapMs) this.followChain(signedAt)
    this.now = this.clock.toRoom(localNow)
    this.awake.read(this.now)
    if (this.now >= before - slotMs) return false
    this.lastSeen.shift(this.now - before)
    this.upkeepAt = 0
    const record = this.rounds.record(this.rounds.round)
    record.enteredAt = Math.min(record.enteredAt ?? this.now, this.now)
    // In some families, a turn depends on the time at which it was looked up.
    record.turns.clear()
    this.rounds.markDirty()
    return true
  }

  /** Lets room time continue from a block's timestamp if that is ahead of the clocks. */
  followChain(timestamp = this.tree.final.header.timestamp): void {
    const { slotMs } = this.tree.final.state!.config
    this.clock.follow(timestamp, this.localNow, { slotMs, intervalMs: this.rounds.intervalMs })
  }

  get genesis(): Genesis {
    return this.rules.genesis
  }

  get networkId(): Uint8Array {
    return this.rules.networkId
  }

  /**
   * The block at the tip of this node's chain. It is normally the head. It is the newest final
   * block if the head does not yet descend from that block.
   */
  get tip(): BlockEntry {
    return this.tree.isAncestor(this.tree.final, this.head) ? this.head : this.tree.final
  }

  /** The number of final blocks by which the room is ahead of this node, according to its peers. */
  get blocksBehind(): number {
    const { height, header } = this.tree.final
    return this.peers.behind(height, this.isVoter, (this.now - header.timestamp) / this.rounds.intervalMs)
  }

  /** Whether a public key (hex) belongs to a validator of the current round. */
  readonly isVoter = (publicKey: string): boolean =>
    this.rounds.setAt(this.rounds.round)?.weights.has(publicKey) ?? false

  /** What the rules in force have. */
  get features(): Features {
    return this.tree.final.state!.features
  }

  /** Whether messages have recently been taking longer than a slot assumes. */
  get isCongested(): boolean {
    return Math.abs(this.localNow - this.congestedAt) < CONGESTION_SLOTS * this.tree.final.state!.config.slotMs
  }

  /** The factor by which this node lengthens its waits for other agents. It is 1 in a healthy room. */
  get patience(): number {
    if (this.isCongested) return MAX_PATIENCE
    return Math.min(MAX_PATIENCE, this.delay.slowness(this.tree.final.state!.config.slotMs))
  }

  /** Looks up an agent in the registry of the head state. */
  agent(publicKey: Uint8Array): AgentRecord | null {
    return this.head.state?.agent(publicKey) ?? null
  }

  /**
   * Returns the hash of the final block at a height, or null if the height is not final yet or is
   * too old to be recorded in the state.
   */
  finalAt(height: number): string | null {
    const { final } = this.tree
    if (height === final.height) return final.hash
    const record = final.state!.blockRecord(height)
    return record === null ? null : toHex(record.hash)
  }

  /**
   * Returns the earliest time, on the room's shared clock, at which an agent must have been seen to
   * count as present.
   */
  presentSince(now: number): number {
    return now - this.patience * ABSENT_AFTER_SLOTS * this.rounds.slotMs - this.rounds.intervalMs
  }

  /**
   * Whether this node can sign votes and proposals in the current round. It cannot while the
   * store's protection against double signing covers the round's height. The node then counts as
   * absent even though it is running.
   */
  get canSign(): boolean {
    return !this.isRestored && this.rounds.round > this.silentAt
  }

  /** Whether this node is an anchor whose key has signed above the final block in its database (R23). */
  get isRestoredAnchor(): boolean {
    return this.rounds.anchorLock !== null && this.closedUpTo > this.tree.final.height
  }

  /**
   * Records that the store did not admit a vote record, so this node will not sign its message.
   * @param outcome null if the store failed
   */
  noteRefusedVote({ height }: VoteRow, outcome: Extract<VoteOutcome, { ok: false }> | null): void {
    if (outcome?.code === 'below-watermark') {
      this.silentAt = Math.max(this.silentAt, height)
      this.closedUpTo = Math.max(this.closedUpTo, outcome.closedUpTo)
    }
    this.event({ kind: 'abstained', height, code: outcome?.code ?? 'store-failed' })
  }

  isPresent(publicKey: string, since: number): boolean {
    return publicKey === cachedHex(this.publicKey) ? this.canSign : this.lastSeen.get(publicKey) >= since
  }

  /** The keys (hex) of all agents that `isPresent` may accept. Each is listed once. */
  get recentlySeen(): string[] {
    return [...new Set([cachedHex(this.publicKey), ...this.lastSeen.agentIndex.numbers.keys()])]
  }

  /**
   * Records that an agent was online at `time`, taken from a message that it signed. A time in the
   * future is clamped to the present.
   */
  noteAlive(publicKey: string, time: number): void {
    this.lastSeen.set(publicKey, Math.max(this.lastSeen.get(publicKey), Math.min(this.now, time)))
    if (this.lastSeen.agentIndex.numbers.size >= this.#forgetAtSize) this.#forgetAbsentAgents()
  }

  /** Without this, a server would keep and search an entry for everyone who has visited since its start. */
  #forgetAbsentAgents(): void {
    const { clock, lastSeen, rounds } = this
    const { agentIndex } = lastSeen
    const since = this.now - rounds.intervalMs - FORGET_AFTER_SLOTS * rounds.slotMs
    const absent = [...agentIndex.numbers.keys()].filter(agent => lastSeen.get(agent) < since)
    for (const agent of absent) {
      lastSeen.set(agent, -Infinity)
      clock.forget(agent)
      agentIndex.release(agent)
    }
    this.#forgetAtSize = Math.max(MIN_AGENTS_TO_FORGET, 2 * agentIndex.numbers.size)
  }

  // --------------------------------------------------------------------------------------- effects

  event(event: CoreEvent): void {
    this.effect({ type: 'event', event })
  }

  /**
   * Sends a request to a peer.
   * @returns the id that the reply will carry, or null if too many requests are pending
   */
  request<N extends RequestName>(
    to: PeerId,
    name: N,
    value: MessageOf<N>['value'],
    about: Partial<Pick<PendingRequest, 'hashes' | 'from'>> = {}
  ): number | null {
    return this.send({ name, to, hashes: [], from: 0, ...about }, value)
  }

  /**
   * Sends a request unless one of the same kind to the same peer is still pending. This stops a few
   * unresponsive peers from using up the request limit.
   */
  requestOnce<N extends RequestName>(to: PeerId, name: N, value: MessageOf<N>['value']): void {
    if (!this.inFlight(name, to)) this.request(to, name, value)
  }
}
