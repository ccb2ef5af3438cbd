/**
 * Installs a minimal global `Buffer` in browsers, because @chainsafe/ssz uses it to write list
 * lengths. The shim implements only the methods that our dependencies call; a full polyfill would
 * add 8 kB to the download. Node's own `Buffer` is left in place. Only ssz.ts imports this module,
 * before anything else, so that no other code depends on the global.
 */
import { utf8 } from './bytes.ts'

class SmallBuffer extends Uint8Array {
  /**
   * Writes the lowest `length` bytes (at most 6) of a non-negative integer in little-endian order.
   * @returns the offset after the last byte written
   */
  writeUIntLE(value: number, offset: number, length: number): number {
    let remaining = value
    for (let at = offset; at < offset + length; at++) {
      this[at] = remaining % 256
      remaining = Math.floor(remaining / 256)
    }
    return offset + length
  }

  /**
   * Writes `text` as UTF-8.
   * @returns the number of bytes written
   */
  write(text: string, offset: number): number {
    const bytes = utf8(text)
    this.set(bytes, offset)
    return bytes.length
  }
}

/**
 * The static methods that our dependencies call. SSZ uses `alloc` and `from`; protons uses
 * `allocUnsafe` and `byteLength` whenever it detects a global `Buffer`.
 */
export const smallBuffer = {
  alloc: (size: number) => new SmallBuffer(size),
  allocUnsafe: (size: number) => new SmallBuffer(size),
  from: (bytes: ArrayBuffer, offset: number, length: number) => new SmallBuffer(bytes, offset, length),
  byteLength: (text: string) => utf8(text).length
}

const scope = globalThis as { Buffer?: unknown }
scope.Buffer ??= smallBuffer
