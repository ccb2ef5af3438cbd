import { expect, it } from 'vitest'
import { restoreShownBy } from './restoreEvidence.ts'

const ORIGINAL = { restore: null, isOriginal: true, branch: 0 }
const COPY = { restore: null, isOriginal: false, branch: 0 }
const stoppedAt = (votes: number, branch = 0) => ({ votes, isExact: true, branch })
const killedAfter = (votes: number, branch = 0) => ({ votes, isExact: false, branch })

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
  ['a second start after an import', { ...COPY, restore: 'imported' }, stoppedAt(50), 'imported'],
  ['a folder that is ahead of the one that replaced it', ORIGINAL, stoppedAt(20, 7), 'abandoned'],
  ['a folder with the count of the one that replaced it', COPY, stoppedAt(50, 7), 'abandoned'],
  ['a folder of release 0.9.0 that was replaced', null, stoppedAt(20, 7), 'abandoned'],
  ['a forced restart with another state folder', { ...ORIGINAL, branch: 7 }, stoppedAt(90), null],
  ['a copy of a branch that this machine has not seen', { ...COPY, branch: 7 }, stoppedAt(50), 'copied']
] as const)('judges %s', (_, mark, outside, restore) => {
  expect(restoreShownBy({ votes: 50, mark, outside })).toBe(restore)
})
