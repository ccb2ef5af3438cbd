/**
 * Ranked rounds: Internet Computer Consensus (Camenisch, Drijvers, Hanke, Pignolet, Shoup, Williams;
 * IACR eprint 2021/632, PODC 2022), weighted, with lists of Ed25519 signatures as certificates.
 *
 * Each height is a round. Its proposers are ranked. A validator notarises the best-ranked valid block
 * whose time has come; worse ranks get their time slot by slot. A quorum of notarisations ends the
 * round. A validator that leaves a round having notarised nothing but the winner also signs a
 * finalisation; a quorum of those makes the block and all before it final. Two blocks of one height
 * cannot both be final: each quorum of finalisations shares an honest member with each quorum of
 * notarisations for another block, and that member would have signed both.
 *
 * What is known about the rounds is kept by `KnownRounds`; here is what follows from it, as actions for
 * the node. The rules of docs/PROTOCOL.md are functions that name them:
 *
 *     R1 compare      R3 #notarise       R5 #finalise   R8  tasteOf
 *     R2 #propose     R4 #enterNewest    R6 #store      R12 #leakOut
 *     R13 beginRest   R15 followsAnchor  R16 #hasProposed
 *
 * R9 is `setAt` of KnownRounds, R10 a part of `timeOf`, and R11 follows from the others. R7 is about
 * asking peers and R14 about people who have left, which is the node's business.
 */
import { hexOf } from '../bytes'
import type { BlockEntry, BlockTree } from '../chain/blockTree'
import { HEIGHT_WINDOW, KEPT_FINAL_BLOCKS, MAX_TENTATIVE_HEIGHTS } from '../limits'
import type { Family, RoundClock, Turn } from '../families/family'
import type { Certificate, Header, ValidatorEntry } from '../schema'
import type { ValidatorSet } from '../state/worldState'
import type { ConsensusAction } from './consensusAction'
import { childrenOf, countsFrom, familyAt } from './forkChoice'
import { KnownRounds } from './knownRounds'
import { missingBodies } from './missingBodies'
import { fadedTaste, grownSlot } from './pace'
import { silences } from './rest'
import type { Rest } from './rest'
import type { RoundRecord } from './roundRecord'
import { disqualify, disqualifyTwins, hasPromisedTwin, isDisqualified } from './twins'
import { epochOf } from './validatorSet'
import type { VoteRow } from './voteGuard'

export type { ConsensusAction } from './consensusAction'

/** A proposer lets better blocks of a healed network go first, for so many slots at most. */
const MAX_COURTESY_SLOTS = 7

/**
 * Where one member decides alone, it gives better ranks so many slots to show their blocks. With others
 * it has to wait in step, or they would vote for different blocks.
 */
const SLOTS_ALONE = 2

/** A round that has no certificate after this many slots counts as stalled: the node builds a tentative chain beside it. */
export const TENTATIVE_AFTER_SLOTS = 6

/**
 * With more unfinalised rounds than this, votes by arrival fall back to ranks: each validator's order
 * of arrival is its own, and where all of them vote for several blocks nobody may finalise any.
 */
const MAX_ARRIVAL_LAG = 1

export interface RankedRoundsOptions {
  /** The node's own key; it need not be a validator or registered. */
  self: Uint8Array
  /** R8: slots by which a vote for this block is delayed, 0…7. It moves the time and never the comparison. */
  taste?: (header: Header) => number
  /**
   * From when on this node uses its turn on this parent, ms: at or before `now` it does at once, at a
   * later time it is asked again, and never where that is infinite. It decides nothing about validity.
   */
  proposeFrom?: (parent: BlockEntry, turn: Turn, tentative: boolean, now: number) => number
  /** R12: whether the room is known to have final blocks so high. Then it has gone on without this node, which catches up and does not leak by itself. */
  finalElsewhere?: (height: number) => boolean
}

