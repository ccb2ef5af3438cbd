/**
 * Paints one frame of the messages that travel between the nodes on the ring. This module deals
 * only with canvas drawing.
 */
import type { MessagePulse } from '../../../bridge/views/network'
import type { RingPosition } from './ringLayout'

/**
 * Maximum number of messages drawn at the same time. More would blur into a grey cloud and take
 * longer than a frame to paint, so the UI shows the excess as a count.
 */
export const MAX_DRAWN_MESSAGES = 1000

export interface InFlightMessage {
  from: RingPosition
  to: RingPosition
  kind: MessagePulse['kind']
  lost: boolean
  /** The start time on the `performance.now()` clock. The message then stays on screen for `ms`. */
  startedAt: number
  ms: number
  hue: string
}

export interface RingFrame {
  /**
   * Radius of the circle of nodes, in CSS pixels. The canvas extends DOT_MARGIN_PX beyond it on
   * each side.
   */
  radius: number
  inFlight: readonly InFlightMessage[]
  now: number
  /** Whether to draw whole lines instead of moving dots. */
  isStatic: boolean
}

/** Margin around the circle, so that a dot on its edge is not clipped. */
export const DOT_MARGIN_PX = 6

/** Radius of a message's dot. Rare or large messages get bigger dots. */
const DOT_RADIUS_PX: Record<MessagePulse['kind'], number> = {
  announce: 5,
  vote: 3,
  finalise: 3.5,
  tx: 2.5,
  certificate: 4
}

export function paintRing(canvas: HTMLCanvasElement, frame: RingFrame): void {
  const context = canvas.getContext('2d')
  if (!context || frame.radius <= 0) return
  const scale = globalThis.devicePixelRatio || 1
  const middle = frame.radius + DOT_MARGIN_PX
  const side = Math.round(2 * middle * scale)
  if (canvas.width !== side) canvas.width = canvas.height = side
  context.setTransform(scale, 0, 0, scale, middle * scale, middle * scale)
  context.clearRect(-middle, -middle, 2 * middle, 2 * middle)
  context.lineCap = 'round'
  const lostColour = getComputedStyle(canvas).color
  for (const message of frame.inFlight) paintMessage(context, frame, message, lostColour)
}

function paintMessage(
  context: CanvasRenderingContext2D,
  { radius, now, isStatic }: RingFrame,
  message: InFlightMessage,
  lostColour: string
): void {
  const [x0, y0, x1, y1] = [
    message.from.x * radius,
    message.from.y * radius,
    message.to.x * radius,
    message.to.y * radius
  ]
  const progress = isStatic ? 1 : Math.min(1, (now - message.startedAt) / message.ms)
  // A lost message stops halfway and is drawn as a cross.
  const reach = message.lost ? Math.min(progress, 0.5) : progress
  const at = (fraction: number) => [x0 + (x1 - x0) * fraction, y0 + (y1 - y0) * fraction] as const
  const [x, y] = at(reach)
  const [tailX, tailY] = at(isStatic ? 0 : Math.max(0, reach - 0.16))
  context.globalAlpha = message.kind === 'announce' ? 0.55 : 0.35
  context.beginPath()
  context.moveTo(tailX, tailY)
  context.lineTo(x, y)
  context.strokeStyle = message.hue
  context.lineWidth = message.kind === 'announce' ? 2.5 : 1.5
  context.stroke()
  context.globalAlpha = 1
  if (message.lost && progress >= 0.5) {
    context.beginPath()
    context.moveTo(x - 4, y - 4)
    context.lineTo(x + 4, y + 4)
    context.moveTo(x + 4, y - 4)
    context.lineTo(x - 4, y + 4)
    context.strokeStyle = lostColour
    context.lineWidth = 2
    context.stroke()
    return
  }
  context.beginPath()
  context.arc(x, y, DOT_RADIUS_PX[message.kind], 0, 2 * Math.PI)
  context.fillStyle = message.hue
  context.fill()
}
