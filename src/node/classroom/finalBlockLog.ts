/**
 * Records each final block and the time at which it was first reported. The reports come from
 * students' nodes and from the server's own node.
 */
import type { ClassBlock, StudentReport } from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'

/**
 * The maximum number of final blocks in the log, enough for a one-hour lesson at two seconds per
 * block.
 */
const MAX_BLOCKS = 2048

interface LoggedBlock {
  hash: Hex
  proposer: Hex
  at: number
}

export class FinalBlockLog {
  readonly #byHeight = new Map<number, LoggedBlock>()
  height = 0

  /**
   * @param isTrusted true for the server's own node, whose blocks override those reported by
   *   students
   */
  record({ finalHeight, blocks }: StudentReport, now: number, isTrusted = false): void {
    // The reported `finalHeight` alone is not trusted. Only blocks that the report lists count.
    const finalBlocks = blocks.filter(block => block.final && block.height <= finalHeight)
    for (const { height, hash, maker: proposer } of finalBlocks) {
      const known = this.#byHeight.get(height)
      if (known === undefined || (isTrusted && known.hash !== hash))
        this.#byHeight.set(height, { hash, proposer, at: known?.at ?? now })
    }
    this.height = Math.max(this.height, ...finalBlocks.map(({ height }) => height))
    for (const height of this.#byHeight.keys()) {
      if (this.#byHeight.size <= MAX_BLOCKS) return
      this.#byHeight.delete(height)
    }
  }

  /** Returns the hash of the final block at this height, or null if none is known. */
  hashAt(height: number): Hex | null {
    return this.#byHeight.get(height)?.hash ?? null
  }

  newest(count: number): ClassBlock[] {
    const heights = [...this.#byHeight.keys()].sort((a, b) => a - b).slice(-count)
    return heights.map(height => ({ height, ...blockFieldsOf(this.#byHeight.get(height)!), final: true }))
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
  medianIntervalMs(now: number): number | null {
    const times = [...this.#byHeight.values()]
      .map(({ at }) => at)
      .filter(at => at <= now)
      .sort((a, b) => a - b)
      .slice(-MEDIAN_WINDOW_BLOCKS)
    const intervals = times
      .slice(1)
      .map((at, i) => at - times[i]!)
      .sort((a, b) => a - b)
    return intervals.length < 3 ? null : intervals[Math.floor(intervals.length / 2)]!
  }
}

/** The number of blocks used for the median interval, about half a minute in a fast room. */
const MEDIAN_WINDOW_BLOCKS = 16

const blockFieldsOf = ({ hash, proposer }: LoggedBlock): Pick<ClassBlock, 'hash' | 'maker'> => ({
  hash,
  maker: proposer
})
