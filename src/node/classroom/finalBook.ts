/**
 * Records final blocks and when the class first learned of each, from the reports of students and
 * of the server's own node.
 */
import type { ClassBlock, PupilReport } from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'

/** Enough blocks for a one-hour lesson at two seconds per block. */
const MAX_BLOCKS = 2048

interface Seen {
  hash: Hex
  maker: Hex
  at: number
}

export class FinalBook {
  readonly #byHeight = new Map<number, Seen>()
  height = 0

  /**
   * @param isTrusted true for the server's own node, whose blocks override those reported by
   *   students
   */
  take({ finalHeight, blocks }: PupilReport, now: number, isSure = false): void {
    // The reported `finalHeight` alone is not trusted. Only blocks that the report lists count.
    const shown = blocks.filter(block => block.final && block.height <= finalHeight)
    for (const { height, hash, maker } of shown) {
      const known = this.#byHeight.get(height)
      if (known === undefined || (isSure && known.hash !== hash)) this.#byHeight.set(height, { hash, maker, at: known?.at ?? now })
    }
    this.height = Math.max(this.height, ...shown.map(({ height }) => height))
    for (const height of this.#byHeight.keys()) {
      if (this.#byHeight.size <= MAX_BLOCKS) return
      this.#byHeight.delete(height)
    }
  }

  /** Returns null if no final block is known at this height. */
  hashAt(height: number): Hex | null {
    return this.#byHeight.get(height)?.hash ?? null
  }

  newest(count: number): ClassBlock[] {
    const heights = [...this.#byHeight.keys()].sort((a, b) => a - b).slice(-count)
    return heights.map(height => ({ height, ...pick(this.#byHeight.get(height)!), final: true }))
  }

  /**
   * Returns the times at which blocks above this height were first reported, in ascending order.
   */
  timesAbove(height: number): number[] {
    return [...this.#byHeight].flatMap(([at, seen]) => (at > height ? [seen.at] : [])).sort((a, b) => a - b)
  }

  /**
   * Returns the median interval between recent final blocks up to `now`, or null if there are fewer
   * than three intervals.
   */
  usualMs(now: number): number | null {
    const times = [...this.#byHeight.values()]
      .map(({ at }) => at)
      .filter(at => at <= now)
      .sort((a, b) => a - b)
      .slice(-COUNTED)
    const pauses = times
      .slice(1)
      .map((at, i) => at - times[i]!)
      .sort((a, b) => a - b)
    return pauses.length < 3 ? null : pauses[Math.floor(pauses.length / 2)]!
  }
}

/** The number of blocks used for the median interval, about half a minute in a fast room. */
const COUNTED = 16

const pick = ({ hash, maker }: Seen): Pick<ClassBlock, 'hash' | 'maker'> => ({ hash, maker })
