/** Records the final blocks of the host's own node. Students' reports never enter this log. */
import type { ClassBlock } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { VerifiedBlock } from '#node/views/finalityView'

/** The maximum number of blocks in the log. It covers an experiment at one block per second. */
const MAX_BLOCKS = 256
/** The number of blocks used for the median interval, about half a minute in a fast room. */
const MEDIAN_WINDOW_BLOCKS = 16

export class FinalBlockLog {
  /** In ascending order of height. */
  #blocks: VerifiedBlock[] = []

  get latest(): VerifiedBlock | null {
    return this.#blocks.at(-1) ?? null
  }

  get height(): number {
    return this.latest?.height ?? 0
  }

  /** @returns the blocks that were not in the log yet */
  record(finals: readonly VerifiedBlock[]): VerifiedBlock[] {
    const added = finals.filter(({ height }) => height > this.height)
    this.#blocks = [...this.#blocks, ...added].slice(-MAX_BLOCKS)
    return added
  }

  /** Returns the hash of the final block at this height, or null if none is known. */
  hashAt(height: number): Hex | null {
    return this.#blocks.find(block => block.height === height)?.hash ?? null
  }

  newest(count: number): ClassBlock[] {
    return this.#blocks.slice(-count).map(block => classBlockOf(block, true))
  }

  /** Returns the median interval between recent blocks, or null with fewer than three intervals. */
  get medianIntervalMs(): number | null {
    const times = this.#blocks.slice(-MEDIAN_WINDOW_BLOCKS).map(({ timestamp }) => timestamp)
    const intervals = times
      .slice(1)
      .map((at, i) => at - times[i]!)
      .sort((a, b) => a - b)
    return intervals.length < 3 ? null : intervals[Math.floor(intervals.length / 2)]!
  }
}

export const classBlockOf = (
  { height, hash, proposer }: Pick<VerifiedBlock, 'height' | 'hash' | 'proposer'>,
  final: boolean
): ClassBlock => ({ height, hash, maker: proposer, final })
