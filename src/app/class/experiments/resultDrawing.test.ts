import { expect, it } from 'vitest'
import { wordsOf } from '#app/ui/drawing/marks'
import { resultDrawing } from './resultDrawing.ts'

const MAYA = { name: 'Maya', face: 1 }
const OUTCOME = {
  verdict: { state: 'conclusive' },
  voters: 4,
  needed: 3,
  cast: { affected: [MAYA], others: [0, 2, 3] }
}

it.each([
  [{ name: 'out' }, /^3 votes, 3 needed,quorum,cut off,Maya$/],
  [{ name: 'third', cast: { affected: [MAYA, MAYA], others: [0, 2] } }, /^2 votes, 3 needed,no quorum/],
  [{ name: 'slow' }, /Maya,slow,.*timeout,too late/],
  [
    { name: 'lie', equivocation: { height: 7, hashes: ['aaaaaaaa', 'bbbbbbbb'] } },
    /Maya.*Block 7,A,#aaaaaa,.*Block 7,B,#bbbbbb,/
  ]
])('draws its own subject, and hides the names on request (%#)', (change, words) => {
  expect(wordsOf(resultDrawing({ ...OUTCOME, ...change }, false)).join()).toMatch(words)
  expect(wordsOf(resultDrawing({ ...OUTCOME, ...change }, true)).join()).not.toContain('Maya')
})

it.each([
  ['it is inconclusive', { verdict: { state: 'inconclusive' } }],
  ['an older version saved it', { cast: undefined }],
  ['votes have weights', { voters: 900 }]
])('draws nothing if %s', (_, change) => {
  expect(resultDrawing({ ...OUTCOME, name: 'out', ...change }, false)).toBeNull()
})
