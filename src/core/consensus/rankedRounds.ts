/**
 * The consensus rules: Internet Computer Consensus (Camenisch, Drijvers, Hanke, Pignolet, Shoup,
 * Williams; IACR eprint 2021/632, PODC 2022), with weighted votes and lists of Ed25519 signatures
 * as certificates.
 *
 * Each height is a round with ranked proposers. A validator notarises the best-ranked valid block
 * whose vote time has been reached, and each worse rank waits one slot longer. A quorum of
 * notarisations ends the round. A validator that notarised nothing but the winner then signs a
 * finalisation, and a quorum of finalisations makes the block and its ancestors final. Two blocks
 * of one height cannot both be final, because a quorum of finalisations for one and a quorum of
 * notarisations for the other share an honest member, which would never sign both.
 *
 * `KnownRounds` holds the votes and certificates. This class derives actions for the node from
 * them. The rules of docs/internals/protocol.md map to these methods:
 *
 * - R1: `compare`
 * - R2: `#propose`
 * - R3: `#notarise`
 * - R4: `#enterNewest`
 * - R5: `#finalise`
 * - R6: `#store`
 * - R8: `tasteOf`
 * - R9: `KnownRounds.setAt`
 * - R10: part of `timeOf`
 * - R12: `#startLeak`
 * - R13: `beginAbstention`
 * - R15: `KnownRounds.followsCheckpoint`
 * - R16: `#hasProposed`
 * - R18: `#notariseAgreed`
 * - R23: `#finaliseAsAnchor`
 *
 * R11 follows from the other rules. The node implements R7 (fetching from peers) and R14
 * (recovery).
 */
import { cachedHex, equalBytes } from '../encoding/bytes.ts'
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import { HEIGHT_WINDOW, RETAINED_FINAL_BLOCKS, MAX_TENTATIVE_HEIGHTS } from '../limits.ts'
import type { Family, RoundClock, Turn } from '../families/family.ts'
import { assert } from '../result.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema.ts'
import type { Certificate, Header, Transaction, ValidatorEntry } from '../schema.ts'
import type { Features } from '../state/version.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { FIRST_STANDBY_RANK } from './anchor.ts'
import type { AnchorLock } from './anchorLock.ts'
import type { ConsensusAction } from './consensusAction.ts'
import { stepToRow } from './fallbackMessages.ts'
import { childrenOf, countsFrom, familyAt } from './forkChoice.ts'
import { KnownRounds } from './knownRounds.ts'
import { missingBodies } from './missingBodies.ts'
import { isSimultaneous, LEADING_RANKS, reserveWaitSlots, TENTATIVE_AFTER_SLOTS } from './reserveProposers.ts'
import { fadedTaste, grownSlot, repeatDelay } from './roundBackoff.ts'
import { forbidsVoteAt } from './abstention.ts'
import type { AbstentionRange } from './abstention.ts'
import type { RoundRecord } from './roundRecord.ts'
import {
  disqualify,
  disqualifyEquivocators,
  hasVotedForEquivocation,
  isDisqualified,
  isEquivocation
} from './equivocation.ts'
import { epochOf } from './validatorSet.ts'
import type { VoteRow } from './voteGuard.ts'

export type { ConsensusAction } from './consensusAction.ts'
export { TENTATIVE_AFTER_SLOTS } from './reserveProposers.ts'

/**
 * A proposer delays its block if a better-ranked one already exists, as happens after a partition
 * heals. A proposer of rank r then waits min(r, MAX_DEFERRAL_SLOTS) + 1 extra slots.
 */
const MAX_DEFERRAL_SLOTS = 7
/**
 * The largest validator set in which simultaneous proposals may all carry a certificate or a body.
 * The copies make up for lost messages, but they grow with the cube of the room.
 */
const SMALL_ROOM_VALIDATORS = 7

/**
 * The maximum number of slots that a sole validator waits for better-ranked proposers. Larger
 * validator sets have no such limit. All ranks beyond it would be due at once, so the validators
 * would vote for different blocks.
 */
const MAX_SOLO_WAIT_SLOTS = 2

/**
 * In a mode where validators vote for blocks in order of arrival, they switch to voting by rank
 * once more than this many ended rounds are not final. Blocks reach validators in different orders,
 * so voting by arrival can split the votes and prevent finalisation.
 */
const MAX_ARRIVAL_LAG = 1

/** A validator repeats its status in the fallback after this many slots, in case it was lost. */
const FALLBACK_REPEAT_SLOTS = 2

/** A record that the store has given up on is written again after this many slots. */
const REWRITE_SLOTS = 2

export interface RankedRoundsOptions {
  /** This node's public key. The node need not be a validator or even registered. */
  self: Uint8Array
  /**
   * Returns the number of slots (0 to 7) by which this validator delays its vote for a block that
   * it dislikes (R8). The delay never affects how blocks are ranked.
   */
  taste?: (header: Header) => number
  /**
   * Returns the earliest time (ms) at which this node will propose on this parent. A time at or
   * before `now` means immediately, and Infinity means never. For any other time, this function is
   * called again at that time. The result has no effect on block validity.
   */
  proposeFrom?: (parent: BlockEntry, turn: Turn, tentative: boolean, now: number) => number
  /**
   * Returns whether peers are known to have final blocks at this height. If so, the room has
   * continued without this node. The node must then catch up instead of starting an inactivity leak
   * (R12).
   */
  finalElsewhere?: (height: number) => boolean
  /**
   * Returns the factor by which this node lengthens its wait for better-ranked blocks, both to
   * propose and to vote, and for the fallback's leaders. While messages are slow, those are probably
   * on the way, and a rival would only add traffic and split the votes.
   */
  patience?: () => number
  /** Returns the height up to which this key may have signed more than its database knows (R6). */
  closedUpTo?: () => number
}

