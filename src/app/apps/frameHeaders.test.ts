import { expect, it } from 'vitest'
import { forbiddingHeader } from './frameHeaders.ts'

it.each([
  [{}, null],
  [{ 'x-frame-options': 'SAMEORIGIN' }, null],
  [{ 'x-frame-options': 'SAMEORIGIN, deny' }, 'X-Frame-Options: DENY'],
  [{ 'x-frame-options': 'DENY', 'content-security-policy': "frame-ancestors 'self'" }, null],
  [{ 'content-security-policy': "img-src *, frame-ancestors 'none'; a b" }, expect.stringContaining('frame-ancestors')]
])('names what forbids the frame among %j', (headers, expected) => {
  expect(forbiddingHeader(new Headers(headers))).toEqual(expected)
})
