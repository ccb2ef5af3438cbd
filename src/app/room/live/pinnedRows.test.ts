import { expect, it } from 'vitest'
import { MAX_ENDED_ROWS, pinnedRows, type PinnedRow } from './pinnedRows.ts'

/** Returns a function that takes the open offers, newest first, and lists the rows. Ended ones are in brackets. */
function list() {
  let rows: PinnedRow[] = []
  return (height: number, ids: string[], poll: object | null = null) => {
    rows = pinnedRows(rows, { offers: ids.map(id => ({ id })), poll, height })
    return rows.map(({ key, endedAt }) => (endedAt === null ? key : `(${key})`))
  }
}

it('puts a second offer below the first, and a poll between them if it came between them', () => {
  const at = list()
  const poll = { until: 50 }
  expect(at(1, ['a'])).toEqual(['a'])
  expect(at(2, ['a'], poll)).toEqual(['a', 'poll 50'])
  expect(at(3, ['b', 'a'], poll)).toEqual(['a', 'poll 50', 'b'])
  expect(at(50, ['b', 'a'], poll)).toEqual(['a', '(poll 50)', 'b'])
})

it('keeps the place of an ended offer until no later one is open', () => {
  const at = list()
  at(1, ['b', 'a'])
  expect(at(2, ['b'])).toEqual(['(a)', 'b'])
  expect(at(90, ['b'])).toEqual(['(a)', 'b'])
  expect(at(91, [])).toEqual(['(a)', '(b)'])
  expect(at(99, [])).toEqual([])
})

it('does not give a new offer the place of one that has just ended', () => {
  const at = list()
  at(1, ['a'])
  expect(at(2, ['b'])).toEqual(['(a)', 'b'])
})

it('limits the ended rows while offers keep coming', () => {
  const at = list()
  for (let height = 1; height < 40; height++) at(height, [`${height}`])
  expect(at(40, ['last'])).toHaveLength(MAX_ENDED_ROWS + 1)
})
