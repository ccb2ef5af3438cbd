import { expect, it } from 'vitest'
import { restoreShownBy } from './restoreEvidence'

const ORIGINAL = { restore: null, isOriginal: true }
const COPY = { restore: null, isOriginal: false }
const stoppedAt = (votes: number) => ({ votes, isExact: true })
const killedAfter = (votes: number) => ({ votes, isExact: false })

it.each([
  ['a restart', ORIGINAL, stoppedAt(50), null],
  ['a restart after a power cut', ORIGINAL, killedAfter(44), null],
  ['a recreated container', ORIGINAL, null, null],
  ['a folder of release 0.9.0', null, null, null],
  ['a move to another disk', COPY, stoppedAt(50), null],
  ['a backup on the same machine', COPY, stoppedAt(90), 'rolled-back'],
  ['a snapshot of the data’s disk', ORIGINAL, killedAfter(51), 'rolled-back'],
  ['a backup from release 0.9.0', null, stoppedAt(90), 'rolled-back'],
  ['a backup on another machine', COPY, null, 'copied'],
  ['a backup from just before a crash', COPY, killedAfter(50), 'copied'],
  ['a backup from a run that left no count here', COPY, stoppedAt(20), 'copied'],
  ['a second start after an import', { restore: 'imported', isOriginal: false }, stoppedAt(50), 'imported']
] as const)('judges %s', (_, mark, outside, restore) => {
  expect(restoreShownBy({ votes: 50, mark, outside })).toBe(restore)
})
