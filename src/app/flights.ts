/**
 * Animates in-flight messages on the ring's canvas. The canvas is painted only while there are
 * messages and, in static mode (no motion), only when the picture changes.
 */
import { move } from './motion'
import { paintRing, PULSES_DRAWN, type FlyingPulse } from './ringPainter'

/** How often static mode checks whether the picture has changed. */
export const STILL_STEP_MS = 500

interface Ring {
  radius: number
  still: boolean
}

function after(ms: number, run: () => void): () => void {
  const timer = setTimeout(run, ms)
  return () => clearTimeout(timer)
}

/**
 * Returns a key that identifies the static picture. The same set of lines gives the same key, so it
 * needs no repaint.
 */
const linesOf = (pulses: readonly FlyingPulse[]) =>
  [...new Set(pulses.map(({ from, to, kind, lost, hue }) => [from.x, from.y, to.x, to.y, kind, lost, hue].join()))].sort().join(';')

export class Flights {
  #flying: FlyingPulse[] = []
  #painted = ''
  #busy = false
  #cancel = () => {}

  constructor(
    readonly canvas: HTMLCanvasElement,
    readonly ring: () => Ring
  ) {}

  /** @returns false if the message was dropped because too many are already in flight */
  add(pulse: FlyingPulse): boolean {
    if (this.#flying.length >= PULSES_DRAWN) return false
    this.#flying.push(pulse)
    if (this.#busy) return true
    this.#busy = true
    if (this.ring().still) this.#cancel = after(0, () => this.#stand())
    else this.#cancel = move(now => this.#paint(now))
    return true
  }

  stop(): void {
    this.#cancel()
  }

  #paint(now: number): boolean {
    this.#flying = this.#flying.filter(pulse => now - pulse.startedAt < pulse.ms)
    paintRing(this.canvas, { ...this.ring(), flying: this.#flying, now })
    return (this.#busy = this.#flying.length > 0)
  }

  #stand(): void {
    const now = performance.now()
    this.#flying = this.#flying.filter(pulse => now - pulse.startedAt < pulse.ms)
    const lines = linesOf(this.#flying)
    if (lines !== this.#painted) paintRing(this.canvas, { ...this.ring(), flying: this.#flying, now })
    this.#painted = lines
    this.#busy = this.#flying.length > 0
    if (this.#busy) this.#cancel = after(STILL_STEP_MS, () => this.#stand())
  }
}
