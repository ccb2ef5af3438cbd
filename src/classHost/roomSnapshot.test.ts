import { expect, it } from 'vitest'
import { votesToResume } from './roomSnapshot'

it.each([
  ['anchored', 32, 0],
  ['proven', 6, 3],
  ['proven', 32, 21],
  ['none', 32, 22],
  ['proven', 3e12, 2e12 - 1]
] as const)('a paused room with %s recovery and %i votes resumes with %i (R14)', (recovery, total, votes) =>
  expect(votesToResume(recovery, total)).toBe(votes)
)
