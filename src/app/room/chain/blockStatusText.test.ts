import { expect, it } from 'vitest'
import { statusText } from './blockStatusText.ts'

it.each([
  ['pending', 'tentative', 'tentative'],
  ['timeout', 'tentative', 'tentative, timed out'],
  ['timeout', 'proposed', 'proposed, timed out'],
  ['timeout', 'stale', 'stale'],
  ['timeout', 'fault', 'fault']
] as const)('labels a block whose acceptance is %s and whose status is %s', (acceptance, status, label) => {
  expect(statusText({ acceptance }, status)).toBe(label)
})
