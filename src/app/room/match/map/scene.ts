/** Lays out one turn of a match in pixels: where everything comes from, and where it ends. */
import type { MatchLevel } from '#agent/script/tasteMap'
import type { MatchTurn } from '#shared/match/match'
import { supportOf } from '#shared/match/matchOutcome'
import { matchText } from '#app/i18n/agent/match'
import type { Point } from '#app/ui/drawing/marks'
import { GREY } from '#app/ui/drawing/things'
import { MAX_COLOURED } from '../entryLooks.ts'
import type { EntryLook } from '../entryLooks.ts'
import { orderOf, scoresAfter } from '../turnFacts.ts'
import { bendOf, nudged, pointOf, squareWidth } from './geometry.ts'
import { placeCards } from './placeCards.ts'
import { placeLoan } from './placeLoan.ts'
import { cardSprite, listenerSprite, loanSprite, markerSprite, ticketSprite } from './sprites.ts'
import type { Sprite } from './sprites.ts'

export interface Mover {
  readonly from: Point
  readonly to: Point
  readonly sprite: Sprite
}

export interface Marker extends Mover {
  readonly entry: number
  readonly look: EntryLook
  /** Where a slow meme was in the turns before, oldest first. */
  readonly trail: readonly Point[]
  /** Whether it has a card. The others are drawn smaller, and their lines fainter. */
  readonly isFeatured: boolean
  readonly isFollowed: boolean
}

export interface Listener extends Mover {
  readonly love: Marker | null
  /** Set only if it likes the followed entry, because all likes together would hide the loves. */
  readonly like: Marker | null
}

export interface Scene {
  readonly side: number
  readonly listeners: readonly Listener[]
  /** The featured markers come last, so that they are on top. */
  readonly markers: readonly Marker[]
  readonly alliances: readonly (readonly [Marker, Marker])[]
  readonly cards: readonly { readonly marker: Marker; readonly centre: Point; readonly sprite: Sprite }[]
  /** On level 2, the tickets that each featured entry receives from its ally, on their alliance's curve. */
  readonly loans: readonly { readonly centre: Point; readonly sprite: Sprite }[]
  /** A listener that has not chosen yet. */
  readonly undecided: Sprite
  readonly ticket: Sprite
}

interface Moment {
  /** Up to the one that is shown. */
  readonly turns: readonly MatchTurn[]
  readonly looks: readonly EntryLook[]
  readonly level: MatchLevel
  readonly follow: number | null
}

/** The turns that a trail covers. Longer trails would tangle. */
const TRAIL_TURNS = 10
/** A map that is narrower than this, in pixels, has room for fewer pictures. */
const SMALL_MAP = 420

const cornersOf = ({ centre: [x, y], sprite: { width, height } }: Scene['loans'][number]): Point[] =>
  [-0.5, 0.5].flatMap(dx => [-0.5, 0.5].map((dy): Point => [x + dx * width, y + dy * height]))

/** Holds the sprites of one size of the map. */
export class SceneBuilder {
  readonly side: number
  readonly #sprites = new Map<string, Sprite>()

  constructor(side: number) {
    this.side = side
  }

