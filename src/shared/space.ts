/**
 * Status and command types for an agent's plots, the files with which it proves disk space. The UI
 * and scripts use them.
 */

/** Statistics for one plot (a file that proves disk space) since the node started. */
export interface PlotStats {
  /**
   * The plot's position in the order in which plots are searched for a proof of space, starting at
   * 1. Null if the plot file is incomplete. The fastest plots are searched first, and the last ones
   * are skipped when time runs short.
   */
  rank: number | null
  /**
   * Counts of proof-of-space challenges for this plot file.
   * - `reads`: challenges for which the file was read.
   * - `missed`: challenges for which time ran out or the disk failed.
   * - `proofs`: challenges for which the file held this agent's best proof.
   */
  reads: number
  missed: number
  proofs: number
  /** The number of final blocks whose proof of disk space came from this plot file. */
  wins: number
  /**
   * The recent speed of searching this plot file for a proof of space. Null if the file has not
   * been searched yet.
   */
  bytesPerSecond: number | null
}

export interface PlotView extends PlotStats {
  /** The plot's file name. */
  name: string
  /**
   * The state of the plot file:
   * - `making`: it is being generated.
   * - `waiting`: its generation is queued, paused or short of disk space.
   * - `whole`: it is complete.
   * - `checking`: it is being verified.
   * - `unreadable`: it cannot be read, for the reason in `problem`.
   */
  state: 'making' | 'waiting' | 'whole' | 'checking' | 'unreadable'
  /**
   * The hex-encoded seed from which the plot file's data is generated, or null if the file does not
   * provide one.
   */
  seed: string | null
  leaves: number
  bytes: number
  /** The number of the plot file's parts that have been generated so far, out of `parts`. */
  made: number
  parts: number
  /** The number of damaged parts of the plot file that were regenerated since the node started. */
  repairedParts: number
  /** Whether a GPU is or was used to generate the plot. */
  onCard: boolean
  /** The estimated time until the plot is complete, or null while it is not being generated. */
  leftMs: number | null
  /**
   * `answerMs` is how long the latest search of this plot file for a proof of space took.
   * `computeMs` is how long it would take to recompute the data instead of reading it. Both are
   * null before the first search.
   */
  answerMs: number | null
  computeMs: number | null
  problem: string | null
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
   * The sizes of the plots that are registered to this agent but not stored on this device. Sizes
   * are in leaves (32-byte plot entries). Another device may have these plots.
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
   * `counts` is true if disk space currently decides who proposes blocks in this room. `votes` is
   * true if disk space decides voting weights.
   */
  counts: boolean
  votes: boolean
  /**
   * The maximum disk space per agent that counts towards proposing blocks. An agent's largest plots
   * count first. Null if disk space does not decide who proposes.
   */
  countedBytes: number | null
  /**
   * This agent's fraction, from 0 to 1, of the disk space that all agents have recently proved. If
   * no agent has proved any, registered disk space is used instead.
   */
  share: number | null
  /** The average time between two of this agent's blocks. */
  expectedWaitMs: number | null
  /**
   * The mining pool that this agent belongs to. `others` holds the names of the other members.
   * `shared` is the fraction of each reward that the pool shares. `part` is this agent's fraction
   * of the shared amount. Fractions range from 0 to 1.
   */
  pool: { others: string[]; shared: number; part: number } | null
  /**
   * The number of proof-of-space challenges since the node started. `answers` is the number of
   * challenges for which the search of the plot files finished in time. `late` is the number for
   * which it did not.
   */
  challenges: number
  answers: number
  late: number
  /**
   * This agent's best proof of space at each recent height. `oneIn` says how rare the proof is: on
   * average, one stored entry in `oneIn` scores that well.
   */
  best: { height: number; oneIn: number }[]
}

/**
 * How much of its plots an agent reads for each proof-of-space challenge. An agent that reads less
 * finds fewer proofs, so the room credits it with less disk space.
 * - `whole`: everything.
 * - `sample`: a different sixteenth each time.
 * - `filter`: each plot in full for one challenge in sixteen, and not at all otherwise.
 * - `adaptive`: everything, unless a plot is over 32 times as large as all other agents' plots.
 */
export type ScanName = 'whole' | 'sample' | 'filter' | 'adaptive'

export type SpaceCommand =
  /**
   * Creates a plot file for proving disk space. `bytes` must be at least 1 MiB and is rounded down
   * to a power of two. If `bytes` exceeds the largest allowed size, several plots of the largest
   * size are created.
   */
  | { kind: 'make'; bytes: number }
  | { kind: 'threads'; count: number }
  | /** Sets how long the node may search its plot files for each proof of space. */ {
      kind: 'patience'
      answerMs: number
    }
  | { kind: 'scan'; how: ScanName }
  | /** Benchmarks the GPU. */ { kind: 'card' }
  | { kind: 'pause' }
  | { kind: 'resume' | 'check' | 'remove'; plot: string }
