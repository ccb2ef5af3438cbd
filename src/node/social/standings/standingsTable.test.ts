import { expect, it } from 'vitest'
import type { InfluenceParts } from '#core/state/trust'
import { leadersOf, standingRows } from './standingsTable.ts'

it('lists the leaders of a hall, and the own agent with its rank among all members', () => {
  const all = new Map(Array.from({ length: 300 }, (_, i) => [`key ${i}`, { influence: i } as InfluenceParts]))
  const entry = { height: 1, proposer: '', earned: new Map(), changes: [], isMissedTurn: false }
  const rows = standingRows([{ ...entry, ...leadersOf(all, 'key 100') }], [1])
  expect(rows).toHaveLength(64)
  expect([rows[0], rows.at(-1)]).toMatchObject([
    { publicKey: 'key 299', rank: 1 },
    { publicKey: 'key 100', rank: 200 }
  ])
})
