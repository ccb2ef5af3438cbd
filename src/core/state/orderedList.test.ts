import { expect, it } from 'vitest'
import { KeyIndex } from './orderedList'

it('keeps its other keys when a block that overwrites a record is executed twice', () => {
  const [low, middle, high] = [1, 2, 3].map(byte => Uint8Array.of(byte))
  const index = new KeyIndex()
  for (const [position, key] of [low, middle].entries()) index.note(key, position)
  expect([...index.below(high)]).toEqual([middle, low])
  index.forget(low, 0)
  index.forget(low, 0)
  expect([...index.below(high)]).toEqual([middle])
})
