import { expect, it } from 'vitest'
import { clearReturns } from './clearReturns.ts'

it('selects only the requests for one absent student whose place nobody else wants', () => {
  const students = ['ada', 'ben', 'anna', 'anna 2', 'eve'].map(publicKey => ({
    publicKey,
    student: { state: publicKey === 'ben' ? 'here' : 'asleep' }
  }))
  const wanted = [['ada'], ['ben'], ['anna', 'anna 2'], ['eve'], ['eve'], []]
  const requests = wanted.map((places, i) => ({ publicKey: `new ${i}`, places }))
  expect(clearReturns(requests, students)).toEqual([{ who: 'new 0', into: 'ada' }])
})

it('selects a request for a student who has not been in this lesson', () => {
  const requests = [{ publicKey: 'new', places: ['ada'] }]
  expect(clearReturns(requests, [{ publicKey: 'ada', student: null }])).toEqual([{ who: 'new', into: 'ada' }])
})
