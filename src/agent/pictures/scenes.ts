/**
 * Lays out a generated meme. The numbers of templates, stickers and colours are those of the page's
 * artwork in src/app/room/memes/art, and lengths are in units of its 1000 × 1000 canvas.
 */
import type { MemeLayer, MemePicture } from '#shared/social/memes'
import { marked } from './mark.ts'

/** Returns a number below a bound, and the same one for the same label. */
type SeededRandom = (label: string, below: number) => number

const [INK, PAPER, LEMON, RED] = [0, 1, 9, 12]

/** The number and the colour of each sticker that jokes use. */
export const STICKERS = {
  check: [1, 5],
  cross: [2, 12],
  crown: [3, 9],
  star: [4, 9],
  flame: [5, 11],
  heart: [6, 12],
  bolt: [7, 9],
  block: [8, 4],
  clock: [9, 1],
  key: [10, 10],
  shield: [11, 3],
  eyes: [12, 0],
  ghost: [13, 1],
  shades: [14, 0],
  moth: [17, 10],
  hat: [18, 14]
} as const
export type StickerName = keyof typeof STICKERS

/** The centre and the extent of a text. Text on a sign is dark, and other text is outlined. */
type Box = readonly [x: number, y: number, width: number, height: number, isSign?: true]

interface Scene {
  readonly template: number
  readonly boxes: readonly Box[]
  /** The centre and the radius of the main character, who wears hats and sunglasses. */
  readonly hero: readonly [x: number, y: number, radius: number]
  /** A free place for any other sticker. */
  readonly spot: readonly [x: number, y: number]
}

const TOP: Box = [500, 112, 920, 196]
const BOTTOM: Box = [500, 896, 920, 184]
const scene = (template: number, hero: Scene['hero'], spot: Scene['spot'], boxes = [TOP, BOTTOM]): Scene => ({
  template,
  boxes,
  hero,
  spot
})

export const SCENES = {
  clock: scene(1, [500, 470, 150], [860, 560]),
  doors: scene(
    2,
    [500, 740, 84],
    [500, 520],
    [
      [245, 122, 380, 112, true],
      [755, 122, 380, 112, true],
      [500, 925, 920, 130]
    ]
  ),
  twoFaced: scene(3, [500, 620, 140], [740, 520], [[260, 205, 360, 250, true], [740, 205, 360, 250, true], BOTTOM]),
  table: scene(
    4,
    [500, 190, 66],
    [110, 110],
    [
      [500, 435, 400, 160, true],
      [500, 610, 400, 160, true]
    ]
  ),
  field: scene(
    5,
    [880, 780, 70],
    [150, 710],
    [
      [500, 340, 610, 205, true],
      [430, 896, 770, 184]
    ]
  ),
  finish: scene(6, [740, 660, 88], [560, 470], [TOP, [500, 925, 920, 130]]),
  adrift: scene(7, [320, 690, 110], [660, 660]),
  asleep: scene(8, [390, 540, 96], [790, 540]),
  queue: scene(9, [390, 650, 92], [760, 400], [[250, 195, 410, 135, true], BOTTOM]),
  bridge: scene(10, [270, 425, 60], [500, 690]),
  podium: scene(11, [500, 450, 110], [830, 370]),
  friends: scene(12, [380, 600, 110], [840, 340]),
  gift: scene(13, [220, 600, 110], [520, 350]),
  stage: scene(14, [440, 520, 120], [820, 400]),
  party: scene(15, [190, 620, 100], [820, 350]),
  choice: scene(
    16,
    [220, 740, 130],
    [370, 590],
    [
      [720, 250, 490, 400, true],
      [720, 750, 490, 400, true]
    ]
  ),
  chart: scene(17, [160, 620, 100], [480, 370])
} as const
export type SceneName = keyof typeof SCENES

