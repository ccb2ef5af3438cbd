import { expect, it } from 'vitest'
import type { AllianceStatus, AllianceView } from '#shared/social/alliances'
import { candidatesOf, nextAllyRows, alliancesOfOthers } from './allyRows.ts'
import type { AllyRow } from './allyRows.ts'
import { DEFAULT_ALLIANCE_TERMS } from './offers.ts'

const SELF = 'me'

/** @param others one letter for each other member, which serves as its key and its name */
const allianceWith = (others: string, changes: Partial<AllianceView> = {}): AllianceView => ({
  id: `with ${others}`,
  status: 'active',
  purpose: 'blockProduction',
  label: '',
  proposer: SELF,
  members: [SELF, ...others.split('')].map(name => ({ publicKey: name, name, signed: true })),
  terms: DEFAULT_ALLIANCE_TERMS,
  offeredAt: 1,
  formedAt: 2,
  until: 514,
  brokenBy: null,
  mine: true,
  signedByMe: true,
  ...changes
})

const next = (previous: AllyRow[], alliances: AllianceView[], candidates: string, gone = '') =>
  nextAllyRows(
    previous,
    alliances,
    candidates.split('').map(name => ({ publicKey: name, name })),
    SELF,
    key => !gone.includes(key)
  )
const outline = (rows: AllyRow[]) => rows.map(({ key, alliance }) => `${key} ${alliance?.status ?? 'to ask'}`)

it('starts with the offers to answer and the open alliances, and leaves out ended ones and other agents’', () => {
  const alliances = [
    allianceWith('a'),
    allianceWith('b', { status: 'offered', signedByMe: false }),
    allianceWith('c', { status: 'broken' }),
    allianceWith('d', { mine: false })
  ]
  expect(outline(next([], alliances, 'cd'))).toEqual(['b offered', 'a active', 'c to ask', 'd to ask'])
})

it('keeps an agent in its place from the offer to the end of the alliance, however the suggestions change', () => {
  let rows = next([], [], 'abc')
  for (const status of ['offered', 'active', 'broken'] satisfies AllianceStatus[]) {
    rows = next(rows, [allianceWith('b', { status })], status === 'broken' ? 'bca' : 'ca')
    expect(outline(rows)).toEqual(['a to ask', `b ${status}`, 'c to ask'])
  }
  expect(rows[1]!.candidate).toMatchObject({ publicKey: 'b' })
})

it('appends a group and a second alliance with one agent', () => {
  const alliances = [allianceWith('a'), allianceWith('a', { id: 'second' }), allianceWith('ab', { id: 'group' })]
  expect(outline(next(next([], [], 'ab'), alliances, ''))).toEqual([
    'a active',
    'b to ask',
    'second active',
    'group active'
  ])
})

it('suggests another agent only in place of one that has been asked', () => {
  const rows = next(next([], [], 'ab'), [], 'cd')
  expect(outline(rows)).toEqual(['a to ask', 'b to ask'])
  expect(outline(next(rows, [allianceWith('a')], 'cd'))).toEqual(['a active', 'b to ask', 'c to ask'])
})

it('keeps the row of an agent that has gone, and still lists a newcomer', () =>
  expect(outline(next(next([], [], 'ab'), [], 'bc', 'a'))).toEqual(['a to ask', 'b to ask', 'c to ask']))

it('offers everyone who is present, suggestions first, and no suggested agent that has gone', () => {
  const agents = (names: string) => names.split('').map(name => ({ publicKey: name, name }))
  expect(candidatesOf(agents('xc'), agents('abc'))).toEqual(agents('cab'))
})

it.each([
  ['lapsed', 'active'],
  ['active', 'lapsed']
] as const)('lists an agent once when two crossed offers end up %s and %s', (theirs, ours) => {
  const pair = (first: AllianceStatus, second: AllianceStatus) => [
    allianceWith('a', { id: 'theirs', status: first, signedByMe: false }),
    allianceWith('a', { id: 'ours', status: second })
  ]
  const crossed = next(next([], [], 'ab'), pair('offered', 'offered'), 'b')
  expect(outline(next(crossed, pair(theirs, ours), 'b'))).toEqual(['a active', 'b to ask'])
})

it('counts only the active alliances of others, and does not list their lapsed offers', () => {
  const statuses = ['active', 'lapsed', 'offered', 'broken']
  const all = [{ status: 'active', mine: true }, ...statuses.map(status => ({ status, mine: false }))]
  const { ofOthers, active } = alliancesOfOthers(all as never)
  expect(ofOthers.map(({ status }) => status)).toEqual(['active', 'offered', 'broken'])
  expect(active).toBe(1)
})
