/**
 * A `ScriptRunner` that runs the interpreter in a worker, so that the node never blocks on a script. Fuel ends every
 * call, so there is no time limit. A worker that fails is replaced by the next call, and the script is not blamed.
 */
import type { ScriptRun, ScriptView } from '#agent/script/view'
import type { Clock } from '#node/clock'
import type { ScriptRunner } from '#node/ports'
import { packView } from './packedView.ts'
import type { SandboxRun } from './quickjs.ts'
import type { SandboxJob, SandboxMessage } from './serve.ts'

/** A worker that is silent for this long during a call has ended without an event. All the fuel lasts a few seconds. */
const SILENCE_MS = 120_000
/** The silence is counted by this many timers in a row, so that a device that sleeps loses only one of them. */
const SILENCE_SLICES = 5
/** Time allowed for loading the interpreter, enough for half a megabyte on a slow connection. */
const LOAD_TIMEOUT_MS = 20_000

/** The part of a worker's interface that `ScriptHost` needs. */
export interface SandboxWorker {
  post(job: SandboxJob): void
  /** Called once, before the first job. */
  onNote(handler: (note: SandboxMessage) => void): void
  onError(handler: (message: string) => void): void
  terminate(): void
}

interface ActiveWorker {
  worker: SandboxWorker
  /** Resolves once the worker has loaded. Stays pending if the worker fails to load. */
  ready: Promise<void>
  cancelLoadTimer: () => void
}

export class ScriptHost implements ScriptRunner {
  readonly spawn: () => SandboxWorker
  readonly clock: Clock
  #active: ActiveWorker | null = null
  #nextId = 1
  /** Resolves the call in progress and then resets itself to null. */
  #settle: ((run: ScriptRun) => void) | null = null
  /** Handles the worker's result for the posted job. */
  #onResult: ((id: number, run: SandboxRun) => void) | null = null

  constructor(spawn: () => SandboxWorker, clock: Clock) {
    this.spawn = spawn
    this.clock = clock
  }

  /**
   * Runs one call at a time. A call made while another is in progress fails with 'unavailable'.
   * @param view null to load the script without calling `decide`
   */
  async run(source: string, view: ScriptView | null): Promise<ScriptRun> {
    if (this.#settle !== null) return unavailable('The sandbox is busy with another call.')
    return new Promise(resolve => {
      this.#settle = run => {
        this.#settle = null
        resolve(run)
      }
      this.#postJob({ id: this.#nextId++, source, view: view && packView(view) }).catch((error: unknown) =>
        this.#failToLoad(error instanceof Error ? error.message : String(error))
      )
    })
  }

  async #postJob(job: SandboxJob): Promise<void> {
    const active = (this.#active ??= this.#startWorker())
    await active.ready
    // If the host was stopped while the worker was loading, the call has already been resolved.
    if (this.#settle === null || active !== this.#active) return
    const startedAt = this.clock.now()
    let cancel: () => void
    const wait = (slices: number): void => {
      if (slices === 0) this.#terminate(`The sandbox has not answered for ${SILENCE_MS / 1000} s.`)
      else cancel = this.clock.after(SILENCE_MS / SILENCE_SLICES, () => wait(slices - 1))
    }
    wait(SILENCE_SLICES)
    const settle = this.#settle
    this.#settle = run => {
      cancel()
      settle(run)
    }
    this.#onResult = (id, run) => {
      if (id === job.id) this.#settle?.({ ...run, wallMs: this.clock.now() - startedAt })
    }
    active.worker.post(job)
  }

  #startWorker(): ActiveWorker {
    const worker = this.spawn()
    const cancelLoadTimer = this.clock.after(LOAD_TIMEOUT_MS, () =>
      this.#failToLoad(`it was not ready within ${LOAD_TIMEOUT_MS / 1000} s`)
    )
    let isReady = false
    const fail = (message: string): void => {
      if (this.#active?.worker !== worker) return
      if (isReady) this.#terminate(`The sandbox failed (${message}), which says nothing about the script.`)
      else this.#failToLoad(message)
    }
    const ready = new Promise<void>(resolve => {
      worker.onNote(note => {
        if (note.type === 'done') return this.#onResult?.(note.id, note.run)
        if (note.type === 'failed') return fail(note.message)
        isReady = true
        cancelLoadTimer()
        resolve()
      })
    })
    worker.onError(fail)
    return { worker, ready, cancelLoadTimer }
  }

  #failToLoad(reason: string): void {
    this.#terminate(`The sandbox could not be loaded: ${reason}.`)
  }

  #terminate(message: string): void {
    this.#active?.cancelLoadTimer()
    this.#active?.worker.terminate()
    this.#active = null
    this.#settle?.(unavailable(message))
  }

  stop(): void {
    this.#terminate('The sandbox was stopped.')
  }
}

const unavailable = (message: string): ScriptRun => ({
  result: { ok: false, code: 'unavailable', message, line: null },
  fuelMilli: 0,
  memoryBytes: 0,
  wallMs: 0
})
