/**
 * The QuickJS context in which agent scripts run, and the host's side of its prelude. No handle is ever disposed,
 * because returning to an image of the memory frees them all.
 */
import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import { STACK_BYTES } from './boundedMemory.ts'
import type { MemoryImage } from './boundedMemory.ts'
import { FUEL_STEPS, NO_FUEL_USED, STEPS_PER_CHECK } from './fuel.ts'
import type { FuelUse } from './fuel.ts'
import { INTRINSICS, STACK_READER } from './interpreter.ts'
import type { MeteredQuickJs } from './interpreter.ts'
import { jsonOfList } from './packedView.ts'
import type { PackedView } from './packedView.ts'
import { MAX_OUTPUT_LINE_LENGTH, MAX_OUTPUT_LINES, PRELUDE } from './prelude.ts'
import type { Thrown } from './scriptFailure.ts'

/** Everything that a script's run so far has left in the interpreter and in the host. */
export interface GuestState {
  readonly image: MemoryImage
  readonly fuel: FuelUse
  readonly output: readonly string[]
}

type HostFunction = (value: QuickJSHandle) => QuickJSHandle | undefined

export class Guest {
  readonly quickJs: MeteredQuickJs
  readonly context: QuickJSContext
  readonly tools: Readonly<Record<'call' | 'read' | 'describe' | 'readStack', QuickJSHandle>>
  /** The state before any script. */
  readonly fresh: GuestState
  /** The view of the current call. */
  view: PackedView | null = null
  output: string[] = []
  /** Whether the script has called `Math.random` since `resume`. */
  hasDrawn = false
  /** The steps up to the last interrupt check. */
  #checkedSteps = 0
  /** The word of the memory in which QuickJS counts down the steps to its next check. */
  #countdownAt = -1

  constructor(quickJs: MeteredQuickJs) {
    this.quickJs = quickJs
    const { memory, module } = quickJs
    const runtime = module.newRuntime()
    // This limit only bounds a single allocation. It is set because its error names the script's
    // line, which running out of WebAssembly memory does not.
    runtime.setMemoryLimit(SCRIPT_MEMORY_BYTES)
    runtime.setMaxStackSize(STACK_BYTES)
    runtime.setInterruptHandler(() => {
      // QuickJS does not export its countdown. At the first check, it is the only word in the heap with this value.
      if (this.#countdownAt < 0) this.#countdownAt = memory.words.indexOf(STEPS_PER_CHECK, memory.heapStart / 4)
      this.#checkedSteps += STEPS_PER_CHECK
      quickJs.settleSteps()
      return this.isOutOfSteps
    })
    const context = (this.context = runtime.newContext({ intrinsics: INTRINSICS }))
    const readStack = context.unwrapResult(context.evalCode(STACK_READER, 'prelude.js'))
    const prelude = context.unwrapResult(context.evalCode(PRELUDE, 'prelude.js'))
    const tools = context.unwrapResult(context.callFunction(prelude, context.undefined, this.#hostFunctions()))
    const tool = (name: string): QuickJSHandle => context.getProp(tools, name)
    this.tools = { call: tool('call'), read: tool('read'), describe: tool('describe'), readStack }
    // The first measurement creates a context that the library keeps, so that must be part of the image.
    this.heapBytes()
    memory.words[this.#countdownAt] = STEPS_PER_CHECK
    this.fresh = { image: memory.capture(), fuel: NO_FUEL_USED, output: [] }
  }

  #hostFunctions(): QuickJSHandle[] {
    const { context } = this
    const fetchList = (index: QuickJSHandle) =>
      context.newString(jsonOfList(this.view!.lists[context.getNumber(index)]!))
    const fetchSeed = () => {
      this.hasDrawn = true
      return context.newNumber(hashOf(this.view?.seed ?? ''))
    }
    const print = (text: QuickJSHandle) => void this.output.push(lineOf(context.getString(text), this.output.length))
    const functions = [fetchList, fetchSeed, print].map(each => context.newFunction('', this.#unlessFull(each)))
    // A garbage collection that starts inside an interrupted one counts references twice, and must not free these.
    for (const each of functions) each.dup().dup()
    return functions
  }

  /** The library would try to hand a failed allocation to the script, which is stopped as soon as the host returns. */
  #unlessFull(work: HostFunction): HostFunction {
    return value => {
      try {
        return work(value)
      } catch (error) {
        if (!this.quickJs.memory.isExhausted) throw error
        return undefined
      }
    }
  }

  get isOutOfSteps(): boolean {
    return this.#checkedSteps > FUEL_STEPS
  }

  get fuel(): FuelUse {
    const unchecked = STEPS_PER_CHECK - this.quickJs.memory.words[this.#countdownAt]!
    return { steps: this.#checkedSteps + unchecked, ticks: this.quickJs.usedTicks }
  }

  /** Call it after `resume` with `clears`, and while no WebAssembly code is running. */
  capture(): GuestState {
    return { image: this.quickJs.memory.capture(), fuel: this.fuel, output: [...this.output] }
  }

  /** @param clears whether to clear the free memory too, which takes fifty times as long */
  resume({ image, fuel, output }: GuestState, clears: boolean): void {
    const { memory } = this.quickJs
    if (clears) memory.restore(image)
    else memory.rewind(image)
    this.quickJs.refuel(fuel.ticks)
    memory.words[this.#countdownAt] = STEPS_PER_CHECK - (fuel.steps % STEPS_PER_CHECK)
    this.#checkedSteps = fuel.steps - (fuel.steps % STEPS_PER_CHECK)
    this.output = [...output]
    this.hasDrawn = false
  }

  heapBytes(): number {
    const { context } = this
    return context.getNumber(context.getProp(context.runtime.computeMemoryUsage(), 'memory_used_size'))
  }

  /** Calls one of the tools. Returns '' unless it returns a string. */
  textFrom(tool: 'read' | 'describe', ...values: QuickJSHandle[]): string {
    const { context } = this
    const result = context.callFunction(this.tools[tool], context.undefined, values)
    return !result.error && context.typeof(result.value) === 'string' ? context.getString(result.value) : ''
  }

  /** A getter of the thrown value runs on the script's remaining fuel. */
  thrown(error: QuickJSHandle): Thrown {
    const { context } = this
    if (context.typeof(error) === 'string') return { name: '', message: context.getString(error), stack: '' }
    const isObject = context.typeof(error) === 'object'
    const read = (key: string): string => (isObject ? this.textFrom('read', error, context.newString(key)) : '')
    return { name: read('name'), message: read('message'), stack: read('stack') }
  }
}

/** FNV-1a, except that the product is rounded like any large number. Scripts' results depend on every bit of it. */
function hashOf(seed: string): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < seed.length; i++) hash = ((hash ^ seed.charCodeAt(i)) * 0x01000193) >>> 0
  return hash
}

/** Applies the limit again, because a script can replace the built-ins that `console` uses. */
const lineOf = (text: string, index: number): string =>
  index < MAX_OUTPUT_LINES
    ? text.slice(0, MAX_OUTPUT_LINE_LENGTH).replaceAll('\n', ' ')
    : `(Only ${MAX_OUTPUT_LINES} lines of each call are shown.)`
