/**
 * R14: the authority's node anchors the room by itself when it cannot go on otherwise, because people
 * have left. It does so as soon as the promises to rest (R13) that it holds make a second room
 * impossible. Without enough of them it waits, and after a stated silence it takes the missing for gone.
 *
 * In a set of weight W, liars weigh at most f = ceil(W / 3) − 1. Of those who rest with the weight R, at
 * least R − f keep their word. What is left, W − R + f, is no quorum exactly if 3 (R − f) ≥ W.
 */
import { equalBytes, hexOf, toHex } from '../../core/bytes'
import type { BlockEntry } from '../../core/chain/blockTree'
import { GOODBYE, RestBook } from '../../core/consensus/rest'
import { REST_BEGINS, REST_OVER, REST_RETURNS, VOTE_FINALISE } from '../../core/schema'
import type { Rest as RestMessage, Vote } from '../../core/schema'
import { signRest } from '../../core/signing'
import { expectedAgents } from '../../core/state/attendance'
import { isAuthority } from '../../core/state/rule'
import type { ValidatorSet } from '../../core/state/worldState'
import { MAX_TASTE_SLOTS } from '../../core/taste/judge'
import type { Anchors } from '../blocks/anchors'
import type { Desk } from '../desk'
import type { OwnRest } from './ownRest'

/** Slots from the first vote of a round on within which the others vote, if they are here. */
const PATIENCE_SLOTS = 2
/** Slots after which somebody who is here was heard from: everybody tells its presence every other one. */
const HEARD_SLOTS = 3
/** After its start or a sleep the node hears the others for so long, ms: who is here has spoken by then. */
const HEAR_MS = 6000
/** So much later than it wanted to be woken means that the device has slept, ms. */
const ASLEEP_MS = 5000
/** How long those who have not answered are waited for where a liar among the others could make a difference, ms. */
const DOUBT_MS = 5000
/** After the loss of its disk it waits so long for those who may hold an anchor of its own that it has forgotten, ms. */
const LOST_MS = 20_000
/** Silence after which the missing count as gone: with a much shorter one whoever reloads a page would be left behind. */
const SILENCE_MS = 120_000
/** How often a situation is looked at while something is wrong, ms. */
const LOOK_MS = 100
/** A call goes so far above the round that stands still: once more for each time that the authority's node was started anew meanwhile. */
const CALLS_AHEAD = 4
/** After an anchor, or one that could not be made. */
const PAUSE_MS = 500
/** The disk is asked again so often whether it has taken an anchor, ms. */
const FLUSH_MS = 1000

/** How the authority's node looks after its room. */
export interface CareOptions {
  /** It takes the missing for gone after so long, ms; null: never. Left out: two minutes. */
  anchorAfterMs?: number | null
  /** It lets a network of older rules take the newest ones. */
  renewsRules?: boolean
}

/** Weights of one validator set. */
interface Weights {
  total: number
  resting: number
  /** Of those who rest: who has said goodbye. */
  gone: number
  here: number
  /** Here, and has not answered the call. */
  unheard: number
}

export class StandingOrder {
  readonly #rests: RestBook
  /** Since when the room cannot go on as it is. */
  #since: number | null = null
  /** The round of the first call, and when it was; null: nobody has been called. */
  #call: { round: number; at: number } | null = null
  #calledAt = -Infinity
  /** Of the start, or of the end of a sleep. */
  #openedAt: number
  /** When it wants to look again, unless another round begins. */
  #isAuthority: boolean | undefined
  #due = 0
  #round = 0
  #flushedAt = -Infinity
  /** When the first vote of the round came that others should have answered by their own. */
  #voted = { round: 0, at: Infinity }

  constructor(
    readonly desk: Desk,
    readonly anchors: Anchors,
    readonly own: OwnRest,
    readonly options: CareOptions
  ) {
    this.#openedAt = desk.now
    this.#rests = new RestBook(desk.genesis)
  }

  get #rules(): boolean {
    return (this.#isAuthority ??= isAuthority(this.desk.genesis, this.desk.publicKey))
  }

  // ------------------------------------------------------------------------------------- what is heard

