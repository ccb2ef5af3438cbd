/**
 * Remembers every block that an honest node has reported as final, and checks that no other block
 * takes its place (S1). The reference chain follows the nodes' stores, so it forgets the blocks that
 * the authority loses. Their users do not forget them.
 */
import type { ReferenceChain } from './referenceChain.ts'
import { Violation } from './violation.ts'

export class ReportedFinals {
  readonly #chain: ReferenceChain
  /** The first report for each height. */
  readonly #reports = new Map<number, { node: number; hash: string }>()

  constructor(chain: ReferenceChain) {
    this.#chain = chain
  }

  check(node: number, height: number, hash: string): void {
    const first = this.#reports.get(height)
    if (first === undefined) return void this.#reports.set(height, { node, hash })
    // A conflict with the reference chain is reported when the node writes the block.
    if (first.hash === hash || first.hash === this.#chain.at(height)?.hash) return
    throw new Violation(
      'S1',
      `height ${height}: node ${node} finalised ${hash.slice(0, 8)}, but node ${first.node} had reported ${first.hash.slice(0, 8)} as final`
    )
  }

  /** Forgets the blocks that no node has any more, because a forced restart may replace them. */
  forgetLost(): void {
    for (const height of this.#reports.keys()) if (height > this.#chain.height) this.#reports.delete(height)
  }
}
