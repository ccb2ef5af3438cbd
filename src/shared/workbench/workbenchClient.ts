/**
 * Runs the workbench in a worker. Stopping terminates the worker, which needs no cooperation from
 * the protocol, and the next call starts a new one.
 */
import type {
  CheckOptions,
  CheckProgress,
  CheckResult,
  ProtocolError,
  Scenario,
  TraceResult,
  WorkbenchJob,
  WorkbenchNote
} from './workbench.ts'
import { failedCheck } from './workbenchScenario.ts'

/**
 * How many seconds a worker may stay silent, although it sends heartbeats between handler calls. Fuel ends
 * a call far sooner, so this finds a worker that has ended without an event. Seconds are counted one by one, so a
 * device that sleeps loses only one.
 */
const MAX_SILENT_SECONDS = 30
/** How many times longer a worker may take to begin a job, because it may have to be downloaded first. */
const START_FACTOR = 4

export interface WorkbenchWorker {
  post(job: WorkbenchJob): void
  onNote(handler: (note: WorkbenchNote) => void): void
  onError(handler: (message: string) => void): void
  terminate(): void
}

export class WorkbenchClient {
  readonly spawn: () => WorkbenchWorker
  readonly maxSilentSeconds: number
  #worker: WorkbenchWorker | null = null
  /** Handles the notes for the call in progress. Null ends the call as stopped. */
  #listener: ((note: WorkbenchNote | null) => void) | null = null

  constructor(spawn: () => WorkbenchWorker, maxSilentSeconds = MAX_SILENT_SECONDS) {
    this.spawn = spawn
    this.maxSilentSeconds = maxSilentSeconds
  }

  /** @returns null if the search was stopped, by `stop` or by another call */
  check(
    source: string,
    options: CheckOptions = {},
    onProgress?: (progress: CheckProgress) => void
  ): Promise<CheckResult | null> {
    return this.#request({ type: 'check', source, options }, error => failedCheck(error, options), onProgress)
  }

  /** @returns null if the run was stopped */
  trace(source: string, scenario: Scenario, checks?: string): Promise<TraceResult | null> {
    return this.#request<TraceResult>({ type: 'trace', source, scenario, checks }, error => ({ trace: null, error }))
  }

  stop(): void {
    this.#worker?.terminate()
    this.#worker = null
    this.#listener?.(null)
  }

  #request<Result>(
    job: WorkbenchJob,
    failure: (error: ProtocolError) => Result,
    onProgress?: (progress: CheckProgress) => void
  ): Promise<Result | null> {
    if (this.#listener !== null) this.stop()
    return new Promise(resolve => {
      let silentSeconds = 0
      let hasBegun = false
      const watchdog = setInterval(() => {
        if (++silentSeconds < this.maxSilentSeconds * (hasBegun ? 1 : START_FACTOR)) return
        if (!hasBegun) return this.#failToStart(`no answer in ${silentSeconds} s`)
        this.#fail('unavailable', `The sandbox has not answered for ${silentSeconds} s. Try again.`)
      }, 1000)
      this.#listener = note => {
        silentSeconds = 0
        hasBegun = true
        if (note?.type === 'heartbeat') return
        if (note?.type === 'progress') return onProgress?.(note.progress)
        clearInterval(watchdog)
        this.#listener = null
        if (note?.type === 'failed') this.stop()
        resolve(note && (note.type === 'done' ? (note.result as Result) : failure(note.error)))
      }
      try {
        // The copy through JSON lets callers pass reactive proxies, which cannot be posted.
        ;(this.#worker ??= this.#start()).post(JSON.parse(JSON.stringify(job)) as WorkbenchJob)
      } catch (error) {
        this.#failToStart(error instanceof Error ? error.message : String(error))
      }
    })
  }

  #start(): WorkbenchWorker {
    const worker = this.spawn()
    worker.onNote(note => this.#worker === worker && this.#listener?.(note))
    worker.onError(message => this.#worker === worker && this.#failToStart(message))
    return worker
  }

  #failToStart(reason: string): void {
    this.#fail('unavailable', `The sandbox could not be started (${reason}). Try again.`)
    this.stop()
  }

  #fail(code: ProtocolError['code'], message: string): void {
    this.#listener?.({ type: 'failed', error: { code, message, line: null, step: null } })
  }
}
