/**
 * Subscribes to the node's social data (the `social` slice) only while a screen shows it, because
 * that data is expensive for the node to compute.
 */
import { untrack } from 'svelte'
import type { NodeClient } from './nodeClient.ts'

export class SocialWatch {
  readonly #node: NodeClient
  #watchers = 0

  constructor(node: NodeClient) {
    this.#node = node
  }

  /**
   * Keeps the view's `social` slice up to date until the last subscriber has left.
   * @returns a function that unsubscribes
   */
  subscribe(): () => void {
    if (++this.#watchers === 1) this.#notifyNode()
    return () => {
      if (--this.#watchers === 0) this.#notifyNode()
    }
  }

  /** Renews the subscription on a node that has just started. */
  resume(): void {
    if (this.#watchers > 0) this.#notifyNode()
  }

  #notifyNode(): void {
    const on = this.#watchers > 0
    // Screens subscribe from effects, which must not re-run when the node restarts. `resume`
    // handles restarts.
    untrack(() => void this.#node.query(api => api.watchSocial(on)))
  }
}
