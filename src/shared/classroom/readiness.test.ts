import { expect, it } from 'vitest'
import { readinessOf, weightOf } from './readiness.ts'

const FAULTS = ['split', 'out', 'third', 'slow', 'lie']
/** Builds a class of voting students and others, in which the server has one vote. */
const classOf = (voting, ...others) => {
  const pupils = [...Array(voting).fill({ votes: true }), ...others].map((student, i) => ({
    publicKey: `s${i}`,
    state: 'here',
    votes: false,
    ...student
  }))
  return {
    pupils,
    otherVotes: 1,
    voters: pupils.reduce((sum: number, student) => sum + weightOf(student), 1)
  }
}

it.each(FAULTS)('%s needs three voting students, and counts those who are about to vote', name => {
  const soon = { votesSoon: true }
  expect(readinessOf(name, classOf(0))).toEqual({ obstacle: 'too-few-voters', missingVoters: 3 })
  expect(readinessOf(name, classOf(0, soon, soon, {}, {}))).toEqual({ obstacle: 'too-few-voters', missingVoters: 1 })
  expect(readinessOf(name, classOf(0, soon, soon, soon))).toEqual({ obstacle: 'voters-joining', missingVoters: 0 })
  for (const voting of [3, 4, 30]) expect(readinessOf(name, classOf(voting))).toBeNull()
})

it('asks for exactly as many voters as it takes to outweigh those who are asleep', () => {
  const asleep = { votes: true, state: 'asleep' }
  expect(readinessOf('out', classOf(4, asleep, asleep))).toMatchObject({ missingVoters: 3 })
  expect(readinessOf('out', classOf(6, asleep, asleep))).toMatchObject({ missingVoters: 1 })
  expect(readinessOf('out', classOf(7, asleep, asleep))).toBeNull()
})

it.each(FAULTS)('%s asks for no voters to outweigh validators that have left the class', name => {
  const withDeparted = (room, departed) => ({ ...room, voters: room.voters + departed })
  expect(readinessOf(name, withDeparted(classOf(2), 1))).toEqual({ obstacle: 'too-few-voters', missingVoters: 1 })
  expect(readinessOf(name, withDeparted(classOf(2), 3))).toEqual({ obstacle: 'too-few-voters', missingVoters: 1 })
  expect(readinessOf(name, withDeparted(classOf(3), 6))).toEqual({ obstacle: 'voters-joining', missingVoters: 0 })
})

it.each([
  ['out', ['s6'], 'no-vote'],
  ['out', ['s0', 's1', 's2'], 'quorum-lost'],
  ['third', ['s0', 's1', 's6'], 'quorum-kept'],
  ['third', ['s0', 's1', 's2'], undefined],
  ['split', ['s6'], 'empty-half'],
  ['split', ['s0'], undefined]
])('judges the teacher’s choice for %s of %j', (name, chosen, obstacle) => {
  expect(readinessOf(name, classOf(6, {}), chosen)?.obstacle).toBe(obstacle)
})

it('counts the vote of a server that joins a half, and warns of an anchor that does not', () => {
  const asleep = { votes: true, state: 'asleep' }
  expect(readinessOf('split', classOf(4, asleep))).toMatchObject({ obstacle: 'too-few-voters' })
  expect(readinessOf('split', { ...classOf(4, asleep), serverVotes: 1 })).toBeNull()
  expect(readinessOf('split', { ...classOf(6), serverVotes: 1 }, ['s0'])).toBeNull()
  expect(readinessOf('split', { ...classOf(6), anchor: 'seated' }, ['s0'])).toMatchObject({ obstacle: 'needs-anchor' })
})

it('counts votes by weight', () => {
  const room = classOf(3, { votes: true, weight: 10 })
  expect(readinessOf('out', room, ['s3'])).toMatchObject({ obstacle: 'quorum-lost' })
  expect(readinessOf('third', room, ['s3'])).toBeNull()
})

it('blocks every experiment in a paused room, and a slow node under rules without turns', () => {
  for (const name of [...FAULTS, 'pause'])
    expect(readinessOf(name, { ...classOf(6), paused: { missing: [] } })).toMatchObject({ obstacle: 'paused' })
  expect(readinessOf('slow', { ...classOf(6), hasTurns: false })).toMatchObject({ obstacle: 'no-turns' })
})
