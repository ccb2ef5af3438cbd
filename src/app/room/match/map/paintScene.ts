/** Paints one moment of a turn: all move, the memes land, the listeners choose, and their tickets flow. */
import { between, fractionOf } from '#app/ui/drawing/marks'
import { bendOf, squareWidth } from './geometry.ts'
import type { Point } from '#app/ui/drawing/marks'
import type { Marker, Mover, Scene } from './scene.ts'
import type { Sprite } from './sprites.ts'

type Context = CanvasRenderingContext2D

/** When each part of a turn starts and ends, as fractions of the turn. */
const PHASES = { move: [0, 0.4], land: [0.3, 0.45], choose: [0.38, 0.55], lend: [0.5, 1] } as const

const eased = (fraction: number): number => fraction * fraction * (3 - 2 * fraction)

function stamp(context: Context, { image, width, height }: Sprite, [x, y]: Point, scale = 1): void {
  // An image between two pixels would be blurred.
  const corner = (middle: number, size: number): number =>
    Math.round((middle - (scale * size) / 2) * devicePixelRatio) / devicePixelRatio
  context.drawImage(image, corner(x, width), corner(y, height), scale * width, scale * height)
}

function strokeLine(context: Context, from: Point, to: Point): void {
  context.beginPath()
  context.moveTo(...from)
  context.lineTo(...to)
  context.stroke()
}

/** @param time from 0 to 1. The picture at 1 explains the turn without any motion. */
export function paintScene(context: Context, scene: Scene, time: number, isDark: boolean): void {
  const unit = squareWidth(scene.side)
  const phase = (name: keyof typeof PHASES): number => eased(fractionOf(time, PHASES[name][0], PHASES[name][1]))
  const [moved, landed, chosen, lent] = [phase('move'), phase('land'), phase('choose'), phase('lend')]
  const placeOf = ({ from, to }: Mover): Point => between(from, to, moved)
  const colourOf = ({ look }: Marker): string => look[isDark ? 'fill' : 'deep']
  const text = isDark ? '#eceef6' : '#16181f'

  /** A wake behind each listener shows where its crowd is heading. */
  function paintWakes(): void {
    context.fillStyle = text
    context.globalAlpha = scene.listeners.length > 50 ? 0.07 : 0.12
    for (const listener of scene.listeners) {
      const [dx, dy] = [listener.to[0] - listener.from[0], listener.to[1] - listener.from[1]]
      const length = Math.hypot(dx, dy)
      if (length === 0) continue
      const [x, y] = placeOf(listener)
      const spread = (0.3 * listener.sprite.width) / length
      context.beginPath()
      context.moveTo(x - dy * spread, y + dx * spread)
      context.lineTo(x + dy * spread, y - dx * spread)
      context.lineTo(x - 0.8 * moved * dx, y - 0.8 * moved * dy)
      context.fill()
    }
  }

  /** A trail thins out towards its oldest square. Grey ones would only be clutter. */
  function paintTrails(): void {
    context.lineCap = 'round'
    context.globalAlpha = 0.75
    for (const marker of scene.markers.filter(({ look }) => look.hasColour)) {
      const points = [...marker.trail, placeOf(marker)]
      context.strokeStyle = colourOf(marker)
      for (let step = 1; step < points.length; step++) {
        context.lineWidth = unit * (0.15 + (0.35 * step) / points.length)
        strokeLine(context, points[step - 1]!, points[step]!)
      }
    }
    context.lineCap = 'butt'
  }

  function paintChoices(): void {
    context.lineWidth = Math.max(1, unit / 11)
    for (const { to, love, like } of scene.listeners)
      for (const marker of [love, like]) {
        if (marker === null) continue
        context.setLineDash(marker === like ? [2, 4] : [])
        context.globalAlpha = marker.isFeatured ? 0.8 : 0.45
        context.strokeStyle = colourOf(marker)
        strokeLine(context, to, between(to, marker.to, chosen))
      }
    context.setLineDash([])
  }

  function paintAlliances(): void {
    context.strokeStyle = text
    for (const [one, other] of scene.alliances) {
      const isFeatured = one.isFeatured || other.isFeatured
      const [from, to] = [placeOf(one), placeOf(other)]
      context.globalAlpha = isFeatured ? 0.7 : 0.1
      context.lineWidth = Math.max(1.5, unit / (isFeatured ? 7 : 12))
      context.setLineDash([0.45 * unit, 0.35 * unit])
      context.beginPath()
      context.moveTo(...from)
      context.quadraticCurveTo(...bendOf(from, to), ...to)
      context.stroke()
    }
    context.setLineDash([])
  }

  function paintCards(): void {
    context.globalAlpha = landed
    context.strokeStyle = text
    context.lineWidth = 1
    for (const { marker, centre } of scene.cards) strokeLine(context, placeOf(marker), centre)
    for (const { centre, sprite } of scene.cards.toReversed()) stamp(context, sprite, centre, 1.3 - 0.3 * landed)
  }

  function paintMarkers(): void {
    for (const marker of scene.markers) {
      const place = placeOf(marker)
      if (marker.isFollowed) {
        context.strokeStyle = text
        context.lineWidth = 2
        context.beginPath()
        context.arc(...place, 0.66 * marker.sprite.width, 0, 2 * Math.PI)
        context.stroke()
      }
      stamp(context, marker.sprite, place)
    }
  }

  context.clearRect(0, 0, scene.side, scene.side)
  paintWakes()
  paintTrails()
  paintAlliances()
  if (chosen > 0) paintChoices()
  if (landed > 0) paintCards()
  context.globalAlpha = 1
  for (const listener of scene.listeners)
    stamp(context, chosen > 0.5 ? listener.sprite : scene.undecided, placeOf(listener))
  if (lent > 0) for (const { centre, sprite } of scene.loans) stamp(context, sprite, centre, Math.min(1, 3 * lent))
  paintMarkers()
  if (lent > 0 && lent < 1)
    for (const { to, love } of scene.listeners)
      if (love !== null) stamp(context, scene.ticket, between(to, love.to, lent), Math.min(1, 6 * lent, 6 * (1 - lent)))
}
