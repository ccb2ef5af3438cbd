/**
 * Measures a room's availability as its users experience it, and checks the limits that a scenario
 * may set on it (L5–L8). The checks use what honest nodes finalise and propose, never the status
 * that they report.
 */
import { Violation } from './violation.ts'

/**
 * The time without a new final block after which the next block counts as overdue. It is two block
 * intervals plus a margin. Only overdue time is added to `quietMs`.
 */
const QUIET_AFTER_MS = 5000
/**
 * Number of heights whose proposals are retained. No room gets this far ahead of its final block.
 */
const RETAINED_HEIGHTS = 512

/** A value of 0 or false disables a check. */
export interface RoomLimits {
  /**
   * L5: the maximum number of consecutive heights that are finalised only through a later block
   * instead of in their own round. Heights that a top-ranked Byzantine proposer disrupted do not
   * count.
   */
  rowLimit: number
  /**
   * Enables check L6, which requires that an honest node proposes only one block per height on
   * notarised parents.
   */
  singleProposal: boolean
  /**
   * L7: the maximum time without a new final block while the room is occupied, meaning that the
   * server and another honest node are online.
   */
  pauseLimitMs: number
  /**
   * Enables check L8, which requires that an honest validator remains in the validator set while it
   * stays online, or in a crowded room until its term ends (see also turnWatch.ts).
   */
  keepsSeats: boolean
}

export interface NodeKey {
  index: number
  /** The public key in hex. */
  key: string
}

export interface RoomStats {
  /** The virtual time during which the server and another honest node were online. */
  peopledMs: number
  /** The part of `peopledMs` spent waiting for an overdue final block. */
  quietMs: number
  /** The longest time without a new final block so far, including the current pause. */
  longestMs: number
}

export class RoomWatch {
  readonly limits: RoomLimits
  readonly #stats: RoomStats = { peopledMs: 0, quietMs: 0, longestMs: 0 }
  #isOccupied = false
  #countedTo: number
  /** When the newest block was finalised or the room became occupied, whichever is later. */
  #pauseStart: number
  #isPauseReported = false
  readonly #validators = new Set<number>()
  /** The parent hash of each proposal, keyed by height and then by node index. */
  readonly #proposed = new Map<number, Map<number, string>>()

  constructor(limits: RoomLimits, start: number) {
    this.limits = limits
    this.#countedTo = start
    this.#pauseStart = start
  }

  get stats(): Readonly<RoomStats> {
    return this.#stats
  }

  /** The length of the current pause in finality. */
  get pauseMs(): number {
    return this.#countedTo - this.#pauseStart
  }

  #countTo(now: number): void {
    const stats = this.#stats
    if (this.#isOccupied) {
      stats.peopledMs += now - this.#countedTo
      stats.quietMs += Math.max(0, now - Math.max(this.#countedTo, this.#pauseStart + QUIET_AFTER_MS))
      stats.longestMs = Math.max(stats.longestMs, now - this.#pauseStart)
    }
    this.#countedTo = now
  }

  /**
   * @param isOccupied whether the server and another honest node are online
   * @throws Violation (L7) if an occupied room has gone too long without a final block. It is
   *   thrown at most once per pause.
   */
  checkPause(now: number, isOccupied: boolean, height: number): void {
    this.#countTo(now)
    if (!isOccupied || !this.#isOccupied) this.#pauseStart = now
    this.#isOccupied = isOccupied
    const { pauseLimitMs } = this.limits
    if (pauseLimitMs === 0 || this.pauseMs <= pauseLimitMs || this.#isPauseReported) return
    this.#isPauseReported = true
    throw new Violation(
      'L7',
      `no block was finalised for ${(this.pauseMs / 1000).toFixed(1)} s although the room is occupied (final height ${height})`
    )
  }

  /**
   * @param honest the honest nodes that have been online since the start
   * @param voters the validator weights after `height`, or undefined if they are unknown
   * @param retired the keys of those whose term on the committee has ended (R20)
   * @throws Violation (L8) if another of these nodes has been removed from the validator set
   */
  checkMembership(
    height: number,
    honest: readonly NodeKey[],
    voters: ReadonlyMap<string, number> | undefined,
    retired?: ReadonlySet<string>
  ): void {
    if (!this.limits.keepsSeats || voters === undefined) return
    for (const { index, key } of honest) {
      if (voters.has(key)) this.#validators.add(index)
      else if (this.#validators.delete(index) && retired?.has(key) !== true)
        throw new Violation(
          'L8',
          `node ${index} is online but was removed from the validator set after height ${height} (set size ${voters.size})`
        )
    }
  }

  /**
   * @param lightNodes the public keys (hex) of agents that have only ever run as light nodes
   * @param voters the validator weights at `height`, or undefined if they are unknown
   * @throws Violation (L8) if a light node is a validator
   */
  checkLightNodes(
    height: number,
    lightNodes: ReadonlySet<string>,
    voters: ReadonlyMap<string, number> | undefined
  ): void {
    const keys = [...(voters?.keys() ?? [])]
    const count = keys.filter(key => lightNodes.has(key)).length
    if (count > 0)
      throw new Violation('L8', `light nodes are ${count} of the ${keys.length} validators at height ${height}`)
  }

  /**
   * Records that the highest final height across all nodes has advanced.
   * @param isDisrupted whether a top-ranked Byzantine proposer disrupted a height. Such heights do
   *   not count, because the random ranking can produce any number of them in a row.
   * @throws Violation (L5) if too many consecutive heights were not finalised in their own round
   */
  checkFinalised(now: number, from: number, to: number, isDisrupted: (height: number) => boolean = () => false): void {
    this.#countTo(now)
    this.#pauseStart = now
    this.#isPauseReported = false
    for (const height of this.#proposed.keys()) if (height < to - RETAINED_HEIGHTS) this.#proposed.delete(height)
    const { rowLimit } = this.limits
    if (rowLimit === 0) return
    for (let consecutive = 0, height = from + 1; height < to; height++) {
      consecutive = isDisrupted(height) ? 0 : consecutive + 1
      if (consecutive > rowLimit)
        throw new Violation(
          'L5',
          `${consecutive} heights in a row, up to ${height}, were not finalised in their own round although no Byzantine proposer ranked first`
        )
    }
  }

  /** Lets a node propose again at every height, as a forced restart or a checkpoint on another branch does. */
  forgetProposals(node: number): void {
    for (const nodes of this.#proposed.values()) nodes.delete(node)
  }

  /**
   * Records that an honest node proposed on a notarised parent in its current round.
   * @throws Violation (L6) if the node has already proposed on a different parent at this height
   */
  checkProposal(node: number, height: number, parent: string): void {
    if (!this.limits.singleProposal) return
    let nodes = this.#proposed.get(height)
    if (nodes === undefined) this.#proposed.set(height, (nodes = new Map<number, string>()))
    const before = nodes.get(node)
    nodes.set(node, parent)
    if (before !== undefined && before !== parent)
      throw new Violation(
        'L6',
        `node ${node} proposed at height ${height} on parent ${parent.slice(0, 8)} after proposing on notarised parent ${before.slice(0, 8)}`
      )
  }
}
