import { expect, it } from 'vitest'
import { isSameApplication } from './sameApplication.ts'

it.each([
  ['an edit under another name', ['a.html', '<title>Bids</title>'], ['a (1).html', '<title> Bids </title><p>'], true],
  ['an edit of the title', ['a.html', '<title>Bids</title>'], ['a.html', '<title>Auction</title>'], true],
  ['an edit of a file without a title', ['a.html', '<p>'], ['a.html', '<p>More'], true],
  ['another title and name', ['a.html', '<title>Bids</title>'], ['b.html', '<title>Chess</title>'], false],
  ['two files without a title', ['a.html', '<p>'], ['b.html', '<p>'], false],
  ['two files with an empty title', ['a.html', '<title></title>'], ['b.html', '<title> </title>'], false]
])('recognises %s', (_, first, second, isSame) => {
  const [a, b] = [first, second].map(([fileName, html]) => ({ fileName, html }))
  expect(isSameApplication(a, b)).toBe(isSame)
})
