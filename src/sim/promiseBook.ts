/**
 * Checks S5 by tracking every signing record that an honest node has stored. This history survives
 * crashes and never reads a node's own state.
 */
import { Violation } from './violation'

/** Number of heights retained below the newest final block. No node votes that far back. */
const KEPT_HEIGHTS = 512

interface Given {
  notarise: Set<string>
  finalise: string | null
  /** The hash of the proposed block, by parent hash. */
  proposed: Map<string, string>
}

export class PromiseBook {
  /** Keyed by height, then by node index. */
  readonly #given = new Map<number, Map<number, Given>>()
  /** Records below this height have been discarded. */
  #since = 0

  #of(node: number, height: number): Given {
    let nodes = this.#given.get(height)
    if (nodes === undefined) this.#given.set(height, (nodes = new Map<number, Given>()))
    let given = nodes.get(node)
    if (given === undefined) nodes.set(node, (given = { notarise: new Set(), finalise: null, proposed: new Map() }))
    return given
  }

  /** @throws Violation S5 if the vote contradicts an earlier vote (R5) */
  voted(node: number, kind: 'notarise' | 'finalise', height: number, hash: string): void {
    const given = this.#of(node, height)
    const clash = (): never => {
      throw new Violation('S5', `node ${node} stored a vote to ${kind} ${hash.slice(0, 8)} at height ${height} that conflicts with an earlier vote`)
    }
    if (given.finalise !== null && given.finalise !== hash) clash()
    if (kind === 'notarise') given.notarise.add(hash)
    else {
      for (const other of given.notarise) if (other !== hash) clash()
      given.finalise = hash
    }
  }

  /** @throws Violation S5 if the node equivocates by proposing a second block on the same parent */
  proposed(node: number, height: number, parent: string, hash: string): void {
    const { proposed } = this.#of(node, height)
    const known = proposed.get(parent)
    if (known !== undefined && known !== hash)
      throw new Violation('S5', `node ${node} proposed ${hash.slice(0, 8)} at height ${height} after proposing ${known.slice(0, 8)} on the same parent`)
    proposed.set(parent, hash)
  }

  /**
   * Whether the node has stored this vote. Returns true for heights whose records have been
   * discarded.
   */
  hasVoted(node: number, kind: 'notarise' | 'finalise', height: number, hash: string): boolean {
    const given = this.#given.get(height)?.get(node)
    return height < this.#since || (kind === 'notarise' ? given?.notarise.has(hash) === true : given?.finalise === hash)
  }

  /** Like `hasVoted`, for a proposal. */
  hasProposed(node: number, height: number, parent: string, hash: string): boolean {
    return height < this.#since || this.#given.get(height)?.get(node)?.proposed.get(parent) === hash
  }

  /**
   * Returns the largest number of stored finalise votes for any single block at or above height
   * `since`.
   */
  mostFinalisers(since: number): number {
    let most = 0
    for (const [height, nodes] of this.#given) {
      if (height < since) continue
      const votes = new Map<string, number>()
      for (const { finalise } of nodes.values()) {
        if (finalise === null) continue
        votes.set(finalise, (votes.get(finalise) ?? 0) + 1)
        most = Math.max(most, votes.get(finalise)!)
      }
    }
    return most
  }

  forgetBelow(final: number): void {
    this.#since = final - KEPT_HEIGHTS
    for (const height of this.#given.keys()) {
      if (height >= this.#since) return
      this.#given.delete(height)
    }
  }
}
