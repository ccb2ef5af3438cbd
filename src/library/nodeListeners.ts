/** The subscriptions and waits of one node. They continue when the node restarts. */
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { describeError, errorOf, STOPPED } from './failures.ts'
import type { NodeFeed } from './nodeSource.ts'

/** The node derives its next list of agents from this one, so a listener that sorts it must get a copy. */
function withOwnAgents(update: Update): Update {
  const { agents } = update.slices
  return agents === undefined ? update : { ...update, slices: { ...update.slices, agents: [...agents] } }
}

export class NodeListeners<Run extends NodeFeed = NodeFeed> {
  readonly reportError: (text: string) => void
  /** The node's latest run, which may have crashed. It is null before the first and after the last. */
  #run: Run | null = null
  readonly #onChange = new Set<() => void>()

  constructor(reportError: (text: string) => void) {
    this.reportError = reportError
  }

  get run(): Run | null {
    return this.#run
  }

  /** @param run the node's new run, or null if it has stopped permanently */
  follow(run: Run | null): void {
    this.#run = run
    for (const notify of [...this.#onChange]) notify()
  }

  subscribe(listener: (update: Update) => unknown): () => void {
    return this.listen(async update => {
      try {
        await listener(withOwnAgents(update))
      } catch (error) {
        // The node would silently drop a listener that throws.
        this.reportError(`A listener that was passed to subscribe() failed: ${describeError(error)}`)
      }
    })
  }

  async until(condition: (status: Status) => boolean): Promise<Status> {
    let unsubscribe = (): void => undefined
    try {
      return await new Promise((resolve, reject: (error: Error) => void) => {
        const check = (_: Update, run: Run): void => {
          try {
            const status = run.status()
            if (condition(status)) resolve(status)
          } catch (error) {
            reject(error as Error)
          }
        }
        unsubscribe = this.listen(check, () => reject(errorOf(STOPPED)))
      })
    } finally {
      unsubscribe()
    }
  }

  /** Yields the current run, and then each later one as it starts. */
  async *runs(): AsyncGenerator<Run, void> {
    for (let run = this.#run; run !== null; run = await this.#runAfter(run)) yield run
  }

  /** @returns a function that unsubscribes */
  listen(onUpdate: (update: Update, run: Run) => void | Promise<void>, onEnd?: () => void): () => void {
    let leaveRun: (() => void) | null = null
    const unsubscribe = (): void => {
      this.#onChange.delete(joinRun)
      leaveRun?.()
      leaveRun = null
    }
    const joinRun = (): void => {
      unsubscribe()
      const run = this.#run
      if (run === null) return onEnd?.()
      const id = run.subscribe(update => onUpdate(update, run))
      leaveRun = () => run.unsubscribe(id)
      this.#onChange.add(joinRun)
    }
    joinRun()
    return unsubscribe
  }

  #runAfter(previous: Run): Promise<Run | null> {
    return new Promise(resolve => {
      const check = (): void => {
        if (this.#run === previous) return
        this.#onChange.delete(check)
        resolve(this.#run)
      }
      this.#onChange.add(check)
      check()
    })
  }
}
