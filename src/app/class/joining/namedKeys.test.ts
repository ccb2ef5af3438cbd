import { expect, it } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { isNamedKey, MAX_NAMED_KEYS, rememberNamedKey } from './namedKeys.ts'

it('remembers each tab’s key, and forgets the one that was used longest ago', () => {
  const storage = fakeStorage()
  const keys = Array.from({ length: MAX_NAMED_KEYS }, (_, i) => String(i))
  for (const key of [...keys, '0', 'newest']) rememberNamedKey(storage, key)
  expect([...keys, 'newest', 'unknown'].filter(key => !isNamedKey(storage, key))).toEqual(['1', 'unknown'])
})

it('asks for the name if storage is denied or damaged', () => {
  rememberNamedKey(null, 'aa')
  expect(isNamedKey(null, 'aa')).toBe(false)
  expect(isNamedKey(fakeStorage(new Map([['quorumble.class.named', '"aa"']])), 'aa')).toBe(false)
})
