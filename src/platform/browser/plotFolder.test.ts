import 'fake-indexeddb/auto'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { ALIGNED_BYTES } from '#node/plots/plotStorage'
import { hasPlots, openPlotFolder, removePlots } from './plotFolder.ts'

const owner = new Uint8Array(32).fill(7)
const rejectWith = (name: string) => () => Promise.reject(new DOMException('the browser’s message', name))

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

describe('plots in a browser', () => {
  it.each([
    ['an insecure origin', undefined],
    ['a private window of Firefox', { getDirectory: rejectWith('SecurityError') }],
    ['a private window of Safari', { getDirectory: rejectWith('UnknownError') }]
  ])('fall back to IndexedDB when the browser has no file storage (case: %s)', async (_, storage) => {
    vi.stubGlobal('navigator', { storage })
    vi.spyOn(indexedDB, 'databases').mockRejectedValue(new TypeError('not a function'))
    expect([await hasPlots(owner), await hasPlots(owner)]).toEqual([false, false])
    const folder = await openPlotFolder(owner)
    const file = await folder.open('a.plot')
    await file.write(0, Uint8Array.of(1, 2, 3))
    expect(await file.read(1, 9)).toEqual(Uint8Array.of(2, 3))
    expect([await hasPlots(owner), await folder.names()]).toEqual([true, ['a.plot']])
    await removePlots(owner)
    expect(await hasPlots(owner)).toBe(false)
  })

  it('keep nothing of a write to IndexedDB that fails part of the way', async () => {
    vi.stubGlobal('navigator', {})
    const file = await (await openPlotFolder(owner)).open('a.plot')
    const put = IDBObjectStore.prototype.put
    vi.spyOn(IDBObjectStore.prototype, 'put')
      .mockImplementationOnce(put)
      .mockImplementationOnce(() => {
        throw new DOMException('no room', 'QuotaExceededError')
      })
    await expect(file.write(0, new Uint8Array(2 * ALIGNED_BYTES))).rejects.toMatchObject({ code: 'storage-full' })
    expect(await file.size()).toBe(0)
    await removePlots(owner)
  })

  it('are reported as absent when storage is blocked, and opening their folder fails with an explanation', async () => {
    vi.stubGlobal('navigator', {})
    vi.stubGlobal('indexedDB', undefined)
    expect(await hasPlots(owner)).toBe(false)
    await removePlots(owner)
    await expect(openPlotFolder(owner)).rejects.toThrow('Allow site data')
  })

  it.each([
    ['NoModificationAllowedError', 'Another tab has this plot open'],
    ['InvalidStateError', 'Another tab has this plot open'],
    ['QuotaExceededError', 'no more room'],
    ['UnknownError', 'the browser’s message']
  ])('fail to open with a readable message (browser error: %s, message: “%s”)', async (name, message) => {
    const directory = { getFileHandle: async () => ({ createSyncAccessHandle: rejectWith(name) }) }
    vi.stubGlobal('navigator', {
      storage: { getDirectory: async () => ({ getDirectoryHandle: async () => directory }) }
    })
    vi.useFakeTimers()
    const rejection = expect((await openPlotFolder(owner)).open('a.plot')).rejects.toThrow(message)
    await vi.runAllTimersAsync()
    await rejection
  })
})
