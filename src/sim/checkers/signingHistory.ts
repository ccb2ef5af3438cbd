/**
 * Checks that an honest node never contradicts its earlier signatures (S5), by tracking every vote
 * and proposal that it has stored. This history survives crashes and never reads a node's own
 * state.
 */
import { Violation } from './violation.ts'

/** Number of heights retained below the newest final block. No node votes that far back. */
const RETAINED_HEIGHTS = 512

interface HeightRecords {
  notarise: Set<string>
  finalise: string | null
  /** The hash of the proposed block, by parent hash. */
  proposed: Map<string, string>
}

export class SigningHistory {
  /** Keyed by height, then by node index. */
  readonly #records = new Map<number, Map<number, HeightRecords>>()
  /** Records below this height have been discarded. */
  #oldestHeight = 0
  /** The height up to which node 0 may contradict itself. */
  #excusedUpTo = 0

  excuseAuthorityUpTo(height: number): void {
    this.#excusedUpTo = Math.max(this.#excusedUpTo, height)
  }

  #isExcused(node: number, height: number): boolean {
    return node === 0 && height <= this.#excusedUpTo
  }

  #recordsOf(node: number, height: number): HeightRecords {
    let nodes = this.#records.get(height)
    if (nodes === undefined) this.#records.set(height, (nodes = new Map<number, HeightRecords>()))
    let records = nodes.get(node)
    if (records === undefined) nodes.set(node, (records = { notarise: new Set(), finalise: null, proposed: new Map() }))
    return records
  }

  /** @throws Violation S5 if the vote contradicts an earlier vote (R5) */
  recordVote(node: number, kind: 'notarise' | 'finalise', height: number, hash: string): void {
    const records = this.#recordsOf(node, height)
    const failConflict = (): never => {
      throw new Violation(
        'S5',
        `node ${node} stored a vote to ${kind} ${hash.slice(0, 8)} at height ${height} that conflicts with an earlier vote`
      )
    }
    if (this.#isExcused(node, height)) Object.assign(records, { notarise: new Set(), finalise: null })
    if (records.finalise !== null && records.finalise !== hash) failConflict()
    if (kind === 'notarise') records.notarise.add(hash)
    else {
      for (const other of records.notarise) if (other !== hash) failConflict()
      records.finalise = hash
    }
  }

  /** @throws Violation S5 if the node equivocates by proposing a second block on the same parent */
  proposed(node: number, height: number, parent: string, hash: string): void {
    const { proposed } = this.#recordsOf(node, height)
    const known = proposed.get(parent)
    if (known !== undefined && known !== hash && !this.#isExcused(node, height))
      throw new Violation(
        'S5',
        `node ${node} proposed ${hash.slice(0, 8)} at height ${height} after proposing ${known.slice(0, 8)} on the same parent`
      )
    proposed.set(parent, hash)
  }

  /**
   * Whether the node has stored this vote. Returns true for heights whose records have been
   * discarded.
   */
  hasVoted(node: number, kind: 'notarise' | 'finalise', height: number, hash: string): boolean {
    const records = this.#records.get(height)?.get(node)
    return (
      height < this.#oldestHeight ||
      this.#isExcused(node, height) ||
      (kind === 'notarise' ? records?.notarise.has(hash) === true : records?.finalise === hash)
    )
  }

  /** Like `hasVoted`, for a proposal. */
  hasProposed(node: number, height: number, parent: string, hash: string): boolean {
    return height < this.#oldestHeight || this.#records.get(height)?.get(node)?.proposed.get(parent) === hash
  }

  /**
   * Returns the largest number of stored commit votes for any single block at or above height
   * `since`.
   */
  maxFinalisers(since: number): number {
    let max = 0
    for (const [height, nodes] of this.#records) {
      if (height < since) continue
      const votes = new Map<string, number>()
      for (const { finalise } of nodes.values()) {
        if (finalise === null) continue
        votes.set(finalise, (votes.get(finalise) ?? 0) + 1)
        max = Math.max(max, votes.get(finalise)!)
      }
    }
    return max
  }

  forgetBelow(final: number): void {
    this.#oldestHeight = final - RETAINED_HEIGHTS
    for (const height of this.#records.keys()) {
      if (height >= this.#oldestHeight) return
      this.#records.delete(height)
    }
  }
}
