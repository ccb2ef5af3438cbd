/**
 * A drawing as data: a list of marks, which Drawing.svelte turns into SVG. Lessons and classes describe their pictures
 * this way, so that a test can read them without a browser.
 */
import type { Avatar } from '../../session/avatars/avatars.ts'

/** A drawing is this many units wide, which are pixels on a phone. It is scaled as a whole. */
export const WIDTH = 340
/** The usual height of a drawing. */
export const HEIGHT = 300
export const MIDDLE = WIDTH / 2

export type Point = readonly [x: number, y: number]
export type Size = readonly [width: number, height: number]

/** These follow the theme, except `ink` and `paper`, which are for fixed colours such as an avatar's. */
export const COLOUR = {
  text: 'var(--text)',
  muted: 'var(--muted)',
  edge: 'var(--edge)',
  line: 'var(--line)',
  ground: 'var(--ground)',
  card: 'var(--card)',
  accent: 'var(--accent)',
  good: 'var(--good)',
  warn: 'var(--warn)',
  cheat: 'var(--bad)',
  ink: 'var(--ink)',
  paper: 'var(--paper)'
}

export interface Paint {
  fill?: string
  stroke?: string
  width?: number
  isDashed?: boolean
  /** The opacity of the fill. */
  tint?: number
}

export interface Lettering {
  size?: number
  colour?: string
  isBold?: boolean
  /** Which part of the text lies at its point. The default is the middle. */
  anchor?: 'start' | 'end'
}

export type Eyes = 'none' | 'open' | 'closed' | 'crossed'

export type Mark =
  | ({ kind: 'path'; path: string } & Paint)
  | ({ kind: 'text'; at: Point; text: string } & Lettering)
  | { kind: 'face'; at: Point; avatar: Avatar; size: number; eyes: Eyes }
  | { kind: 'group'; at: Point; scale: number; opacity: number; marks: Mark[] }

/** Lists may be nested, and `false` stands for a mark that is left out. Later marks cover earlier ones. */
export type Marks = Mark | false | undefined | readonly Marks[]

export function flatten(marks: Marks): Mark[] {
  if (marks === false || marks === undefined) return []
  return 'kind' in marks ? [marks] : marks.flatMap(flatten)
}

/** Returns the words of a drawing in order, which is what a screen reader says about it. */
export function wordsOf(marks: Marks): string[] {
  return flatten(marks).flatMap(mark => {
    if (mark.kind === 'group') return wordsOf(mark.marks)
    return mark.kind === 'text' && mark.text !== '' ? mark.text : []
  })
}

export const moved = ([x, y]: Point, right: number, down: number): Point => [x + right, y + down]

/** Returns how far a value has come from `start` to `end`, as a fraction from 0 to 1. */
export const fractionOf = (value: number, start: number, end: number): number =>
  value >= end ? 1 : Math.max(0, (value - start) / (end - start))

export const between = ([ax, ay]: Point, [bx, by]: Point, fraction: number): Point => [
  ax + (bx - ax) * fraction,
  ay + (by - ay) * fraction
]

export interface Grid {
  count: number
  /** The distance between the centres of neighbours. */
  pitch: Size
  /** The default is one row. */
  columns?: number
}

/** Returns the place of an item in a grid around `centre`. A short last row is centred too. */
export function placeInGrid(centre: Point, { count, pitch, columns = count }: Grid, index: number): Point {
  const row = Math.floor(index / columns)
  const rows = Math.ceil(count / columns)
  const inRow = Math.min(columns, count - row * columns)
  return moved(centre, ((index % columns) - (inRow - 1) / 2) * pitch[0], (row - (rows - 1) / 2) * pitch[1])
}

/** @param data in the syntax of SVG's paths */
export const path = (data: string, paint: Paint): Mark => ({ kind: 'path', path: data, ...paint })

export const label = (at: Point, text: string, lettering: Lettering = {}): Mark => ({
  kind: 'text',
  at,
  text,
  ...lettering
})

/** A label in small, quiet type. */
export const note = (at: Point, text: string, lettering: Lettering = {}): Mark =>
  label(at, text, { size: 12, colour: COLOUR.muted, ...lettering })

export const face = (at: Point, avatar: Avatar, size: number, eyes: Eyes = 'none'): Mark => ({
  kind: 'face',
  at,
  avatar,
  size,
  eyes
})

/** Draws marks whose coordinates count from `at`. */
export const group = (at: Point, marks: Marks, { scale = 1, opacity = 1 } = {}): Mark => ({
  kind: 'group',
  at,
  scale,
  opacity,
  marks: flatten(marks)
})

export const faded = (opacity: number, marks: Marks): Mark => group([0, 0], marks, { opacity })

export const line = (from: Point, to: Point, paint: Paint = {}): Mark =>
  path(`M${from.join()}L${to.join()}`, { stroke: COLOUR.edge, ...paint })

export function arrow(from: Point, to: Point, paint: Paint = {}): Marks {
  const direction = Math.atan2(to[1] - from[1], to[0] - from[0])
  const barb = (turn: number): Point => moved(to, -7 * Math.cos(direction + turn), -7 * Math.sin(direction + turn))
  const solid = { ...paint, isDashed: false }
  return [line(from, to, paint), line(barb(0.5), to, solid), line(barb(-0.5), to, solid)]
}

/** A rectangle around `centre`. */
export function box([x, y]: Point, [width, height]: Size, paint: Paint, rounding = 6): Mark {
  const r = Math.min(rounding, width / 2, height / 2)
  const corner = (right: number, down: number): string => `a${r} ${r} 0 0 1 ${right * r} ${down * r}`
  const across = width - 2 * r
  const down = height - 2 * r
  const outline = `h${across}${corner(1, 1)}v${down}${corner(-1, 1)}h${-across}${corner(-1, -1)}v${-down}${corner(1, -1)}`
  return path(`M${x - across / 2} ${y - height / 2}${outline}z`, paint)
}

/** A rectangle that extends to the right of `start`. */
export const bar = (start: Point, size: Size, paint: Paint): Mark => box(moved(start, size[0] / 2, 0), size, paint, 3)

export const disc = (centre: Point, radius: number, paint: Paint): Mark =>
  box(centre, [2 * radius, 2 * radius], paint, radius)

/** Draws any number of dots as one mark, so that a thousand can be animated. */
export const dots = (points: readonly Point[], diameter: number, colour: string): Mark =>
  path(points.map(([x, y]) => `M${x.toFixed(1)} ${y.toFixed(1)}h.01`).join(''), { stroke: colour, width: diameter })
