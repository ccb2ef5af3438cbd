/**
 * Subscribes to the `social` slice only while a screen shows it, because the slice is expensive for
 * the node to compute.
 */
import { untrack } from 'svelte'
import type { AskableNode } from './ask'

export class SocialWatch {
  readonly #node: AskableNode
  #watchers = 0

  constructor(node: AskableNode) {
    this.#node = node
  }

  /**
   * Keeps the view's `social` slice up to date until the last subscriber has left.
   * @returns a function that unsubscribes
   */
  begin(): () => void {
    if (++this.#watchers === 1) this.#tell()
    return () => {
      if (--this.#watchers === 0) this.#tell()
    }
  }

  /** Renews the subscription on a node that has just started. */
  resume(): void {
    if (this.#watchers > 0) this.#tell()
  }

  #tell(): void {
    const on = this.#watchers > 0
    // Screens subscribe from effects, which must not re-run when the node restarts. `resume`
    // handles restarts.
    untrack(() => void this.#node.query(api => api.watchSocial(on)))
  }
}
