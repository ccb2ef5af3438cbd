/**
 * Tracks each plot's read statistics since start-up and derives the order in which plots are read.
 * When time runs short, the last plots in that order are skipped.
 */
import { HASH_BYTES } from '#core/crypto/hash'
import type { PlotStats } from '#shared/space'

/**
 * The weight of the newest read in the moving average of a plot's speed, so that one busy moment
 * does not mark a disk as slow.
 */
const SPEED_SMOOTHING = 1 / 4
/**
 * A plot's read priority doubles after it has missed this many proof-of-space challenges in a row.
 * A skipped plot is therefore eventually read again.
 */
const MISSES_TO_DOUBLE_PRIORITY = 16

export class PlotRecord {
  reads = 0
  missed = 0
  proofs = 0
  /** The plot's scan speed in leaves per millisecond, or null until the plot has been read once. */
  #speed: number | null = null
  #consecutiveMisses = 0
  #hasReadError = false

  /**
   * Records a successful read.
   * @param leaves the number of leaves scanned
   */
  read(leaves: number, ms: number): void {
    const speed = leaves / Math.max(ms, 1e-3)
    this.#speed = this.#speed === null ? speed : (1 - SPEED_SMOOTHING) * this.#speed + SPEED_SMOOTHING * speed
    this.reads++
    this.#consecutiveMisses = 0
    this.#hasReadError = false
  }

  miss(): void {
    this.missed++
    this.#consecutiveMisses++
  }

  /**
   * Records a failed read. A failing disk may be slow to fail, so the plot is read last until a
   * read succeeds.
   */
  noteReadError(): void {
    this.miss()
    this.#hasReadError = true
  }

  /**
   * The plot's priority in the reading order. Every leaf is equally likely to give the best proof,
   * so faster plots have higher priority. A plot whose speed has not been measured yet comes first.
   */
  get priority(): number {
    if (this.#hasReadError) return 0
    return this.#speed === null ? Infinity : this.#speed * (1 + this.#consecutiveMisses / MISSES_TO_DOUBLE_PRIORITY)
  }

  get stats(): Omit<PlotStats, 'rank' | 'wins'> {
    const { reads, missed, proofs } = this
    return {
      reads,
      missed,
      proofs,
      bytesPerSecond: this.#speed === null ? null : Math.round(1000 * HASH_BYTES * this.#speed)
    }
  }
}

/** Returns the plots in reading order. Plots of equal priority keep their order. */
export const sortByPriority = <T extends { record: PlotRecord }>(plots: readonly T[]): T[] =>
  plots
    .map(plot => ({ plot, priority: plot.record.priority }))
    .sort((a, b) => (a.priority === b.priority ? 0 : b.priority - a.priority))
    .map(({ plot }) => plot)

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)

/**
 * Summarises a plot's statistics in one sentence for the user.
 * @param hasOtherPlots whether the agent has more than one plot
 */
export function describePlotStats(
  { rank, reads, missed, proofs, wins, bytesPerSecond }: PlotStats,
  hasOtherPlots: boolean
): string | null {
  if (reads + missed === 0) return null
  const speed = bytesPerSecond === null ? '' : ` at ${Math.max(1, Math.round(bytesPerSecond / 1e6))} MB/s`
  return (
    [
      `Read ${times(reads)} since start-up${speed}`,
      ...(hasOtherPlots ? [`gave your best answer ${times(proofs)}`] : []),
      `produced ${wins === 0 ? 'no blocks' : wins === 1 ? 'one block' : `${wins} blocks`}`,
      ...(missed === 0 ? [] : [`missed a challenge ${times(missed)}`]),
      ...(hasOtherPlots && rank !== null
        ? [rank === 1 ? 'first in reading order' : `number ${rank} in reading order`]
        : [])
    ].join(', ') + '.'
  )
}
