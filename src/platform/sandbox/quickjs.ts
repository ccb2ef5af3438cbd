/**
 * Runs a user's script in QuickJS compiled to WebAssembly, with no access to the clock, the network, timers or any host
 * object. Each call starts from an image of the memory as the script's top level left it, so nothing passes between
 * calls, and a script must return any state that it wants to keep. All its work uses fuel (fuel.ts), so a call ends by
 * itself, and has the same result on every machine.
 */
import type { QuickJSHandle } from 'quickjs-emscripten-core'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import type { ScriptRun, ScriptView } from '#agent/script/view'
import { MARKDOWN } from '#workbench/module'
import { MAX_DEPTH, permilleOf } from './fuel.ts'
import { Guest } from './guest.ts'
import type { GuestState } from './guest.ts'
import { openQuickJs } from './interpreter.ts'
import { packView } from './packedView.ts'
import type { PackedView } from './packedView.ts'
import { failure, failureOfThrown, failureOfTrap, NOT_AWAITED, NOTHING_RETURNED } from './scriptFailure.ts'
import { outOfSteps, resultOf } from './scriptFailure.ts'
import type { Failure } from './scriptFailure.ts'
import { plainScriptOf, topLevelVariablesOf } from './scriptSource.ts'
import type { WasmModule } from './webAssembly.ts'

/** The total size of the loaded scripts that a sandbox keeps. A usual one takes a third of a megabyte. */
const MAX_KEPT_BYTES = 64 * 1024 * 1024

/** A bundle in CommonJS needs these. Other scripts do not get them, because some test whether they run in Node. */
const COMMON_JS = {
  missing: /^ReferenceError: '?(?:module|exports)'? is not defined/,
  globals: 'globalThis.module = { exports: (globalThis.exports = {}) }',
  decide: `typeof module.exports === 'function' ? module.exports : (module.exports.decide ?? decide)`
}

export type SandboxRun = Omit<ScriptRun, 'wallMs'>
type Result = ScriptRun['result']

const LOADED: Result = { ok: true, json: 'null' }

export interface Sandbox {
  /**
   * @param view null to load the script without calling `decide`
   * @throws an error of the host, which says nothing about the script
   */
  run(source: string, view: ScriptView | PackedView | null): SandboxRun
  /** Calls the script, and returns a top-level variable that the call has changed, or null. */
  variableChangedBy(source: string, view: ScriptView): string | null
}

interface Options {
  /** If false, `memoryBytes` is 0 unless the memory ran out. Measuring takes longer than most scripts run. */
  readonly measuresMemory?: boolean
  /** The compiled interpreter of another thread. */
  readonly code?: WasmModule | undefined
}

export async function openSandbox({ measuresMemory = true, code }: Options = {}): Promise<Sandbox> {
  const sandbox = new ScriptSandbox(new Guest(await openQuickJs(MAX_DEPTH, code)), measuresMemory)
  return {
    run: (source, view) => sandbox.run(source, view === null || 'header' in view ? view : packView(view)),
    variableChangedBy: (source, view) => sandbox.variableChangedBy(source, packView(view))
  }
}

interface Loaded {
  readonly ok: true
  readonly decide: QuickJSHandle
}

class ScriptSandbox {
  readonly #guest: Guest
  readonly #measuresMemory: boolean
  /** The loaded scripts by their source, from the oldest to the newest. */
  readonly #kept = new Map<string, Loaded & { state: GuestState }>()
  #keptBytes = 0
  /** After a trap, anything in the memory may have been overwritten. */
  #isDamaged = false

  constructor(guest: Guest, measuresMemory: boolean) {
    this.#guest = guest
    this.#measuresMemory = measuresMemory
  }

  run(source: string, view: PackedView | null): SandboxRun {
    const guest = this.#guest
    const { quickJs, context, tools } = guest
    guest.view = view
    try {
      const script = this.#load(source)
      const result = !script.ok ? script : view === null ? LOADED : this.#call(script, source, view)
      const fuelMilli = permilleOf(guest.fuel)
      quickJs.refuel()
      return this.#runOf(result, fuelMilli, this.#measuresMemory ? guest.heapBytes() : 0)
    } catch (error) {
      this.#isDamaged = true
      const trap = quickJs.trapOf(error)
      const fuelMilli = permilleOf(guest.fuel)
      const stack = quickJs.stackAfter(trap, context, tools.readStack)
      return this.#runOf(failureOfTrap(trap, stack), fuelMilli, 0)
    }
  }

