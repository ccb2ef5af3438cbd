/**
 * Computes the pages of a plot (`PAGE_FUNCTION`), which are cheaper to store than to recompute. A
 * page starts as eight basic leaves and is mixed by scrypt's ROMix, which must fill a 128 KiB table
 * for every page. The result is eight new leaves, none of which can be computed without the others.
 *
 * The page is the raw ROMix output. It omits scrypt's final hash, because a miner could otherwise
 * store a short intermediate hash and derive the page from it.
 */
import { concat } from '../encoding/bytes.ts'
import { GenerationMap } from '../generationMap.ts'
import { PAGE_LEAVES } from './leafFunctions.ts'
import { leafRange } from './leaves.ts'
import { createRomix } from './romix.ts'
import type { Romix } from './romix.ts'

/**
 * The number of rows in the ROMix table. Both plotting time and verification time grow with it.
 * Computing a page takes 0.1 ms in a batch and 0.2 ms alone. Every node computes one page alone to
 * verify each block.
 */
export const PAGE_COST = 512
/**
 * The maximum number of cached plot pages (4 MiB). The cache holds the pages of verified proofs,
 * because a block is verified several times. It also holds small plots, which are scanned for every
 * challenge. The size is enough for a hundred agents that each submit up to forty pages.
 */
const MAX_CACHED_PAGES = 16_384
/**
 * Plots with at most this many pages are cached whole. The cache has space for one such plot per
 * agent in a full room.
 */
const SMALL_PLOT_PAGES = 128

let scalarRomix: Romix | undefined
let batchRomix: Romix | undefined

/** Mixes four pages at a time with SIMD, or one at a time in browsers without it. */
function createBatchRomix(): Romix {
  try {
    return createRomix(4, PAGE_COST)
  } catch {
    return (scalarRomix ??= createRomix(1, PAGE_COST))
  }
}

const pageCache = new GenerationMap<string, Uint8Array>(MAX_CACHED_PAGES)
const cacheKeyOf = (owner: Uint8Array, seed: Uint8Array): string => String.fromCharCode(...owner, ...seed)

/** Returns one page. The array is shared with the cache and must not be modified. */
export function plotPage(owner: Uint8Array, seed: Uint8Array, page: number): Uint8Array {
  const key = `${cacheKeyOf(owner, seed)}${page}`
  let known = pageCache.get(key)
  if (known === undefined) {
    known = leafRange(owner, seed, page * PAGE_LEAVES, PAGE_LEAVES)
    ;(scalarRomix ??= createRomix(1, PAGE_COST))(known, PAGE_COST)
    pageCache.set(key, known)
  }
  return known
}

/** Returns `count` consecutive pages starting at page `first`, concatenated. */
export function plotPages(owner: Uint8Array, seed: Uint8Array, first: number, count: number): Uint8Array {
  const pages = leafRange(owner, seed, first * PAGE_LEAVES, count * PAGE_LEAVES)
  ;(batchRomix ??= createBatchRomix())(pages, PAGE_COST)
  return pages
}

/**
 * Returns all pages of a plot. A small plot is cached, so that its pages are computed only once for
 * its Merkle root and all its proofs.
 */
export function allPlotPages(owner: Uint8Array, seed: Uint8Array, count: number): Uint8Array {
  const plot = cacheKeyOf(owner, seed)
  const keys = Array.from({ length: count <= SMALL_PLOT_PAGES ? count : 0 }, (_, page) => `${plot}${page}`)
  const known = keys.flatMap(key => pageCache.get(key) ?? [])
  if (known.length === count) return concat(...known)
  const pages = plotPages(owner, seed, 0, count)
  const bytes = pages.length / count
  keys.forEach((key, page) => pageCache.set(key, pages.slice(page * bytes, (page + 1) * bytes)))
  return pages
}
