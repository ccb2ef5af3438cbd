/** A match's rule for alliances: an entry has one ally at most, and an offer stands for one turn. */
import type { SocialDecision } from '#agent/script/decision'
import { cachedHex } from '#core/encoding/bytes'
import { ALLIANCE_ACTIVE } from '#core/schema'
import type { WorldState } from '#core/state/worldState'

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

export type PactStep =
  | { readonly seat: number; readonly alliance: string; readonly accept: boolean }
  | { readonly seat: number; readonly offer: number }

export function pactsIn(state: WorldState, entries: number): Pact[] {
  return state.agentsFrom(0, entries).flatMap(({ alliances }, seat) =>
    alliances.flatMap(id => {
      const { status, offer } = state.alliance(id)!
      const from = state.positionOf(offer.proposer)!
      const to = offer.members.map(member => state.positionOf(member)!).find(member => member !== from)!
      return from === seat ? [{ id: cachedHex(id), from, to, isActive: status === ALLIANCE_ACTIVE }] : []
    })
  )
}

export const involves = ({ from, to }: Pact, seat: number): boolean => from === seat || to === seat
export const partnerIn = ({ from, to }: Pact, seat: number): number => (from === seat ? to : from)

export function allyOf(pacts: readonly Pact[], seat: number): number | null {
  const pact = pacts.find(each => each.isActive && involves(each, seat))
  return pact === undefined ? null : partnerIn(pact, seat)
}

/**
 * Ends alliances first, so that an entry can change allies in one turn. Offering to a suitor accepts its offer.
 * @param order the seats in the order in which their acceptances count
 */
export function negotiate(pacts: readonly Pact[], wishes: readonly Wish[], order: readonly number[]): PactStep[] {
  const steps: PactStep[] = []
  const says = (seat: number, { id }: Pact, accept: boolean): boolean =>
    wishes[seat]!.answers.some(answer => answer.alliance === id && answer.accept === accept)
  const refuserOf = (pact: Pact): number | undefined => [pact.from, pact.to].find(seat => says(seat, pact, false))

  const allied = new Set<number>()
  for (const pact of pacts.filter(({ isActive }) => isActive)) {
    const seat = refuserOf(pact)
    if (seat === undefined) allied.add(pact.from).add(pact.to)
    else steps.push({ seat, alliance: pact.id, accept: false })
  }

  const open = new Set(pacts.filter(({ isActive }) => !isActive))
  for (const seat of order.filter(each => !allied.has(each))) {
    const accepted = [...open].find(pact => {
      const isWanted = pact.to === seat && (says(seat, pact, true) || wishes[seat]!.offer === pact.from)
      return isWanted && !allied.has(seat) && !allied.has(pact.from) && refuserOf(pact) === undefined
    })
    if (accepted === undefined) continue
    open.delete(accepted)
    allied.add(seat).add(accepted.from)
    steps.push({ seat, alliance: accepted.id, accept: true })
  }
  for (const { from, id } of open) steps.push({ seat: from, alliance: id, accept: false })

  for (const [seat, { offer }] of wishes.entries())
    if (offer !== null && offer !== seat && !allied.has(seat)) steps.push({ seat, offer })
  return steps
}
