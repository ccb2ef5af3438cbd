import { expect, it } from 'vitest'
import { FIRST_VERSION } from '#core/state/version'
import { examplesFor } from './examples.ts'

it('offers the examples only in a room that has channels', () => {
  expect(examplesFor(FIRST_VERSION.channels - 1)).toEqual([])
  expect(examplesFor(FIRST_VERSION.channels).map(([example]) => example)).toEqual(['pixels', 'auction', 'dice'])
})
