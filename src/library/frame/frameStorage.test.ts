import { expect, it, vi } from 'vitest'
import { MAX_APP_STORE_LENGTH } from '#shared/apps/apps'
import { frameStorage } from './frameStorage.ts'

it('behaves like a browser’s storage, and saves the changes of one task together', async () => {
  const save = vi.fn()
  const { storage } = frameStorage([['old', '1']], save)
  storage.setItem('__proto__', 2)
  storage.score = 3
  storage.key = 'not the method'
  delete storage.old
  expect([storage.length, storage.key(1), storage.score, storage.getItem('old')]).toEqual([3, 'score', '3', null])
  expect(Object.keys(storage)).toEqual(['__proto__', 'score', 'key'])
  await Promise.resolve()
  expect(save.mock.calls.map(([{ entries }]) => String(entries))).toEqual(['__proto__,2,score,3,key,not the method'])
})

it('refuses what does not fit, and keeps the earlier value', () => {
  const { storage } = frameStorage([['a', '1']], vi.fn())
  const longest = 'x'.repeat(MAX_APP_STORE_LENGTH - '[["a",""]]'.length)
  storage.a = longest
  expect(() => storage.setItem('a', `${longest}x`)).toThrow(/at most 16384 characters.*JSON/)
  expect(storage.a).toBe(longest)
})

it('ignores the page’s contents until they include its latest save', async () => {
  const { storage, take } = frameStorage([], vi.fn())
  storage.own = 1
  await Promise.resolve()
  expect(take({ entries: [['other', '2']], lastSave: 0 })).toEqual([])
  expect(storage.own).toBe('1')
  const entries = Object.entries({ other: '2', own: '1' })
  expect(take({ entries, lastSave: 1 })).toEqual([{ key: 'other', oldValue: null, newValue: '2' }])
})
