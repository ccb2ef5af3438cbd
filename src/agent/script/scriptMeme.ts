/** Draws the meme that a script asks for. A picture looks like its place on the map of tastes. */
import type { MemeDraft, MemePicture } from '#shared/social/memes'
import { checksumOf } from '../pictures/mark.ts'
import { pictureOf, SCENES } from '../pictures/scenes.ts'
import type { SceneName, StickerName } from '../pictures/scenes.ts'
import type { ScriptMeme } from './decision.ts'
import { MAP_SIZE } from './tasteMap.ts'
import type { Square } from './tasteMap.ts'

type Look = readonly [scene: SceneName, sticker: StickerName, ...lines: string[]]

/** The look of each region. Rows run from brainy to silly, and columns from wholesome to savage. */
const LOOKS: readonly (readonly Look[])[] = [
  [
    ['bridge', 'shield', 'Two quorums', 'always share a friend'],
    ['chart', 'check', 'My proof', 'holds by induction'],
    ['clock', 'clock', 'Your protocol', 'assumes synchrony'],
    ['twoFaced', 'cross', 'I vote A', 'I vote B', 'Enjoy the slashing']
  ],
  [
    ['friends', 'heart', 'You notarised me', 'I finalised you'],
    ['table', 'key', 'One key', 'one vote'],
    ['queue', 'eyes', 'Any day now', 'Your zero-fee payment'],
    ['finish', 'flame', 'Nice block', 'Mine was first']
  ],
  [
    ['gift', 'heart', 'I saved you', 'my only ticket'],
    ['asleep', 'moth', 'Not offline', 'just eventually consistent'],
    ['adrift', 'ghost', 'Your fork', 'population: you'],
    ['podium', 'crown', 'Rank zero', 'Stay mad']
  ],
  [
    ['party', 'hat', 'Empty block!', 'Party anyway'],
    ['stage', 'star', 'Ninety-nine blocks', 'of memes on the wall'],
    ['choice', 'bolt', 'Reading the paper', 'Mashing F5'],
    ['field', 'shades', 'Chaos is a feature', 'Fork you very much']
  ]
]

const regionOf = (coordinate: number): number => Math.floor((coordinate * LOOKS.length) / MAP_SIZE)

function lookAt([x, y]: Square): Look {
  return LOOKS[regionOf(y)]![regionOf(x)]!
}

/** What a script has chosen of a picture. */
export type PictureChoice = Pick<ScriptMeme, 'square' | 'text' | 'scene' | 'sticker'>

export function drawPicture({ square, text, ...chosen }: PictureChoice, signature?: string): MemePicture {
  const [localScene, localSticker, ...localLines] = lookAt(square ?? [0, 0])
  const { scene = localScene, sticker = localSticker } = chosen
  const ownLines = text.split('\n').filter(line => line.trim() !== '')
  const lines = ownLines.length > 0 || square === undefined ? ownLines : localLines
  const lastBox = SCENES[scene].boxes.length - 1
  const texts = lines.length > lastBox ? [...lines.slice(0, lastBox), lines.slice(lastBox).join(' ')] : lines
  return pictureOf(scene, sticker, texts, false, (_, below) => checksumOf(signature ?? text) % below, signature)
}

/** A picture carries its author's name and the height, because the chain refuses a meme that it has seen. */
export function draftOf(meme: ScriptMeme, author: string, height: number): MemeDraft {
  const { square, scene, sticker, text, caption = '' } = meme
  const isText = square === undefined && scene === undefined && sticker === undefined
  return {
    content: isText
      ? { format: 'text', text }
      : { format: 'picture', picture: drawPicture(meme, `${author} #${height}`) },
    caption,
    tags: [...meme.tags],
    references: [...meme.references],
    targets: [...meme.targets]
  }
}
