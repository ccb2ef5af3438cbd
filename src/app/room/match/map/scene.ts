/** Lays out one turn of a match in pixels: where everything comes from, and where it ends. */
import type { MatchTurn } from '#shared/match/match'
import { matchText } from '#app/i18n/agent/match'
import type { Avatar } from '#app/session/avatars/avatars'
import { GREY } from '#app/ui/drawing/things'
import { orderOf, scoresAfter, supportOf } from '../turnFacts.ts'
import { nudged, pointOf, squareWidth } from './geometry.ts'
import type { Point } from '#app/ui/drawing/marks'
import { placeCards } from './placeCards.ts'
import { cardSprite, listenerSprite, markerSprite, ticketSprite } from './sprites.ts'
import type { Sprite } from './sprites.ts'

export interface Mover {
  readonly from: Point
  readonly to: Point
  readonly sprite: Sprite
}

export interface Marker extends Mover {
  readonly entry: number
  readonly avatar: Avatar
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
  /** A listener that has not chosen yet. */
  readonly undecided: Sprite
  readonly ticket: Sprite
}

/** In a field of up to this size, every meme shows its picture. */
const SMALL_FIELD = 8
/** A map that is narrower than this, in pixels, has room for fewer pictures. */
const SMALL_MAP = 420

/** Holds the sprites of one match at one size. */
export class SceneBuilder {
  readonly names: readonly string[]
  readonly avatars: readonly Avatar[]
  readonly side: number
  readonly #sprites = new Map<string, Sprite>()
  readonly #isCrowded: boolean

  constructor(names: readonly string[], avatars: readonly Avatar[], side: number) {
    this.names = names
    this.avatars = avatars
    this.side = side
    this.#isCrowded = names.length > SMALL_FIELD
  }

  sceneOf(turn: MatchTurn, previous: MatchTurn | undefined, follow: number | null): Scene {
    const { side } = this
    const featured = this.#featured(turn, follow)
    const markers = turn.entries.map((_, entry): Marker | null => {
      const to = this.#markerPoint(turn, entry)
      if (to === null) return null
      const from = (previous && this.#markerPoint(previous, entry)) ?? to
      const isFeatured = featured.includes(entry)
      return {
        entry,
        avatar: this.avatars[entry]!,
        from,
        to,
        isFeatured,
        isFollowed: entry === follow,
        sprite: this.#marker(entry, isFeatured)
      }
    })
    const listeners = turn.listeners.map(({ square, love, like }, index): Listener => {
      const pointAt = (place: Point): Point => pointOf(nudged(place, index, 0.4), side)
      return {
        from: pointAt(previous?.listeners[index]?.square ?? square),
        to: pointAt(square),
        love: markers[love ?? -1] ?? null,
        like: like === follow ? (markers[like ?? -1] ?? null) : null,
        sprite: this.#listener(love === null ? GREY : this.avatars[love]!.fill)
      }
    })
    const alliances = turn.entries.flatMap(({ ally }, entry) => {
      const [one, other] = [markers[entry], markers[ally ?? -1]]
      return one && other && one.entry < other.entry ? [[one, other] as const] : []
    })
    const placed = markers.filter(marker => marker !== null)
    const covered = [...listeners, ...placed].map(({ to }) => to)
    return {
      side,
      listeners,
      markers: placed.toSorted((a, b) => featured.indexOf(a.entry) - featured.indexOf(b.entry)),
      alliances,
      cards: this.#cards(turn, featured.flatMap(entry => markers[entry] ?? []).toReversed(), covered),
      undecided: this.#listener(GREY),
      ticket: this.#cached('ticket', () => ticketSprite(0.9 * squareWidth(side)))
    }
  }

  /** The leaders and the followed entry, the most important last. */
  #featured(turn: MatchTurn, follow: number | null): number[] {
    const count = !this.#isCrowded ? SMALL_FIELD : this.side < SMALL_MAP ? 3 : 5
    const leaders = orderOf(scoresAfter(turn)).slice(0, count)
    return [...new Set(follow === null ? leaders : [follow, ...leaders])].toReversed()
  }

  /** An entry without a meme is on no square. If it has an ally, it stands beside the ally's meme. */
  #markerPoint({ entries }: MatchTurn, entry: number): Point | null {
    const { meme, ally } = entries[entry]!
    if (meme !== null) return pointOf(nudged(meme.square, entry, 0.25), this.side)
    const square = entries[ally ?? -1]?.meme?.square
    return square ? pointOf([square[0] + (square[0] < 4 ? 3.5 : -3.5), square[1]], this.side) : null
  }

  #cards(turn: MatchTurn, markers: readonly Marker[], covered: readonly Point[]): Scene['cards'] {
    const cards = markers.flatMap(marker => {
      const { entry, isFollowed } = marker
      const { meme } = turn.entries[entry]!
      if (meme === null) return []
      const tickets = matchText.tickets(supportOf(turn, entry).tickets)
      const content = { meme, tickets, name: this.names[entry]!, fill: this.avatars[entry]!.fill }
      const pictureSide = Math.max(38, this.side / 9.5) * (isFollowed ? 1.25 : 1)
      return [{ marker, sprite: cardSprite(content, Math.round(pictureSide)) }]
    })
    const requests = cards.map(({ marker, sprite: { width, height } }) => ({ marker: marker.to, width, height }))
    const centres = placeCards(requests, covered, this.side)
    return cards.map((card, index) => ({ ...card, centre: centres[index]! }))
  }

  #marker(entry: number, isFeatured: boolean): Sprite {
    const squares = isFeatured ? 2 : this.names.length > 50 ? 1.1 : 1.4
    const size = Math.max(isFeatured ? 24 : 13, squares * squareWidth(this.side))
    return this.#cached(`${entry} ${isFeatured}`, () => markerSprite(this.avatars[entry]!, size))
  }

  #listener(fill: string): Sprite {
    const size = Math.max(this.#isCrowded ? 9 : 12, (this.#isCrowded ? 0.8 : 1.05) * squareWidth(this.side))
    return this.#cached(fill, () => listenerSprite(fill, size))
  }

  #cached(key: string, paint: () => Sprite): Sprite {
    if (!this.#sprites.has(key)) this.#sprites.set(key, paint())
    return this.#sprites.get(key)!
  }
}
