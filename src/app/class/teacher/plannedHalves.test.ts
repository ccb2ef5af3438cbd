import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { SIDES } from '#shared/classroom/halves'
import { evenHalves, membersOf, votesOf, withNewcomers, withSuccessors } from './plannedHalves.ts'

/** Each student's key is one letter. */
const voters = letters => Array.from(letters, publicKey => ({ publicKey, votes: true }))
const watchers = letters => Array.from(letters, publicKey => ({ publicKey, votes: false }))
const planOf = (left, right) =>
  new Map([...Array.from(left, key => [key, 'left']), ...Array.from(right, key => [key, 'right'])])
const lettersOf = plan => SIDES.map(side => [...plan.keys()].filter(key => plan.get(key) === side).join(''))

it.each([
  ['four join two', planOf('a', 'b'), voters('abcdef'), ['ace', 'bdf']],
  ['one falls asleep', planOf('abc', 'def'), voters('bcdef'), ['bc', 'def']],
  ['two of one half fall asleep', planOf('abc', 'def'), voters('cdef'), ['cf', 'de']],
  ['only one half gains votes', planOf('ab', 'cd'), [...voters('ab'), ...watchers('cd')], ['ad', 'bc']]
])('moves no more students than it must when %s', (_change, plan, students, expected) => {
  expect(lettersOf(evenHalves(plan, students))).toEqual(expected)
})

it('keeps the votes within one student of each other through any changes, and then moves nobody', async () => {
  const weightsOrAbsent = fc.array(fc.constantFrom(null, 0, 1, 1, 1, 5), { maxLength: 320, size: 'max' })
  await fc.assert(
    fc.property(fc.array(weightsOrAbsent, { minLength: 1, maxLength: 4 }), boards => {
      let plan = new Map()
      for (const weights of boards) {
        const students = weights.flatMap((weight, i) => (weight === null ? [] : { publicKey: String(i), weight }))
        plan = evenHalves(plan, students)
        const [left, right] = SIDES.map(side => membersOf(side, plan, students))
        const bigger = votesOf(left) > votesOf(right) ? left : right
        const lightest = Math.min(...bigger.map(({ weight }) => weight).filter(weight => weight > 0))
        expect(left.length + right.length).toBe(students.length)
        expect(Math.abs(votesOf(left) - votesOf(right))).toBeLessThanOrEqual(lightest)
        expect(lettersOf(evenHalves(plan, students))).toEqual(lettersOf(plan))
      }
    })
  )
})

it('adds a newcomer to the smaller of the teacher’s halves, unless the other is a quorum', () => {
  expect(lettersOf(withNewcomers(planOf('abcd', 'ef'), voters('abcdefg'), { needed: 5 }))).toEqual(['abcd', 'efg'])
  expect(lettersOf(withNewcomers(planOf('abcde', 'f'), voters('abcdefg'), { needed: 5 }))).toEqual(['abcdeg', 'f'])
  const anchored = { needed: 5, serverVotes: 1 }
  expect(lettersOf(withNewcomers(planOf('abcd', 'ef'), voters('abcdefg'), anchored))).toEqual(['abcdg', 'ef'])
})

it('passes each half on with its seat', () => {
  const plan = withSuccessors(planOf('ab', 'c'), ['a', 'b', 'c', null], ['x', null, 'a', 'y'])
  expect(['x', 'b', 'a', 'y'].map(key => plan.get(key))).toEqual(['left', 'left', 'right', undefined])
})
