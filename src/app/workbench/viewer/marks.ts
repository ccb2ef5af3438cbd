/** The marks of a workbench run, which the diagram and its legend share. */
import type { Point } from '../../lab/diagram/layout.ts'
import type { Palette } from '../../lab/diagram/palette.ts'
import { bead, cross, FULL_TURN, line, tick } from '../../lab/diagram/shapes.ts'
import { BLOCK, FINAL_VOTE, VOTE } from '../../lab/moment.ts'

/** The colours of message types in the light and the dark theme. Red and green are for decisions. */
const TYPE_COLOURS = [
  ['#2563d4', '#74a9ff'],
  ['#d9730d', '#ffb25e'],
  ['#b0309e', '#f28fe4'],
  ['#0b8a94', '#55d6de'],
  ['#6d4bd1', '#b7a2ff'],
  ['#857414', '#e0d36a'],
  ['#565b6b', '#c3c8d8']
] as const
/** Types also differ in shape, for readers who cannot tell the colours apart. */
const TYPE_SHAPES = [BLOCK, VOTE, FINAL_VOTE]
export const HELD_DASH = [4, 4]
/** The opacity of an operation's bar, through which its messages must show. */
export const OPERATION_ALPHA = 0.25

export const typeColour = (type: number, { isDark }: Palette): string =>
  TYPE_COLOURS[type % TYPE_COLOURS.length]![isDark ? 1 : 0]

type Mark = (context: CanvasRenderingContext2D, at: Point, palette: Palette, size: number) => void

export const typeMark =
  (type: number): Mark =>
  (context, at, palette, size) =>
    bead(
      context,
      at,
      TYPE_SHAPES[type % TYPE_SHAPES.length]!,
      typeColour(type, palette),
      { ...palette, ink: palette.card },
      size
    )

function glyph(context: CanvasRenderingContext2D, { x, y }: Point, text: string, colour: string, font: string): void {
  Object.assign(context, { font, fillStyle: colour, textAlign: 'center', textBaseline: 'middle' })
  context.fillText(text, x, y)
}

function badge(context: CanvasRenderingContext2D, at: Point, text: string, palette: Palette, px: number): void {
  context.beginPath()
  context.arc(at.x, at.y, 7.5, 0, FULL_TURN)
  context.fillStyle = palette.warn
  context.fill()
  glyph(context, at, text, palette.card, `700 ${px}px ${palette.font}`)
}

export const MARKS = {
  timeout(context, { x, y }, { card, text }, size) {
    context.beginPath()
    for (const [dx, dy] of [
      [0, -1],
      [1, 0],
      [0, 1],
      [-1, 0]
    ] as const)
      context.lineTo(x + dx * size * 1.3, y + dy * size * 1.3)
    context.closePath()
    Object.assign(context, { fillStyle: card, strokeStyle: text, lineWidth: 1.5 })
    context.fill()
    context.stroke()
  },
  decision: (context, at, palette) => tick(context, at, palette),
  held(context, { x, y }, { muted }) {
    context.setLineDash(HELD_DASH)
    line(context, { x: x - 10, y }, { x: x + 10, y }, muted, 1.5)
    context.setLineDash([])
  },
  lost: (context, at, palette, size) => cross(context, at, palette, size * 0.75),
  altered: (context, at, palette) => badge(context, at, '≠', palette, 13),
  duplicate: (context, at, palette) => badge(context, at, '2×', palette, 9),
  operation(context, { x, y }, { accent }) {
    context.globalAlpha = OPERATION_ALPHA
    context.lineCap = 'round'
    line(context, { x: x - 4, y }, { x: x + 4, y }, accent, 11)
    context.globalAlpha = 1
  },
  cutOff: (context, { x, y }, { warn }) => line(context, { x: x - 7, y }, { x: x + 7, y }, warn, 3),
  output: (context, at, { muted, font }) => glyph(context, at, '>_', muted, `700 10px ${font}`)
} satisfies Record<string, Mark>
