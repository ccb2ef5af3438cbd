import { expect, it } from 'vitest'
import { decisiveText } from './decisiveText.ts'

const names = new Map(['Diva', 'Baron'].map(name => [name, name]))
const textOf = (win: object, block = { height: 35, status: 'final' }) =>
  decisiveText(
    { names, social: { standings: { goals: { wins: [{ height: 35, ...win }] } } } } as never,
    block as never
  ).replace(/[\u2068\u2069]/g, '')

it('names the ally or the meme, and the rival, on the block that they won and on no other', () => {
  const win = { ally: 'Diva', rival: 'Baron' }
  expect(textOf(win)).toMatch(/^You won block #35 because of your ally Diva\. Diva trusts you.* Baron’s block/)
  expect(textOf({ ...win, rival: 'Diva' })).toContain('Otherwise its own block would have won.')
  expect(textOf({ ...win, ally: null })).toContain('because of your meme')
  expect(textOf(win, { height: 36, status: 'final' }) + textOf(win, { height: 35, status: 'stale' })).toBe('')
})
