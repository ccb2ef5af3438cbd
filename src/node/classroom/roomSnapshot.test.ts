import { expect, it } from 'vitest'
import { votesToResume } from './roomSnapshot'

it.each([
  ['crash-safe', 5, 2],
  ['crash-safe', 32, 11],
  ['proven', 32, 21],
  ['none', 32, 22],
  ['crash-safe', 3e12, 1e12]
] as const)('a paused room with %s recovery and %i votes resumes with %i (R14)', (recovery, total, votes) =>
  expect(votesToResume(recovery, total)).toBe(votes)
)
