import { IDBFactory } from 'fake-indexeddb'
import { afterEach, expect, it, vi } from 'vitest'
import { probeStorage } from './probeDevice.ts'

afterEach(() => void vi.unstubAllGlobals())

it.each([
  ['on plain http', {}, null],
  ['in Safari 16, which cannot estimate', { storage: {} }, null],
  ['with an estimate', { storage: { estimate: async () => ({ quota: 100, usage: 30 }) } }, 70]
])('finds that storage works %s', async (_, navigator, freeBytes) => {
  vi.stubGlobal('indexedDB', new IDBFactory())
  vi.stubGlobal('navigator', navigator)
  expect(await probeStorage()).toEqual({ outcome: 'works', freeBytes })
})
