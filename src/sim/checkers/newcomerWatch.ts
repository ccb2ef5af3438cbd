/** Measures how long honest visitors wait for their registration to become final at the server. */
import type { Simulation } from '../engine/simulation.ts'

export class NewcomerWatch {
  longestWaitMs = 0
  /** The time at which each node began to wait for its registration. */
  readonly #since = new Map<number, number>()

  /** @param elapsed The time since the start of the run, in ms. */
  sample({ nodes }: Simulation, elapsed: number): void {
    const state = nodes[0]!.core.tree.final.state!
    for (const { index, online, adversary, signer } of nodes) {
      if (!online || adversary !== null) continue
      const since = this.#since.get(index) ?? elapsed
      this.longestWaitMs = Math.max(this.longestWaitMs, elapsed - since)
      if (state.agent(signer.publicKey) === null) this.#since.set(index, since)
      else this.#since.delete(index)
    }
  }
}
