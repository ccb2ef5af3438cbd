/** The listeners of a match. They travel in crowds over the map of tastes, and the chain does not show where. */
import { MAP_SIZE, nearestSquare } from '#agent/script/tasteMap'
import type { Square } from '#agent/script/tasteMap'
import type { ListenerTurn } from '#shared/match/match'
import { CROWD_MARGIN, CROWD_SPEED, CROWD_SPREAD, crowdsFor, listenersFor } from '#shared/match/rules'
import { Random, streams } from '../engine/random.ts'

type Point = [x: number, y: number]

interface Crowd {
  readonly middle: Point
  readonly step: Point
}

/** The highest coordinate that the middle of a crowd reaches. */
const FAR_EDGE = MAP_SIZE - 1 - CROWD_MARGIN
const pairOf = (draw: () => number): Point => [draw(), draw()]

const squaredDistance = (a: Square, b: Square): number => (a[0] - b[0]) * (a[0] - b[0]) + (a[1] - b[1]) * (a[1] - b[1])

// eslint-disable-next-line no-restricted-properties -- every engine rounds a square root exactly, as IEEE 754 requires
export const distanceOf = (a: Square, b: Square): number => Math.sqrt(squaredDistance(a, b))

/** It uses only exactly rounded arithmetic, so that every JavaScript engine plays the same match. */
export class Audience {
  readonly #crowds: readonly Crowd[]
  readonly #listeners: readonly { readonly crowd: Crowd; readonly offset: Point }[]
  readonly #ties: Random

  constructor(entries: number, seed: number) {
    const random = new Random(seed, streams.crowds)
    const fraction = (): number => random.uint32() / 0x1_0000_0000
    const bell = (): number => 2 * (fraction() + fraction() + fraction() - 1.5)
    this.#crowds = Array.from({ length: crowdsFor(entries) }, () => {
      const [dx, dy] = pairOf(bell)
      const scale = CROWD_SPEED / (distanceOf([0, 0], [dx, dy]) || 1)
      const middle = pairOf(() => CROWD_MARGIN + fraction() * (FAR_EDGE - CROWD_MARGIN))
      return { middle, step: [dx * scale, dy * scale] }
    })
    this.#listeners = Array.from({ length: listenersFor(entries) }, () => ({
      crowd: random.pick(this.#crowds),
      offset: pairOf(() => CROWD_SPREAD * bell())
    }))
    this.#ties = new Random(seed, streams.ties)
  }

  get size(): number {
    return this.#listeners.length
  }

  /**
   * Each listener loves the nearest meme and likes the next, and draws lots between equally near ones.
   * @param memes each entry's square, or null if it placed no meme
   */
  judge(memes: readonly (Square | null)[]): ListenerTurn[] {
    const canCompare = memes.filter(meme => meme !== null).length >= 2
    return this.#listeners.map(({ crowd: { middle }, offset }) => {
      const square = nearestSquare(middle[0] + offset[0], middle[1] + offset[1])
      if (!canCompare) return { square, love: null, like: null }
      // Squared distances are whole numbers, so the lot only orders equal ones.
      const remoteness = memes.map(meme => {
        const lot = this.#ties.uint32() / 0x1_0000_0000
        return meme === null ? Infinity : squaredDistance(meme, square) + lot
      })
      const love = remoteness.indexOf(Math.min(...remoteness))
      remoteness[love] = Infinity
      return { square, love, like: remoteness.indexOf(Math.min(...remoteness)) }
    })
  }

  move(): void {
    for (const { middle, step } of this.#crowds)
      for (const axis of [0, 1] as const) {
        const next = middle[axis] + step[axis]
        if (next < CROWD_MARGIN || next > FAR_EDGE) step[axis] *= -1
        middle[axis] += step[axis]
      }
  }
}
