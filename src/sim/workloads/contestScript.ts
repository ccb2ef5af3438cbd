/** Watches an entrant's script in one room of a contest, and decides which errors end its entry. */
import type { ScriptListener } from '#agent/script/message'
import type { ScriptFailure, ScriptRun, ScriptView } from '#agent/script/view'
import type { EntryProblem } from '#shared/contest/contest'
import type { ScriptRunner } from '#node/ports'

/** After these failures, the script cannot make any decision, or none that is reproducible. */
const FATAL_FAILURES: readonly ScriptFailure[] = ['syntax', 'no-decide', 'unavailable']

export class ContestScript implements ScriptRunner {
  readonly sandbox: ScriptRunner
  readonly onCall: () => void
  /** Resolves once the latest call has its result. */
  answered: Promise<unknown> = Promise.resolve()
  /** The error that ends the entry, or null. */
  failure: EntryProblem | null = null
  /** The first error. A node survives it by following its configuration at that height. */
  warning: EntryProblem | null = null
  #lastError: EntryProblem | null = null

  constructor(sandbox: ScriptRunner, onCall: () => void) {
    this.sandbox = sandbox
    this.onCall = onCall
  }

  readonly listener: ScriptListener = ({ kind, text, line }) => {
    if (kind === 'error') this.warning ??= { part: 'script', line, message: text }
  }

  run(source: string, view: ScriptView): Promise<ScriptRun> {
    this.onCall()
    const call = this.#call(source, view)
    this.answered = call
    return call
  }

  async #call(source: string, view: ScriptView): Promise<ScriptRun> {
    const run = await this.sandbox.run(source, view)
    if (run.result.ok) return run
    const { code, line, message } = run.result
    this.#lastError = { part: 'script', line, message }
    if (FATAL_FAILURES.includes(code)) this.failure = this.#lastError
    return run
  }

  /** The node calls this when it disables a script that keeps exceeding its limits. */
  stop(): void {
    this.failure ??= this.#lastError
  }
}
