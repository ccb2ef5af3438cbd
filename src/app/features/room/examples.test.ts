import { expect, it } from 'vitest'
import { CHANNEL_RULES } from '../../../core/state/version'
import { examplesFor } from './examples'

it('offers the examples only in a room that has channels', () => {
  expect(examplesFor(CHANNEL_RULES - 1)).toEqual([])
  expect(examplesFor(CHANNEL_RULES).map(([example]) => example)).toEqual(['pixels', 'auction'])
})
