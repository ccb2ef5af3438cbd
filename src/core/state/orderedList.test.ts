import { expect, it } from 'vitest'
import { KeyIndex } from './orderedList.ts'

it('keeps its other keys when a block that overwrites a record is executed twice', () => {
  const [low, middle, high] = [1, 2, 3].map(byte => Uint8Array.of(byte))
  const index = new KeyIndex()
  for (const [position, key] of [low, middle].entries()) index.note(key, position)
  expect([...index.below(high, Infinity)]).toEqual([middle, low])
  index.forget(low, 0)
  index.forget(low, 0)
  expect([...index.below(high, Infinity)]).toEqual([middle])
})

it('skips the cached keys of a longer list, such as a crowd on an abandoned branch', () => {
  const index = new KeyIndex()
  for (let position = 0; position < 200; position++) index.note(Uint8Array.of(position), position)
  expect([...index.below(Uint8Array.of(255), 2)]).toEqual([Uint8Array.of(1), Uint8Array.of(0)])
})
