import { expect, it, vi } from 'vitest'
import { deviceStore } from '#app/features/apps/deviceStore'
import { MAX_APP_STORE_LENGTH } from '#bridge/apps/apps'
import { frameStorage } from './frameStorage'

it('behaves like a browser’s storage, and saves the changes of one task together', async () => {
  const save = vi.fn()
  const storage = frameStorage([['old', '1']], save)
  storage.setItem('__proto__', 2)
  storage.score = 3
  storage.key = 'not the method'
  delete storage.old
  expect([storage.length, storage.key(1), storage.score, storage.getItem('old')]).toEqual([3, 'score', '3', null])
  expect(Object.keys(storage)).toEqual(['__proto__', 'score', 'key'])
  await Promise.resolve()
  expect(save.mock.calls.map(([entries]) => String(entries))).toEqual(['__proto__,2,score,3,key,not the method'])
})

it('refuses what does not fit, and keeps the earlier value', () => {
  const storage = frameStorage([['a', '1']], vi.fn())
  expect(() => storage.setItem('a', 'x'.repeat(MAX_APP_STORE_LENGTH))).toThrow(/at most/)
  expect(storage.a).toBe('1')
})

it('keeps the stores of the latest launches apart, also between rooms', () => {
  const items = new Map()
  const page = { getItem: key => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) }
  for (let launch = 0; launch <= 16; launch++) deviceStore('room', `l${launch}`, page).write([['n', `${launch}`]])
  const read = (room: string, launch: string) => String(deviceStore(room, launch, page).read())
  expect([read('room', 'l0'), read('room', 'l1'), read('room', 'l16'), read('next', 'l1')]).toEqual([
    '',
    'n,1',
    'n,16',
    ''
  ])
  expect(items.size).toBe(1)
})
