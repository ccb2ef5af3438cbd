/** Reads the Huffman-coded data of a JPEG scan (ITU T.81, annexes C and F). */
import { isRestartMarker } from './jpegHeader'

/** The length of the longest Huffman code. */
const MAX_CODE_BITS = 16

/**
 * Builds a table that maps the next 16 bits to `code length << 8 | symbol`, or to 0 if they start
 * with no code.
 * @param definition the number of codes of each length, followed by the symbols
 */
export function huffmanLookup(definition: Uint8Array): Uint16Array {
  const lookup = new Uint16Array(1 << MAX_CODE_BITS)
  let filled = 0
  let symbol = MAX_CODE_BITS
  for (let length = 1; length <= MAX_CODE_BITS; length++)
    for (let code = 0; code < definition[length - 1]!; code++) {
      const start = filled
      filled += 1 << (MAX_CODE_BITS - length)
      lookup.fill((length << 8) | definition[symbol++]!, start, filled)
    }
  return lookup
}

/** Once `isDamaged` is set, the values that the reader returns are meaningless. */
export class ScanReader {
  isDamaged = false
  readonly #bytes: Uint8Array
  #at: number
  #buffer = 0
  #bufferedBits = 0
  /** How many of the buffered bits are zeros that were appended after the end of the data. */
  #paddingBits = 0

  constructor(bytes: Uint8Array, start: number) {
    this.#bytes = bytes
    this.#at = start
  }

  /** Reads the difference between a block's DC coefficient and that of the previous block. */
  readDcDifference(lookup: Uint16Array): number {
    const size = this.#readSymbol(lookup) & 15
    const value = this.#readBits(size)
    return size > 0 && value < 1 << (size - 1) ? value - (1 << size) + 1 : value
  }

  skipAcCoefficients(lookup: Uint16Array): void {
    for (let index = 1; index < 64; index++) {
      const symbol = this.#readSymbol(lookup)
      // 0x00 ends the block. The high four bits count the zeros before a coefficient.
      if (symbol === 0) return
      index += symbol >> 4
      this.#readBits(symbol & 15)
    }
  }

  skipRestartMarker(): void {
    this.#bufferedBits = this.#paddingBits = 0
    while (this.#bytes[this.#at] === 0xff) this.#at++
    if (!isRestartMarker(this.#bytes[this.#at++] ?? 0)) this.isDamaged = true
  }

  #readSymbol(lookup: Uint16Array): number {
    const entry = lookup[this.#peek()]!
    if (entry === 0) this.isDamaged = true
    this.#consume(entry >> 8)
    return entry & 0xff
  }

  #readBits(count: number): number {
    const value = this.#peek() >> (MAX_CODE_BITS - count)
    this.#consume(count)
    return value
  }

  #consume(count: number): void {
    this.#bufferedBits -= count
    if (this.#bufferedBits < this.#paddingBits) this.isDamaged = true
  }

  #peek(): number {
    const bytes = this.#bytes
    while (this.#bufferedBits < MAX_CODE_BITS) {
      let byte = bytes[this.#at]
      // In compressed data, FF 00 stands for FF. Any other FF starts a marker.
      if (byte === undefined || (byte === 0xff && bytes[this.#at + 1] !== 0)) {
        byte = 0
        this.#paddingBits += 8
      } else this.#at += byte === 0xff ? 2 : 1
      this.#buffer = (this.#buffer << 8) | byte
      this.#bufferedBits += 8
    }
    return (this.#buffer >> (this.#bufferedBits - MAX_CODE_BITS)) & 0xffff
  }
}
