/**
 * The cells of a typed array and of its buffer. Their handles are the real objects, because built-in
 * functions such as `TextDecoder.decode` accept no proxy. Writes to them cannot be seen, so an action
 * that gets a typed array makes one copy of its bytes.
 */
import { Cell } from './cell.ts'
import type { Tracker } from './cell.ts'

function haveSameBytes(a: ArrayBuffer, b: ArrayBuffer): boolean {
  const wordCount = a.byteLength >>> 2
  const wordsOfA = new Int32Array(a, 0, wordCount)
  const wordsOfB = new Int32Array(b, 0, wordCount)
  for (let at = 0; at < wordCount; at++) if (wordsOfA[at] !== wordsOfB[at]) return false
  const restOfB = new Uint8Array(b, wordCount * 4)
  return new Uint8Array(a, wordCount * 4).every((byte, at) => byte === restOfB[at])
}

export class TypedArrayCell extends Cell {
  readonly handle: ArrayBufferView

  constructor(tracker: Tracker, view: ArrayBufferView) {
    super(tracker)
    this.handle = this.register(Object.preventExtensions(view))
  }

  contents(): ArrayBufferView {
    return this.handle
  }
}

export class BufferCell extends Cell {
  readonly handle: ArrayBuffer
  /** Memory for the next backup. Allocating it costs more than filling it. */
  #spare: Uint8Array | null = null

  constructor(tracker: Tracker, buffer: ArrayBuffer) {
    super(tracker)
    this.handle = this.register(Object.preventExtensions(buffer))
  }

  contents(): ArrayBuffer {
    return this.handle
  }

  override backUpBytes(): void {
    if (this.tracker.action === null) return
    this.tracker.log.backUp(this, () => {
      const bytes = new Uint8Array(this.handle)
      const copy = this.#spare ?? new Uint8Array(bytes.length)
      this.#spare = null
      copy.set(bytes)
      this.noteWrite()
      return { restore: () => bytes.set(copy), release: () => void (this.#spare = copy) }
    })
  }

  override finishAction(): void {
    if (this.snapshot === null || this.outdated !== null) return
    if (!haveSameBytes(this.handle, this.snapshot as ArrayBuffer)) this.outdate()
  }
}
