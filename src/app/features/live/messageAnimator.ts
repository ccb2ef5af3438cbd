/**
 * Animates in-flight messages on the ring's canvas. The canvas is painted only while there are
 * messages and, in static mode (no motion), only when the picture changes.
 */
import { startAnimation } from '../../ui/motion'
import { paintRing, MAX_DRAWN_MESSAGES, type InFlightMessage } from './ringPainter'

/** How often static mode checks whether the picture has changed. */
export const STATIC_REFRESH_MS = 500

interface RingOptions {
  radius: number
  isStatic: boolean
}

function runAfter(ms: number, run: () => void): () => void {
  const timer = setTimeout(run, ms)
  return () => clearTimeout(timer)
}

/**
 * Returns a key that identifies the static picture. The same set of lines gives the same key, so it
 * needs no repaint.
 */
const staticFrameKey = (messages: readonly InFlightMessage[]) =>
  [...new Set(messages.map(({ from, to, kind, lost, hue }) => [from.x, from.y, to.x, to.y, kind, lost, hue].join()))]
    .sort()
    .join(';')

export class MessageAnimator {
  #inFlight: InFlightMessage[] = []
  #paintedKey = ''
  #isRunning = false
  #cancel = () => {}

  constructor(
    readonly canvas: HTMLCanvasElement,
    readonly ring: () => RingOptions
  ) {}

  /** @returns false if the message was dropped because too many are already in flight */
  add(message: InFlightMessage): boolean {
    if (this.#inFlight.length >= MAX_DRAWN_MESSAGES) return false
    this.#inFlight.push(message)
    if (this.#isRunning) return true
    this.#isRunning = true
    if (this.ring().isStatic) this.#cancel = runAfter(0, () => this.#paintStatic())
    else this.#cancel = startAnimation(now => this.#paint(now))
    return true
  }

  stop(): void {
    this.#cancel()
  }

  #paint(now: number): boolean {
    this.#inFlight = this.#inFlight.filter(message => now - message.startedAt < message.ms)
    paintRing(this.canvas, { ...this.ring(), inFlight: this.#inFlight, now })
    return (this.#isRunning = this.#inFlight.length > 0)
  }

  #paintStatic(): void {
    const now = performance.now()
    this.#inFlight = this.#inFlight.filter(message => now - message.startedAt < message.ms)
    const frameKey = staticFrameKey(this.#inFlight)
    if (frameKey !== this.#paintedKey) paintRing(this.canvas, { ...this.ring(), inFlight: this.#inFlight, now })
    this.#paintedKey = frameKey
    this.#isRunning = this.#inFlight.length > 0
    if (this.#isRunning) this.#cancel = runAfter(STATIC_REFRESH_MS, () => this.#paintStatic())
  }
}
