/**
 * Status and command types for an agent's plots, the files with which it proves disk space. The UI
 * and scripts use them.
 */

/** A plot's statistics since the node started. */
export interface PlotStats {
  /**
   * The plot's position in the order of reading, starting at 1, or null if the plot is incomplete.
   * The fastest plots are read first, and the last ones are skipped when time runs short.
   */
  rank: number | null
  /**
   * Counts of proof-of-space challenges. `reads` counts those for which the plot was read. `missed`
   * counts those for which time ran out or the disk failed. `proofs` counts those for which it held
   * this agent's best proof.
   */
  reads: number
  missed: number
  proofs: number
  /** The number of final blocks produced with this plot. */
  wins: number
  /**
   * How fast the plot was recently read and scored, or null if it has not been read for a challenge
   * yet.
   */
  bytesPerSecond: number | null
}

export interface PlotView extends PlotStats {
  /** The plot's file name. */
  name: string
  /**
   * The plot's state:
   * - `making`: it is being generated.
   * - `waiting`: it is queued, short of disk space or paused.
   * - `whole`: it is complete.
   * - `checking`: it is being verified.
   * - `unreadable`: `trouble` gives the reason.
   */
  state: 'making' | 'waiting' | 'whole' | 'checking' | 'unreadable'
  /** The hex-encoded plot seed, or null if the file does not provide one. */
  seed: string | null
  leaves: number
  bytes: number
  /** The number of the plot file's parts that have been generated so far, out of `parts`. */
  made: number
  parts: number
  /** The number of damaged parts of the plot file that were regenerated since the node started. */
  mended: number
  /** Whether a GPU is or was used to generate the plot. */
  onCard: boolean
  /** The estimated time until the plot is complete, or null while it is not being generated. */
  leftMs: number | null
  /**
   * How long it took to search the plot for the last challenge. `computeMs` is how long it would
   * take to recompute the data instead of reading it. Both are null before the first challenge.
   */
  answerMs: number | null
  computeMs: number | null
  trouble: string | null
  /** A one-sentence summary of the statistics, or null if there are none yet. */
  record: string | null
  /**
   * The height at which the plot was registered on the chain, or null if it is not registered yet.
   */
  registeredAt: number | null
  /**
   * The first height at which proofs from this plot are accepted. Null if the plot is not
   * registered yet or the room does not use proof of space.
   */
  countsFrom: number | null
}

export interface SpaceView {
  /**
   * Where the plots are stored. `disk` is the browser's private file system or the server's data
   * directory. Plots in `memory` are lost when the tab closes.
   */
  place: 'disk' | 'memory'
  plots: PlotView[]
  /**
   * The sizes, in leaves, of plots that are registered to this agent but not stored here. Another
   * device may have them.
   */
  missing: number[]
  /** The allowed sizes of a new plot, in bytes. */
  sizes: number[]
  /**
   * The number of threads that generate plots, out of `cores`. Both are 1 until this device has its
   * first plot.
   */
  threads: number
  cores: number
  scan: ScanName
  /**
   * The GPU's scan speed as a multiple of one CPU core's. 0 if the GPU returns different results
   * and is therefore not used. Null if there is no GPU or it has not been tested.
   */
  cardTimes: number | null
  /**
   * Whether disk space currently decides who proposes blocks in this room. `votes` is whether disk
   * space decides voting weights.
   */
  counts: boolean
  votes: boolean
  /**
   * The maximum disk space per agent that counts towards proposing blocks. An agent's largest plots
   * count first. Null if disk space does not decide who proposes.
   */
  countedBytes: number | null
  /**
   * This agent's fraction, from 0 to 1, of all disk space that was recently proved. If none was
   * proved, it is the fraction of all registered disk space.
   */
  share: number | null
  /** The average time between two of this agent's blocks. */
  expectedWaitMs: number | null
  /**
   * The mining pool: the names of the allies, the fraction of each reward that they share, and this
   * agent's fraction of that shared amount. Fractions range from 0 to 1.
   */
  pool: { others: string[]; shared: number; part: number } | null
  /**
   * The number of proof-of-space challenges since the node started. `answers` counts those for
   * which the plots were searched in time, and `late` counts those that expired first.
   */
  challenges: number
  answers: number
  late: number
  /**
   * This agent's best proof of space at each recent height. On average, one plot entry in `oneIn`
   * scores that well.
   */
  best: { height: number; oneIn: number }[]
}

/**
 * How much of its plots an agent reads for each proof-of-space challenge. An agent that reads less
 * finds fewer proofs, so the room credits it with less disk space.
 * - `whole`: everything.
 * - `sample`: a different sixteenth each time.
 * - `filter`: each plot in full for one challenge in sixteen, and not at all otherwise.
 * - `adaptive`: enough to find three proofs that meet the difficulty target, on average.
 */
export type ScanName = 'whole' | 'sample' | 'filter' | 'adaptive'

export type SpaceCommand =
  /**
   * Creates a plot. `bytes` must be at least 1 MiB and is rounded down to a power of two. A request
   * above the largest of `sizes` creates several plots of that size.
   */
  | { kind: 'make'; bytes: number }
  | { kind: 'threads'; count: number }
  | /** Sets the time limit for searching the plots for one challenge. */ { kind: 'patience'; answerMs: number }
  | { kind: 'scan'; how: ScanName }
  | /** Benchmarks the GPU. */ { kind: 'card' }
  | { kind: 'pause' }
  | { kind: 'resume' | 'check' | 'remove'; plot: string }
