import { expect, it } from 'vitest'
import { returnUrl } from './returnUrl.ts'

const SECRETS = { token: 'T', code: 'OLD' }

it.each([
  ['http://new/', undefined, 'returning-as=Ann&proof='],
  ['http://new/', SECRETS, 'returning-as=Ann&proof=T&class=OLD'],
  ['http://new/#/?class=NEW', undefined, 'returning-as=Ann&proof=&class=NEW'],
  ['http://new/#/?class=NEW', SECRETS, 'returning-as=Ann&proof=T&class=NEW']
])('carries to %s, with the secrets %j, only %s', (address, secrets, query) => {
  expect(returnUrl(new URL(address), 'Ann', secrets)).toBe(`http://new/#/?${query}`)
})
