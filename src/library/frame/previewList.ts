import type { PreviewedAction, PreviewFeed } from '../app/previewedActions.ts'

/** Holds the previewed actions on either side of a frame's boundary. */
export class PreviewList implements PreviewFeed {
  actions: readonly PreviewedAction[] = []
  readonly #listeners = new Set<() => void>()

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** An equal list notifies no listener, because each would apply all of its actions again. */
  replace(actions: readonly PreviewedAction[]): void {
    if (JSON.stringify(actions) === JSON.stringify(this.actions)) return
    this.actions = actions
    for (const listener of [...this.#listeners]) listener()
  }
}
