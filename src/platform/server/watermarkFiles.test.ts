import { mkdtemp, rm } from 'node:fs/promises'
import type * as Files from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { watermarksInFolder } from './watermarkFiles.ts'

/** The handles opened so far, and the error code with which syncing a folder fails. */
const fsMock = vi.hoisted(() => ({ opened: [] as Files.FileHandle[], code: '' }))
vi.mock('node:fs/promises', async importOriginal => {
  const real = await importOriginal<typeof Files>()
  const open = async (...args: Parameters<typeof real.open>) => {
    const handle = await real.open(...args)
    fsMock.opened.push(handle)
    handle.sync = () => Promise.reject(Object.assign(new Error(fsMock.code), { code: fsMock.code }))
    return handle
  }
  return { ...real, open }
})

let folder = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-marks-'))
})
afterAll(() => rm(folder, { recursive: true }))
beforeEach(() => {
  fsMock.opened.length = 0
})

const openWatermark = (name: string) =>
  watermarksInFolder(folder, () => name)(Uint8Array.of(1), { secretKey: new Uint8Array(32), name: 'Ada' }, 1)
/** A closed handle has the file descriptor -1. */
const openHandleCount = () => fsMock.opened.filter(({ fd }) => fd !== -1).length

it('creates the watermark file without leaking a file handle on a system that cannot sync folders, such as Windows (R6)', async () => {
  fsMock.code = 'EPERM'
  const watermark = await openWatermark('windows')
  expect([fsMock.opened.length, openHandleCount()]).toEqual([2, 1])
  await watermark.close()
  expect(openHandleCount()).toBe(0)
})

it("fails with 'denied' on an I/O error and leaves no file open (R6)", async () => {
  fsMock.code = 'EIO'
  await expect(openWatermark('broken')).rejects.toMatchObject({ code: 'denied' })
  expect([fsMock.opened.length, openHandleCount()]).toEqual([2, 0])
})
