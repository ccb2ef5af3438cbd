import { describe, expect, it } from 'vitest'
import { isQuorum } from '#core/state/worldState'
import { acceptanceOf } from './proposalAcceptance.ts'
import type { ProposalFacts } from './proposalAcceptance.ts'

const facts: ProposalFacts = {
  finalHash: null,
  hash: 'a',
  notarised: false,
  invalid: false,
  seenAt: 1000,
  now: 1000,
  deadlineMs: 30_000
}
const acceptanceWith = (change: Partial<ProposalFacts>) => acceptanceOf({ ...facts, ...change })

describe('proposal acceptance', () => {
  it('reports a proposal as pending, accepted or rejected', () => {
    expect(acceptanceWith({})).toBe('pending')
    expect(acceptanceWith({ notarised: true })).toBe('accepted')
    expect(acceptanceWith({ finalHash: 'a' })).toBe('accepted')
    expect(acceptanceWith({ finalHash: 'b' })).toBe('rejected')
    expect(acceptanceWith({ invalid: true })).toBe('rejected')
  })

  it('reports a proposal as timed out exactly at its deadline, measured by the node’s clock', () => {
    expect(acceptanceWith({ now: 30_999 })).toBe('pending')
    expect(acceptanceWith({ now: 31_000 })).toBe('timeout')
    expect(acceptanceWith({ now: 11_000, deadlineMs: 10_000 })).toBe('timeout')
  })

  it('reports the actual decision instead of a timeout when the decision arrives after the deadline', () => {
    const late = { now: 1_000_000 }
    expect(acceptanceWith(late)).toBe('timeout')
    expect(acceptanceWith({ ...late, notarised: true })).toBe('accepted')
    expect(acceptanceWith({ ...late, finalHash: 'b' })).toBe('rejected')
  })

  it('reports a notarised block as rejected when a competing block at its height becomes final', () => {
    expect(acceptanceWith({ notarised: true, finalHash: 'b' })).toBe('rejected')
  })

  it.each([
    [3, 4, 'accepted'],
    [2, 3, 'pending'],
    [3, 3, 'accepted'],
    [4, 6, 'pending'],
    [5, 6, 'accepted'],
    [6, 9, 'pending'],
    [7, 9, 'accepted'],
    [1, 1, 'accepted']
  ])(
    'requires more than two thirds of the voting weight to accept a proposal (%i of %i votes: %s)',
    (votes, total, expected) => {
      expect(acceptanceWith({ notarised: isQuorum(votes, total) })).toBe(expected)
    }
  )
})
