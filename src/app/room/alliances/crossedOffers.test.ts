import { expect, it } from 'vitest'
import type { AllianceTermsView, AllianceView } from '#shared/social/alliances'
import { answersToCrossedOffers, CROSSING_WAIT_BLOCKS, withoutCrossedOffers } from './crossedOffers.svelte.ts'
import { DEFAULT_ALLIANCE_TERMS } from './offers.ts'

const OFFERED_AT = 10
const DUE_AT = OFFERED_AT + CROSSING_WAIT_BLOCKS
type Changes = Partial<Omit<AllianceView, 'terms'>> & { terms?: Partial<AllianceTermsView> }

/** Returns what one agent sees and sends, after Ann and then Ben have made an offer to the other. */
function pageOf(viewer: string, ofAnn: Changes = {}, ofBen: Changes = {}, height = DUE_AT) {
  const offerBy = (proposer: string, changes: Changes) =>
    ({
      id: proposer,
      proposer,
      status: 'offered',
      members: [{ publicKey: 'ann' }, { publicKey: 'ben' }],
      offeredAt: OFFERED_AT,
      formedAt: changes.status === 'active' ? OFFERED_AT + 1 : 0,
      mine: true,
      signedByMe: proposer === viewer || changes.status === 'active',
      ...changes,
      terms: { ...DEFAULT_ALLIANCE_TERMS, ...changes.terms }
    }) as AllianceView
  const alliances = [offerBy('ben', ofBen), offerBy('ann', ofAnn)]
  return {
    sees: withoutCrossedOffers(alliances).map(({ id }) => id),
    sends: answersToCrossedOffers(alliances, height).map(({ kind, alliance }) => `${kind} ${alliance}`)
  }
}

it('shows each agent one offer, and accepts the earlier one once a program would have answered', () => {
  expect(pageOf('ben', {}, {}, DUE_AT - 1)).toEqual({ sees: ['ben'], sends: [] })
  expect(pageOf('ben')).toEqual({ sees: ['ben'], sends: ['accept-alliance ann'] })
  expect(pageOf('ann')).toEqual({ sees: ['ann'], sends: [] })
})

it('declines the spare offer, whichever of the two has become the alliance', () => {
  const active = { status: 'active' } as const
  expect(pageOf('ann', active)).toEqual({ sees: ['ann'], sends: ['decline-alliance ben'] })
  expect(pageOf('ben', active)).toEqual({ sees: ['ann'], sends: [] })
  expect(pageOf('ben', {}, active)).toEqual({ sees: ['ben'], sends: ['decline-alliance ann'] })
  expect(pageOf('ann', {}, active)).toEqual({ sees: ['ben'], sends: [] })
})

it.each([{ breakPenalty: 50 }, { rewardShare: 100 }, { exclusive: true }])('keeps the offer without %o', terms => {
  expect(pageOf('ann', { terms }).sends).toEqual(['accept-alliance ben'])
  expect(pageOf('ben', { terms }).sends).toEqual([])
})

it('leaves the answer to the user if each offer demands something that the other does not', () => {
  const offers = [{ terms: { rewardShare: 100 } }, { terms: { breakPenalty: 50 } }] as const
  for (const viewer of ['ann', 'ben']) expect(pageOf(viewer, ...offers)).toEqual({ sees: ['ann'], sends: [] })
})

it('leaves alone a later offer to an ally, and an offer whose counterpart was withdrawn', () => {
  const untouched = { sees: ['ben', 'ann'], sends: [] }
  expect(pageOf('ann', { status: 'active' }, { offeredAt: 50 }, 60)).toEqual(untouched)
  expect(pageOf('ben', {}, { status: 'lapsed' })).toEqual(untouched)
})
