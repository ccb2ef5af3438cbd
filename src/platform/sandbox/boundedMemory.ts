/**
 * The fixed-size WebAssembly memory of one QuickJS instance. Its size limits the total that a
 * script can allocate. QuickJS's own limit only rejects a single large allocation, because the
 * WebAssembly build cannot measure the blocks that it has allocated.
 */

/** Size of a WebAssembly page: fixed by the specification. */
const PAGE_BYTES = 64 * 1024
/**
 * Memory of the script interpreter, including its stack and the script's heap: the least that the
 * QuickJS build accepts.
 */
const INTERPRETER_BYTES = 16 * 1024 * 1024

interface WasmMemory {
  readonly buffer: ArrayBuffer
  grow(pages: number): number
}

/** Declared here because Node's type library does not include WebAssembly. */
declare const WebAssembly: { Memory: new (limits: { initial: number; maximum: number }) => WasmMemory }

export interface BoundedMemory {
  readonly wasmMemory: WasmMemory
  /** True if an allocation has failed since the last `save` or `restore`. */
  isExhausted(): boolean
  /** Records the current contents. Call it while no WebAssembly code is running. */
  save(): void
  /** Returns to the saved contents, which discards everything allocated since. */
  restore(): void
  /**
   * Does the same in a fraction of the time, but leaves the pages that were all zero as they are. That is enough if the
   * program holds no zeros that fill a page, because such pages are then free memory or unused stack.
   */
  rewind(): void
}

export function createBoundedMemory(): BoundedMemory {
  let exhausted = false
  // Detects memory exhaustion. The allocator tries to grow the memory exactly when an allocation
  // does not fit. This signal is more reliable than QuickJS's out-of-memory error, because a script
  // can catch that error and creating it needs memory.
  class WatchedMemory extends WebAssembly.Memory {
    override grow(pages: number): number {
      exhausted = true
      return super.grow(pages)
    }
  }
  const pageCount = INTERPRETER_BYTES / PAGE_BYTES
  const wasmMemory = new WatchedMemory({ initial: pageCount, maximum: pageCount })
  const words = new Int32Array(wasmMemory.buffer)
  const pageWords = PAGE_BYTES / words.BYTES_PER_ELEMENT
  /**
   * The saved memory pages, keyed by their offset in `words`. Only the few pages that are not all
   * zero are saved.
   */
  const saved = new Map<number, Int32Array>()
  function rewind(): void {
    for (const [offset, page] of saved) words.set(page, offset)
    exhausted = false
  }
  return {
    wasmMemory,
    isExhausted: () => exhausted,
    save() {
      saved.clear()
      for (let offset = 0; offset < words.length; offset += pageWords) {
        const end = offset + pageWords
        let at = offset
        while (at < end && words[at] === 0) at++
        if (at < end) saved.set(offset, words.slice(offset, end))
      }
      exhausted = false
    },
    restore() {
      words.fill(0)
      rewind()
    },
    rewind
  }
}
