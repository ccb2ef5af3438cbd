import { expect, it } from 'vitest'
import { pauseDetail } from './pauseDetail.ts'

const NAMES = ['Ada', 'Ben', 'Cem', 'Dan']
/** A committee of the server and four students, who are asleep unless `changes` says otherwise. */
const boardWith = (changes = {}) => ({
  needed: 4,
  otherVotes: 1,
  pupils: NAMES.map(name => ({ name, state: 'asleep', votes: true, part: null, ...changes[name] }))
})
const HERE = { state: 'here' }

it('says whose phones to unlock, and how many of them are enough', () => {
  expect(pauseDetail({ missing: NAMES, votesToResume: 2 }, boardWith())).toMatch(
    /^Unlock the phones of Ada, Ben, Cem and Dan\b.* Any one of them is enough\.$/
  )
  expect(pauseDetail({ missing: NAMES }, boardWith({ Ada: HERE }))).toMatch(/of Ben, Cem and Dan\b.* Any 2 of them/)
})

it('counts the lightest validators, so that any of them are enough', () => {
  const board = { ...boardWith({ Ada: { weight: 5 } }), needed: 7 }
  expect(pauseDetail({ missing: NAMES }, board)).not.toContain('Any')
})

it('keeps its words while the nodes of students who are here drop in and out', () => {
  const board = boardWith({ Ada: HERE, Ben: HERE, Cem: HERE, Dan: HERE })
  const texts = [[], ['Ada'], ['Ben', 'Cem']].map(missing => pauseDetail({ missing }, board))
  expect([...new Set(texts)]).toEqual([expect.stringMatching(/^Enough validators are here/)])
})

it('does not ask to unlock a device that is cut off or cannot connect', () => {
  const board = boardWith({ Ada: { ...HERE, part: 'out' }, Ben: { blocked: 'refused' } })
  expect(pauseDetail({ missing: NAMES }, board)).toMatch(/of Cem and Dan\b.* Ada and Ben are missing\./)
})

it('names nobody while names are hidden', () => {
  expect(pauseDetail({ missing: NAMES }, boardWith(), true)).toMatch(/^4 validators are asleep/)
  const afterReturn = { missing: ['Ada', 'Ben'], returned: ['Ada'] }
  expect(pauseDetail(afterReturn, boardWith())).toMatch(/^Ada is back .* Ben is missing\. The teacher can/)
  expect(pauseDetail(afterReturn, boardWith(), true)).toMatch(/^1 student is back .* 1 validator is missing/)
})

it.each([
  ['recovering', /^The server is replacing/],
  ['anchor', /^Finality waits/],
  ['restored', /^The server’s data may be a backup/]
])('asks for no phones if the cause is %s', (cause, sentence) => {
  expect(pauseDetail({ missing: NAMES, cause }, boardWith())).toMatch(sentence)
})

it('points a phone in a hall to the projector, because its board lacks the others', () => {
  expect(pauseDetail({ missing: NAMES }, { needed: 4, pupils: [], excerpt: {} })).toMatch(/^The projector says/)
})
