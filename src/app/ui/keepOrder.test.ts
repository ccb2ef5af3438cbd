import { expect, it } from 'vitest'
import { keepOrder } from './keepOrder.ts'

const agents = (...names: string[]) => names.map(name => ({ publicKey: name.toLowerCase(), name }))

it('sorts the first agents by name, and adds a newcomer at the end', () => {
  const first = keepOrder([], agents('Zoe', 'Ben'), 5)
  expect(first).toEqual(agents('Ben', 'Zoe'))
  expect(keepOrder(first, agents('Ada', 'Zoe', 'Ben'), 5)).toEqual(agents('Ben', 'Zoe', 'Ada'))
})

it('keeps the place of an agent that has left, but only among the first places', () => {
  expect(keepOrder(agents('Ada', 'Ben', 'Cy'), agents('Ben'), 2)).toEqual(agents('Ada', 'Ben'))
})

it('updates an agent in its place', () => {
  expect(keepOrder(agents('Ben', 'Ada'), agents('Ada', 'BEN'), 2)).toEqual(agents('BEN', 'Ada'))
})

it('gives the first places to the agents that come first, not to the first names', () => {
  expect(keepOrder([], agents('Zoe', 'Max', 'Ada'), 2)).toEqual(agents('Max', 'Zoe', 'Ada'))
})
