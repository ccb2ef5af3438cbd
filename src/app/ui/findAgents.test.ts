import { expect, it } from 'vitest'
import { findAgents } from './findAgents.ts'

const agents = [...Array.from({ length: 1300 }, (_, i) => `Student ${i}`), 'Chloé Zoeller', 'Zoë'].map(name => ({
  name,
  publicKey: `key of ${name}`
}))
function find(query: string, chosen: string[] = []) {
  const { listed, total } = findAgents(agents, query, 3, chosen)
  return [listed.map(({ name }) => name), total]
}

it('lists the first agents until something is typed', () =>
  expect(find(' ')).toEqual([['Student 0', 'Student 1', 'Student 2'], 1302]))

it('finds a name without its case and accents, and prefers its start', () =>
  expect(find('ZOE ')).toEqual([['Zoë', 'Chloé Zoeller'], 2]))

it('keeps a chosen agent listed while the user searches for another', () => {
  expect(find('chloe', ['key of Student 900'])).toEqual([['Chloé Zoeller', 'Student 900'], 1])
  expect(find('nobody')).toEqual([[], 0])
})
