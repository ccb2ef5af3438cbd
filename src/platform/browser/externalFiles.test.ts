import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Identity } from '#node/ports'
import { opfsWatermarks, opfsOwnerRecord } from './externalFiles.ts'

/**
 * A fake origin private file system (OPFS) that behaves as in Firefox and in Safari before version
 * 26. It allows one handle per file and has no `createWritable`.
 */
class ExclusiveFiles {
  readonly held = new Set<string>()
  readonly contents = new Map<string, Uint8Array>()
  lockedError = 'NoModificationAllowedError'
  openError: string | null = null
  isFull = false

  getFileHandle = async (name: string) => ({
    name,
    getFile: async () => new Blob([this.contents.get(name) ?? new Uint8Array()]),
    createSyncAccessHandle: async () => {
      if (this.openError !== null) throw new DOMException('cannot open', this.openError)
      if (this.held.has(name)) throw new DOMException('locked', this.lockedError)
      this.held.add(name)
      const content = () => {
        if (!this.held.has(name)) throw new DOMException('closed', 'InvalidStateError')
        return this.contents.get(name) ?? new Uint8Array()
      }
      return {
        read: (bytes: Uint8Array) => (bytes.set(content()), content().length),
        write: (bytes: Uint8Array, { at }: { at: number }) => {
          if (this.isFull) return 0
          const next = new Uint8Array(Math.max(content().length, at + bytes.length))
          next.set(content())
          next.set(bytes, at)
          this.contents.set(name, next)
          return bytes.length
        },
        truncate: (size: number) => this.contents.set(name, content().slice(0, size)),
        flush: () => undefined,
        close: () => this.held.delete(name)
      }
    }
  })
}

const identity = { name: 'abc123' } as Identity
const open = () => opfsWatermarks(() => 'mark')(new Uint8Array(), identity, 1)
let files: ExclusiveFiles

beforeEach(() => {
  files = new ExclusiveFiles()
  vi.stubGlobal('navigator', { storage: { getDirectory: async () => files } })
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

describe('the file that records a key’s highest signed height (watermark)', () => {
  it('can be opened twice by a node that imports its own key', async () => {
    const [first, second] = [await open(), await open()]
    expect(await second?.read()).toMatchObject({ height: 0 })
    await first?.close()
    expect(files.held.size).toBe(1)
    await second?.close()
    expect(files.held.size).toBe(0)
  })

  it.each(['NoModificationAllowedError', 'InvalidStateError'])(
    'waits for another tab to unlock it, and fails to open if it stays locked (browser error: %s)',
    async name => {
      files.lockedError = name
      files.held.add('mark')
      const opening = open()
      await vi.advanceTimersByTimeAsync(300)
      files.held.clear()
      await vi.runAllTimersAsync()
      expect(await opening).not.toBeNull()
      await (await opening)?.close()

      files.held.add('mark')
      const rejection = expect(open()).rejects.toThrow('Another tab uses this agent’s key')
      await vi.runAllTimersAsync()
      await rejection
    }
  )

  it.each(['SecurityError', 'UnknownError'])(
    'is treated as unavailable in a private window where getDirectory fails with the error %s',
    async name => {
      vi.stubGlobal('navigator', { storage: { getDirectory: () => Promise.reject(new DOMException('private', name)) } })
      expect(await open()).toBeNull()
    }
  )

  it('fails to open when the disk is full, instead of being treated as unavailable', async () => {
    files.openError = 'QuotaExceededError'
    await expect(open()).rejects.toMatchObject({ code: 'full' })
  })

  it('causes an error if the file has content but cannot be opened', async () => {
    files.openError = 'UnknownError'
    expect(await open()).toBeNull()
    files.contents.set('mark', Uint8Array.of(1))
    await expect(open()).rejects.toMatchObject({ code: 'unavailable' })
  })

  it('is not treated as saved when only part of the data was written', async () => {
    const watermark = (await open())!
    files.isFull = true
    await expect(watermark.raise({ height: 1, promises: 1 })).rejects.toMatchObject({ code: 'full' })
    await watermark.close()
  })

  it('is reopened after the browser has closed its handle', async () => {
    const watermark = (await open())!
    files.held.clear()
    await expect(watermark.raise({ height: 1, promises: 1 })).rejects.toMatchObject({ code: 'closed' })
    await watermark.raise({ height: 1, promises: 1 })
    expect(await watermark.read()).toMatchObject({ height: 1, promises: 1 })
    await watermark.close()
  })
})

it('records which agent owns a database even if the browser lacks createWritable', async () => {
  const ownerRecord = opfsOwnerRecord('note', ({ name }) => name)
  await ownerRecord.write({ ...identity, name: 'abcdef012345' })
  await ownerRecord.write(identity)
  expect(await ownerRecord.read()).toBe('abc123')
  expect(files.held.size).toBe(0)
})
