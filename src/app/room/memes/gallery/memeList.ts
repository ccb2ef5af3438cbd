/** Combines the memes that the gallery lists with the node's newest page. */
import type { MemePage, MemeView } from '#shared/social/memes'

/** Updates the counts and scores of the listed memes. No meme is added, removed or moved. */
export function updatedInPlace(listed: readonly MemeView[], page: MemePage): MemeView[] {
  const fresh = new Map(page.memes.map(meme => [meme.id, meme]))
  return listed.map(meme => fresh.get(meme.id) ?? meme)
}

export function unlistedOf(listed: readonly MemeView[], page: MemePage): MemeView[] {
  const known = new Set(listed.map(({ id }) => id))
  return page.memes.filter(({ id }) => !known.has(id))
}

/** Returns the listed memes that continue the page, or none if memes are missing in between. */
export function continuationOf(listed: readonly MemeView[], page: MemePage): MemeView[] {
  const fresh = new Set(page.memes.map(({ id }) => id))
  const lowest = page.memes.at(-1)?.number ?? 0
  const older = listed.filter(({ id, number }) => number < lowest && !fresh.has(id))
  return older[0]?.number === lowest - 1 ? older : []
}
