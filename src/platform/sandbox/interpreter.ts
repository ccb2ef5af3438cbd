/** One instance of QuickJS, with its fixed memory and its meter. Agent scripts and protocols both run in one. */
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core'
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core'
import releaseSync from '@jitl/quickjs-wasmfile-release-sync'
import { BoundedMemory } from './boundedMemory.ts'
import type { Allocator, MemoryImage } from './boundedMemory.ts'
import { copyAsciiQuickly } from './fastText.ts'
import type { TextCopier } from './fastText.ts'
import { chargeHostCall, FUEL_TICKS, HOST_CREDIT, STEPS_PER_CHECK, TICKS_PER_STEP } from './fuel.ts'
import type { Counters } from './fuel.ts'
import { interpreterCode } from './interpreterCode.ts'
import { wasm } from './webAssembly.ts'
import type { WasmImports, WasmModule } from './webAssembly.ts'

/** The ticks for reading the stack of a stopped script, ten times what the deepest stack needs. */
const STACK_TRACE_TICKS = 5_000_000

/**
 * The built-ins available to scripts. `Date` is disabled, because a script receives the time as
 * part of its input. The interpreter needs `Eval` to load a script.
 */
export const INTRINSICS = {
  BaseObjects: true,
  Date: false,
  Eval: true,
  StringNormalize: true,
  RegExp: true,
  JSON: true,
  Proxy: true,
  MapSet: true,
  TypedArrays: true,
  Promise: true,
  BigInt: true
}

/** An expression for the function that `stackAfter` needs. Evaluate it before any script. */
export const STACK_READER = '(Trace => () => new Trace().stack)(Error)'

/** Why the interpreter was stopped in the middle of its work. `crash` is a fault in QuickJS that a script has set off. */
export type Trap = 'memory' | 'fuel' | 'depth' | 'crash'

export class MeteredQuickJs {
  readonly module: QuickJSWASMModule
  readonly memory: BoundedMemory
  /** The memory without any runtime. */
  readonly empty: MemoryImage
  readonly #counters: Counters
  readonly #maxDepth: number
  /** The ticks that had been used after the last interrupt check. */
  #settledTicks = 0

  constructor(module: QuickJSWASMModule, memory: BoundedMemory, counters: Counters, maxDepth: number) {
    this.module = module
    this.memory = memory
    this.#counters = counters
    this.#maxDepth = maxDepth
    this.empty = memory.capture()
    this.refuel()
  }

  get usedTicks(): number {
    return FUEL_TICKS - this.#counters.ticks.value
  }

  /** Call it while no WebAssembly code is running. It also forgets the calls that a trap has left unfinished. */
  refuel(usedTicks = 0): void {
    const { ticks, depth, stackPointer } = this.#counters
    ticks.value = FUEL_TICKS - usedTicks
    this.#settledTicks = usedTicks
    depth.value = this.#maxDepth
    stackPointer.value = this.memory.heapStart
  }

  /** Gives back the ticks that the steps since the last check include. Only an interrupt handler may call it. */
  settleSteps(): void {
    const used = this.usedTicks + HOST_CREDIT
    const included = Math.min(used - this.#settledTicks, STEPS_PER_CHECK * TICKS_PER_STEP)
    this.#counters.ticks.value += included
    this.#settledTicks = used - included
  }

  /**
   * Explains an error that came out of the interpreter. Its memory must then be restored before it runs again.
   * @throws the error, if it is the host's own and says nothing about the script
   */
  trapOf(error: unknown): Trap {
    if (this.memory.isExhausted) return 'memory'
    if (!(error instanceof wasm.RuntimeError)) throw error
    if (this.#counters.depth.value < 0) return 'depth'
    return this.#counters.ticks.value < 0 ? 'fuel' : 'crash'
  }

  /**
   * A trap leaves the script's calls on QuickJS's stack, so an error that is created now lists them.
   * @param reader the value of `STACK_READER`
   * @returns '' if the trap has left the heap unusable
   */
  stackAfter(trap: Trap, context: QuickJSContext, reader: QuickJSHandle): string {
    if (trap === 'memory' || trap === 'crash') return ''
    this.#counters.ticks.value = STACK_TRACE_TICKS
    this.#counters.depth.value = this.#maxDepth
    try {
      // The stack may be full, and the reader needs a little of it.
      context.runtime.setMaxStackSize(0)
      const stack = context.callFunction(reader, context.undefined)
      return stack.error ? '' : context.getString(stack.value)
    } catch {
      return ''
    }
  }
}

let compiled: Promise<WasmModule> | null = null

/** Compiles the interpreter once for this thread. A failed download is tried again by the next call. */
export function compileInterpreter(): Promise<WasmModule> {
  compiled ??= interpreterCode().then(bytes => wasm.compile(bytes))
  compiled.catch(() => (compiled = null))
  return compiled
}

/**
 * @param maxDepth see `MAX_DEPTH`
 * @param code the result of `compileInterpreter`, which may come from another thread
 */
export async function openQuickJs(maxDepth: number, code?: WasmModule): Promise<MeteredQuickJs> {
  const compiledCode = code ?? (await compileInterpreter())
  const memory = new BoundedMemory()
  let counters!: Counters
  let emscripten!: Allocator & TextCopier
  let isReady = false
  const metered =
    (host: (...values: unknown[]) => unknown) =>
    (...values: unknown[]): unknown => {
      if (!isReady) return host(...values)
      const result = chargeHostCall(counters, () => host(...values))
      // The QuickJS library does not check whether its allocations succeed, so nothing may run after one has failed.
      if (memory.isExhausted) throw new RangeError('The interpreter’s memory is full.')
      return result
    }
  const module = await new Promise<QuickJSWASMModule>((resolve, reject) => {
    const emscriptenModule = {
      instantiateWasm(imports: WasmImports, done: (instance: object) => void): void {
        for (const group of Object.values(imports))
          for (const [name, value] of Object.entries(group))
            if (typeof value === 'function') group[name] = metered(value as () => unknown)
        wasm
          .instantiate(compiledCode, imports)
          .then(instance => {
            counters = instance.exports as unknown as Counters
            done(instance)
          })
          .catch(reject)
      },
      postRun: (loaded: typeof emscripten) => (emscripten = loaded),
      // A failed assertion in QuickJS is reported as the script's error.
      printErr: () => undefined
    }
    // The library's types need the DOM, and lack some of Emscripten's options.
    const variant = newVariant(releaseSync, { wasmMemory: memory.wasmMemory, emscriptenModule } as never)
    newQuickJSWASMModuleFromVariant(variant).then(resolve, reject)
  })
  copyAsciiQuickly(emscripten, memory.wasmMemory.buffer)
  memory.limitHeap(emscripten, counters.stackPointer.value)
  isReady = true
  return new MeteredQuickJs(module, memory, counters, maxDepth)
}
