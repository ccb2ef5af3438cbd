/**
 * A `ScriptRunner` that runs the sandbox on the caller's own thread, for a match. Fuel ends every call, so nothing needs
 * to be able to terminate it. A node must not use it, because a call can take seconds.
 */
import type { ScriptRunner } from '#node/ports'
import { systemClock } from '../systemClock.ts'
import { openSandbox } from './quickjs.ts'
import type { Sandbox } from './quickjs.ts'
import type { WasmModule } from './webAssembly.ts'

/** How long calls may follow each other before the thread handles its events. It has no effect on their results. */
const MAX_BUSY_MS = 10

/**
 * Starts to load the interpreter at once. A call rejects if the sandbox itself fails, and the next one tries again.
 * @param nextTask resolves once the thread has handled its events
 * @param code the compiled interpreter of another thread
 */
export function openLocalScripts(nextTask: () => Promise<unknown>, code?: WasmModule): ScriptRunner {
  let opening: Promise<Sandbox> | null = null
  let pausedAt = systemClock.now()
  function open(): Promise<Sandbox> {
    if (opening !== null) return opening
    opening = openSandbox({ measuresMemory: false, code })
    opening.catch(() => (opening = null))
    return opening
  }
  async function use<T>(work: (sandbox: Sandbox) => T): Promise<T> {
    if (Math.abs(systemClock.now() - pausedAt) > MAX_BUSY_MS) {
      await nextTask()
      pausedAt = systemClock.now()
    }
    try {
      return work(await open())
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause)
      throw new Error(`The sandbox failed (${reason}), which says nothing about any script. Try again.`, { cause })
    }
  }
  void open()
  return {
    run: (source, view) => use(sandbox => ({ ...sandbox.run(source, view), wallMs: 0 })),
    variableChangedBy: (source, view) => use(sandbox => sandbox.variableChangedBy(source, view)),
    stop: () => undefined
  }
}
