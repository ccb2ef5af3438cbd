/** Pages are stirred in WebAssembly: one at a time, or four at once where the browser has vectors. */
import { instantiate } from '../wasm/instance'
import { PAGE_WORDS, romixModule } from './romixCode'

/** Eight leaves: the block of scrypt with r = 2. */
export const PAGE_BYTES = 4 * PAGE_WORDS

/**
 * Stirs pages in place.
 * @param pages whole pages, one after another, at a multiple of four bytes of their buffer
 * @param cost rows of the table
 */
export type Romix = (pages: Uint8Array, cost: number) => void

/**
 * @param lanes how many pages are stirred side by side
 * @param maxCost the largest `cost`
 * @throws where the browser has no vectors and four are asked for
 */
export function createRomix(lanes: 1 | 4, maxCost: number): Romix {
  const { memory, run } = instantiate(romixModule(lanes, maxCost))
  const bench = new Uint32Array(memory.buffer, 0, PAGE_WORDS * lanes)
  return (pages, cost) => {
    const words = new Uint32Array(pages.buffer, pages.byteOffset, pages.length / 4)
    for (let first = 0; first < words.length; first += bench.length) {
      const here = Math.min(lanes, (words.length - first) / PAGE_WORDS)
      for (let lane = 0; lane < here; lane++)
        for (let word = 0; word < PAGE_WORDS; word++) bench[word * lanes + lane] = words[first + lane * PAGE_WORDS + word]!
      run(cost)
      for (let lane = 0; lane < here; lane++)
        for (let word = 0; word < PAGE_WORDS; word++) words[first + lane * PAGE_WORDS + word] = bench[word * lanes + lane]!
    }
  }
}
