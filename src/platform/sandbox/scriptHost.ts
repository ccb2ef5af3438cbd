/**
 * A `ScriptRunner` that runs the interpreter in a worker. A worker that does not respond in time is
 * terminated, which needs no cooperation from the script, and the next call starts a new one. The
 * node never blocks on a script.
 */
import type { ScriptFailure, ScriptRun, ScriptView } from '#agent/script/view'
import type { Clock } from '#node/clock'
import type { ScriptRunner } from '#node/ports'
import { packView } from './packedView.ts'
import type { SandboxRun } from './quickjs.ts'
import type { SandboxJob, SandboxMessage } from './serve.ts'

/**
 * Time limit of one script call on a fast device. On a laptop, a plain loop uses up a script's
 * budget of interpreter steps (fuel) in a sixth of this time.
 */
const MIN_TIME_LIMIT_MS = 350
/**
 * Time limit of one script call on the slowest device: it bounds the processor time that a hostile
 * script can waste per block.
 */
const MAX_TIME_LIMIT_MS = 3000
/**
 * Time limit of one script call, as a multiple of the time that the interpreter's warm-up took on
 * this device. The warm-up runs a typical script on a cold interpreter.
 */
const TIME_LIMIT_PER_WARM_UP = 10
/**
 * Number of consecutive timers into which the time limit is split. If this thread stalls or the
 * device is suspended, a script loses only one timer's share of its time.
 */
const TIME_LIMIT_SLICES = 5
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
  /**
   * Resolves to the time limit for script calls once the worker has loaded. Stays pending if the
   * worker fails to load.
   */
  ready: Promise<number>
  cancelLoadTimer: () => void
}

export class ScriptHost implements ScriptRunner {
  readonly spawn: () => SandboxWorker
  readonly clock: Clock
  readonly minTimeLimitMs: number
  #active: ActiveWorker | null = null
  #nextId = 1
  /** Resolves the call in progress and then resets itself to null. */
  #settle: ((run: ScriptRun) => void) | null = null
  /** Handles the worker's result for the posted job. */
  #onResult: ((id: number, run: SandboxRun) => void) | null = null

  /** @param minTimeLimitMs the time limit on a fast device */
  constructor(spawn: () => SandboxWorker, clock: Clock, minTimeLimitMs = MIN_TIME_LIMIT_MS) {
    this.spawn = spawn
    this.clock = clock
    this.minTimeLimitMs = minTimeLimitMs
  }

  /**
   * Runs one call at a time. A call made while another is in progress fails with 'unavailable'.
   * @param view null to load the script without calling `decide`
   */
  async run(source: string, view: ScriptView | null): Promise<ScriptRun> {
    if (this.#settle !== null) return failedRun('unavailable', 'The sandbox is busy with another call.', 0)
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
    const limitMs = await active.ready
    // If the host was stopped while the worker was loading, the call has already been resolved.
    if (this.#settle === null || active !== this.#active) return
    const startedAt = this.clock.now()
    const message = `The script was stopped: it made no decision within ${limitMs} ms. Look for an endless loop, or do less work per call.`
    let cancel: () => void
    const wait = (slices: number): void => {
      if (slices === 0) this.#terminate('killed', message, this.clock.now() - startedAt)
      else cancel = this.clock.after(limitMs / TIME_LIMIT_SLICES, () => wait(slices - 1))
    }
    wait(TIME_LIMIT_SLICES)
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
      if (isReady)
        this.#terminate(
          'killed',
          `The script crashed the interpreter (${message}). Look for very deep recursion or nesting.`,
          0
        )
      else this.#failToLoad(message)
    }
    const ready = new Promise<number>(resolve => {
      worker.onNote(note => {
        if (note.type === 'done') return this.#onResult?.(note.id, note.run)
        if (note.type === 'failed') return fail(note.message)
        isReady = true
        cancelLoadTimer()
        resolve(
          Math.max(this.minTimeLimitMs, Math.min(MAX_TIME_LIMIT_MS, Math.round(TIME_LIMIT_PER_WARM_UP * note.warmUpMs)))
        )
      })
    })
    worker.onError(fail)
    return { worker, ready, cancelLoadTimer }
  }

  #failToLoad(reason: string): void {
    this.#terminate('unavailable', `The sandbox could not be loaded: ${reason}.`, 0)
  }

  #terminate(code: ScriptFailure, message: string, wallMs: number): void {
    this.#active?.cancelLoadTimer()
    this.#active?.worker.terminate()
    this.#active = null
    this.#settle?.(failedRun(code, message, wallMs))
  }

  stop(): void {
    this.#terminate('unavailable', 'The sandbox was stopped.', 0)
  }
}

function failedRun(code: ScriptFailure, message: string, wallMs: number): ScriptRun {
  return {
    result: { ok: false, code, message, line: null },
    fuelMilli: code === 'killed' ? 1000 : 0,
    memoryBytes: 0,
    wallMs
  }
}