/** The largest and the smallest letter height. The smallest is still legible on a gallery card. */
const [MAX_TEXT_SIZE, MIN_TEXT_SIZE] = [88, 32]
/** A generous estimate of a bold letter's width, and the line spacing, in hundredths of its height. */
const [LETTER_WIDTH, LINE_HEIGHT] = [54, 112]
/** The most lines in a text layer. */
const MAX_LINES = 6
/** The size of a sticker that nobody wears. */
const STICKER_SIZE = 170
/** The most that a sticker leans to either side, in degrees. */
const MAX_LEAN = 12
/** A hand-drawn loop as steps in hundredths of its radius. It starts at the top and overshoots. */
const LOOP = [
  50, 13, 37, 37, 13, 50, -13, 50, -37, 37, -50, 13, -50, -13, -37, -37, -13, -50, 13, -50, 37, -42, 55, -20, 45, 10
]
/** The length of one step of a stroke. Must match `STROKE_STEP` in core/memeFormat/memeRecipe.ts. */
const STROKE_STEP = 4

/** Counts letters, and those of East Asian scripts and emoji twice. */
const lengthOf = (text: string): number => text.length + (text.match(/[\u2e80-\ud7ff]/g)?.length ?? 0)

function wrap(text: string, columns: number): string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`
    if (lines.length > 0 && lengthOf(joined) <= columns) lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines
}

/** Breaks a text into lines of even length, in the largest size at which it fits its box. */
function textLayer(text: string, [x, y, width, height, isSign]: Box, colour: number): MemeLayer {
  let best = { lines: [text], size: 0 }
  // Narrower columns come last and win a tie between equally many lines, which evens the lines out.
  for (let columns = lengthOf(text); columns > 0; columns--) {
    const lines = wrap(text, columns)
    if (lines.length > MAX_LINES) break
    const fitting = Math.min(
      (100 * width) / (LETTER_WIDTH * Math.max(...lines.map(lengthOf))),
      (100 * height) / (LINE_HEIGHT * lines.length)
    )
    const size = Math.min(MAX_TEXT_SIZE, Math.floor(fitting))
    if (size > best.size || (size === best.size && lines.length === best.lines.length)) best = { lines, size }
  }
  const look = isSign ? ({ style: 'bold', colour: INK } as const) : ({ style: 'outlined', colour } as const)
  return { kind: 'text', text: best.lines.join('\n'), x, y, size: Math.max(MIN_TEXT_SIZE, best.size), turn: 0, ...look }
}

function stickerLayer(name: StickerName, { hero: [x, y, radius], spot }: Scene, random: SeededRandom): MemeLayer {
  const [sticker, colour] = STICKERS[name]
  const turn = (360 + random('lean', 2 * MAX_LEAN + 1) - MAX_LEAN) % 360
  const share = (percent: number): number => Math.round((radius * percent) / 100)
  const look = { kind: 'sticker', sticker, colour } as const
  if (name === 'shades') return { ...look, x, y: y - share(8), size: share(165), turn: 0 }
  if (name === 'crown' || name === 'hat') return { ...look, x, y: y - share(130), size: share(130), turn }
  return { ...look, x: spot[0], y: spot[1], size: STICKER_SIZE, turn }
}

function signatureLayer(text: string): MemeLayer {
  const size = 24
  const x = Math.round(985 - (lengthOf(text) * size * LETTER_WIDTH) / 200)
  return { kind: 'text', text, x, y: 984, size, turn: 0, style: 'outlined', colour: PAPER }
}

/** Circles the main character, as if with a marker pen. */
function doodle({ hero: [x, y, heroRadius] }: Scene, random: SeededRandom): MemeLayer {
  const radius = Math.round((heroRadius * 3) / 2)
  const wobble = (at: number): number => random(`wobble ${at}`, 3) - 1
  const steps = LOOP.map((step, at) => Math.round((step * radius) / (100 * STROKE_STEP)) + wobble(at))
  return { kind: 'stroke', steps, x, y: y - radius, size: 14, turn: 0, colour: RED }
}

/**
 * @param texts at most one for each box of the scene; the last is the punchline
 * @param signature goes into the bottom right corner, in small print
 */
export function pictureOf(
  name: SceneName,
  sticker: StickerName,
  texts: readonly string[],
  doodles: boolean,
  random: SeededRandom,
  signature?: string
): MemePicture {
  const chosen = SCENES[name]
  const words = texts.map((text, at) => textLayer(text, chosen.boxes[at]!, at === texts.length - 1 ? LEMON : PAPER))
  const layers = doodles ? [doodle(chosen, random), ...words] : words
  if (signature !== undefined) layers.push(signatureLayer(signature))
  return marked(chosen.template, layers, stickerLayer(sticker, chosen, random))
}
