/**
 * The fixed-size WebAssembly memory of one QuickJS instance. Its size limits the total that a
 * script can allocate. QuickJS's own limit only rejects a single large allocation, because the
 * WebAssembly build cannot measure the blocks that it has allocated.
 *
 * The memory holds the static data, the stack (which grows downwards), the heap, and filler that nothing uses.
 */
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import { wasm } from './webAssembly.ts'
import type { WasmMemory } from './webAssembly.ts'

/** Size of a WebAssembly page: fixed by the specification. */
const PAGE_BYTES = 64 * 1024
/** Memory of the interpreter, including its stack and the script's heap: the least that the QuickJS build accepts. */
const INTERPRETER_BYTES = 16 * 1024 * 1024
/** The room that the QuickJS build has for its stack. */
const STACK_ROOM_BYTES = 5 * 1024 * 1024
/** The stack that QuickJS keeps in this memory for a script's variables. fuel.ts limits the engine's own stack. */
export const STACK_BYTES = 256 * 1024
/** QuickJS checks its stack only in some functions, so the others can write this far beyond the limit. */
const STACK_OVERRUN_BYTES = 32 * 1024
/** The heap also holds the code of `console` and the other globals, which is not charged to the script. */
const HEAP_BYTES = SCRIPT_MEMORY_BYTES + 64 * 1024
/** The allocator keeps the size of the last free block within this distance of the heap's end. */
const HEAP_EDGE_BYTES = 32

export interface Allocator {
  /** Returns 0 if there is no room. */
  _malloc(bytes: number): number
  _free(address: number): void
}

/** The contents of everything that is in use. */
export interface MemoryImage {
  readonly parts: readonly { readonly address: number; readonly bytes: Uint8Array }[]
  readonly size: number
}

export class BoundedMemory {
  readonly wasmMemory: WasmMemory
  readonly words: Int32Array
  /** True if an allocation has failed since the last `restore`. */
  isExhausted = false
  /** Where the stack ends and the heap starts. */
  heapStart = 0
  #heapEnd = 0
  readonly #bytes: Uint8Array

  constructor() {
    const pages = INTERPRETER_BYTES / PAGE_BYTES
    this.wasmMemory = new wasm.Memory({ initial: pages, maximum: pages })
    // The allocator tries to grow the memory exactly when an allocation does not fit. This signal is more reliable than
    // QuickJS's out-of-memory error, because a script can catch that error and creating it needs memory.
    this.wasmMemory.grow = () => {
      this.isExhausted = true
      throw new RangeError('The interpreter’s memory has a fixed size.')
    }
    this.words = new Int32Array(this.wasmMemory.buffer)
    this.#bytes = new Uint8Array(this.wasmMemory.buffer)
  }

  /** Occupies what scripts may not use, because the smallest memory that QuickJS accepts has a larger heap. */
  limitHeap(allocator: Allocator, heapStart: number): void {
    const heap = allocator._malloc(HEAP_BYTES)
    for (let bytes = HEAP_BYTES; bytes >= 1; bytes >>= 1) while (allocator._malloc(bytes) !== 0);
    allocator._free(heap)
    this.heapStart = heapStart
    this.#heapEnd = heap + HEAP_BYTES
    this.isExhausted = false
  }

  /** Call it while no WebAssembly code is running. The image is small only if no `rewind` came after the last `restore`. */
  capture(): MemoryImage {
    const { words } = this
    const edge = this.#heapEnd - HEAP_EDGE_BYTES
    // A free block has a header, so the last word that is not zero comes after every block that is in use.
    let used = edge / words.BYTES_PER_ELEMENT
    while (words[used - 1] === 0) used--
    const spans = [
      [0, this.heapStart - STACK_ROOM_BYTES],
      [this.heapStart, used * words.BYTES_PER_ELEMENT + HEAP_EDGE_BYTES],
      [edge, this.#heapEnd + HEAP_EDGE_BYTES]
    ] as const
    const parts = spans.map(([address, end]) => ({ address, bytes: this.#bytes.slice(address, end) }))
    return { parts, size: parts.reduce((sum, { bytes }) => sum + bytes.length, 0) }
  }

  /** Returns to an image, and clears everything else. */
  restore(image: MemoryImage): void {
    this.#bytes.fill(0)
    this.isExhausted = false
    this.rewind(image)
  }

  /** Does the same in a fraction of the time, but leaves old contents in the heap's free blocks, which nothing reads. */
  rewind(image: MemoryImage): void {
    this.#bytes.fill(0, this.heapStart - STACK_BYTES - STACK_OVERRUN_BYTES, this.heapStart)
    for (const { address, bytes } of image.parts) this.#bytes.set(bytes, address)
  }
}
