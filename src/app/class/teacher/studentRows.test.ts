import { expect, it } from 'vitest'
import { allRows, mergeTargets, needsSearch, placesIn, selectRows } from './studentRows.ts'

const named = name => ({ name, publicKey: name.toLowerCase() })
const present = (name, place, more = {}) => ({ ...named(name), place, state: 'here', ...more })
const member = (name, isAbsent, formerKeys = 0) => ({ ...named(name), isAbsent, formerKeys })
const namesOf = rows => rows.map(({ name }) => name)

const board = {
  pupils: [present('Zoe', 0), present('Max', 3), present('Robot', 4, { isSimulated: true })],
  removed: [named('Ada')],
  question: null
}
const group = [member('Zoe', false, 2), member('Eve', true), member('Ben', true, 1), member('Max', false)]
const rows = allRows(board, group)

it('lists the present, the absent and the removed students in that order, with their earlier devices', () => {
  expect(
    rows.map(({ formerKeys, isRemoved, name, student }) => [name, student !== null, isRemoved, formerKeys])
  ).toEqual([
    ['Zoe', true, false, 2],
    ['Max', true, false, 0],
    ['Robot', true, false, 0],
    ['Ben', false, false, 1],
    ['Eve', false, false, 0],
    ['Ada', false, true, 0]
  ])
})

it('lists a student once, although the board and the group disagree for a moment', () => {
  expect(namesOf(allRows(board, [member('Zoe', true), member('Ada', true)]))).toEqual(['Zoe', 'Max', 'Robot', 'Ada'])
})

it('offers the places of absent students, but not of removed or simulated ones', () => {
  expect(namesOf(placesIn(rows))).toEqual(['Zoe', 'Max', 'Ben', 'Eve'])
  const targetsOf = name => namesOf(mergeTargets(rows[namesOf(rows).indexOf(name)], rows))
  expect(targetsOf('Zoe')).toEqual(['Ben', 'Eve'])
  expect(targetsOf('Max')).toEqual(['Ben', 'Eve', 'Zoe'])
  expect(targetsOf('Ben')).toEqual(['Eve', 'Max', 'Zoe'])
})

it('sorts and searches a large group before its students have arrived', () => {
  const hall = allRows(
    board,
    Array.from({ length: 300 }, (_, i) => member(`Student ${300 - i}`, true))
  )
  expect([needsSearch(board, rows), needsSearch(board, hall)]).toEqual([false, true])
  expect(namesOf(hall).slice(0, 5)).toEqual(['Ada', 'Max', 'Robot', 'Student 1', 'Student 2'])
  expect(namesOf(selectRows(hall, 'voters', '299'))).toEqual(['Student 299'])
  expect(selectRows(hall, 'absent', '')).toHaveLength(301)
})
