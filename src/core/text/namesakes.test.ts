import { expect, it } from 'vitest'
import { namesakeTags } from './namesakes'

const tagsOf = (names: Record<string, string>) => Object.fromEntries(namesakeTags(new Map(Object.entries(names))))

it('tags only the agents whose names look alike', () => {
  expect(tagsOf({ aa1111: 'Anna', bb2222: 'ANNA', cc3333: 'Ben' })).toEqual({ aa1111: 'aa11', bb2222: 'bb22' })
})

it('shows more digits of keys that were chosen to start alike', () => {
  expect(tagsOf({ abcde100: 'Anna', ff000000: 'Anna', abcde200: 'Anna' })).toEqual({
    abcde100: 'abcde1',
    abcde200: 'abcde2',
    ff000000: 'ff00'
  })
})
