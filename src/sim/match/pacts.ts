/** A match's rules for alliances: an entry has one ally at most, and an offer stands for one turn. */
import type { SocialDecision } from '#agent/script/decision'
import type { MatchLevel } from '#agent/script/tasteMap'

/** An alliance or an open offer, between two seats. */
export interface Pact {
  readonly id: string
  readonly from: number
  readonly to: number
  readonly isActive: boolean
}

/** What one seat asks for in a turn. `offer` is a seat. */
export interface Wish {
  readonly answers: SocialDecision['answers']
  readonly offer: number | null
}

export const involves = ({ from, to }: Pact, seat: number): boolean => from === seat || to === seat
export const partnerIn = ({ from, to }: Pact, seat: number): number => (from === seat ? to : from)

/** Returns an id of a hash's length, as a script expects of an alliance or a meme. A seat makes one of each in a turn. */
export const idOf = (turn: number, seat: number): string =>
  [turn, seat].map(number => number.toString(16).padStart(32, '0')).join('')

export class Pacts {
  /** In the order of the seats that offered them. */
  all: readonly Pact[] = []
  /** For each seat, the seat of its ally. */
  allies: readonly (number | null)[]
  /** For each seat, those with which it cannot ally again. */
  readonly former: readonly number[][]
  /** On level 2, an allied entry may court others, and an alliance that has ended cannot form again. */
  readonly #allowsCourting: boolean

  constructor(entries: number, level: MatchLevel) {
    this.allies = Array.from({ length: entries }, () => null)
    this.former = this.allies.map(() => [])
    this.#allowsCourting = level === 2
  }

  /**
   * Ends alliances first, so that an entry can change allies in one turn. Offering to a suitor accepts its offer.
   * @param order the seats in the order in which their acceptances count
   */
  negotiate(wishes: readonly Wish[], order: readonly number[], turn: number): void {
    const says = (seat: number, { id }: Pact, accept: boolean): boolean =>
      wishes[seat]!.answers.some(answer => answer.alliance === id && answer.accept === accept)
    const standing = this.all.filter(pact => !says(pact.from, pact, false) && !says(pact.to, pact, false))
    let active = standing.filter(({ isActive }) => isActive)
    const offered = standing.filter(({ isActive }) => !isActive)

    const taken = new Set(this.#allowsCourting ? [] : active.flatMap(({ from, to }) => [from, to]))
    for (const seat of order) {
      const isWanted = (pact: Pact): boolean => says(seat, pact, true) || wishes[seat]!.offer === pact.from
      const open = taken.has(seat) ? [] : offered.filter(({ to }) => to === seat)
      const accepted = this.#preferred(
        open.filter(pact => isWanted(pact) && !taken.has(pact.from)),
        wishes[seat]!
      )
      if (accepted === undefined) continue
      taken.add(seat).add(accepted.from)
      active = active.filter(pact => !involves(pact, seat) && !involves(pact, accepted.from))
      active.push({ ...accepted, isActive: true })
    }
    this.#setAllies(active)

    const offers = wishes.flatMap(({ offer }, from) =>
      offer !== null && this.#mayOffer(from, offer) ? [{ id: idOf(turn, from), from, to: offer, isActive: false }] : []
    )
    this.all = [...active, ...offers].sort((a, b) => a.from - b.from)
  }

  /** Where the choice matters, an entry gets the first suitor that it has accepted. Otherwise the seats decide. */
  #preferred(offers: readonly Pact[], { answers }: Wish): Pact | undefined {
    const named = this.#allowsCourting
      ? answers.flatMap(({ alliance }) => offers.filter(({ id }) => id === alliance))
      : []
    return named[0] ?? offers[0]
  }

  #setAllies(active: readonly Pact[]): void {
    const allies: (number | null)[] = this.allies.map(() => null)
    for (const { from, to } of active) {
      allies[from] = to
      allies[to] = from
    }
    for (const [seat, before] of this.allies.entries())
      if (this.#allowsCourting && before !== null && before !== allies[seat]) this.former[seat]!.push(before)
    this.allies = allies
  }

  #mayOffer(from: number, to: number): boolean {
    if (from === to) return false
    if (!this.#allowsCourting) return this.allies[from] === null
    return this.allies[from] !== to && !this.former[from]!.includes(to)
  }
}
