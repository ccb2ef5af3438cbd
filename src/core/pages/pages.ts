/**
 * Leaves of the second kind, which are cheaper to keep than to compute again. Eight leaves of the first kind are a page; it is stirred by scrypt's ROMix, whose table of 128 KiB has to
 * be filled for every page. What comes out is eight new leaves, and nobody gets one of them without the others.
 *
 * The page is taken as it leaves the table. scrypt would hash it once more, and whoever kept that short hash instead of the page could make the rest from it.
 */
import { concat } from '../bytes'
import { GenerationMap } from '../crypto/generationMap'
import { PAGE_LEAVES } from '../space'
import { leavesFrom } from './leaves'
import { createRomix } from './romix'
import type { Romix } from './romix'

/**
 * Rows of the table. Time to make a plot and to check a proof grow with it alike: a page takes a tenth of a millisecond among others, and twice that alone, which every node of the room spends
 * on every block.
 */
export const PAGE_COST = 512
/** Pages that were checked, and those of small plots, 4 MiB: a block is looked at several times, small plots answer again and again, and a hundred agents show up to forty pages each. */
const KEPT_PAGES = 16_384
/** Pages of a plot that count as small: those of a full room fit together. */
const SMALL_PAGES = 128

let alone: Romix | undefined
let together: Romix | undefined

/** Browsers without vectors stir one page after another. */
function besidesOthers(): Romix {
  try {
    return createRomix(4, PAGE_COST)
  } catch {
    return (alone ??= createRomix(1, PAGE_COST))
  }
}

const kept = new GenerationMap<string, Uint8Array>(KEPT_PAGES)
const nameOf = (owner: Uint8Array, seed: Uint8Array): string => String.fromCharCode(...owner, ...seed)

/** One page. It is shared: never write to it. */
export function plotPage(owner: Uint8Array, seed: Uint8Array, page: number): Uint8Array {
  const name = `${nameOf(owner, seed)}${page}`
  let known = kept.get(name)
  if (known === undefined) {
    known = leavesFrom(owner, seed, page * PAGE_LEAVES, PAGE_LEAVES)
    ;(alone ??= createRomix(1, PAGE_COST))(known, PAGE_COST)
    kept.set(name, known)
  }
  return known
}

/** Neighbouring pages, one after another. */
export function plotPages(owner: Uint8Array, seed: Uint8Array, first: number, count: number): Uint8Array {
  const pages = leavesFrom(owner, seed, first * PAGE_LEAVES, count * PAGE_LEAVES)
  ;(together ??= besidesOthers())(pages, PAGE_COST)
  return pages
}

/** All pages of a plot. A small one is made for its root, for its proofs, and page by page for its own shares: it is stirred once. */
export function wholePlot(owner: Uint8Array, seed: Uint8Array, count: number): Uint8Array {
  const plot = nameOf(owner, seed)
  const names = Array.from({ length: count <= SMALL_PAGES ? count : 0 }, (_, page) => `${plot}${page}`)
  const known = names.flatMap(name => kept.get(name) ?? [])
  if (known.length === count) return concat(...known)
  const pages = plotPages(owner, seed, 0, count)
  const bytes = pages.length / count
  names.forEach((name, page) => kept.set(name, pages.slice(page * bytes, (page + 1) * bytes)))
  return pages
}
