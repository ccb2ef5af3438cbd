/**
 * Marks generated pictures, so that screens can tell them from a person's. The chain does not
 * record who drew a meme. The mark is a checksum of the picture, hidden in the last bits of its
 * sticker's place and size, so a person's edit removes it. It is a courtesy and can be forged.
 */
import type { MemeContentView, MemeLayer, MemePicture } from '#shared/social/memes'

/** The mark moves or enlarges the sticker by less than this many canvas units, too few to notice. */
const MARK_STEP = 16

/** A text and a layer count that identify each kind of meme that earlier releases generated. */
const EARLIER_PATTERNS: readonly (readonly [says: RegExp, layers: number])[] = [
  [
    /^(I read the rules|Both sides have a point|There was a plan|A block without a meme|First the fees|One vote was missing|Two thirds|You notarised me|My ally leads)$/,
    2
  ],
  [/^Everybody says /, 2],
  [/^And again, at #\d+$/, 3],
  [/^untitled \d{3}$/, 4]
]

/** Returns the 32-bit FNV-1a hash of a text. */
export function checksumOf(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash >>> 0
}

/** Puts `sticker` on top of the layers and marks the result. The template hides the ground. */
export function marked(template: number, layers: readonly MemeLayer[], sticker: MemeLayer): MemePicture {
  const parts = layers.map(layer => [layer.x, layer.y, layer.size, layer.kind === 'text' ? layer.text : ''].join())
  const checksum = checksumOf([template, ...parts].join())
  const digit = (place: number): number => (checksum >>> (16 + 4 * place)) % MARK_STEP
  const withDigit = (value: number, place: number): number => value - (value % MARK_STEP) + digit(place)
  const placed = { x: withDigit(sticker.x, 0), y: withDigit(sticker.y, 1), size: withDigit(sticker.size, 2) }
  return { template, ground: digit(3), layers: [...layers, { ...sticker, ...placed }] }
}

function hasMark({ template, ground, layers }: MemePicture): boolean {
  const last = layers.at(-1)
  if (last?.kind !== 'sticker') return false
  const expected = marked(template, layers.slice(0, -1), last)
  const { x, y, size } = expected.layers.at(-1)!
  return ground === expected.ground && x === last.x && y === last.y && size === last.size
}

const isFromEarlierRelease = ({ layers }: MemePicture): boolean =>
  layers.some(
    layer =>
      layer.kind === 'text' &&
      layer.style === 'outlined' &&
      layer.x === 500 &&
      EARLIER_PATTERNS.some(([pattern, count]) => count === layers.length && pattern.test(layer.text))
  )

/** Guesses from the content whether a meme was generated automatically. */
export const isAutomatic = (content: MemeContentView | null): boolean =>
  content?.format === 'picture' && (hasMark(content.picture) || isFromEarlierRelease(content.picture))
