/**
 * Runs scrypt's ROMix on plot pages in WebAssembly, either one page at a time or four in parallel
 * with SIMD.
 */
import { instantiate } from '../crypto/wasm/instance.ts'
import { PAGE_WORDS, romixModule } from './romixCode.ts'

/** Size of a page, which is eight leaves and equals one scrypt block with r = 2. */
export const PAGE_BYTES = 4 * PAGE_WORDS

/**
 * Mixes pages in place.
 * @param pages whole pages, concatenated and four-byte aligned in their buffer
 * @param cost the number of rows in the ROMix table
 */
export type Romix = (pages: Uint8Array, cost: number) => void

/**
 * @param lanes the number of pages to mix in parallel
 * @param maxCost the largest `cost` that will be passed
 * @throws if `lanes` is 4 and the browser has no SIMD support
 */
export function createRomix(lanes: 1 | 4, maxCost: number): Romix {
  const { memory, run } = instantiate(romixModule(lanes, maxCost))
  const workArea = new Uint32Array(memory.buffer, 0, PAGE_WORDS * lanes)
  return (pages, cost) => {
    const words = new Uint32Array(pages.buffer, pages.byteOffset, pages.length / 4)
    for (let first = 0; first < words.length; first += workArea.length) {
      const activeLanes = Math.min(lanes, (words.length - first) / PAGE_WORDS)
      for (let lane = 0; lane < activeLanes; lane++)
        for (let word = 0; word < PAGE_WORDS; word++)
          workArea[word * lanes + lane] = words[first + lane * PAGE_WORDS + word]!
      run(cost)
      for (let lane = 0; lane < activeLanes; lane++)
        for (let word = 0; word < PAGE_WORDS; word++)
          words[first + lane * PAGE_WORDS + word] = workArea[word * lanes + lane]!
    }
  }
}
