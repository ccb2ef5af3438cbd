import { expect, it } from 'vitest'
import { dataUseSentence } from './dataUseSentence.ts'

const full = { bytes: 600_000, ms: 30_000 }
const light = { bytes: 100_000, ms: 120_000 }

it('gives a light node’s saving in one unit', () => {
  expect(dataUseSentence('light', { full, light })).toBe(
    'This light node receives 50 kB a minute. As a full node it received 1,200 kB, so it saves 1,150 kB a minute.'
  )
})

it('claims no saving that it has not measured', () => {
  expect(dataUseSentence('light', { light })).not.toContain('saves')
  expect(dataUseSentence('light', { full: light, light: full })).not.toContain('saves')
  expect(dataUseSentence('light', { full })).toContain('Measuring')
})
