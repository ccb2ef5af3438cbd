/** Records how to undo changes to an application's state. Spans nest, so that a trial can hold several actions. */

/** A copy of something that changes without notice, such as the bytes of a typed array. */
export interface Backup {
  restore(): void
  /** Is called when the copy is no longer needed. */
  release(): void
}

interface Span {
  readonly steps: (() => void)[]
  /** By owner. Only an owner's first backup in a span matters. */
  readonly backups: Map<object, Backup>
}

export class UndoLog {
  readonly #spans: Span[] = []

  begin(): void {
    this.#spans.push({ steps: [], backups: new Map() })
  }

  /** Does nothing outside a span. */
  record(undo: () => void): void {
    this.#spans.at(-1)?.steps.push(undo)
  }

  backUp(owner: object, makeBackup: () => Backup): void {
    const backups = this.#spans.at(-1)?.backups
    if (backups?.has(owner) === false) backups.set(owner, makeBackup())
  }

  /** Ends the innermost span and keeps its changes. The span around it can still undo them. */
  commit(): void {
    const span = this.#spans.pop()
    if (span === undefined) return
    const outer = this.#spans.at(-1)
    for (const step of span.steps) outer?.steps.push(step)
    for (const [owner, backup] of span.backups) {
      if (outer?.backups.has(owner) === false) outer.backups.set(owner, backup)
      else backup.release()
    }
  }

  /** Ends the innermost span and undoes its changes. */
  rollBack(): void {
    const span = this.#spans.pop()
    if (span === undefined) return
    for (const undo of span.steps.reverse()) undo()
    for (const backup of span.backups.values()) {
      backup.restore()
      backup.release()
    }
  }
}