  #runOf(result: Result, fuelMilli: number, heapBytes: number): SandboxRun {
    const isFull = !result.ok && result.code === 'out-of-memory'
    return { result, output: this.#guest.output, fuelMilli, memoryBytes: isFull ? SCRIPT_MEMORY_BYTES : heapBytes }
  }

  variableChangedBy(source: string, view: PackedView): string | null {
    const names = topLevelVariablesOf(source)
    if (names.length === 0) return null
    const guest = this.#guest
    const describe = (name: string): string => {
      const variable = guest.context.evalCode(name, 'host.js', { type: 'global' })
      return variable.error ? '' : guest.textFrom('describe', variable.value)
    }
    guest.view = view
    try {
      const script = this.#load(source)
      if (!script.ok) return null
      const before = names.map(describe)
      if (!this.#call(script, source, view).ok) return null
      return names.find((name, i) => describe(name) !== before[i]) ?? null
    } catch (error) {
      this.#isDamaged = true
      guest.quickJs.trapOf(error)
      return null
    }
  }

  /** Leaves the guest in the same state, with the same fuel used, whether or not the script was kept. */
  #load(source: string): Loaded | Failure {
    const guest = this.#guest
    const kept = this.#kept.get(source)
    guest.resume(kept?.state ?? guest.fresh, kept === undefined || this.#isDamaged)
    this.#isDamaged = false
    if (kept !== undefined) return kept
    const { body, decide } = plainScriptOf(source)
    let script = this.#evaluate(source, body, decide)
    let hasDrawn = guest.hasDrawn
    if (!script.ok && COMMON_JS.missing.test(script.message)) {
      guest.resume({ ...guest.fresh, fuel: guest.fuel }, true)
      guest.context.evalCode(COMMON_JS.globals, 'host.js')
      script = this.#evaluate(source, body, COMMON_JS.decide)
      hasDrawn ||= guest.hasDrawn
    }
    guest.quickJs.refuel(guest.fuel.ticks)
    // Random numbers differ from call to call, so a top level that draws them must run each time.
    if (script.ok && !hasDrawn) this.#keep(source, script)
    return script
  }

  #keep(source: string, script: Loaded): void {
    const state = this.#guest.capture()
    this.#kept.set(source, { ...script, state })
    this.#keptBytes += state.image.size
    for (const [
      oldest,
      {
        state: { image }
      }
    ] of this.#kept) {
      if (this.#keptBytes <= MAX_KEPT_BYTES) break
      this.#kept.delete(oldest)
      this.#keptBytes -= image.size
    }
  }

  /** @param decide an expression for the script's function, which may be a declaration or a constant */
  #evaluate(source: string, body: string, decide: string): Loaded | Failure {
    const { context } = this.#guest
    const loaded = context.evalCode(body, 'script.js', { type: 'global', strict: true })
    const fenceLine = loaded.error ? source.split('\n').findIndex(line => line.startsWith('```')) + 1 : 0
    if (fenceLine > 0) return failure('syntax', MARKDOWN, fenceLine)
    if (loaded.error) return this.#failureOf(loaded.error, body, true)
    const found = context.evalCode(decide, 'host.js', { type: 'global' })
    if (found.error) return failure('no-decide', 'The script has no function “decide”.')
    if (context.typeof(found.value) !== 'function') return failure('no-decide', '“decide” is not a function.')
    return { ok: true, decide: found.value }
  }

  #call({ decide }: Loaded, source: string, view: PackedView): Result {
    const { context, tools } = this.#guest
    const called = context.callFunction(tools.call, context.undefined, decide, context.newString(view.header))
    if (called.error) return this.#failureOf(called.error, plainScriptOf(source).body, false)
    const type = context.typeof(called.value)
    if (type === 'string') return resultOf(context.getString(called.value))
    return type === 'boolean' ? NOT_AWAITED : NOTHING_RETURNED
  }

  #failureOf(error: QuickJSHandle, body: string, isLoading: boolean): Failure {
    const thrown = this.#guest.thrown(error)
    return this.#guest.isOutOfSteps ? outOfSteps(thrown.stack, body) : failureOfThrown(thrown, body, isLoading)
  }
}
