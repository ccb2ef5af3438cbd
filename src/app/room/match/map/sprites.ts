/** Paints the figures of the map once, so that a frame only copies them. */
import { drawPicture } from '#agent/script/scriptMeme'
import type { PlacedMeme } from '#shared/match/match'
import type { Avatar } from '#app/session/avatars/avatars'
import { GOLD } from '#app/ui/drawing/things'
import { SANS } from '../../memes/font.ts'
import { paintMeme } from '../../memes/memePainter.ts'
import { HOUSE_PATH, LISTENER_PATH, TICKET_PATH } from './shapes.ts'

const INK = '#16181f'
const PAPER = '#fffefb'

/** An image with its size in CSS pixels. */
export interface Sprite {
  readonly image: OffscreenCanvas
  readonly width: number
  readonly height: number
}

type Context = OffscreenCanvasRenderingContext2D

function spriteOf(width: number, height: number, paint: (context: Context) => void): Sprite {
  const image = new OffscreenCanvas(Math.ceil(width * devicePixelRatio), Math.ceil(height * devicePixelRatio))
  const context = image.getContext('2d')!
  context.scale(devicePixelRatio, devicePixelRatio)
  context.lineJoin = 'round'
  paint(context)
  return { image, width: image.width / devicePixelRatio, height: image.height / devicePixelRatio }
}

function paintShape(context: Context, path: string, fill: string, lineWidth: number): void {
  const shape = new Path2D(path)
  context.fillStyle = fill
  context.strokeStyle = INK
  context.lineWidth = lineWidth
  context.fill(shape, 'evenodd')
  context.stroke(shape)
}

function paintDisc(context: Context, x: number, y: number, radius: number, fill: string): void {
  context.beginPath()
  context.arc(x, y, radius, 0, 2 * Math.PI)
  context.fillStyle = fill
  context.fill()
}

const figure = (path: string, fill: string, size: number): Sprite =>
  spriteOf(size, size, context => {
    context.scale(size / 24, size / 24)
    paintShape(context, path, fill, 1.7)
  })

export const listenerSprite = (fill: string, size: number): Sprite => figure(LISTENER_PATH, fill, size)
export const ticketSprite = (size: number): Sprite => figure(TICKET_PATH, GOLD, size)

/** An entry's avatar with a white rim, which lifts it out of a crowd of its own colour. */
export const markerSprite = ({ outline, fill }: Avatar, size: number): Sprite =>
  spriteOf(size, size, context => {
    context.scale(size / 28, size / 28)
    context.translate(2, 2)
    context.strokeStyle = PAPER
    context.lineWidth = 4.5
    context.stroke(new Path2D(outline.path))
    paintShape(context, outline.path, fill, 1.4)
    const [middle, y, apart, radius] = outline.eyes
    for (const x of [middle - apart, middle + apart]) {
      paintDisc(context, x, y, radius, PAPER)
      paintDisc(context, x, y + 0.3, radius * 0.6, INK)
    }
  })

export interface CardContent {
  readonly meme: PlacedMeme
  readonly name: string
  readonly isHouse: boolean
  readonly tickets: string
  readonly fill: string
}

/** Cuts a text to a width, in the context's font. */
function shortened(context: Context, text: string, width: number): string {
  if (context.measureText(text).width <= width) return text
  const letters = Array.from(new Intl.Segmenter().segment(text.slice(0, 80)), ({ segment }) => segment)
  while (letters.length > 1 && context.measureText(`${letters.join('')}…`).width > width) letters.pop()
  return `${letters.join('')}…`
}

/** Paints a ticket with a text, from the origin. It is as wide as `labelWidth` says. */
function paintLabel(context: Context, text: string, fontSize: number, fill: string): void {
  const width = labelWidth(text, fontSize)
  context.save()
  context.scale(width / 23, fontSize / 10)
  context.translate(-0.5, -4.7)
  paintShape(context, TICKET_PATH, fill, 0.7)
  context.restore()
  useLabelFont(context, fontSize)
  context.fillText(text, width / 2, 0.8 * fontSize)
}

const labelWidth = (text: string, fontSize: number): number => (0.56 * text.length + 1.3) * fontSize

function useLabelFont(context: Context, fontSize: number): void {
  context.font = `700 ${fontSize}px ${SANS}`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.fillStyle = INK
}

/** The tickets that an ally lends, in the lender's colour. */
export const loanSprite = (tickets: string, fill: string, fontSize: number): Sprite =>
  spriteOf(labelWidth(tickets, fontSize), 1.5 * fontSize, context => paintLabel(context, tickets, fontSize, fill))

/** A meme's picture in a frame of its entry's colour, with the name below and the tickets that it earned on top. */
export function cardSprite({ meme, name, isHouse, tickets, fill }: CardContent, pictureSide: number): Sprite {
  const fontSize = Math.max(10, Math.round(pictureSide / 5))
  const frame = Math.max(2.5, pictureSide / 22)
  const overhang = 0.7 * fontSize
  const frameWidth = pictureSide + 2 * frame
  const frameHeight = pictureSide + frame + 1.5 * fontSize
  return spriteOf(frameWidth + overhang + 2, frameHeight + overhang + 2, context => {
    context.translate(1, 1 + overhang)
    context.strokeStyle = INK
    context.fillStyle = fill
    context.beginPath()
    context.roundRect(0, 0, frameWidth, frameHeight, 2.5 * frame)
    context.fill()
    context.stroke()

    const pixels = Math.ceil(pictureSide * devicePixelRatio)
    const picture = new OffscreenCanvas(pixels, pixels)
    paintMeme(picture.getContext('2d')!, { format: 'picture', picture: drawPicture(meme) }, pixels)
    context.save()
    context.beginPath()
    context.roundRect(frame, frame, pictureSide, pictureSide, 1.6 * frame)
    context.clip()
    context.drawImage(picture, frame, frame, pictureSide, pictureSide)
    context.restore()

    if (isHouse) {
      const radius = 0.62 * fontSize
      paintDisc(context, frame + radius, frame + pictureSide - radius, radius + 1, fill)
      const house = figure(HOUSE_PATH, INK, 1.5 * radius)
      context.drawImage(house.image, frame + radius / 4, frame + pictureSide - 1.8 * radius, house.width, house.height)
    }

    useLabelFont(context, fontSize)
    // A name is narrowed a little before it is cut.
    const nameWidth = frameWidth - 4
    context.fillText(
      shortened(context, name, 1.3 * nameWidth),
      frameWidth / 2,
      frameHeight - 0.72 * fontSize,
      nameWidth
    )

    context.translate(frameWidth + overhang - labelWidth(tickets, fontSize), -overhang)
    paintLabel(context, tickets, fontSize, GOLD)
  })
}