export class RankedRounds extends KnownRounds {
  readonly #self: Uint8Array
  readonly #taste: (header: Header) => number
  readonly #proposeFrom: NonNullable<RankedRoundsOptions['proposeFrom']>
  readonly #finalElsewhere: (height: number) => boolean
  readonly #patience: () => number
  readonly #closedUpTo: () => number
  #round = 0
  #wakeAt = Infinity
  /** The node neither votes nor proposes before this time (ms). */
  #passiveUntil = 0
  #abstention: AbstentionRange | null = null
  #proposesAlways = false
  /** When this validator next repeats its status in the fallback (ms). */
  #fallbackRepeatAt = 0
  /** The votes and proposals that the store has given up on, and when they are written again (ms). */
  #failedWrites: VoteRow[] = []
  #rewriteAt = Infinity

  constructor(tree: BlockTree, options: RankedRoundsOptions, now: number) {
    super(tree, options.self)
    this.#self = options.self
    this.#taste = options.taste ?? (() => 0)
    this.#proposeFrom = options.proposeFrom ?? (() => 0)
    this.#finalElsewhere = options.finalElsewhere ?? (() => false)
    this.#patience = options.patience ?? (() => 1)
    this.#closedUpTo = options.closedUpTo ?? (() => 0)
    this.#enter(tree.final.height + 1, now)
  }

  /** The height being decided. */
  get round(): number {
    return this.#round
  }

  /**
   * The number of rounds that have ended but are not yet final. A lag of one is normal, because
   * commit votes trail by one message delay.
   */
  get lag(): number {
    return this.#round - 1 - Math.max(this.tree.final.height, this.leak.height)
  }

  /** The consensus family (the rule for ranking proposers) of the current round. */
  get family(): Family {
    return this.#familyOn(this.notarisedAt(this.#round - 1)[0] ?? this.tree.final)
  }

