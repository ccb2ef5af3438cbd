import { expect, it } from 'vitest'
import { Namesakes } from './namesakes.ts'

function tagsOf(names: Record<string, string>, namesakes = new Namesakes()) {
  const agents = Object.entries(names)
  for (const [key, name] of agents) namesakes.add(key, name)
  return Object.fromEntries(agents.map(([key, name]) => [key, namesakes.tagOf(key, name)]))
}

it('tags only the agents whose names look alike', () => {
  expect(tagsOf({ aa1111: 'Anna', bb2222: 'ANNA', cc3333: 'Ben' })).toEqual({ aa1111: 'aa11', bb2222: 'bb22' })
})

it('drops the tag when the namesake is removed', () => {
  const namesakes = new Namesakes()
  tagsOf({ aa1111: 'Anna', bb2222: 'ANNA' }, namesakes)
  namesakes.remove('bb2222', 'ANNA')
  expect(namesakes.tagOf('aa1111', 'Anna')).toBeUndefined()
})

it('shows more digits of keys that were chosen to start alike', () => {
  expect(tagsOf({ abcde100: 'Anna', ff000000: 'Anna', abcde200: 'Anna' })).toEqual({
    abcde100: 'abcde1',
    abcde200: 'abcde2',
    ff000000: 'ff00'
  })
})
