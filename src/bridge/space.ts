/** Status and command types for an agent's plots, used by the UI and by scripts. */

/** A plot's statistics since the node started. */
export interface PlotStats {
  /**
   * The plot's position in the scan order, starting at 1, or null if the plot is incomplete. Plots
   * that yield the most leaves per second are read first, and the last ones are skipped when time
   * runs short.
   */
  rank: number | null
  /**
   * Counts of challenges. `reads`: the plot was scanned. `missed`: time ran out or the disk failed.
   * `proofs`: the plot had the best answer among this agent's plots.
   */
  reads: number
  missed: number
  proofs: number
  /** The number of final blocks produced with this plot. */
  wins: number
  /** The recent rate of reading and scoring, or null before the plot's first answer. */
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
  /** The number of parts generated so far, out of `parts`. */
  made: number
  parts: number
  /** The number of damaged parts regenerated since the node started. */
  mended: number
  /** Whether a GPU is or was used to generate the plot. */
  onCard: boolean
  /** The estimated time until the plot is complete, or null while it is not being generated. */
  leftMs: number | null
  /**
   * How long the last answer took. `computeMs` is how long it would take to compute the leaves
   * instead of reading them. Both are null before the first answer.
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
   * The first height at which the plot may answer a challenge. Null if it is not registered yet or
   * the room does not use proof of space.
   */
  countsFrom: number | null
}

export interface SpaceView {
  /**
   * `disk` is the browser's private file system or the server's data directory. `memory` is lost
   * when the tab closes.
   */
  place: 'disk' | 'memory'
  plots: PlotView[]
  /**
   * The leaf counts of plots that are registered to this agent but not stored here. Another device
   * may have them.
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
   * Whether space currently decides who proposes blocks in this room. `votes` is whether it decides
   * vote weights.
   */
  counts: boolean
  votes: boolean
  /**
   * The space that counts towards one agent's proposals, largest plots first. Null if space does
   * not decide who proposes.
   */
  countedBytes: number | null
  /**
   * This agent's fraction, from 0 to 1, of all recently proved space, or of the registered space if
   * none was proved.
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
   * The number of challenges since the node started. `answers` counts those that were answered and
   * `late` those that expired first.
   */
  challenges: number
  answers: number
  late: number
  /** The best answer at each recent height. On average, one leaf in `oneIn` scores that well. */
  best: { height: number; oneIn: number }[]
}

/**
 * How much of its plots an agent reads for each challenge. An agent that reads less finds fewer
 * answers, so the room credits it with less space.
 * - `whole`: everything.
 * - `sample`: a different sixteenth each time.
 * - `filter`: each plot in full for one challenge in sixteen, and not at all otherwise.
 * - `adaptive`: enough to find three answers below the target on average.
 */
export type ScanName = 'whole' | 'sample' | 'filter' | 'adaptive'

export type SpaceCommand =
  /**
   * `bytes` must be at least 1 MiB and is rounded down to a power of two. Anything above the
   * largest of `sizes` is split into several plots of that size.
   */
  | { kind: 'make'; bytes: number }
  | { kind: 'threads'; count: number }
  | /** Sets the timeout for an answer. */ { kind: 'patience'; answerMs: number }
  | { kind: 'scan'; how: ScanName }
  | /** Benchmarks the GPU. */ { kind: 'card' }
  | { kind: 'pause' }
  | { kind: 'resume' | 'check' | 'remove'; plot: string }
