/**
 * Loads the page's font for drawing on a canvas. Unlike DOM text, a canvas is not redrawn when a
 * font finishes loading.
 */
import type { MemeContentView } from '#shared/social/memes'

/**
 * Must match `--sans` and `--mono` in tokens.css, because a canvas cannot read CSS custom
 * properties.
 */
export const SANS = "'Roboto Variable', Roboto, Arial, 'Liberation Sans', sans-serif"
export const MONO =
  "ui-monospace, 'SF Mono', 'Cascadia Mono', Menlo, Consolas, 'Liberation Mono', 'DejaVu Sans Mono', monospace"

/** Returns all the text in a meme as one string. */
export function textOf(content: MemeContentView): string {
  if (content.format !== 'picture') return content.text
  return content.picture.layers.map(layer => (layer.kind === 'text' ? layer.text : '')).join(' ')
}

/** Loads the font files that `text` needs. If a download fails, the canvas uses a fallback font. */
export async function loadFontFor(text: string): Promise<void> {
  await document.fonts.load(`1em ${SANS}`, text).catch(() => undefined)
}
