/**
 * Coordinates automatic recovery on the authority's node (R14).
 *
 * When a round is stuck, the authority calls on the validators to abstain. Once enough of them do,
 * the old validator sets can finalise nothing more, and the authority signs a checkpoint that names
 * a new set. Timeouts decide when it tries, but only the abstentions, or a set's
 * non-voters (R19), decide whether it is safe.
 *
 * An anchor with a seat needs no abstentions, because nothing is final without its vote (R23). It
 * still calls for them, to learn who can vote after the checkpoint. An anchor without a seat takes it
 * back through a proven checkpoint, at a moment that `SeatReturn` chooses.
 */
import { cachedHex, fromHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { blocksQuorum, recoveryModeOf } from '#core/consensus/recoveryMode'
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import { GOODBYE, abstentionFromRows, highestStartUpTo, serialFromBytes } from '#core/consensus/abstention'
import { TENTATIVE_AFTER_SLOTS } from '#core/consensus/reserveProposers'
import { isCertainToWithhold } from '#core/consensus/nonVoters'
import { lastVoteHeight } from '#core/consensus/validatorSet'
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import { assert, fail } from '#core/result'
import type { Result } from '#core/result'
import { ABSTENTION_BEGIN, ABSTENTION_CALL, ABSTENTION_RELEASE, ABSTENTION_RELEASE_REQUEST } from '#core/schema'
import type { AbstentionMessage as RestMessage } from '#core/schema'
import { isQuorum } from '#core/state/worldState'
import type { ValidatorSet } from '#core/state/worldState'
import { MAX_TASTE_SLOTS } from '#core/opinions/blockEvaluation'
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { PRESENCE_SLOTS } from '../network/peerContact.ts'
import { AbstentionLedger } from './abstentionLedger.ts'
import { ForcedRestartTimer } from './forcedRestartTimer.ts'
import { publishAbstentionMessage } from './ownAbstention.ts'
import type { OwnAbstention } from './ownAbstention.ts'
import { restartBlock } from './restartBlock.ts'
import { ReturnWatch } from './returnWatch.ts'
import { SeatReturn } from './seatReturn.ts'
import { weightOf } from './weightOf.ts'

/**
 * A round is overdue this many slots after its start. The delay gives a reloading tab time to
 * return.
 */
export const OVERDUE_SLOTS = 2
/**
 * A validator counts as missing after this many silent slots, in which it would have sent three
 * presence messages.
 */
export const SILENCE_SLOTS = 7
/** A validator that is heard after this many silent slots (two presence periods) has reconnected. */
const AWAY_SLOTS = 4
/**
 * How long recovery waits after a validator has reconnected. It is the time after which another
 * would count as missing, plus a presence period and a slot for that one's first message to arrive.
 */
const HEALING_SLOTS = SILENCE_SLOTS + 3
/**
 * The longest that a series of such returns delays recovery. The links of a network heal within this
 * time, whereas phones that wake one by one may never amount to a quorum.
 */
const MAX_HEALING_SLOTS = 2 * SILENCE_SLOTS
/** Congestion explains a round of at most this many slots, so that a room on slow links can still recover. */
const MAX_CONGESTED_ROUND_SLOTS = 100
/**
 * How many further slots the validators get to answer a call, for each step of patience. On slow Wi-Fi, a radio can hold
 * the call for several seconds, and a validator that answers late loses its seat.
 */
const ANSWER_SLOTS_PER_PATIENCE = 5
/** The validators get this many slots to answer a call that only returns the anchor's seat, so that none is dropped. */
const SEAT_RETURN_ANSWER_SLOTS = 3
/**
 * An anchor waits for the votes on a block up to this rank, which takes as long as a recovery from a long stall.
 * A committee with a quorum present has fewer absent members.
 */
const MAX_AWAITED_RANK = TENTATIVE_AFTER_SLOTS + MAX_TASTE_SLOTS
/** How often an overdue round is examined. */
export const POLL_MS = 250

const CHECKPOINT_UNDER_WAY = fail('duplicate', 'the previous checkpoint is still being stored')

export interface RecoveryOptions {
  /** `none` turns automatic recovery off, unless the room is anchored. Other values change nothing. */
  recovery?: RecoveryMode
  /**
   * How long the room may be stuck before the authority forces a restart without proof that this is
   * safe. Off by default, because a forced restart can fork the chain.
   */
  anchorAfterMs?: number | null
  /**
   * Whether the authority upgrades a network that has older rules when it is the only validator.
   */
  renewsRules?: boolean
}

/** The authority's current request that validators stop voting. */
interface Call {
  round: number
  startedAt: number
  sentAt: number
  isSent: boolean
  /**
   * The validators that had neither voted nor abstained, if the round had already stalled for long
   * when the call started. They are left out of the new validator set.
   */
  idle: readonly string[]
  /** Whether the room was working, and the anchor only wants its seat back. */
  isSeatReturn: boolean
}

/** A forced restart that waits for its block. */
interface ForcedRestart {
  /** The operator's request, or null if `--anchor-after` has run out. */
  requestId: number | null
  askedAt: number
}

export class RecoveryCoordinator {
  readonly context: NodeContext
  readonly checkpoints: RecoveryCheckpoints
  readonly own: OwnAbstention
  readonly options: RecoveryOptions
  protected readonly ledger: AbstentionLedger
  readonly #restartTimer: ForcedRestartTimer
  readonly #seatReturn: SeatReturn
  #returns = new ReturnWatch()
  #call: Call | null = null
  #forced: ForcedRestart | null = null
  #isHeld = false
  /** When this node started, or was last interrupted or held. Validators' silence counts from this time. */
  #awakeSince: number
  /** When a running node calls `tick` again at the latest. */
  #expectedAt = Infinity
  #due = { round: 0, at: 0 }
  /**
   * The height of the highest abstention record in the store. The authority may release a leaving
   * validator only if its abstention expires by this height, because after a restart it ignores
   * exactly those abstentions (see `AbstentionLedger`).
   */
  #storedUpTo: number
  /**
   * The serial number of a placeholder record that is queued for storage behind the unpublished
   * recovery checkpoint. Writes happen in order and the store confirms this record, so its
   * confirmation shows that the checkpoint is stored too.
   */
  #marker: number | null = null
  /** When to write the placeholder again after the store has failed. */
  #markerAt = 0

  constructor(
    context: NodeContext,
    checkpoints: RecoveryCheckpoints,
    own: OwnAbstention,
    options: RecoveryOptions,
    rows: readonly VoteRow[]
  ) {
    this.context = context
    this.checkpoints = checkpoints
    this.own = own
    this.options = options
    this.#awakeSince = context.now
    this.#storedUpTo = Math.max(0, ...rows.filter(row => row.kind === 'rest').map(row => row.height))
    this.ledger = new AbstentionLedger(context.genesis, this.#storedUpTo)
    this.#seatReturn = new SeatReturn(context, this.ledger)
    this.#restartTimer = new ForcedRestartTimer(context, options.anchorAfterMs ?? Infinity)
  }

  get mode(): RecoveryMode {
    return recoveryModeOf(this.context.genesis, this.context.tree.final.state!.rulesVersion, this.options.recovery)
  }

  /**
   * The configured slot duration. Unlike the round's slot duration, it does not grow during a
   * stall.
   */
  get #slotMs(): number {
    return this.context.tree.final.state!.config.slotMs
  }

  /** The longest wait for the answers to a call. It ends as soon as every present validator has answered. */
  get #answerWaitMs(): number {
    const slots = this.#call?.isSeatReturn === true ? SEAT_RETURN_ANSWER_SLOTS : 1
    return (slots + ANSWER_SLOTS_PER_PATIENCE * (this.context.patience - 1)) * this.#slotMs
  }

  /**
   * An upper bound on the heights of checkpoints that this key may have signed but that the
   * database lacks, because it was restored, emptied or damaged. A release must not take effect
   * below it, since such a checkpoint may rely on the goodbye.
   *
   * Before it publishes a checkpoint, the authority stores an abstention record that starts above
   * the checkpoint. That record is either still in the database or at a closed height. Votes alone
   * close far fewer heights, so a restore of a healthy room delays no release.
   */
  protected get forgottenUpTo(): number {
    const { closedUpTo, genesis } = this.context
    return Math.min(closedUpTo, highestStartUpTo(Math.max(closedUpTo, this.ledger.releasedUpTo), genesis))
  }

  /**
   * Begins no recovery while the hold is on. A call that has begun continues, because its answers
   * cannot be revoked. Afterwards, the validators get the usual time to reconnect.
   */
  hold(isOn: boolean, now: number): void {
    if (this.#isHeld && !isOn) this.#awakeSince = now
    this.#isHeld = isOn
    this.#due.at = 0
  }

  /** Forces a restart with everyone who is present. The request is answered once the checkpoint has taken effect. */
  force(requestId: number, now: number): void {
    if (this.isForcing || this.checkpoints.hasUnpublished)
      this.context.effect({ type: 'submitted', id: requestId, result: CHECKPOINT_UNDER_WAY })
    else this.#forced = { requestId, askedAt: now }
  }

  /** Whether a forced restart waits for a block. The authority must not propose on that block meanwhile. */
  get isForcing(): boolean {
    return this.#forced !== null
  }

  receive({ what, signer, height: from, until, number, about }: RestMessage): void {
    const { context } = this
    const validator = cachedHex(signer)
    const serial = serialFromBytes(about)
    this.#due.at = 0
    if (what === ABSTENTION_BEGIN && this.ledger.add(validator, { from, until, serial }) && until === GOODBYE)
      context.lastSeen.set(validator, -Infinity)
    if (what !== ABSTENTION_RELEASE_REQUEST || until !== GOODBYE || from > context.rounds.round + 1) return
    this.ledger.release(validator, { from, serial })
    this.#returns.ignore(validator)
    // A checkpoint that is being stored may rely on this goodbye, and the release could not name it yet.
    if (this.checkpoints.hasUnpublished) return
    // Store a record of the release (the permission to vote again) before sending it. Otherwise the
    // authority could rely on the abstention again after a restart. The release is sent when the
    // validator repeats its request.
    if (lastVoteHeight(from, context.genesis) > this.#storedUpTo) this.own.storeMarker(from)
    else
      publishAbstentionMessage(context, {
        what: ABSTENTION_RELEASE,
        height: from,
        until: Math.max(this.checkpoints.newestHeight, this.forgottenUpTo),
        number,
        about: signer
      })
  }

  onStored(row: VoteRow, outcome: VoteOutcome | null): void {
    const isMarker = abstentionFromRows([row]).serial === this.#marker
    if (isMarker) [this.#marker, this.#markerAt] = [null, outcome?.ok === true ? 0 : this.context.now + POLL_MS]
    if (outcome?.ok !== true) return
    this.#due.at = 0
    this.#storedUpTo = Math.max(this.#storedUpTo, row.height)
    if (isMarker) this.checkpoints.publishStored()
  }

  /**
   * Advances recovery.
   * @returns when to call again
   */
  tick(now: number): number {
    const { rounds, tree, features } = this.context
    this.#discountInterruption(now)
    if (this.#forced !== null) this.#forceRestart(this.#forced, now)
    if (this.checkpoints.hasUnpublished) return this.#persistCheckpoint(now)
    if (this.#forced !== null) return now + POLL_MS
    if (this.own.isLeaving || tree.final.height === 0 || !(features.recovery || this.#restartTimer.isEnabled))
      return Infinity
    // A working round lasts only a few message delays, so the anchor's return cannot wait for the next poll.
    if (now >= this.#due.at || rounds.round !== this.#due.round || this.#call?.isSeatReturn === true)
      this.#due = { round: rounds.round, at: this.examineRound(now) }
    this.#expectedAt = Math.min(this.#due.at, now + PRESENCE_SLOTS * this.#slotMs)
    return this.#due.at
  }

  /**
   * Keeps time in which this node did not run from counting as the silence of others. Sleep or a
   * step of the clock restarts every timeout. A shorter freeze only extends them, so that a busy
   * machine still recovers its room.
   */
  #discountInterruption(now: number): void {
    const { awake, lastSeen } = this.context
    const lateMs = now - this.#expectedAt
    this.#expectedAt = Infinity
    if (awake.uninterruptedMs(now) === 0) {
      this.#awakeSince = now
      this.#due.at = 0
      this.#returns = new ReturnWatch()
    } else if (lateMs > POLL_MS) {
      lastSeen.shift(lateMs)
      this.#awakeSince += lateMs
      if (this.#call !== null) this.#call.startedAt += lateMs
    }
  }

  /**
   * Ensures that the checkpoint is stored before it takes effect and is published. An authority
   * that lost such a checkpoint in a crash could sign a conflicting one.
   */
  #persistCheckpoint(now: number): number {
    const { rounds } = this.context
    // Wait while the consensus rounds have pending actions, because one of them may be the write of
    // the checkpoint.
    if (this.#marker === null && rounds.isDue(now)) return now + 1
    if (now < this.#markerAt && this.#markerAt <= now + POLL_MS) return this.#markerAt
    this.#marker ??= this.own.storeMarker(this.checkpoints.firstRound)
    return Infinity
  }

  /**
   * Decides whether to call on the validators or to sign a checkpoint.
   * @returns when to call again
   */
  protected examineRound(now: number): number {
    const { rounds, tree } = this.context
    const start = rounds.startOf(rounds.notarisedAt(rounds.round - 1)[0] ?? tree.final)
    const overdueAt = Math.max(start + OVERDUE_SLOTS * this.#slotMs, this.#awakeSince + SILENCE_SLOTS * this.#slotMs)
    const isOverdue = this.#isHeld ? this.#call !== null : now >= overdueAt
    const isStalled = (): boolean => this.#isLongStalled(now) && !this.#isCongested(now, start)
    const isStuck = isOverdue && (isStalled() || this.#isOutranked(now) || !this.#hasQuorum(now))
    const mayRecover = !this.#isHealing(now) && isStuck
    const mayAnswer = (validator: string): boolean => this.#abstains(validator) || this.#isPresent(validator, now)
    const returnsSeat = this.#call?.isSeatReturn === true || (!isStuck && this.#isSeatReturnDue(now, start))
    if ((mayRecover || returnsSeat) && this.#isEnough(mayAnswer, now)) this.#recover(now, !mayRecover)
    else this.#endCall()
    const hasExpired = this.#restartTimer.hasExpired(now, isStuck, SILENCE_SLOTS * this.#slotMs)
    if (hasExpired && !this.checkpoints.hasUnpublished) this.#forced = { requestId: null, askedAt: now }
    if (this.checkpoints.hasUnpublished || this.isForcing) return now
    return Math.max(this.#seatReturn.isWanted ? 0 : start + OVERDUE_SLOTS * this.#slotMs, now + POLL_MS)
  }

  #isSeatReturnDue(now: number, roundStart: number): boolean {
    if (!this.#seatReturn.isWanted || this.#isHeld || this.context.blocksBehind > 0) return false
    // A node that has just started or woken must listen for a while. A checkpoint would omit those that it has not heard.
    const knowsWhoIsPresent = now >= this.#awakeSince + AWAY_SLOTS * this.#slotMs
    const isEarly = this.#call === null && this.#seatReturn.isQuietUntil(roundStart, now)
    return knowsWhoIsPresent && !isEarly && this.#hasQuorum(now)
  }

  /**
   * Whether a validator has reconnected so recently that it may not have voted yet, and others may
   * follow. A call that has begun continues, because its answers cannot be revoked.
   */
  #isHealing(now: number): boolean {
    const { context } = this
    const { round } = context.rounds
    const voters = [...(context.rounds.setAt(round)?.weights.keys() ?? [])].filter(each => !this.#abstains(each))
    const isHeard = (validator: string): boolean => context.isPresent(validator, now - AWAY_SLOTS * this.#slotMs)
    this.#returns.observe(round, voters, isHeard, now)
    const healsUntil = this.#returns.healsUntil(HEALING_SLOTS * this.#slotMs, MAX_HEALING_SLOTS * this.#slotMs)
    if (this.#call !== null || now >= healsUntil) return false
    // If all are back and too many still abstain after an interrupted recovery, no vote can help.
    // Waiting then matters only in a long stall, whose checkpoint omits those that have not voted.
    return !voters.every(isHeard) || this.#hasQuorum(now) || this.#isLongStalled(now)
  }

  /**
   * Whether the round has stalled for longer than a validator may delay its vote for a block that
   * it dislikes (R8). If the round's first block came after the stall, the delay counts from that
   * block, because the validators had nothing to vote for until then.
   */
  #isLongStalled(now: number): boolean {
    const { rounds, tree } = this.context
    const cutoff = now - MAX_TASTE_SLOTS * rounds.slotMs
    if ((rounds.stalledSince(now) ?? Infinity) > cutoff) return false
    const parents = rounds.notarisedAt(rounds.round - 1)
    const voteTimes = tree.at(rounds.round).flatMap(entry => {
      const parent = parents.find(({ hash }) => hash === entry.parent)
      if (parent === undefined || tree.stateOf(entry) === null) return []
      return Math.max(entry.seenAt, rounds.timeOf(entry, parent))
    })
    return voteTimes.length === 0 || Math.min(...voteTimes) <= cutoff
  }

  /**
   * Whether a stalled round has only blocks of such high ranks that their votes are a long way off.
   * Absent keys can take any number of ranks, and an anchor's checkpoint removes them (R23).
   */
  #isOutranked(now: number): boolean {
    const { rounds } = this.context
    if (!rounds.isAnchorSeated || rounds.stalledSince(now) === null) return false
    const areFarOff = rounds
      .notarisedAt(rounds.round - 1)
      .flatMap(parent =>
        rounds.forks
          .validChildren(parent, time => time <= now)
          .map(entry => entry.header.rank > MAX_AWAITED_RANK && rounds.timeOf(entry, parent) > now)
      )
    return areFarOff.length > 0 && areFarOff.every(Boolean)
  }

  /**
   * Whether the votes of a stalled round may still be waiting in queues. A recovery would then only
   * add its own messages to them.
   */
  #isCongested(now: number, start: number): boolean {
    return this.#call === null && this.context.isCongested && now < start + MAX_CONGESTED_ROUND_SLOTS * this.#slotMs
  }

  /**
   * Whether the validators that are present and able to vote form a quorum. Returns false if the
   * block that decides this round's validator set is not final yet (R9). The authority counts even
   * while it abstains, because it can end its own abstention.
   */
  #hasQuorum(now: number): boolean {
    const { rounds } = this.context
    const set = rounds.setAt(rounds.round)
    const canVote = (validator: string): boolean =>
      this.#isPresent(validator, now) &&
      !this.ledger.isSilenced(validator, rounds.round, this.checkpoints.last?.height ?? 0)
    return set !== null && isQuorum(weightOf(set, canVote), set.total)
  }

  #isPresent(validator: string, now: number): boolean {
    return this.context.isPresent(validator, now - this.context.patience * SILENCE_SLOTS * this.#slotMs)
  }

  /** A validator that takes part in the fallback (R18) is withholding its vote by the rules. */
  protected hasVoted(validator: string): boolean {
    const { notarise, fallback } = this.context.rounds.record(this.context.rounds.round)
    return fallback?.hasHeardFrom(validator) === true || [...notarise.values()].some(votes => votes.has(validator))
  }

  #abstains(validator: string): boolean {
    const { publicKey, rounds } = this.context
    if (validator !== cachedHex(publicKey)) return this.ledger.get(validator, rounds.round) !== null
    // After a restart, the anchor may have voted above its round. Its lock accounts for those votes.
    const { stored } = this.own
    return rounds.isAnchorSeated ? (stored?.until ?? 0) >= rounds.round : this.ledger.covers(stored, rounds.round)
  }

  /** Returns every validator set that could finalise in this round or notarise in the next. */
  protected setsToBlock(): ValidatorSet[] {
    const { rounds } = this.context
    return [...rounds.possibleSets(rounds.round), ...rounds.possibleSets(rounds.round + 1)]
  }

  /** Whether the old sets can finalise nothing more if the validators that `abstains` selects do. */
  #isEnough(abstains: (validator: string) => boolean, now: number): boolean {
    const { isRestoredAnchor, publicKey, rounds } = this.context
    if (this.mode === 'none' || isRestoredAnchor) return false
    if (rounds.isAnchorSeated) return abstains(cachedHex(publicKey))
    const sets = this.setsToBlock()
    return (
      (sets.length > 0 && sets.every(set => this.blocksQuorum(weightOf(set, abstains), set.total))) ||
      this.#isBlockedByNonVoters(abstains, now)
    )
  }

  protected blocksQuorum(abstaining: number, total: number): boolean {
    return blocksQuorum(abstaining, total)
  }

  /**
   * Whether non-voters (R19) keep this round from ever getting a certificate. Their weight is not
   * added to that of the abstentions, which still allow a certificate in this round, and its block
   * could make a non-voter active again.
   */
  #isBlockedByNonVoters(abstains: (validator: string) => boolean, now: number): boolean {
    const { rounds, tree } = this.context
    const set = rounds.setAt(rounds.round)
    const [parent] = rounds.notarisedAt(rounds.round - 1)
    if (set === null || parent === undefined) return false
    // A record only suggests a non-voter (R19), so a vote or any other sign of a full node overrides it.
    const isSilent = (validator: string): boolean =>
      !this.hasVoted(validator) && (abstains(validator) || !this.#isPresent(validator, now))
    const withholds = (validator: string): boolean =>
      isSilent(validator) && isCertainToWithhold(tree, parent, fromHex(validator)!)
    return blocksQuorum(weightOf(set, withholds), set.total)
  }

  #recover(now: number, isSeatReturn: boolean): void {
    const { context, own } = this
    const { round } = context.rounds
    const target = this.#target(now)
    // A validator cannot revoke its abstention, so call for abstentions only when a checkpoint can
    // follow immediately. In a working room, the next block is about to come.
    if (target === null && !isSeatReturn) return
    const validators = [...(context.rounds.setAt(round)?.weights.keys() ?? [])]
    const idle = () => validators.filter(validator => !this.hasVoted(validator) && !this.#abstains(validator))
    const call = (this.#call ??= {
      round,
      startedAt: now,
      sentAt: -Infinity,
      isSent: false,
      idle: this.#isLongStalled(now) ? idle() : [],
      isSeatReturn
    })
    // The round has ended after all, and the answers so far do not cover the next one.
    if (call.round !== round) Object.assign(call, { round, startedAt: now, sentAt: -Infinity, isSent: false })
    // The authority stores its own abstention before it calls on the others. A database restored
    // from an old copy may lack a checkpoint that the authority has already signed. Such a database
    // rejects the write, which stops the authority from signing a conflicting checkpoint.
    const isReady = this.#abstains(cachedHex(context.publicKey))
    const repeatMs = context.rounds.repeatDelay(this.#slotMs, now - call.startedAt)
    if (now >= call.sentAt + repeatMs || (isReady && !call.isSent)) {
      Object.assign(call, { sentAt: now, isSent: isReady })
      if (isReady) publishAbstentionMessage(context, { what: ABSTENTION_CALL, height: round, until: round })
      else own.begin(round)
    }
    if (!isReady || target === null || (isSeatReturn && !this.#seatReturn.isUnextended(target, now))) return
    const silent = validators.filter(validator => !this.#abstains(validator))
    const isAnswerExpected =
      now < call.startedAt + this.#answerWaitMs && silent.some(validator => this.#isPresent(validator, now))
    if (isAnswerExpected || !this.#isEnough(validator => this.#abstains(validator), now)) return
    assert(
      this.mode !== 'none' && own.stored !== null && own.stored.until >= round,
      'an automatic checkpoint needs a recovery mode and the authority’s own stored abstention'
    )
    assert(
      target.height >= round && round > (this.checkpoints.last?.height ?? 0),
      'an automatic checkpoint must be at or above the blocked round, and above every earlier checkpoint'
    )
    // Free keys can answer every call and never help to finalise, so a set that has finalised nothing is not asked again.
    const hasFailedAgain = context.rounds.isAnchorSeated && this.checkpoints.active !== null
    this.#checkpoint(now, target, hasFailedAgain ? context.recentlySeen : [...silent, ...call.idle])
  }

  #forceRestart({ requestId, askedAt }: ForcedRestart, now: number): void {
    const { context } = this
    const target = restartBlock(context, askedAt, now)
    if (target === null) return
    this.#forced = null
    // The rules withheld this node's proposal while it waited.
    context.rounds.markDirty()
    // The stall may be too recent for its cause to count as missing.
    const heardSince = now - context.patience * AWAY_SLOTS * this.#slotMs
    const away = context.recentlySeen.filter(agent => !context.isPresent(agent, heardSince))
    const result = this.#checkpoint(now, target, away, requestId)
    if (!result.ok && requestId !== null) context.effect({ type: 'submitted', id: requestId, result })
  }

  #endCall(): void {
    this.#call = null
    this.own.end()
  }

  /**
   * Returns the block to checkpoint. In a stall this is the head, and otherwise the tip of the
   * branch on the round's candidate with the most votes. Either descends from a notarised block.
   */
  #target(now: number): BlockEntry | null {
    const { anchorLock, forks, round } = this.context.rounds
    // After a restart, the anchor may lack the certificates that lead to the block on which it is locked.
    const locked = anchorLock?.block
    if (locked != null && locked.height >= round) return forks.deepestOn(locked, time => time <= now)
    const target = this.#bestBlock(now)
    return target === null || anchorLock?.isKeptBy(target) === false ? null : target
  }

  #bestBlock(now: number): BlockEntry | null {
    const { rounds, tree, head } = this.context
    if (head.height >= rounds.round) return head
    const parents = rounds.notarisedAt(rounds.round - 1).map(({ hash }) => hash)
    const votes = (entry: BlockEntry): number => rounds.record(rounds.round).notarise.get(entry.hash)?.size ?? 0
    const candidates = tree
      .at(rounds.round)
      .filter(entry => parents.includes(entry.parent) && entry.header.timestamp <= now + this.#slotMs)
    candidates.sort((a, b) => votes(b) - votes(a) || a.header.rank - b.header.rank || (a.hash < b.hash ? -1 : 1))
    const best = candidates.find(entry => tree.stateOf(entry) !== null)
    // A stall in the previous round may have left tentative blocks on the candidate. They do not
    // carry the checkpoint (R15), and their proposers cannot propose on the same parent again.
    return best === undefined ? null : rounds.forks.deepestOn(best, time => time <= now)
  }

  /**
   * Signs a checkpoint whose validator set is every agent that is present, has not said goodbye and
   * is not in `excluded`.
   */
  #checkpoint(
    now: number,
    target: BlockEntry,
    excluded: readonly string[],
    requestId: number | null = null
  ): Result<unknown> {
    const { lastSeen, features, publicKey } = this.context
    // In a room created before automatic recovery existed, the authority becomes the only validator
    // so that it can upgrade the rules (upgradeRules.ts).
    const isMember = (agent: string): boolean =>
      agent === toHex(publicKey) ||
      (features.recovery && !excluded.includes(agent) && !this.ledger.hasSaidGoodbye(agent, target.height + 1))
    const without = new Set(
      [...lastSeen.agentIndex.numbers.keys()].filter(agent => !isMember(agent) || !this.#isPresent(agent, now))
    )
    const result = this.checkpoints.submit(now, { target, without }, requestId)
    if (result.ok) this.#call = null
    return result
  }
}
