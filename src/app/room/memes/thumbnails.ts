/**
 * Renders and caches meme thumbnails. At most one is painted per animation frame, so a long gallery
 * never blocks the page.
 */
import type { MemeContentView } from '#shared/social/memes'
import { loadFontFor, textOf } from './font.ts'
import { paintMeme } from './memePainter.ts'

/**
 * The size of the LRU cache. 64 thumbnails of 480 × 480 pixels take about 60 MB and more than fill
 * a tall screen.
 */
const MAX_CACHED_THUMBNAILS = 64
/** Side lengths for a gallery card on a high-density screen and for the meme's own page. */
const SIDE_PX = { card: 480, page: 1080 } as const
export type PictureUse = keyof typeof SIDE_PX

const cache = new Map<string, Promise<ImageBitmap>>()
let queue: Promise<unknown> = Promise.resolve()

const nextFrame = () => new Promise(resolve => requestAnimationFrame(resolve))

/**
 * Returns a meme's thumbnail, painting it first if it is not cached. If painting fails, the promise
 * rejects and the next call tries again.
 * @param id The meme's ID, which is used as the cache key because it determines the picture.
 */
export function thumbnailOf(id: string, content: MemeContentView, use: PictureUse): Promise<ImageBitmap> {
  const key = `${id}/${use}`
  const cached = cache.get(key)
  if (cached) {
    cache.delete(key)
    cache.set(key, cached)
    return cached
  }
  const thumbnail = queue.then(async () => {
    await loadFontFor(textOf(content))
    await nextFrame()
    const side = SIDE_PX[use]
    const canvas = new OffscreenCanvas(side, side)
    paintMeme(canvas.getContext('2d')!, content, side)
    return canvas.transferToImageBitmap()
  })
  queue = thumbnail.catch(() => {
    if (cache.get(key) === thumbnail) cache.delete(key)
  })
  cache.set(key, thumbnail)
  for (const oldest of cache.keys()) if (cache.size > MAX_CACHED_THUMBNAILS) cache.delete(oldest)
  return thumbnail
}
