import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { encodeWatermark, newestRecord, WatermarkStore, EMPTY_WATERMARK } from './watermarkStore.ts'

function decodeWatermark(file: Uint8Array) {
  const { height, promises } = newestRecord(file)
  return { height, promises }
}

/** A file whose writes complete only when the test calls `end`. */
class SlowFile {
  bytes = new Uint8Array(0)
  writes = 0
  readonly #waiting: (() => void)[] = []

  async read(): Promise<Uint8Array> {
    return this.bytes
  }
  async update(change: (present: Uint8Array) => { at: number; bytes: Uint8Array } | null): Promise<void> {
    await new Promise<void>(resolve => this.#waiting.push(resolve))
    const write = change(this.bytes)
    if (write === null) return
    this.writes++
    this.bytes = applyWrite(this.bytes, write)
  }
  async close(): Promise<void> {}
  /** Completes the pending write. */
  async end(): Promise<void> {
    await vi.waitFor(() => expect(this.#waiting).not.toEqual([]))
    this.#waiting.shift()!()
  }
}

function applyWrite(before: Uint8Array, { at, bytes }: { at: number; bytes: Uint8Array }): Uint8Array<ArrayBuffer> {
  const after = new Uint8Array(Math.max(before.length, at + bytes.length))
  after.set(before)
  after.set(bytes, at)
  return after
}

describe('WatermarkStore (R6)', () => {
  it('combines concurrent watermark updates into one write, and resolves each update only once that write is durable', async () => {
    const file = new SlowFile()
    const store = new WatermarkStore(file, 1)
    const durable: number[] = []
    const raise = async (promises: number): Promise<void> => {
      await store.raise({ height: promises, promises })
      durable.push(promises)
    }
    const all = [raise(1)]
    await Promise.resolve()
    await Promise.resolve()
    for (let promises = 2; promises <= 20; promises++) all.push(raise(promises))
    expect(durable).toEqual([])
    await file.end()
    await Promise.all(all)
    expect(file.writes).toBe(1)
    expect(decodeWatermark(file.bytes)).toEqual({ height: 20, promises: 20 })
    await store.raise({ height: 7, promises: 7 })
    expect(file.writes).toBe(1)
  })

  it('never lowers the highest signed height (watermark) when two instances share a file', async () => {
    const file = new SlowFile()
    const [a, b] = [new WatermarkStore(file, 1), new WatermarkStore(file, 1)]
    const both = [a.raise({ height: 9, promises: 3 }), b.raise({ height: 4, promises: 2 })]
    await file.end()
    await file.end()
    await Promise.all(both)
    expect(decodeWatermark(file.bytes)).toEqual({ height: 9, promises: 3 })
  })

  it('refuses to raise the highest signed height (watermark) after another database has written the file', async () => {
    const file = new SlowFile()
    const [a, b] = [new WatermarkStore(file, 1), new WatermarkStore(file, 2)]
    const raised = a.raise({ height: 9, promises: 3 })
    await file.end()
    await raised
    const late = b.raise({ height: 9, promises: 8 })
    const rejected = expect(late).rejects.toMatchObject({ watermark: { height: 9, promises: 3 } })
    await file.end()
    await rejected
    // An instance that has not seen the other database's write refuses to raise the watermark at
    // all. A new instance that has read the file may raise it.
    await expect(b.raise({ height: 10, promises: 9 })).rejects.toMatchObject({ watermark: { height: 9 } })
    const again = new WatermarkStore(file, 2)
    expect(await again.read()).toEqual({ height: 9, promises: 3, foreign: true })
    const later = again.raise({ height: 10, promises: 4 })
    await file.end()
    await later
    expect(decodeWatermark(file.bytes)).toEqual({ height: 10, promises: 4 })
  })

  it('keeps the previous watermark if a write is torn at any byte', async () => {
    const file = new SlowFile()
    const store = new WatermarkStore(file, 1)
    for (const promises of [1, 2, 3]) {
      const raised = store.raise({ height: 1000 * promises, promises })
      await file.end()
      await raised
    }
    const before = file.bytes
    const raised = store.raise({ height: 0x1234_5678, promises: 4 })
    await file.end()
    await raised
    const changed = [...file.bytes.keys()].filter(i => file.bytes[i] !== before[i])
    for (const upTo of changed) {
      const torn = file.bytes.map((byte, i) => (i <= upTo ? byte : (before[i] ?? 0)))
      if (upTo === changed.at(-1)) continue
      expect(decodeWatermark(torn)).toEqual({ height: 3000, promises: 3 })
    }
  })

  it('decodes what it encodes, and decodes random bytes as the empty watermark', async () => {
    const count = fc.maxSafeNat()
    await fc.assert(
      fc.property(count, count, (height, promises) => {
        expect(decodeWatermark(encodeWatermark({ height, promises, writer: 5 }))).toEqual({ height, promises })
      })
    )
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 600 }), bytes => {
        expect(decodeWatermark(bytes)).toEqual(EMPTY_WATERMARK)
      })
    )
  })
})
