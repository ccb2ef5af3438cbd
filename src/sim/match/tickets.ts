/**
 * Who holds which tickets in a match. It applies the chain's own functions for endorsements and the draw (R22), without
 * blocks. As on a chain, an entry's seat is its position in the registry, and the listeners follow the entries.
 */
import type { MatchLevel } from '#agent/script/tasteMap'
import type { ListenerTurn } from '#shared/match/match'
import { TICKETS_PER_LOAN } from '#shared/match/rules'
import { publicKeyOf } from '#core/crypto/ed25519'
import { taggedHash } from '#core/crypto/hash'
import { utf8 } from '#core/encoding/bytes'
import type { RankedProposer } from '#core/families/family'
import { BACKING_POINTS, drawRanking, lendersFrom, pointsOf } from '#core/families/midnight/backing'
import type { Lender } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import type { Chances } from '#core/families/midnight/chances'
import { MAX_REACTIONS } from '#core/limits'
import { hasExpired, withVerdict } from '#core/state/endorsements'
import type { Endorsement } from '#core/state/endorsements'
import { REACTION_LIKE, REACTION_LOVE } from '#core/state/memes'

/** A listener's ticket has this many parts, so that a love, a like and what an ally lends for them are whole numbers. */
const PARTS_PER_TICKET = TICKETS_PER_LOAN * (BACKING_POINTS.love + BACKING_POINTS.like)

/** The keys are the same in every match. An entry's key seeds its `Math.random`, so saved matches depend on them. */
export const secretKeyAt = (position: number): Uint8Array => taggedHash('test-key', utf8(`match ${position}`))
const publicKeys: Uint8Array[] = []
export const entryKeyAt = (seat: number): Uint8Array => (publicKeys[seat] ??= publicKeyOf(secretKeyAt(seat)))

/** A listener signs nothing, so any distinct bytes name it. */
const listenerKeys: Uint8Array[] = []
const listenerKeyAt = (index: number): Uint8Array =>
  (listenerKeys[index] ??= taggedHash('test-key', utf8(`listener ${index}`)))

interface Holdings {
  /** The listeners and the allies, as a chain would list them. */
  readonly lenders: readonly Lender[]
  /** What takes part in the draw. On level 2, these are sixths of tickets. */
  readonly drawn: readonly Lender[]
  readonly chances: Chances
  /** For each seat, the tickets that it lends to an ally. */
  readonly lends: readonly number[]
}

export class Tickets {
  readonly #level: MatchLevel
  readonly #keys: readonly Uint8Array[]
  #allies: readonly (number | null)[]
  /** The endorsements of each listener, oldest first. Together they never fill a chain's table. */
  #endorsements: (readonly Endorsement[])[]
  #holdings: Holdings | null = null

  constructor(entries: number, listeners: number, level: MatchLevel) {
    this.#level = level
    this.#keys = Array.from({ length: entries }, (_, seat) => entryKeyAt(seat))
    this.#allies = this.#keys.map(() => null)
    this.#endorsements = Array.from({ length: listeners }, () => [])
  }

  get holdings(): Holdings {
    return (this.#holdings ??= this.#count())
  }

  readonly keyAt = (position: number): Uint8Array => this.#keys[position] ?? listenerKeyAt(position - this.#keys.length)

  /** Returns each seat's chance of the next block, as a multiple of an equal share. */
  chances(): number[] {
    return this.holdings.chances.ofProposers.map(chance => chance * this.#keys.length)
  }

  rank(beacon: Uint8Array): RankedProposer[] {
    return drawRanking(beacon, this.#keys, this.holdings.drawn, this.keyAt)
  }

  /** @param allies for each seat, the seat of its ally */
  setAllies(allies: readonly (number | null)[]): void {
    if (allies.some((ally, seat) => ally !== this.#allies[seat])) this.#holdings = null
    this.#allies = allies
  }

  /** Begins the block at this height. */
  expire(height: number): void {
    if (!this.#endorsements.some(([oldest]) => oldest !== undefined && hasExpired(oldest, height))) return
    this.#endorsements = this.#endorsements.map(own => own.filter(entry => !hasExpired(entry, height)))
    this.#holdings = null
  }

  /**
   * A lender endorses two authors at most, so a listener's two reactions replace those of the turn before.
   * @returns for each seat, the reactions that its meme has taken
   */
  react(listeners: readonly ListenerTurn[], height: number): { love: number; like: number }[] {
    const taken = this.#keys.map(() => ({ love: 0, like: 0 }))
    for (const [index, listener] of listeners.entries())
      for (const name of ['love', 'like'] as const) {
        const author = listener[name]
        // If the love is refused, the like has a nonce that no block can take.
        if (author === null || taken[author]!.love + taken[author]!.like >= MAX_REACTIONS) break
        taken[author]![name]++
        const reaction = name === 'love' ? REACTION_LOVE : REACTION_LIKE
        const verdict = { lender: this.#keys.length + index, author, height, reaction, endorses: true }
        this.#endorsements[index] = withVerdict(this.#endorsements[index]!, verdict)
      }
    this.#holdings = null
    return taken
  }

  #count(): Holdings {
    const entries = this.#keys.length
    const proposers = this.#allies.map((ally, position) => ({ position, allies: ally === null ? [] : [ally] }))
    const lenders = lendersFrom(proposers, this.#endorsements.flat())
    if (this.#level === 1)
      return { lenders, drawn: lenders, chances: chancesOf(entries, lenders), lends: this.#keys.map(() => 1) }

    const fromListeners = lenders.filter(({ position }) => position >= entries).flatMap(partsOf)
    const held = this.#keys.map(() => 0)
    const drawn: Lender[] = []
    for (const part of fromListeners) {
      const { proposer } = part.backs[0]!
      const ally = this.#allies[proposer] ?? null
      held[proposer]!++
      drawn.push(part)
      const isLentOn = ally !== null && held[proposer]! % TICKETS_PER_LOAN === 0
      if (isLentOn) drawn.push({ position: proposer, backs: [{ proposer: ally, reason: 'ally' }] })
    }
    const lends = held.map(parts => parts / PARTS_PER_TICKET / TICKETS_PER_LOAN)
    return { lenders, drawn, chances: chancesOf(entries, drawn), lends }
  }
}

/** Splits a listener's ticket into equal parts that back one entry each, so that an ally can lend any number of them. */
function partsOf({ position, backs }: Lender): Lender[] {
  return backs.flatMap(back => {
    const length = Math.round((PARTS_PER_TICKET * BACKING_POINTS[back.reason]) / pointsOf(backs))
    return Array.from({ length }, () => ({ position, backs: [back] }))
  })
}