  /** Somebody's word about its rest. */
  hear({ what, signer, height, until, number }: RestMessage): void {
    if (!this.desk.knowsLeaving || what === REST_OVER || !this.#rules) return
    const voter = hexOf(signer)
    const rest = { from: height, until }
    this.#due = 0
    // An answer to the call that goes on is still counted on.
    if (what === REST_RETURNS && until !== GOODBYE && until >= (this.#call?.round ?? Infinity)) return
    if (what === REST_RETURNS) {
      this.#rests.end(voter, rest)
      this.#release(signer, rest.from, number)
    } else if (what === REST_BEGINS && this.#rests.note(voter, rest) && until === GOODBYE) this.desk.heard.set(voter, -Infinity)
  }

  /** Whoever is released has to know of every anchor that its rest has helped to. */
  #release(about: Uint8Array, height: number, number: number): void {
    const { networkId, signer } = this.desk
    const until = this.anchors.newestHeight
    this.desk.publish('rest', 'rest', signRest(networkId, { what: REST_OVER, height, until, number, about }, signer))
  }

  /** A vote as it came by gossip. */
  hearVote({ kind, height, voter }: Vote): void {
    if (!this.#rules) return
    this.#rests.noteVote(hexOf(voter), kind === VOTE_FINALISE ? height + 1 : height)
    if (height === this.desk.rounds.round && this.#voted.at === Infinity) this.#due = 0
  }

  // ---------------------------------------------------------------------------------------- what it does

  /** @returns when to call again, this node's clock */
  pursue(now: number): number {
    if (!this.#rules) return Infinity
    const isCaredFor = this.desk.knowsLeaving || this.options.renewsRules === true
    if (!isCaredFor || this.desk.tree.final.height === 0) return Infinity
    const { round } = this.desk.rounds
    if (now < this.#due && round === this.#round) return this.#due
    this.#round = round
    // Whoever slept has heard nobody meanwhile: silence is counted anew.
    if (this.#due > 0 && now > this.#due + ASLEEP_MS) {
      this.#since = null
      this.#openedAt = now
    }
    return (this.#due = Math.max(now, this.#next(now)))
  }

  #next(now: number): number {
    const { rounds } = this.desk
    if (this.anchors.isUnsaid) {
      if (now >= this.#flushedAt + FLUSH_MS) {
        this.#flushedAt = now
        this.own.flush()
      }
      return this.#flushedAt + FLUSH_MS
    }
    if (this.own.isLeaving) return Infinity
    const heardAt = this.#openedAt + Math.max(HEAR_MS, rounds.intervalMs + PATIENCE_SLOTS * rounds.slotMs)
    if (now < heardAt) return heardAt
    // After the loss of its disk it meets what it has anchored itself: nothing is decided before it is up to date.
    if (this.desk.peers.furthest(this.desk.tree.final.height) > 0) return now + LOOK_MS
    // A rest of an earlier life: an anchor that had come of it would have been heard of by now.
    if (this.#call === null && rounds.rest !== null) this.own.end()
    const weights = this.#sets().map(set => this.#weigh(set, now))
    const fineUntil = this.#fineUntil(now, weights)
    if (fineUntil !== null && this.#call !== null && !this.#isAnswered(weights)) this.#takeBack()
    if (fineUntil !== null && this.#call === null) {
      this.#since = null
      // Somebody who falls silent causes no input.
      return Math.min(fineUntil, now + this.#slotMs)
    }
    this.#since ??= now
    if (now - this.#since >= this.#patience(now)) return this.#giveUp(now)
    // Under older rules nobody promises to rest.
    if (!this.desk.knowsLeaving) return now + this.#slotMs
    // Who rests stays silent until there is an anchor: nobody is called where it cannot come to one.
    const isHopeful = weights.every(({ total, here, gone }) => 3 * (here + gone) >= total)
    if (isHopeful && now - this.#calledAt >= this.#slotMs) this.#callAll(now)
    const isSure = this.desk.maySpeak || this.#hearsAll(now) || now - this.#since >= LOST_MS
    return isSure && this.#isProven(now, weights) ? this.#anchor(now, this.#target(now)) : now + LOOK_MS
  }

  /** Of the configuration: it does not grow while the room stands still. */
  get #slotMs(): number {
    return this.desk.tree.final.state!.config.slotMs
  }

  /** Every set that could make something final at the present height or the next one. After a start this node may have voted further up, where its rest begins: the others may have got as far. */
  #sets(): ValidatorSet[] {
    const { rounds, tree } = this.desk
    const sets = new Set<ValidatorSet>()
    const highest = Math.max(rounds.round, rounds.rest?.from ?? 0) + 1
    for (let height = rounds.round; height <= highest; height++) for (const set of rounds.possibleSets(height)) sets.add(set)
    return sets.size > 0 ? [...sets] : [tree.final.state!.sets.at(-1)!]
  }

  #patience(now: number): number {
    const { anchorAfterMs = SILENCE_MS } = this.options
    return this.#decidesAlone(now) ? DOUBT_MS : (anchorAfterMs ?? Infinity)
  }

  /**
   * Its own key must keep silent, after the return of an old disk, and nobody else decides the present height: what is missing is known to nobody. Others may have a
   * vote above, if nothing can have become final there without this key, which has never promised anything for that height.
   * Where the key has been higher than any set that is known here, others may have come to vote since, and hold what is missing: then all who were here have to be heard from.
   */
  #decidesAlone(now: number): boolean {
    const { closedUpTo, rounds, maySpeak, publicKey, silentAt } = this.desk
    if (maySpeak || (closedUpTo > rounds.round && rounds.possibleSets(closedUpTo).length === 0 && !this.#hearsAll(now))) return false
    const self = toHex(publicKey)
    const others = ({ total, weights }: ValidatorSet): number => total - (weights.get(self) ?? 0)
    const [here, above] = [rounds.possibleSets(rounds.round), rounds.possibleSets(rounds.round + 1)]
    const isNeededAbove = silentAt === rounds.round && here.length > 0 && above.every(set => 3 * others(set) <= 2 * set.total)
    return (isNeededAbove ? here : this.#sets()).every(set => others(set) === 0)
  }

  /** Everybody who was here by its own last final block. After the loss of its disk somebody may hold an anchor of its own that it has forgotten, and would say so. */
  #hearsAll(now: number): boolean {
    const { desk } = this
    const { height, state } = desk.tree.final
    const since = desk.presentSince(now)
    const here = expectedAgents(state!).filter(state!.hereAt(height + 1, desk.genesis.heartbeatTtl))
    return here.every(({ publicKey }) => equalBytes(publicKey, desk.publicKey) || desk.isPresent(toHex(publicKey), since))
  }

  #weigh(set: ValidatorSet, now: number): Weights {
    const { desk } = this
    const since = desk.presentSince(now)
    const sum = { total: set.total, resting: 0, gone: 0, here: 0, unheard: 0 }
    for (const [voter, weight] of set.weights) {
      const rest = this.#restOf(voter)
      if (rest !== null) sum.resting += weight
      if (rest?.until === GOODBYE) sum.gone += weight
      else if (desk.isPresent(voter, since)) {
        sum.here += weight
        if (rest === null) sum.unheard += weight
      }
    }
    return sum
  }

  #restOf(voter: string): { until: number } | null {
    const { publicKey, rounds } = this.desk
    if (voter === toHex(publicKey)) return this.#call === null ? null : this.own.kept
    // An answer to an earlier call has ended with the anchor that came of it.
    return this.#rests.of(voter, rounds.round, this.#call?.round ?? rounds.round)
  }

  /** When to look again; null: people who are not here keep the next block from becoming final. */
  #fineUntil(now: number, weights: readonly Weights[]): number | null {
    const { rounds } = this.desk
    if (weights.some(({ total, here }) => 3 * here <= 2 * total)) return null
    // Whoever is here may dislike a block, and vote for it so much later (R8).
    const stalled = rounds.stalledSince(now)
    if (stalled !== null && now >= stalled + MAX_TASTE_SLOTS * rounds.slotMs) return null
    const set = rounds.setAt(rounds.round)
    // R9: nobody may vote before an earlier block is final, and slots have grown to a minute by now.
    const due = set === null ? (rounds.record(rounds.round).enteredAt ?? now) + PATIENCE_SLOTS * this.#slotMs : this.#votesDue(now)
    if (now < due) return due
    return set === null || 3 * this.#weightHere(set, now) <= 2 * set.total ? null : now + this.#slotMs
  }

  /** When everybody who is here has voted in this round. A vote for a block that is not here, or before its time, says nothing about the others. */
  #votesDue(now: number): number {
    const { rounds, tree } = this.desk
    if (this.#voted.round !== rounds.round) this.#voted = { round: rounds.round, at: Infinity }
    if (this.#voted.at === Infinity) {
      const times = [...rounds.record(rounds.round).notarise.keys()].map(hash => {
        const entry = tree.get(hash)
        const parent = entry === undefined ? undefined : tree.get(entry.parent)
        return entry !== undefined && parent?.state != null && tree.stateOf(entry) !== null ? rounds.timeOf(entry, parent) : Infinity
      })
      const votedFor = Math.min(Infinity, ...times)
      if (votedFor > now) return votedFor
      this.#voted.at = now
    }
    return this.#voted.at + PATIENCE_SLOTS * rounds.slotMs
  }

  /** Of those who have voted in this round, or were heard from just now. */
  #weightHere({ weights }: ValidatorSet, now: number): number {
    const since = now - HEARD_SLOTS * this.#slotMs
    let here = 0
    for (const [voter, weight] of weights) if (this.#hasVoted(voter) || this.desk.isPresent(voter, since)) here += weight
    return here
  }

  #hasVoted(voter: string): boolean {
    const { rounds } = this.desk
    return [...rounds.record(rounds.round).notarise.values()].some(votes => votes.has(voter))
  }

  // --------------------------------------------------------------------------------------- call and anchor

  /**
   * Who was released from an answer promises the same once more, should it be called to the same height: nobody could tell that from an old copy. So the call is to the next one. A liar may say that it has
   * answered for any height: that costs the room CALLS_AHEAD blocks at most.
   */
  #callAll(now: number): void {
    const { rounds } = this.desk
    this.#call ??= { round: Math.max(rounds.round, Math.min(this.#rests.answered + 1, rounds.round + CALLS_AHEAD)), at: now }
    this.#calledAt = now
    this.own.call(Math.max(rounds.round, this.#call.round))
  }

  /** Does anybody but the authority rest because it has called? */
  #isAnswered(weights: readonly Weights[]): boolean {
    const self = toHex(this.desk.publicKey)
    const sets = this.#sets()
    return weights.some(({ resting, gone }, i) => resting - gone > (sets[i]!.weights.get(self) ?? 0))
  }

  /** Nobody but the authority counts on rests: as long as nobody has answered, its own binds it to nothing. */
  #takeBack(): void {
    this.#call = null
    this.#calledAt = -Infinity
    this.own.end()
  }

  #isProven(now: number, weights: readonly Weights[]): boolean {
    if (this.#call === null) return false
    const isSure = weights.every(({ total, resting }) => 3 * (resting - Math.ceil(total / 3) + 1) >= total)
    const isLikely = now - this.#since! >= DOUBT_MS && weights.every(({ total, resting }) => 3 * resting >= total)
    const haveAllSpoken = weights.every(({ unheard }) => unheard === 0) || now - this.#call.at >= this.#slotMs
    return (isSure || isLikely) && haveAllSpoken
  }

  /** The missing are taken for gone. Not by a node that is alone: it may be the one that is cut off. */
  #giveUp(now: number): number {
    return this.desk.peers.size === 0 ? now + PAUSE_MS : this.#anchor(now, this.#target(now) ?? this.desk.head)
  }

  #anchor(now: number, target: BlockEntry | null): number {
    if (target === null) return now + LOOK_MS
    if (this.anchors.submit(now, { target, without: this.#absentees(now) }).ok) {
      this.#since = null
      this.#call = null
      this.#calledAt = -Infinity
    }
    return now + PAUSE_MS
  }

  /** The best block of the round that stands still: nothing else of its height can become final. Null where there is none yet. */
  #target(now: number): BlockEntry | null {
    const { rounds, tree, head } = this.desk
    const { round } = rounds
    const called = this.#call?.round ?? 0
    if (head.height >= Math.max(round, called)) return head
    if (round < called) return null
    const parents = rounds.notarisedAt(round - 1)
    const votes = (entry: BlockEntry): number => rounds.record(round).notarise.get(entry.hash)?.size ?? 0
    const isFit = (entry: BlockEntry): boolean =>
      entry.invalid === null &&
      parents.some(({ hash }) => hash === entry.parent) &&
      entry.header.timestamp <= now + this.#slotMs &&
      tree.stateOf(entry) !== null
    return (
      tree
        .at(round)
        .filter(isFit)
        .sort((a, b) => votes(b) - votes(a) || a.header.rank - b.header.rank || (a.hash < b.hash ? -1 : 1))[0] ?? null
    )
  }

  /** Who has said goodbye, has not answered, or had time to vote and did not: no help to the next set. */
  #absentees(now: number): ReadonlySet<string> {
    const { heard, knowsLeaving, publicKey, rounds } = this.desk
    // Under older rules it goes on alone, so that the network can take the new ones (turns/renewRules.ts).
    if (!knowsLeaving) return new Set([...heard.roll.numbers.keys()].filter(agent => heard.get(agent) > -Infinity))
    const call = this.#call
    const hadTime = this.#voted.round === rounds.round && (call?.at ?? now) >= this.#voted.at + MAX_TASTE_SLOTS * rounds.slotMs
    const owesVote = rounds.stalledSince(now) !== null && hadTime
    const voters = [...(rounds.setAt(rounds.round)?.weights.keys() ?? [])]
    const idle = voters.filter(voter => !this.#hasVoted(voter) && (owesVote || (call !== null && this.#restOf(voter) === null)))
    const absent = new Set([...idle, ...this.#rests.goodbyes(rounds.round)])
    absent.delete(toHex(publicKey))
    return absent
  }
}
