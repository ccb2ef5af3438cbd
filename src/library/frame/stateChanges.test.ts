import { expect, it } from 'vitest'
import { stateChanges } from './stateChanges.ts'

it.each([
  ['{"a":[1,2]}', '{"a":[1,2]}', ''],
  ['0', '1', 'state: 0 → 1'],
  ['{"a":[1,2],"b":1}', '{"a":[1,3]}', 'state.a[1]: 2 → 3\nstate.b: 1 → nothing'],
  ['{}', '{"constructor":{"n":1}}', 'state.constructor: nothing → {"n":1}'],
  ['{}', '[]', 'state: {} → []']
])('compares %s with %s', (before, after, changes) => {
  expect(stateChanges(before, after)).toBe(changes)
})

it('lists only the first of many changes', () => {
  expect(stateChanges('[]', JSON.stringify(Array(1000).fill(0)))).toMatch(/state\[7\]: nothing → 0\n…$/)
})