  get #features(): Features {
    return this.tree.final.state!.features
  }

  get slotMs(): number {
    return this.#slotOn(this.tree.final)
  }

  /**
   * The time from the latest final block until the next block is due. It equals the block interval,
   * except during a change of that interval.
   */
  get intervalMs(): number {
    return this.dueAt(this.tree.final) - this.tree.final.state!.timestamp
  }

  /**
   * Asks the node to store a checkpoint that it has signed for `entry`, and suspends every rule
   * until `applyCheckpoint`.
   */
  storeCheckpoint(entry: BlockEntry, checkpoint: Transaction): void {
    assert(!this.isSuspended, 'the authority stores one checkpoint at a time')
    assert(this.tree.isAncestor(this.tree.final, entry), 'a checkpoint extends the final chain')
    this.checkpointBranch = new Set(this.tree.path(this.tree.final, entry).map(({ hash }) => hash))
    this.anchorLock?.release()
    this.actions.push({ do: 'storeCheckpoint', entry, checkpoint })
    this.dirty = true
  }

  /** Whether the final block must stay as it is, because this node's checkpoint is being stored. */
  get isSuspended(): boolean {
    return this.checkpointBranch !== null
  }

  /**
   * Applies a recovery checkpoint, which finalises `entry` and replaces the validator set from the
   * next height. The caller must have verified the authority's signature, executed the block and
   * checked that it descends from this node's final block.
   * @param isCarriedBy Returns whether a block contains the checkpoint's transaction.
   */
  applyCheckpoint(
    entry: BlockEntry,
    validators: readonly ValidatorEntry[],
    isCarriedBy: (entry: BlockEntry) => boolean,
    now: number
  ): void {
    assert(this.tree.isAncestor(this.tree.final, entry), 'a checkpoint extends the final chain')
    this.dirty = true
    this.checkpointBranch = null
    if (entry.height > this.tree.final.height) {
      // A node that is catching up may have missed earlier recovery checkpoints. It may therefore
      // have counted votes against validator sets that those checkpoints replaced.
      if (this.#features.recovery)
        for (const record of this.records.open()) if (record.height <= entry.height) record.forgetVotes()
      this.#makeFinal(entry, null)
    }
    this.pendingCheckpoint.take({ validators, isCarriedBy })
    this.learnSets(entry)
    if (this.#abstention !== null && entry.height >= this.#abstention.until) this.#endAbstention(this.#abstention)
    // Votes at later heights were counted against the old validator set, so they are void. This
    // node's own votes still bind it, so it sends them again.
    for (const record of this.records.open()) {
      if (record.height <= entry.height) continue
      record.forgetVotes()
      if (this.isValidator(record.height)) this.#resendVotes(record)
    }
    this.#enter(entry.height + 1, now)
  }

  /**
   * Resumes consensus from the block of a downloaded snapshot, using the validator sets in the
   * snapshot's state. This node's vote records at greater heights are preserved.
   * @param certificate The certificate of the snapshot's block, if it has one. Peers that are one
   *   block behind need it.
   */
  reroot(certificate: Certificate | null, now: number): void {
    assert(!this.isSuspended, 'no state is adopted while a checkpoint is being stored')
    const { final } = this.tree
    this.dirty = true
    this.pendingCheckpoint.drop()
    this.actions = []
    this.records.dropUpTo(final.height)
    this.sets.clear()
    this.learnSets(final)
    this.#enter(final.height + 1, now)
    if (certificate !== null) this.recordCertificate(certificate)
  }

  // ------------------------------------------------------------------------------- R13: abstention

  /** This node's current abstention (its commitment to stop voting), or null if it has none. */
  get abstention(): AbstentionRange | null {
    return this.#abstention
  }

  /**
   * @param abstention This node's stored commitment to stop voting, or null if that commitment has
   *   ended.
   */
  setAbstention(abstention: AbstentionRange | null): void {
    this.#abstention = abstention
    this.dirty = true
  }

  /**
   * Commits this node to stop voting (an abstention, R13). If an abstention is already in force, it
   * continues and is never shortened.
   * @param until A recovery checkpoint at or above this height ends the abstention.
   */
  beginAbstention(until: number): AbstentionRange {
    const { genesis } = this.tree.rules
    const old = forbidsVoteAt(this.#abstention, this.#round, genesis) ? this.#abstention : null
    const from = old !== null && forbidsVoteAt(old, this.#round + 1, genesis) ? old.from : this.#firstUnsigned()
    const abstention = { from, until: Math.max(until, old?.until ?? 0) }
    this.setAbstention(abstention)
    return abstention
  }

  /**
   * Returns the lowest height from which this node can promise not to vote without contradicting a
   * vote that it has already cast. After a restart or a recovery checkpoint, the node may have
   * voted at heights above the current round.
   */
  #firstUnsigned(): number {
    let height = this.#round
    for (const record of this.records.open()) {
      if (record.ownFinalisation !== null) height = Math.max(height, record.height + 1)
      else if (record.ownNotarisations.size > 0) height = Math.max(height, record.height)
    }
    return height
  }

  #endAbstention(abstention: AbstentionRange): void {
    this.#abstention = null
    this.actions.push({ do: 'restEnded', abstention })
  }

  #mayVote(height: number): boolean {
    return (
      this.isValidator(height) &&
      !this.leak.hasClosed(height) &&
      !forbidsVoteAt(this.#abstention, height, this.tree.rules.genesis)
    )
  }

  // ------------------------------------------------------------------------------- rule evaluation

  /**
   * Until this time, the node only follows finality and neither votes nor proposes. This lets a
   * returning node catch up with its peers first.
   */
  stayPassiveUntil(time: number): void {
    if (this.#passiveUntil === time) return
    this.#passiveUntil = time
    this.dirty = true
  }

  /**
   * Registers a new block. The consensus rules are not re-evaluated if only the header has arrived
   * and the body is not needed before the next scheduled evaluation. This skips most blocks when
   * all proposers announce their blocks at the same time.
   */
  override noteBlock(entry: BlockEntry): void {
    const { dirty } = this
    super.noteBlock(entry)
    const parent = this.tree.get(entry.parent)
    if (
      dirty ||
      this.actions.length > 0 ||
      entry.transactions !== null ||
      entry.height !== this.#round ||
      parent?.state == null
    )
      return
    this.dirty = this.#wantedAt(entry, parent) < this.#wakeAt
  }

  /**
   * Returns whether any consensus rule could fire now. Usually none can, because most messages are
   * votes that do not complete a quorum.
   */
  isDue(now: number): boolean {
    return this.dirty || now >= this.#wakeAt
  }

  /** Applies every rule that can fire now. Call it after each change and at `wakeAt`. */
  advance(now: number): { actions: ConsensusAction[]; wakeAt: number } {
    if (!this.isDue(now)) return { actions: [], wakeAt: this.#wakeAt }
    this.dirty = false
    this.#wakeAt = Infinity
    if (!this.isSuspended) this.#applyRules(now)
    const actions = this.actions
    this.actions = []
    // Performing the actions may enable further rules.
    if (actions.length > 0) this.dirty = true
    return { actions, wakeAt: this.#wakeAt }
  }

  #applyRules(now: number): void {
    this.#finaliseKnown()
    if (this.anchorLock !== null) this.#noteTimelyBlocks(this.anchorLock, now)
    const isActive = this.#isTimeReached(this.#passiveUntil, now)
    this.#enterNewest(now, isActive)
    if (!isActive) return
    this.#finaliseKnown()
    if (this.anchorLock === null) this.#finalisePrevious()
    else this.#finaliseAsAnchor(this.anchorLock)
    this.#repeatFailedWrites(now)
    this.#propose(now)
    this.#notarise(now)
    this.#wantBodies(now)
    this.#proposeTentatively(now)
    this.#startLeak(now)
  }

  #noteTimelyBlocks(lock: AnchorLock, now: number): void {
    for (const { notarisations } of this.records.open())
      for (const hash of notarisations.keys()) {
        const entry = this.tree.get(hash)
        const isTimely = entry !== undefined && this.#isTimeReached(countsFrom(entry, this.tree.final), now)
        if (isTimely) lock.noteTimely(entry)
      }
  }

  /** Returns whether `time` has been reached. If not, schedules a re-evaluation for that time. */
  #isTimeReached(time: number, now: number): boolean {
    if (time <= now) return true
    this.#wakeAt = Math.min(this.#wakeAt, time)
    return false
  }

  /**
   * Returns every validator set that could vote at this height (R14). If no final block on this
   * node has decided the set, each notarised branch supplies a candidate set.
   * The candidates always include the true set. A block that is final on another node is the only
   * notarised block of its height, so that block is on every branch.
   */
  possibleSets(height: number): ValidatorSet[] {
    const known = this.setAt(height)
    if (known !== null) return [known]
    const epoch = epochOf(height, this.tree.rules.genesis.epochLength)
    return this.notarisedAt(this.#round - 1).flatMap(({ state }) => state!.sets.filter(set => set.epoch === epoch))
  }

  /** Whether the validator set of a height is large enough for proposers to save traffic (R2). */
  isLargeRoom(height: number): boolean {
    return (this.setAt(height)?.weights.size ?? 0) > SMALL_ROOM_VALIDATORS
  }

  /** Whether the room is large, and its rules have `lessTraffic`. */
  get savesTraffic(): boolean {
    return this.#features.lessTraffic && this.isLargeRoom(this.tree.final.height + 1)
  }

  /**
   * Returns how long to wait before a message is sent again.
   * @param waitedMs how long the sender has been waiting for the message to take effect
   */
  repeatDelay(usualMs: number, waitedMs: number): number {
    return this.savesTraffic ? repeatDelay(usualMs, waitedMs) : usualMs
  }

  // ---------------------------------------------------------------------------------- round timing

  /**
   * Caches the last result of `dueAt`, which is called for every message and almost always with the
   * same parent.
   */
  #due: { parent: BlockEntry | null; at: number } = { parent: null, at: 0 }

  #familyOn(parent: BlockEntry): Family {
    return this.tree.rules.familyOf(parent.state!)
  }

  #slotOn(parent: BlockEntry): number {
    return grownSlot(parent.state!.config.slotMs, this.lag)
  }

  /** Returns the earliest timestamp that a child of this parent may have (R10). */
  dueAt(parent: BlockEntry): number {
    if (this.#due.parent !== parent) this.#due = { parent, at: this.#familyOn(parent).dueAt(parent.state!) }
    return this.#due.at
  }

  /** Returns this node's timing for the round that builds on this parent. */
  clockOn(parent: BlockEntry): RoundClock {
    const dueAt = this.dueAt(parent)
    return {
      start: Math.max(this.peek(parent.height + 1)?.enteredAt ?? 0, dueAt),
      dueAt,
      slotMs: this.#slotOn(parent)
    }
  }

  /** Returns when the round that builds on this parent starts for this node (R2). */
  startOf(parent: BlockEntry): number {
    return this.clockOn(parent).start
  }

  /** Returns the earliest time at which this node may vote for a block (R3). */
  timeOf(entry: BlockEntry, parent: BlockEntry): number {
    const clock = this.clockOn(parent)
    const family = this.#familyOn(parent)
    const ranked = this.#votesByArrival(family)
      ? clock.start + this.#arrivalRank(entry) * clock.slotMs
      : this.#withoutDeparted(family.voteTime(parent.state!, entry.header, clock), parent, clock)
    const patience = this.#patience()
    const patient = patience > 1 && ranked > clock.start ? clock.start + (ranked - clock.start) * patience : ranked
    const time = Math.min(patient, this.#soloDeadline(parent, clock))
    // The extra vote delay for a disliked block (taste) counts from when the block was first seen.
    // A block that has already waited through a stall is therefore not delayed again.
    const delayed = Math.min(time, entry.seenAt) + this.tasteOf(entry) * clock.slotMs
    return Math.max(time, delayed, countsFrom(entry, parent))
  }

  /**
   * Returns the time at which a sole validator stops waiting for better-ranked proposers, or
   * Infinity if no such limit applies. Without the limit, the validator would wait one slot for
   * each of those proposers, even if they have all left.
   */
  #soloDeadline(parent: BlockEntry, { start, slotMs }: RoundClock): number {
    const height = parent.height + 1
    const isAlone = this.isValidator(height) && this.setAt(height)?.weights.size === 1
    return isAlone && parent.state!.features.shortLoneWait ? start + MAX_SOLO_WAIT_SLOTS * slotMs : Infinity
  }

  /**
   * Brings a time forward by the slots of the best-ranked proposers that an anchor's checkpoint has just
   * dropped (R23). They stay in the ranking for one more round, and may be most of the room.
   */
  #withoutDeparted(time: number, parent: BlockEntry, { start, slotMs }: RoundClock): number {
    if (!this.pendingCheckpoint.isPending || parent !== this.tree.final || !this.isAnchorSeated) return time
    const { weights } = this.setAt(parent.height + 1)!
    const departed = this.#familyOn(parent)
      .ranking(parent.state!)
      .findIndex(({ publicKey }) => weights.has(cachedHex(publicKey)))
    return departed > 0 ? Math.min(time, Math.max(start, time - departed * slotMs)) : time
  }

  /** Returns the number of slots by which this node delays its vote for a block (R8). */
  protected tasteOf(entry: BlockEntry): number {
    return fadedTaste(this.#taste(entry.header), this.lag)
  }

  #votesByArrival(family: Family): boolean {
    return family.voting === 'arrival' && this.lag <= MAX_ARRIVAL_LAG
  }

  /**
   * Returns the number of blocks of this round that arrived before this block. Blocks that are
   * invalid or have no body are not counted.
   */
  #arrivalRank(entry: BlockEntry): number {
    const others = this.tree.at(entry.height).filter(other => other.invalid === null && other.transactions !== null)
    return Math.max(0, others.indexOf(entry))
  }

  // ------------------------------------------------------------------------------- R1, R2: propose

  /**
   * Compares two blocks by the proposer ranking rule in force (R1). This validator's own
   * preferences play no part. A negative result means that `a` is better.
   */
  protected compare(a: BlockEntry, b: BlockEntry): number {
    return familyAt(this.tree, a).compare(a.header, b.header)
  }

  /**
   * Clears the cached result of whether and when this node may propose in the current round. A new
   * proof of disk space may change that result.
   */
  noteSpaceProof(): void {
    this.record(this.#round).turns.clear()
    this.markDirty()
  }

  /**
   * Returns this node's turn to propose on a parent, or null if it has none. The result is cached,
   * because only a new proof of disk space can change it during the round.
   */
  turnOn(parent: BlockEntry): Turn | null {
    const { turns } = this.record(parent.height + 1)
    let turn = turns.get(parent.hash)
    if (turn === undefined)
      turns.set(parent.hash, (turn = this.#familyOn(parent).turnOf(parent.state!, this.#self, this.clockOn(parent))))
    return turn
  }

  /**
   * Returns the anchor's standby turn if that is earlier than its own (R23). It starts when the round
   * stalls, or sooner after a checkpoint, when the ranking is still full of those who have left.
   */
  #orStandbyTurn(parent: BlockEntry, own: Turn | null): Turn | null {
    if (this.anchorLock === null || !this.isAnchorSeated) return own
    const family = this.#familyOn(parent)
    const waitSlots = this.pendingCheckpoint.isPending
      ? FIRST_STANDBY_RANK
      : Math.max(TENTATIVE_AFTER_SLOTS, family.graceSlots)
    const standby = family.standbyTurn?.(parent.state!, this.clockOn(parent), waitSlots)
    return standby !== undefined && standby.rank < (own?.rank ?? Infinity) ? standby : own
  }

  /**
   * Proposes a block on the best notarised parent, if this node may propose in the round and its
   * proposal time has come (R2).
   */
  #propose(now: number): void {
    const parent = this.notarisedAt(this.#round - 1)[0]
    if (parent === undefined || this.#hasProposed(this.record(this.#round), parent)) return
    const turn = this.#orStandbyTurn(parent, this.turnOn(parent))
    if (turn === null || !this.#isTimeReached(this.#proposalTime(parent, turn, now), now)) return
    if (!this.#isOutranked(parent, turn, now)) this.#useTurn(parent, turn, false, now)
  }

  /** Whether this node uses every turn even in a large room, as an experiment with equivocation needs. */
  get proposesAlways(): boolean {
    return this.#proposesAlways
  }

  set proposesAlways(isOn: boolean) {
    this.#proposesAlways = isOn
    if (this.savesTraffic) this.dirty = true
  }

  get #keepsReserve(): boolean {
    return this.savesTraffic && !this.#proposesAlways
  }

  /**
   * Returns the time before which a proposer of a large room stays in reserve, or 0.
   * @param usualTime when it would propose in a small room
   */
  #reserveTime(parent: BlockEntry, { rank }: Turn, { start, slotMs }: RoundClock, usualTime: number): number {
    if (!this.#keepsReserve) return 0
    const isAuthority = equalBytes(this.#self, this.tree.rules.genesis.authority)
    const slots = isSimultaneous(this.#familyOn(parent)) ? reserveWaitSlots(rank, isAuthority) : 0
    const waitMs = Math.max(usualTime - start, Math.floor(slots * slotMs))
    return waitMs > 0 ? start + waitMs * (isAuthority ? 1 : this.#patience()) : 0
  }

  /**
   * Whether a large room already has a block that every validator prefers to this node's, whatever
   * its taste. Validators that lack that block get it by polling (R7). The turn stays open, and is
   * used if that block's proposer turns out to equivocate.
   */
  #isOutranked(parent: BlockEntry, { rank }: Turn, now: number): boolean {
    const family = this.#familyOn(parent)
    if (!this.#keepsReserve || (isSimultaneous(family) && rank < LEADING_RANKS)) return false
    const record = this.record(this.#round)
    return this.#ranked(record).some(
      entry =>
        entry.header.rank + family.tasteSlots < rank &&
        entry.transactions !== null &&
        countsFrom(entry, this.tree.get(entry.parent)!) <= now &&
        !isDisqualified(record, entry) &&
        !this.tree.proposedBy(entry.header).some(other => isEquivocation(other, entry)) &&
        this.followsCheckpoint(entry) &&
        this.tree.stateOf(entry) !== null
    )
  }

  /**
   * Returns whether this node has already made its one proposal for the round (R16). Blocks on
   * parents that are not notarised do not count.
   * Another notarised parent may appear late, for example because an adversary withheld it. A
   * second proposal on that parent would have the same rank as the first. Validators that vote for
   * both proposals could finalise neither.
   */
  #hasProposed({ proposedOn }: RoundRecord, parent: BlockEntry): boolean {
    if (proposedOn.has(parent.hash)) return true
    return (
      this.#features.oneBlockPerRound &&
      [...proposedOn].some(hash => {
        const other = this.tree.get(hash)
        return other !== undefined && this.isNotarised(other)
      })
    )
  }

  /**
   * Returns when this node may propose on a parent. The node waits longer if a better-ranked block
   * was already built on this parent while there was no quorum. Existing blocks are therefore
   * reused after a partition heals. The node never waits for a worse block.
   * Under proof of disk space (the spacetime family), several proposers can have the same rank. The
   * node then also waits for a block of its own rank that has a better proof.
   */
  #proposalTime(parent: BlockEntry, turn: Turn, now: number): number {
    const enteredAt = this.record(this.#round).enteredAt ?? now
    const clock = this.clockOn(parent)
    const isLeftOver = ({ header, seenAt }: BlockEntry): boolean => header.rank < turn.rank && seenAt < enteredAt
    const hasBetter = childrenOf(this.tree, parent).some(
      entry => isLeftOver(entry) && this.tree.stateOf(entry) !== null
    )
    const deferralSlots = hasBetter ? Math.min(turn.rank, MAX_DEFERRAL_SLOTS) + 1 : 0
    const time = Math.min(
      this.#familyOn(parent).proposalTime(parent.state!, turn, this.#self, clock),
      this.#soloDeadline(parent, clock)
    )
    const latest = Math.max(
      time + deferralSlots * clock.slotMs,
      this.#afterRivals(parent, turn, clock),
      this.#reserveTime(parent, turn, clock, time)
    )
    // Recovery needs a block (R14), and free keys can rank the anchor behind any number of absent proposers.
    const isAnchor = this.anchorLock !== null && this.isAnchorSeated
    const stallsAt = isAnchor ? clock.start + TENTATIVE_AFTER_SLOTS * parent.state!.config.slotMs : Infinity
    return Math.min(this.#withoutDeparted(latest, parent, clock), stallsAt)
  }

  /**
   * Returns the time until which this node delays its proposal in favour of a rival block. A rival
   * has the same rank as this node but a better proof of disk space. The delay ends one slot after
   * voting on the rival starts. Returns 0 if there is no rival.
   */
  #afterRivals(parent: BlockEntry, turn: Turn, clock: RoundClock): number {
    const family = this.#familyOn(parent)
    const isBetter = ({ header }: BlockEntry): boolean =>
      header.rank === turn.rank && family.compare(header, { ...header, ...turn, proposer: this.#self }) < 0
    const rival = childrenOf(this.tree, parent).find(entry => isBetter(entry) && this.tree.stateOf(entry) !== null)
    return rival === undefined ? 0 : family.voteTime(parent.state!, rival.header, clock) + clock.slotMs
  }

  /**
   * Emits a proposal, unless `proposeFrom` delays it. Records the parent, so that this node never
   * proposes twice on the same parent (R6).
   */
  #useTurn(parent: BlockEntry, turn: Turn, tentative: boolean, now: number): void {
    if (!this.#isTimeReached(this.#proposeFrom(parent, turn, tentative, now), now)) return
    this.record(parent.height + 1).proposedOn.add(parent.hash)
    this.actions.push({ do: 'propose', parent, turn, tentative })
  }

  // ---------------------------------------------------------------------------------- R3: notarise

  /**
   * Votes for the best block whose waiting time has passed (R3). It never votes for two blocks that
   * have the same proposer and the same parent.
   */
  #notarise(now: number): void {
    const record = this.record(this.#round)
    if (record.left || record.ownFinalisation !== null || !this.#mayVote(this.#round)) return
    if (this.disqualifies) disqualifyEquivocators(this.tree, record)
    let best: BlockEntry | null = null
    for (const entry of this.#ranked(record)) {
      if (best !== null && this.compare(best, entry) < 0 && !this.#votesByArrival(familyAt(this.tree, entry))) break
      if (
        entry.invalid !== null ||
        entry.transactions === null ||
        isDisqualified(record, entry) ||
        !this.followsCheckpoint(entry)
      )
        continue
      if (!this.#isTimeReached(this.timeOf(entry, this.tree.get(entry.parent)!), now)) continue
      if (this.tree.stateOf(entry) === null) continue
      if (hasVotedForEquivocation(this.tree, record, entry)) {
        if (this.disqualifies) disqualify(record, entry)
        continue
      }
      if (this.isLastKnown(this.#round)) return this.#notariseAgreed(record, entry, now)
      best = entry
      if (!record.ownNotarisations.has(entry.hash) && !this.#votesLast(record, entry))
        this.#vote('notarise', record, entry)
    }
  }

  /**
   * Whether the anchor keeps its notarisation until that completes a quorum (R23). On a slow network, a
   * block below the best rank often loses. A vote for it would forbid the finalisation that the winner needs.
   */
  #votesLast(record: RoundRecord, entry: BlockEntry): boolean {
    if (this.anchorLock === null || !this.isAnchorSeated || entry.header.rank === 0) return false
    return !this.anchorLock.completesQuorum(record, VOTE_NOTARISE, entry.hash, this.setAt(record.height)!)
  }

  /**
   * Votes in the last round that can take place without another final block (R18). A second vote
   * here could halt the room permanently, so this validator notarises only the block on which the
   * fallback decides. It also joins a third of the weight that has voted for a block. That third
   * includes an honest validator, which has seen the decision or a newer final block, or runs a
   * release without the fallback.
   * @param preferred The block that this validator would otherwise notarise now.
   */
  #notariseAgreed(record: RoundRecord, preferred: BlockEntry, now: number): void {
    const { height } = record
    const set = this.setAt(height)!
    const fallback = this.fallbackAt(height)
    const isTimeReached = (time: number): boolean => this.#isTimeReached(time, now)
    const isValid = (entry: BlockEntry): boolean =>
      entry.transactions !== null &&
      this.followsCheckpoint(entry) &&
      isTimeReached(countsFrom(entry, this.tree.get(entry.parent)!)) &&
      this.tree.stateOf(entry) !== null
    const ranked = this.#ranked(record)
    const { readyFor } = fallback
    const usualMs = FALLBACK_REPEAT_SLOTS * this.tree.final.state!.config.slotMs
    const repeatMs = this.repeatDelay(usualMs, now - this.startOf(this.tree.get(preferred.parent)!))
    // Room time may have stepped back since the last status.
    this.#fallbackRepeatAt = Math.min(this.#fallbackRepeatAt, now + repeatMs)
    const steps = fallback.advance(
      {
        set,
        self: cachedHex(this.#self),
        slotMs: this.slotMs * this.#patience(),
        preferred: preferred.hash,
        isValid: hash => ranked.some(entry => entry.hash === hash && isValid(entry)),
        isTimeReached
      },
      now
    )
    for (const step of steps)
      this.actions.push({ do: 'store', row: stepToRow(height, step), entry: this.tree.get(step.hash)! })
    if (fallback.readyFor > readyFor || isTimeReached(this.#fallbackRepeatAt)) {
      this.#fallbackRepeatAt = now + repeatMs
      this.actions.push({ do: 'fallbackStatus', height })
    }
    if (record.ownNotarisations.size > 0) return
    const isAgreed = ({ hash }: BlockEntry): boolean =>
      hash === fallback.decided || 3 * record.weightOf(VOTE_NOTARISE, hash) >= set.total
    const agreed = ranked.find(entry => isAgreed(entry) && isValid(entry))
    if (agreed !== undefined) this.#vote('notarise', record, agreed)
  }

  protected get disqualifies(): boolean {
    return true
  }

  /** Returns the round's blocks that have a notarised parent, best first. */
  #ranked(record: RoundRecord): readonly BlockEntry[] {
    return record.ranked.among(
      this.tree.at(record.height),
      this.notarisedAt(record.height - 1),
      (a, b) => this.compare(a, b) || this.forks.bestFirst(a, b)
    )
  }

  /**
   * Requests each missing block body half a slot before this node is due to vote for the block. The
   * blocks are checked best first, up to the first block that already has a body. This applies only
   * under `compact` consensus rules, where bodies are sent on request.
   */
  #wantBodies(now: number): void {
    if (!this.family.compact) return
    const record = this.record(this.#round)
    for (const entry of this.#ranked(record)) {
      if (entry.invalid !== null || isDisqualified(record, entry)) continue
      // A block dated far in the future must not hold up the blocks ranked after it.
      if (!this.#isTimeReached(this.#wantedAt(entry, this.tree.get(entry.parent)!), now)) continue
      if (entry.transactions === null) record.wanted.add(entry.hash)
      else if (this.followsCheckpoint(entry)) return
    }
  }

  #wantedAt(entry: BlockEntry, parent: BlockEntry): number {
    return this.timeOf(entry, parent) - this.#slotOn(parent) / 2
  }

  /** Casts a new vote, which binds this node from now on. */
  #vote(kind: 'notarise' | 'finalise', record: RoundRecord, entry: BlockEntry): void {
    assert(entry.height === record.height && entry.height > this.tree.final.height, 'a vote is for an open round')
    assert(this.#mayVote(entry.height), 'only a validator that does not abstain votes (R13)')
    assert(record.ownFinalisation === null, 'no vote follows a finalisation (R5)')
    if (kind === 'notarise') {
      assert(!record.left, 'a validator notarises nothing in a round that it has left (R5)')
      record.ownNotarisations.add(entry.hash)
    } else {
      assert(record.notarisations.has(entry.hash), 'only a notarised block is finalised (R5)')
      assert(this.mayFinalise(record, entry.hash), 'a validator never finalises after notarising another block (R5)')
      this.commitToFinalise(record, entry.hash)
    }
    this.#store(kind, entry)
  }

  /**
   * Asks the node to persist a vote record. The vote is signed only after that write completes
   * (R6).
   */
  #store(kind: VoteRow['kind'], entry: BlockEntry): void {
    this.actions.push({
      do: 'store',
      row: { kind, height: entry.height, hash: entry.hash, parent: entry.parent },
      entry
    })
  }

  /** Notes that the store failed to write the record of a vote or proposal, which still binds this node. */
  noteFailedWrite(row: VoteRow): void {
    this.#failedWrites.push(row)
    this.dirty = true
  }

  /**
   * Writes failed records again for as long as they can help. The rules never choose a vote or a
   * proposal twice, so a room that needs one would otherwise halt.
   */
  #repeatFailedWrites(now: number): void {
    if (this.#failedWrites.length === 0) return
    this.#rewriteAt = Math.min(this.#rewriteAt, now + REWRITE_SLOTS * this.tree.final.state!.config.slotMs)
    if (!this.#isTimeReached(this.#rewriteAt, now)) return
    this.#rewriteAt = Infinity
    const useful = this.#failedWrites.filter(({ kind, height }) =>
      kind === 'finalise' ? height > this.tree.final.height : height >= this.#round
    )
    const isDue = ({ kind, height }: VoteRow): boolean =>
      kind === 'propose' ? height === this.#round : this.#mayVote(height)
    for (const row of useful.filter(isDue)) this.actions.push({ do: 'storeAgain', row })
    this.#failedWrites = useful.filter(row => !isDue(row))
    this.#repeatFailedWrites(now)
  }

  #resendVotes({ height, ownNotarisations, ownFinalisation }: RoundRecord): void {
    for (const entry of this.tree.at(height)) {
      if (ownNotarisations.has(entry.hash)) this.#store('notarise', entry)
      if (ownFinalisation === entry.hash) this.#store('finalise', entry)
    }
  }

  // ---------------------------------------------------------------------------- R4: ending a round

  /**
   * Enters the round after the highest certified one. A certificate ends its own round and all
   * earlier rounds (R4).
   * @param isActive Whether this node may vote. If not, only finality ends a round.
   */
  #enterNewest(now: number, isActive: boolean): void {
    let newest = Math.max(this.tree.final.height, this.#round - 1)
    if (isActive)
      for (const { height } of this.records.open())
        if (height > newest && this.notarisedAt(height).length > 0) newest = height
    // Start at the oldest height that still has a record. When finality jumps over many heights,
    // the older records are discarded.
    for (let height = Math.max(this.#round, this.tree.final.height - RETAINED_FINAL_BLOCKS); height <= newest; height++)
      this.#leave(this.record(height))
    if (newest >= this.#round) this.#enter(newest + 1, now)
  }

  #enter(height: number, now: number): void {
    assert(height > this.tree.final.height, 'a round lies above the final block')
    this.#round = height
    this.record(height).enteredAt = now
  }

  #leave(record: RoundRecord): void {
    record.left = true
    const winner = this.#winnerOf(record)
    if (winner === undefined) return
    this.actions.push({ do: 'notarised', entry: winner, certificate: record.notarisations.get(winner.hash)! })
    if (this.anchorLock === null) this.#finalise(record, winner)
  }

  /** Returns the first executed block of the round that this node saw notarised. */
  #winnerOf({ height, notarisations }: RoundRecord): BlockEntry | undefined {
    return [...notarisations.keys()]
      .map(hash => this.tree.get(hash))
      .find(entry => entry?.height === height && this.tree.stateOf(entry) !== null)
  }

  // ---------------------------------------------------------------------------------- R5: finalise

  /**
   * Casts the finalisation of the previous round if an abstention prevented it when the round ended.
   * No later round can make up for it at the end of the look-ahead (R18).
   */
  #finalisePrevious(): void {
    const record = this.peek(this.#round - 1)
    if (record?.left !== true || record.ownFinalisation !== null || record.height <= this.tree.final.height) return
    const winner = this.#winnerOf(record)
    if (winner !== undefined) this.#finalise(record, winner)
  }

  /**
   * Casts the anchor's finalisations, each of which locks it (R23). Honest validators can notarise
   * two blocks of a height, and a lock on the one that they abandon would cost a recovery. So the
   * anchor signs at once only for an unrivalled best block. Otherwise it signs last, when its vote
   * makes the block final.
   */
  #finaliseAsAnchor(lock: AnchorLock): void {
    const { final } = this.tree
    // A restored database may lack a lock.
    if (this.#closedUpTo() > final.height) return
    for (const tip of this.notarisedAt(this.#round - 1))
      for (const entry of this.tree.path(final, tip)) {
        const record = this.record(entry.height)
        const set = this.setAt(entry.height)
        if (set === null || !record.notarisations.has(entry.hash) || !lock.accepts(entry)) continue
        const isClearWinner = entry === tip && entry.header.rank === 0 && !record.isContested
        if (isClearWinner || lock.completesQuorum(record, VOTE_FINALISE, entry.hash, set)) this.#finalise(record, entry)
      }
  }

  /**
   * Votes to finalise the round's winner, provided that this node notarised no other block in the
   * round (R5).
   */
  #finalise(record: RoundRecord, winner: BlockEntry): void {
    const { height } = record
    if (height <= this.tree.final.height || !this.#mayVote(height)) return
    if (record.ownFinalisation !== null || !this.mayFinalise(record, winner.hash) || !this.followsCheckpoint(winner))
      return
    this.#vote('finalise', record, winner)
  }

  /**
   * Returns whether this node has notarised no block other than the winner. Notarisations that are
   * still being written to storage count too.
   */
  protected mayFinalise(record: RoundRecord, winner: string): boolean {
    return [...record.ownNotarisations].every(hash => hash === winner)
  }

  /**
   * Finalises the highest valid block that has a finalisation certificate, along with its ancestors
   * (R5).
   */
  #finaliseKnown(): void {
    const known = [...this.records.open()].filter(
      ({ finalisation, height }) => finalisation !== null && height > this.tree.final.height
    )
    for (const record of known.sort((a, b) => b.height - a.height)) {
      const { finalisation } = record
      const entry = this.tree.get(cachedHex(finalisation!.hash))
      // A Byzantine quorum can sign a block's hash with another height.
      if (entry?.height !== finalisation!.height || this.tree.stateOf(entry) === null) continue
      if (this.isOnLiveBranch(entry)) return this.#makeFinal(entry, finalisation)
      record.finalisation = null
    }
  }

  #makeFinal(entry: BlockEntry, certificate: Certificate | null): void {
    assert(entry.height > this.tree.final.height, 'the final height only rises (S2)')
    assert(!this.isSuspended, 'nothing becomes final while a checkpoint is being stored (R14)')
    const { finals, stale } = this.tree.finalise(entry)
    for (const final of finals) this.learnSets(final)
    this.actions.push({ do: 'finalised', entry, certificate, finals, stale })
    this.leak.endBelow(entry.height)
    this.records.close(entry.height)
  }

  // -------------------------------------------------------------------------------- stalled rounds

  /**
   * Returns the time at which the current round stalled for lack of a certificate, or null if it is
   * not stalled.
   */
  stalledSince(now: number): number | null {
    const parent = this.notarisedAt(this.#round - 1)[0]
    if (parent === undefined) return null
    const since =
      this.startOf(parent) + (TENTATIVE_AFTER_SLOTS + this.#familyOn(parent).graceSlots) * this.#slotOn(parent)
    return this.#isTimeReached(since, now) ? since : null
  }

  /**
   * Returns the fork-choice head. Normally this is the best notarised block. While the round is
   * stalled, it is the tip of the longest uncertified (tentative) branch built on that block.
   */
  head(now: number): BlockEntry {
    const notarised = this.notarisedAt(this.#round - 1)[0] ?? this.tree.final
    return this.stalledSince(now) === null
      ? notarised
      : this.forks.deepestOn(notarised, time => this.#isTimeReached(time, now))
  }

  /**
   * Proposes provisional (tentative) blocks while the round is stalled (R2). It stops at a fixed
   * number of heights above the final block.
   */
  #proposeTentatively(now: number): void {
    const stalled = this.stalledSince(now)
    if (stalled === null) return
    const parent = this.head(now)
    const height = parent.height + 1
    const maxDepth = this.leak.after > 0 ? HEIGHT_WINDOW : MAX_TENTATIVE_HEIGHTS
    if (
      height === this.#round ||
      height > this.tree.final.height + maxDepth ||
      this.record(height).proposedOn.has(parent.hash)
    )
      return
    // Slots normally count from when the node entered the round, but it never enters the round of a
    // tentative block. They count instead from when it could first have built the block. That is no
    // earlier than the parent's arrival, so turns that passed while the node was offline are
    // skipped.
    const dueAt = this.dueAt(parent)
    const clock = { start: Math.max(stalled, dueAt, parent.seenAt), dueAt, slotMs: parent.state!.config.slotMs }
    const family = this.#familyOn(parent)
    const turn = family.turnOf(parent.state!, this.#self, clock)
    if (turn === null) return
    // A tentative block carries its body, and every node executes it. In a large room the proposers
    // therefore take turns, and the first block to arrive becomes the others' next parent.
    const takesTurns = this.savesTraffic ? isSimultaneous(family) : family.compact && this.isLargeRoom(this.#round)
    const waitSlots = takesTurns ? Math.min(turn.rank, MAX_DEFERRAL_SLOTS) : 0
    const time = family.proposalTime(parent.state!, turn, this.#self, clock) + waitSlots * clock.slotMs
    if (this.#isTimeReached(time, now)) this.#useTurn(parent, turn, true, now)
  }

  /**
   * Starts an inactivity leak once the chain built without a quorum is so long that the missing
   * validators are not expected back (R12). The node permanently abandons all rounds up to the
   * height at which the leak starts. In the next round, only the members that are active on this
   * chain vote.
   */
  #startLeak(now: number): void {
    if (this.leak.after === 0 || this.stalledSince(now) === null) return
    const height = this.leak.heightUnder(this.head(now))
    if (height === null || height < this.#round || this.#finalElsewhere(height)) return
    const set = this.leak.begin(height)
    if (set === null) return
    this.#enter(height + 1, now)
    this.actions.push({ do: 'leaked', height, set })
  }

  /**
   * Returns the hashes of the blocks whose body this node must fetch. These blocks either have a
   * certificate or are needed for voting.
   */
  missingBodies(): string[] {
    return missingBodies(this.tree, this.records.open(), this.#round)
  }
}