  sceneOf(moment: Moment): Scene {
    const { side } = this
    const { turns, looks, level, follow } = moment
    const [turn, previous] = [turns.at(-1)!, turns.at(-2)]
    const earlier = level === 2 ? turns.slice(-1 - TRAIL_TURNS, -1) : []
    const featured = this.#featured(moment)
    const markers = turn.entries.map((_, entry): Marker | null => {
      const to = this.#markerPoint(turn, entry)
      if (to === null) return null
      const from = (previous && this.#markerPoint(previous, entry)) ?? to
      const isFeatured = featured.includes(entry)
      return {
        entry,
        look: looks[entry]!,
        trail: earlier.flatMap(each => (each.entries[entry]!.meme ? [this.#markerPoint(each, entry)!] : [])),
        from,
        to,
        isFeatured,
        isFollowed: entry === follow,
        sprite: this.#marker(looks[entry]!, isFeatured, looks.length)
      }
    })
    const listeners = turn.listeners.map(({ square, love, like }, index): Listener => {
      const pointAt = (place: Point): Point => pointOf(nudged(place, index, 0.4), side)
      return {
        from: pointAt(previous?.listeners[index]?.square ?? square),
        to: pointAt(square),
        love: markers[love ?? -1] ?? null,
        like: like === follow ? (markers[like ?? -1] ?? null) : null,
        sprite: this.#listener(love === null ? GREY : looks[love]!.fill, looks.length)
      }
    })
    const alliances = turn.entries.flatMap(({ ally }, entry) => {
      const [one, other] = [markers[entry], markers[ally ?? -1]]
      return one && other && one.entry < other.entry ? [[one, other] as const] : []
    })
    const placed = markers.filter(marker => marker !== null)
    const loans = level === 2 ? alliances.flatMap(pair => this.#loans(turn, pair)) : []
    const covered = [...[...listeners, ...placed].map(({ to }) => to), ...loans.flatMap(cornersOf)]
    return {
      side,
      listeners,
      markers: placed.toSorted((a, b) => featured.indexOf(a.entry) - featured.indexOf(b.entry)),
      alliances,
      loans,
      cards: this.#cards(turn, featured.flatMap(entry => markers[entry] ?? []).toReversed(), covered),
      undecided: this.#listener(GREY, looks.length),
      ticket: this.#cached('ticket', () => ticketSprite(0.9 * squareWidth(side)))
    }
  }

  /** The leaders and the followed entry, the most important last. */
  #featured({ turns, looks, follow }: Moment): number[] {
    const count = looks.length <= MAX_COLOURED ? MAX_COLOURED : this.side < SMALL_MAP ? 3 : 5
    const coloured = orderOf(scoresAfter(turns.at(-1)!)).filter(entry => looks[entry]!.hasColour)
    const leaders = coloured.slice(0, count)
    return [...new Set(follow === null ? leaders : [follow, ...leaders])].toReversed()
  }

  /** An entry without a meme is on no square. If it has an ally, it stands beside the ally's meme. */
  #markerPoint({ entries }: MatchTurn, entry: number): Point | null {
    const { meme, ally } = entries[entry]!
    if (meme !== null) return pointOf(nudged(meme.square, entry, 0.25), this.side)
    const square = entries[ally ?? -1]?.meme?.square
    return square ? pointOf([square[0] + (square[0] < 4 ? 3.5 : -3.5), square[1]], this.side) : null
  }

  #loans({ entries }: MatchTurn, [one, other]: readonly [Marker, Marker]): Scene['loans'] {
    const bend = bendOf(one.to, other.to)
    const fontSize = Math.max(10, Math.round(0.7 * squareWidth(this.side)))
    const loanTo = (receiver: Marker, lender: Marker): Scene['loans'] => {
      if (!receiver.isFeatured) return []
      const sprite = loanSprite(matchText.tickets(entries[receiver.entry]!.lent ?? 0), lender.look.fill, fontSize)
      return [{ centre: placeLoan(receiver.to, bend, lender.to, this.side, receiver.isFollowed), sprite }]
    }
    return [...loanTo(one, other), ...loanTo(other, one)]
  }

  #cards(turn: MatchTurn, markers: readonly Marker[], covered: readonly Point[]): Scene['cards'] {
    const cards = markers.flatMap(marker => {
      const { entry, look, isFollowed } = marker
      const { meme } = turn.entries[entry]!
      if (meme === null) return []
      const { fromListeners, fromAlly } = supportOf(turn, entry)
      const content = { ...look, meme, tickets: matchText.tickets(fromListeners + fromAlly) }
      const pictureSide = Math.max(38, this.side / 9.5) * (isFollowed ? 1.25 : 1)
      return [{ marker, sprite: cardSprite(content, Math.round(pictureSide)) }]
    })
    const requests = cards.map(({ marker, sprite: { width, height } }) => ({ marker: marker.to, width, height }))
    const centres = placeCards(requests, covered, this.side)
    return cards.map((card, index) => ({ ...card, centre: centres[index]! }))
  }

  #marker(look: EntryLook, isFeatured: boolean, entries: number): Sprite {
    const squares = isFeatured ? 2 : entries > 50 ? 1.1 : 1.4
    const size = Math.max(isFeatured ? 24 : 13, squares * squareWidth(this.side))
    return this.#cached(`${look.outline.name} ${look.fill} ${size}`, () => markerSprite(look, size))
  }

  #listener(fill: string, entries: number): Sprite {
    const isCrowded = entries > MAX_COLOURED
    const size = Math.max(isCrowded ? 9 : 12, (isCrowded ? 0.8 : 1.05) * squareWidth(this.side))
    return this.#cached(`${fill} ${size}`, () => listenerSprite(fill, size))
  }

  #cached(key: string, paint: () => Sprite): Sprite {
    if (!this.#sprites.has(key)) this.#sprites.set(key, paint())
    return this.#sprites.get(key)!
  }
}