export class RankedRounds extends KnownRounds {
  readonly #self: Uint8Array
  readonly #taste: (header: Header) => number
  readonly #proposeFrom: NonNullable<RankedRoundsOptions['proposeFrom']>
  readonly #finalElsewhere: (height: number) => boolean
  #round = 0
  #wakeAt = Infinity
  /** Until then this node promises nothing, ms. */
  #listensUntil = 0
  #rest: Rest | null = null

  constructor(tree: BlockTree, options: RankedRoundsOptions, now: number) {
    super(tree, options.self)
    this.#self = options.self
    this.#taste = options.taste ?? (() => 0)
    this.#proposeFrom = options.proposeFrom ?? (() => 0)
    this.#finalElsewhere = options.finalElsewhere ?? (() => false)
    this.#enter(tree.final.height + 1, now)
  }

  /** The height being decided. */
  get round(): number {
    return this.#round
  }

  /** Rounds that have ended above the final block. One is normal: finalisations are a message behind. */
  get lag(): number {
    return this.#round - 1 - Math.max(this.tree.final.height, this.leak.height)
  }

  /** Who rules over the present round. */
  get family(): Family {
    return this.#familyOn(this.notarisedAt(this.#round - 1)[0] ?? this.tree.final)
  }

  /** Networks of older rules go on without R15 and R16 until their authority takes the new ones. */
  get #knowsLeaving(): boolean {
    return this.tree.final.state!.knowsLeaving
  }

  get slotMs(): number {
    return this.#slotOn(this.tree.final)
  }

  /** From the final block until the next one is due. That is the pace, but for blocks between two paces. */
  get intervalMs(): number {
    return this.dueAt(this.tree.final) - this.tree.final.state!.timestamp
  }

  /**
   * The network's authority has declared this block final and named who validates from the next height
   * on. The caller has checked its signature and that the block has been executed and descends from
   * what is final here.
   * @param isIn tells whether a block carries that declaration
   */
  anchor(entry: BlockEntry, validators: readonly ValidatorEntry[], isIn: (entry: BlockEntry) => boolean, now: number): void {
    this.dirty = true
    if (entry.height > this.tree.final.height) {
      // A node that is catching up may have missed earlier anchors, and has counted by sets that they replaced.
      if (this.#knowsLeaving) for (const record of this.book.open()) if (record.height <= entry.height) record.forgetVotes()
      this.#makeFinal(entry, null)
    }
    this.pendingAnchor.take({ validators, isIn })
    this.learnSets(entry)
    if (this.#rest !== null && entry.height >= this.#rest.until) this.#endRest(this.#rest)
    // What the old set said about later heights has no meaning under the new one. Promises stay, and are said again.
    for (const record of this.book.open()) {
      if (record.height <= entry.height) continue
      record.forgetVotes()
      if (this.isValidator(record.height)) this.#sayAgain(record)
    }
    this.#enter(entry.height + 1, now)
  }

  /**
   * The tree has a new root, of a state that was fetched: rounds go on above it, under the sets that
   * this state names. Promises at higher heights stay.
   * @param certificate of the root, if it has one of its own: it proves the root to those who are one behind
   */
  reroot(certificate: Certificate | null, now: number): void {
    const { final } = this.tree
    this.dirty = true
    this.pendingAnchor.drop()
    this.actions = []
    this.book.dropUpTo(final.height)
    this.sets.clear()
    this.learnSets(final)
    this.#enter(final.height + 1, now)
    if (certificate !== null) this.keep(certificate)
  }

  // --------------------------------------------------------------------------------------- R13: rest

  /** From when on this node has promised to sign nothing; null: it has not. */
  get rest(): Rest | null {
    return this.#rest
  }

  /** @param rest as the store has it, or null once it has ended */
  restFrom(rest: Rest | null): void {
    this.#rest = rest
    this.dirty = true
  }

  /**
   * R13: signs nothing from now on. A rest that binds already goes on, and ends no sooner.
   * @param until an anchor of this height or above ends it
   */
  beginRest(until: number): Rest {
    const { genesis } = this.tree.rules
    const old = silences(this.#rest, this.#round, genesis) ? this.#rest : null
    const from = old !== null && silences(old, this.#round + 1, genesis) ? old.from : this.#firstUnsigned()
    const rest = { from, until: Math.max(until, old?.until ?? 0) }
    this.restFrom(rest)
    return rest
  }

  /** After a start or an anchor the round may lie below what this node has signed: a rest cannot take that back. */
  #firstUnsigned(): number {
    let height = this.#round
    for (const record of this.book.open()) {
      if (record.finalisePromise !== null) height = Math.max(height, record.height + 1)
      else if (record.promised.size > 0) height = Math.max(height, record.height)
    }
    return height
  }

  #endRest(rest: Rest): void {
    this.#rest = null
    this.actions.push({ do: 'restEnded', rest })
  }

  #mayVote(height: number): boolean {
    return this.isValidator(height) && !this.leak.hasClosed(height) && !silences(this.#rest, height, this.tree.rules.genesis)
  }

  // ------------------------------------------------------------------------------ when rules are asked

  /** Until then only what has become final counts here: a node that has been away hears the others before it votes. */
  listenUntil(time: number): void {
    if (this.#listensUntil === time) return
    this.#listensUntil = time
    this.dirty = true
  }

  /** Where all speak at once, most blocks come without their body and are of no concern before the rules are asked anyway. */
  override noteBlock(entry: BlockEntry): void {
    const { dirty } = this
    super.noteBlock(entry)
    const parent = this.tree.get(entry.parent)
    if (dirty || this.actions.length > 0 || entry.transactions !== null || entry.height !== this.#round || parent?.state == null) return
    this.dirty = this.#wantedAt(entry, parent) < this.#wakeAt
  }

  /** May any rule fire now? Most messages are votes that complete nothing. */
  isDue(now: number): boolean {
    return this.dirty || now >= this.#wakeAt
  }

  /** Applies every rule that may fire now. Call after each change and at `wakeAt`. */
  advance(now: number): { actions: ConsensusAction[]; wakeAt: number } {
    if (!this.isDue(now)) return { actions: [], wakeAt: this.#wakeAt }
    this.dirty = false
    this.#wakeAt = Infinity
    this.#finaliseKnown()
    const speaks = this.#hasCome(this.#listensUntil, now)
    this.#enterNewest(now, speaks)
    if (speaks) this.#takePart(now)
    const actions = this.actions
    this.actions = []
    // What is done with the actions may let further rules fire.
    if (actions.length > 0) this.dirty = true
    return { actions, wakeAt: this.#wakeAt }
  }

  #takePart(now: number): void {
    this.#finaliseKnown()
    this.#propose(now)
    this.#notarise(now)
    this.#wantBodies(now)
    this.#proposeTentatively(now)
    this.#leakOut(now)
  }

  /** If not, the rules are asked again at that time. */
  #hasCome(time: number, now: number): boolean {
    if (time <= now) return true
    this.#wakeAt = Math.min(this.#wakeAt, time)
    return false
  }

  /**
   * R14: every set that could vote at this height. Where no final block here decides it, the notarised
   * branches do: had the deciding block become final elsewhere, it would be the only notarised one of its
   * height, and so lie on each of them.
   */
  possibleSets(height: number): ValidatorSet[] {
    const known = this.setAt(height)
    if (known !== null) return [known]
    const epoch = epochOf(height, this.tree.rules.genesis.epochLength)
    return this.notarisedAt(this.#round - 1).flatMap(({ state }) => state!.sets.filter(set => set.epoch === epoch))
  }

  // ---------------------------------------------------------------------------------- a round's clock

  /** When the block on this parent is due: asked for with every message, nearly always on the same one. */
  #due: { parent: BlockEntry | null; at: number } = { parent: null, at: 0 }

  #familyOn(parent: BlockEntry): Family {
    return this.tree.rules.familyOf(parent.state!)
  }

  #slotOn(parent: BlockEntry): number {
    return grownSlot(parent.state!.config.slotMs, this.lag)
  }

  /** R10: the first time that a block on this parent may bear. */
  dueAt(parent: BlockEntry): number {
    if (this.#due.parent !== parent) this.#due = { parent, at: this.#familyOn(parent).dueAt(parent.state!) }
    return this.#due.at
  }

  /** This node's clock for the round on this parent. */
  clockOn(parent: BlockEntry): RoundClock {
    const anchor = this.dueAt(parent)
    return { start: Math.max(this.peek(parent.height + 1)?.enteredAt ?? 0, anchor), anchor, slotMs: this.#slotOn(parent) }
  }

  /** R2: when the round on this parent starts here. */
  startOf(parent: BlockEntry): number {
    return this.clockOn(parent).start
  }

  /** R3: when this node's own time for a block has come. */
  timeOf(entry: BlockEntry, parent: BlockEntry): number {
    const clock = this.clockOn(parent)
    const family = this.#familyOn(parent)
    const ranked = this.#votesByArrival(family) ? clock.start + this.#arrivalRank(entry) * clock.slotMs : family.voteTime(parent.state!, entry.header, clock)
    const time = Math.min(ranked, this.#patienceOn(parent, clock))
    // Taste counts from when the block was seen: blocks that waited through a stall have been tasted already, and healing need not wait for them again.
    const tasted = Math.min(time, entry.seenAt) + this.tasteOf(entry) * clock.slotMs
    return Math.max(time, tasted, countsFrom(entry, parent))
  }

  /** Who decides alone waits no longer for those who may have left: after a break they can be twenty. */
  #patienceOn(parent: BlockEntry, { start, slotMs }: RoundClock): number {
    const height = parent.height + 1
    const isAlone = this.isValidator(height) && this.setAt(height)?.weights.size === 1
    return isAlone && parent.state!.waitsForFew ? start + SLOTS_ALONE * slotMs : Infinity
  }

  /** R8: slots by which this node delays its vote for a block. */
  protected tasteOf(entry: BlockEntry): number {
    return fadedTaste(this.#taste(entry.header), this.lag)
  }

  #votesByArrival(family: Family): boolean {
    return family.voting === 'arrival' && this.lag <= MAX_ARRIVAL_LAG
  }

  /** How many blocks of the round were here before this one; those known to be invalid do not count. */
  #arrivalRank(entry: BlockEntry): number {
    const others = this.tree.at(entry.height).filter(other => other.invalid === null && other.transactions !== null)
    return Math.max(0, others.indexOf(entry))
  }

  // ---------------------------------------------------------------------------------- R1, R2: propose

  /** R1: which block is better, negative when `a` is: the family's order and never the taste. */
  protected compare(a: BlockEntry, b: BlockEntry): number {
    return familyAt(this.tree, a).compare(a.header, b.header)
  }

  /** A proof of the own space has come: the turn of the present round may be another one than it was without it. */
  proved(): void {
    this.record(this.#round).turns.clear()
    this.touch()
  }

  /** This node's own turn on a parent, if it has one. Nothing but a proof changes it while the round lasts. */
  turnOn(parent: BlockEntry): Turn | null {
    const { turns } = this.record(parent.height + 1)
    let turn = turns.get(parent.hash)
    if (turn === undefined) turns.set(parent.hash, (turn = this.#familyOn(parent).turnOf(parent.state!, this.#self, this.clockOn(parent))))
    return turn
  }

  /** R2: a node that has a turn on the notarised parent uses it once its time has come. */
  #propose(now: number): void {
    const parent = this.notarisedAt(this.#round - 1)[0]
    if (parent === undefined || this.#hasProposed(this.record(this.#round), parent)) return
    const turn = this.turnOn(parent)
    if (turn === null || !this.#hasCome(this.#proposalTime(parent, turn, now), now)) return
    this.#useTurn(parent, turn, false, now)
  }

  /**
   * R16: one block a round. Another fit parent may become known late, on purpose too. A second block on
   * it would have the rank of the first, and validators that vote for both may finalise neither.
   * Blocks of a tentative chain, whose parents were not notarised, do not count.
   */
  #hasProposed({ proposedOn }: RoundRecord, parent: BlockEntry): boolean {
    if (proposedOn.has(parent.hash)) return true
    return (
      this.#knowsLeaving &&
      [...proposedOn].some(hash => {
        const other = this.tree.get(hash)
        return other !== undefined && this.isNotarised(other)
      })
    )
  }

  /**
   * Where a tentative chain left a better-ranked block on this parent, that one goes first: a healed
   * network reuses what both sides built, and nobody waits for a block that is worse than its own.
   * Where several hold one rank (spacetime), the better of them goes first in the same way.
   */
  #proposalTime(parent: BlockEntry, turn: Turn, now: number): number {
    const enteredAt = this.record(this.#round).enteredAt ?? now
    const clock = this.clockOn(parent)
    const isLeftOver = ({ header, seenAt }: BlockEntry): boolean => header.rank < turn.rank && seenAt < enteredAt
    const hasBetter = childrenOf(this.tree, parent).some(entry => isLeftOver(entry) && this.tree.stateOf(entry) !== null)
    const courtesy = hasBetter ? Math.min(turn.rank, MAX_COURTESY_SLOTS) + 1 : 0
    const time = Math.min(this.#familyOn(parent).proposalTime(parent.state!, turn, this.#self, clock), this.#patienceOn(parent, clock))
    return Math.max(time + courtesy * clock.slotMs, this.#afterRivals(parent, turn, clock))
  }

  /** A slot after the votes begin for a block that is here with a better claim to the same rank; 0: there is none. */
  #afterRivals(parent: BlockEntry, turn: Turn, clock: RoundClock): number {
    const family = this.#familyOn(parent)
    const isBetter = ({ header }: BlockEntry): boolean => header.rank === turn.rank && family.compare(header, { ...header, ...turn, proposer: this.#self }) < 0
    const rival = childrenOf(this.tree, parent).find(entry => isBetter(entry) && this.tree.stateOf(entry) !== null)
    return rival === undefined ? 0 : family.voteTime(parent.state!, rival.header, clock) + clock.slotMs
  }

  /** One block per parent (R6); the node itself may have a reason to wait. */
  #useTurn(parent: BlockEntry, turn: Turn, tentative: boolean, now: number): void {
    if (!this.#hasCome(this.#proposeFrom(parent, turn, tentative, now), now)) return
    this.record(parent.height + 1).proposedOn.add(parent.hash)
    this.actions.push({ do: 'propose', parent, turn, tentative })
  }

  // ------------------------------------------------------------------------------------- R3: notarise

  /** R3: a validator votes for the best block whose time has come, and never for two of one proposer on one parent. */
  #notarise(now: number): void {
    const record = this.record(this.#round)
    if (record.left || record.finalisePromise !== null || !this.#mayVote(this.#round)) return
    if (this.disqualifies) disqualifyTwins(this.tree, record)
    let best: BlockEntry | null = null
    for (const entry of this.#ranked(record)) {
      if (best !== null && this.compare(best, entry) < 0 && !this.#votesByArrival(familyAt(this.tree, entry))) break
      if (entry.invalid !== null || entry.transactions === null || isDisqualified(record, entry) || !this.followsAnchor(entry)) continue
      if (!this.#hasCome(this.timeOf(entry, this.tree.get(entry.parent)!), now)) continue
      if (this.tree.stateOf(entry) === null) continue
      if (hasPromisedTwin(this.tree, record, entry)) {
        if (this.disqualifies) disqualify(record, entry)
        continue
      }
      best = entry
      if (record.promised.has(entry.hash)) continue
      record.promised.add(entry.hash)
      this.#store('notarise', entry)
    }
  }

  protected get disqualifies(): boolean {
    return true
  }

  /** Blocks of the round on its notarised parents, best first. */
  #ranked(record: RoundRecord): readonly BlockEntry[] {
    return record.ranked.among(this.tree.at(record.height), this.notarisedAt(record.height - 1), (a, b) => this.compare(a, b) || this.forks.bestFirst(a, b))
  }

  /** Where bodies come only when they are asked for, the best block's is wanted, half a slot before its time, and the next ones' as long as none comes. */
  #wantBodies(now: number): void {
    if (!this.family.compact) return
    const record = this.record(this.#round)
    for (const entry of this.#ranked(record)) {
      if (entry.invalid !== null || isDisqualified(record, entry)) continue
      // One that is dated far ahead keeps nobody from the next.
      if (!this.#hasCome(this.#wantedAt(entry, this.tree.get(entry.parent)!), now)) continue
      if (entry.transactions === null) record.wanted.add(entry.hash)
      else if (this.followsAnchor(entry)) return
    }
  }

  #wantedAt(entry: BlockEntry, parent: BlockEntry): number {
    return this.timeOf(entry, parent) - this.#slotOn(parent) / 2
  }

  /** R6: nothing is signed before this row is on the disk. */
  #store(kind: VoteRow['kind'], entry: BlockEntry): void {
    this.actions.push({ do: 'store', row: { kind, height: entry.height, hash: entry.hash, parent: entry.parent }, entry })
  }

  #sayAgain({ height, promised, finalisePromise }: RoundRecord): void {
    for (const entry of this.tree.at(height)) {
      if (promised.has(entry.hash)) this.#store('notarise', entry)
      if (finalisePromise === entry.hash) this.#store('finalise', entry)
    }
  }

  // ------------------------------------------------------------------------- R4: a certificate ends a round

  /**
   * R4: a certificate ends its round and all before it.
   * @param speaks whether this node may promise anything: if not, only what is final ends a round
   */
  #enterNewest(now: number, speaks: boolean): void {
    let newest = Math.max(this.tree.final.height, this.#round - 1)
    if (speaks) for (const { height } of this.book.open()) if (height > newest && this.notarisedAt(height).length > 0) newest = height
    // After a jump over many final heights their records are gone for good.
    for (let height = Math.max(this.#round, this.tree.final.height - KEPT_FINAL_BLOCKS); height <= newest; height++) this.#leave(this.record(height))
    if (newest >= this.#round) this.#enter(newest + 1, now)
  }

  #enter(height: number, now: number): void {
    this.#round = height
    this.record(height).enteredAt = now
  }

  #leave(record: RoundRecord): void {
    record.left = true
    const winner = [...record.notarisations.keys()].map(hash => this.tree.get(hash)).find(entry => entry !== undefined && this.tree.stateOf(entry) !== null)
    if (winner === undefined) return
    this.actions.push({ do: 'notarised', entry: winner, certificate: record.notarisations.get(winner.hash)! })
    this.#finalise(record, winner)
  }

  // ------------------------------------------------------------------------------------- R5: finalise

  /** R5: on leaving a round, a validator that has notarised nothing but the winner signs a finalisation. */
  #finalise(record: RoundRecord, winner: BlockEntry): void {
    const { height } = record
    if (height <= this.tree.final.height || !this.#mayVote(height)) return
    if (record.finalisePromise !== null || !this.mayFinalise(record, winner.hash) || !this.followsAnchor(winner)) return
    record.finalisePromise = winner.hash
    this.#store('finalise', winner)
  }

  /** Promises bind that are stored, and those on their way to the store. */
  protected mayFinalise(record: RoundRecord, winner: string): boolean {
    return [...record.promised].every(hash => hash === winner)
  }

  /** R15: after a checkpoint, a validator votes only for blocks whose branch carries it. */
  protected followsAnchor(entry: BlockEntry): boolean {
    return !this.#knowsLeaving || this.pendingAnchor.isOn(() => this.tree.path(this.tree.final, entry))
  }

  /** R5, second half: a quorum of finalisations makes a block final, with all before it. */
  #finaliseKnown(): void {
    const known = [...this.book.open()].filter(({ finalisation, height }) => finalisation !== null && height > this.tree.final.height)
    for (const { finalisation } of known.sort((a, b) => b.height - a.height)) {
      const entry = this.tree.get(hexOf(finalisation!.hash))
      if (entry === undefined || this.tree.stateOf(entry) === null) continue
      this.#makeFinal(entry, finalisation)
      return
    }
  }

  #makeFinal(entry: BlockEntry, certificate: Certificate | null): void {
    const { finals, stale } = this.tree.finalise(entry)
    for (const final of finals) this.learnSets(final)
    this.actions.push({ do: 'finalised', entry, certificate, finals, stale })
    this.leak.endBelow(entry.height)
    this.book.close(entry.height)
  }

  // --------------------------------------------------------------------------------- without a quorum

  /** Since when this round has been going on without a certificate although it should have one; null while all is well. */
  stalledSince(now: number): number | null {
    const parent = this.notarisedAt(this.#round - 1)[0]
    if (parent === undefined) return null
    const since = this.startOf(parent) + (TENTATIVE_AFTER_SLOTS + this.#familyOn(parent).patienceSlots) * this.#slotOn(parent)
    return this.#hasCome(since, now) ? since : null
  }

  /** Fork choice: the best notarised block, and while the round is stalled the deepest tentative branch on it. */
  head(now: number): BlockEntry {
    const notarised = this.notarisedAt(this.#round - 1)[0] ?? this.tree.final
    return this.stalledSince(now) === null ? notarised : this.forks.deepestOn(notarised, time => this.#hasCome(time, now))
  }

  /** R2 on a tentative chain: turns are used there as well, up to a number of heights above the final block. */
  #proposeTentatively(now: number): void {
    const stalled = this.stalledSince(now)
    if (stalled === null) return
    const parent = this.head(now)
    const height = parent.height + 1
    const longest = this.leak.after > 0 ? HEIGHT_WINDOW : MAX_TENTATIVE_HEIGHTS
    if (height === this.#round || height > this.tree.final.height + longest || this.record(height).proposedOn.has(parent.hash)) return
    // Nobody has entered this round; for its turns it begins when the block could be made here. Turns that passed while this node was away are not made up for: the parent may be new.
    const anchor = this.dueAt(parent)
    const clock = { start: Math.max(stalled, anchor, parent.seenAt), anchor, slotMs: parent.state!.config.slotMs }
    const family = this.#familyOn(parent)
    const turn = family.turnOf(parent.state!, this.#self, clock)
    if (turn === null || !this.#hasCome(family.proposalTime(parent.state!, turn, this.#self, clock), now)) return
    this.#useTurn(parent, turn, true, now)
  }

  /**
   * R12: a tentative chain has grown so long that nobody can be expected back. All rounds up to the
   * leak's height are left for good, and members who are alive on the branch vote in the next one.
   */
  #leakOut(now: number): void {
    if (this.leak.after === 0 || this.stalledSince(now) === null) return
    const height = this.leak.heightUnder(this.head(now))
    if (height === null || height < this.#round || this.#finalElsewhere(height)) return
    const set = this.leak.begin(height)
    if (set === null) return
    this.#enter(height + 1, now)
    this.actions.push({ do: 'leaked', height, set })
  }

  /** Certified blocks whose body is missing here, and those it takes to vote on. */
  missingBodies(): string[] {
    return missingBodies(this.tree, this.book.open(), this.#round)
  }
}
