/** A phone is a full member of its room. `manners.suite.ts` plays the same journey in two other manners. */
import { expect, it } from 'vitest'
import { MEMBERS_END, playMembers, useMembersRoom } from './support/memberJourney.ts'

const room = useMembersRoom()

it('shows a laptop and a WebKit phone the same meme, alliance, payment and departure', async () => {
  expect(await playMembers(room, 'plainly')).toEqual(MEMBERS_END)
})
