/**
 * Runs a user's script in QuickJS compiled to WebAssembly, with no access to the clock, the
 * network, timers or any host object. Each call starts from the same image of the interpreter's
 * memory, so nothing passes between calls, and a script must return any state that it wants to keep. Fuel is counted in interpreter
 * steps rather than time, which makes runs reproducible.
 *
 * Some built-ins (big integers, regular expressions) do not check the fuel while they run. The time
 * limit in scriptHost.ts covers those.
 */
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core'
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core'
import releaseSync from '@jitl/quickjs-wasmfile-release-sync'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import type { ScriptFailure, ScriptRun, ScriptView } from '#agent/script/view'
import { MARKDOWN } from '#workbench/module'
import { createBoundedMemory } from './boundedMemory.ts'
import type { BoundedMemory } from './boundedMemory.ts'
import { loopLineOf } from './loopLine.ts'
import { packView } from './packedView.ts'
import type { PackedView } from './packedView.ts'
import { MAX_ANSWER_LENGTH, MAX_OUTPUT_LINE_LENGTH, MAX_OUTPUT_LINES, PRELUDE } from './prelude.ts'
import { hintFor } from './scriptHints.ts'
import { plainScriptOf } from './scriptSource.ts'

/**
 * The execution budget (fuel) of one script call, counted in interrupt checks. The interpreter
 * performs one check per ten thousand loop iterations and calls. The budget lasts about 60 ms on
 * the machine used for measuring.
 */
export const FUEL = 200
/** Stack size of a script, enough for a few thousand simple nested calls. */
export const STACK_BYTES = 256 * 1024
/** Error messages from a script are truncated to this many characters. */
const MAX_MESSAGE_LENGTH = 300

export type SandboxRun = Omit<ScriptRun, 'wallMs'>

export interface Sandbox {
  /**
   * @param view null to load the script without calling `decide`
   * @throws any error from the interpreter's host code, after which this sandbox is unusable
   */
  run(source: string, view: ScriptView | PackedView | null): SandboxRun
}

export async function openSandbox(): Promise<Sandbox> {
  const { module, memory } = await openQuickJs()
  const runtime = module.newRuntime()
  const meter: FuelMeter = { used: 0 }
  // This limit only bounds a single allocation. It is set because its error names the script's
  // line, which running out of WebAssembly memory does not.
  runtime.setMemoryLimit(SCRIPT_MEMORY_BYTES)
  runtime.setMaxStackSize(STACK_BYTES)
  runtime.setInterruptHandler(() => ++meter.used > FUEL || memory.isExhausted())
  const context = runtime.newContext({ intrinsics: INTRINSICS })
  const tools = context.unwrapResult(context.evalCode(PRELUDE, 'prelude.js'))
  // The QuickJS library does not check whether its own allocations succeed, so create these
  // handles before a script can use up the memory.
  const guest: Guest = {
    context,
    meter,
    memory,
    tools,
    open: context.getProp(tools, 'open'),
    call: context.getProp(tools, 'call'),
    lists: [],
    fetchList: context.newFunction('', index => context.newString(guest.lists[context.getNumber(index)] ?? '')),
    outputKey: context.newString('output'),
    heapBytes: () => context.getNumber(context.getProp(runtime.computeMemoryUsage(), 'memory_used_size'))
  }
  // The first measurement creates a context that the library keeps, so that must be part of the image.
  guest.heapBytes()
  memory.save()
  return {
    run: (source, view) => runOnce(guest, source, view === null || 'header' in view ? view : packView(view))
  }
}

/** Loads the interpreter. Restoring its memory returns it to this state, with no runtime for scripts. */
export async function openQuickJs(): Promise<{ module: QuickJSWASMModule; memory: BoundedMemory }> {
  const memory = createBoundedMemory()
  // The cast converts our memory type, which also compiles for the server, to the DOM type.
  const module = await newQuickJSWASMModuleFromVariant(
    newVariant(releaseSync, { wasmMemory: memory.wasmMemory as never })
  )
  // This context is never disposed. It keeps the filler buffers that `BALLAST` allocates for as
  // long as the module lives.
  const holder = module.newContext({ intrinsics: INTRINSICS })
  holder.unwrapResult(holder.evalCode(BALLAST, 'ballast.js')).dispose()
  memory.save()
  return { module, memory }
}

/**
 * A script that fills the heap until only `SCRIPT_MEMORY_BYTES` remain free. It is needed because
 * the smallest memory that QuickJS accepts has a larger heap than scripts may use. It reserves the
 * scripts' allowance, occupies the rest, and then frees the allowance.
 */
const BALLAST = `
  const ballast = []
  let share = new ArrayBuffer(${SCRIPT_MEMORY_BYTES})
  for (let bytes = 1 << 20; bytes >= 1 << 14; bytes /= 2) {
    try { for (;;) ballast.push(new ArrayBuffer(bytes)) } catch {}
  }
  share = null`

const OUT_OF_MEMORY = `The script needed more than its ${SCRIPT_MEMORY_BYTES / 1024 / 1024} MiB of memory. Keep fewer or smaller arrays, strings and objects.`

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

interface FuelMeter {
  used: number
}

/** The interpreter as every call finds it. No handle is ever disposed, because rewinding the memory frees them all. */
interface Guest {
  readonly context: QuickJSContext
  readonly meter: FuelMeter
  readonly memory: BoundedMemory
  /** What the prelude returns, and its members. */
  readonly tools: QuickJSHandle
  readonly open: QuickJSHandle
  readonly call: QuickJSHandle
  readonly outputKey: QuickJSHandle
  /** The lists of the current call's view. Only the prelude holds the function that fetches them. */
  lists: PackedView['lists']
  readonly fetchList: QuickJSHandle
  heapBytes(): number
}

function runOnce(guest: Guest, source: string, view: PackedView | null): SandboxRun {
  const { context, meter, memory } = guest
  const fuelPermille = (): number => Math.min(1000, Math.floor((1000 * meter.used) / FUEL))
  meter.used = 0
  try {
    if (view !== null) {
      guest.lists = view.lists
      const header = context.newString(view.header)
      context.unwrapResult(context.callFunction(guest.open, context.undefined, header, guest.fetchList))
    }
    const result = evaluate(guest, source, view !== null)
    if (!memory.isExhausted()) {
      const output = outputLines(context.getString(context.getProp(guest.tools, guest.outputKey)))
      const memoryBytes = !result.ok && result.code === 'out-of-memory' ? SCRIPT_MEMORY_BYTES : guest.heapBytes()
      if (!memory.isExhausted()) return { result, output, fuelMilli: fuelPermille(), memoryBytes }
    }
  } catch (error) {
    if (!memory.isExhausted()) throw error
  } finally {
    // After a failed allocation, the library may have written anywhere.
    if (memory.isExhausted()) memory.restore()
    else memory.rewind()
  }
  return {
    result: { ok: false, code: 'out-of-memory', message: OUT_OF_MEMORY, line: null },
    fuelMilli: fuelPermille(),
    memoryBytes: SCRIPT_MEMORY_BYTES
  }
}

/** Applies the limits again, because a script can replace the built-ins that `console` uses. */
function outputLines(output: string): string[] {
  return output
    .split('\n', MAX_OUTPUT_LINES + 2)
    .slice(0, -1)
    .map((line, i) =>
      i < MAX_OUTPUT_LINES
        ? line.slice(0, MAX_OUTPUT_LINE_LENGTH)
        : `(Only ${MAX_OUTPUT_LINES} lines of each call are shown.)`
    )
}

/** Loads the script. Its `decide` may be a function declaration or a constant. */
function evaluate({ context, meter, call }: Guest, source: string, shouldCall: boolean): ScriptRun['result'] {
  const script = plainScriptOf(source)
  const loaded = context.evalCode(script.body, 'script.js', { type: 'global', strict: true })
  const fenceLine = loaded.error ? source.split('\n').findIndex(line => line.startsWith('```')) + 1 : 0
  if (fenceLine > 0) return { ok: false, code: 'syntax', message: MARKDOWN, line: fenceLine }
  if (loaded.error) return failureOf(context, meter, script.body, loaded.error, 'syntax')
  const found = context.evalCode(script.decide, 'host.js', { type: 'global' })
  if (found.error) return { ok: false, code: 'no-decide', message: 'The script has no function “decide”.', line: null }
  if (context.typeof(found.value) !== 'function')
    return { ok: false, code: 'no-decide', message: '“decide” is not a function.', line: null }
  if (!shouldCall) return { ok: true, json: 'null' }
  const called = context.callFunction(call, context.undefined, found.value)
  if (called.error) return failureOf(context, meter, script.body, called.error, 'threw')
  const answer = called.value
  if (context.typeof(answer) === 'boolean')
    return {
      ok: false,
      code: 'bad-result',
      message:
        '“decide” returned a promise or a generator, but a script cannot wait. Remove async, await and yield, and return the decision itself.',
      line: null
    }
  if (context.typeof(answer) !== 'string')
    return {
      ok: false,
      code: 'bad-result',
      message:
        '“decide” returned nothing. End it with a decision, such as return { social: { meme: { square: [9, 9] } } }.',
      line: null
    }
  const json = context.getString(answer)
  return json === ''
    ? {
        ok: false,
        code: 'bad-result',
        message: `The result of “decide” is longer than ${MAX_ANSWER_LENGTH} characters.`,
        line: null
      }
    : { ok: true, json }
}

/**
 * Converts a value thrown by the script into a failure result.
 * @param defaultCode the code to use unless the script ran out of fuel or memory. 'syntax' becomes
 *   'threw' if the error thrown during loading is not a `SyntaxError`.
 */
function failureOf(
  context: QuickJSContext,
  meter: FuelMeter,
  source: string,
  error: QuickJSHandle,
  defaultCode: 'syntax' | 'threw'
): ScriptRun['result'] {
  const name = readStringProperty(context, error, 'name')
  const message = readStringProperty(context, error, 'message')
  const line = scriptLineOf(readStringProperty(context, error, 'stack'))
  if (name === 'InternalError' && message === 'out of memory')
    return { ok: false, code: 'out-of-memory', message: OUT_OF_MEMORY, line }
  if (meter.used > FUEL)
    return {
      ok: false,
      code: 'out-of-fuel',
      message: 'The script ran out of fuel: it took too many steps for one decision.',
      line: loopLineOf(source, line)
    }
  const code: ScriptFailure = defaultCode === 'syntax' && name !== 'SyntaxError' ? 'threw' : defaultCode
  const thrown = `${name === '' ? 'The script threw' : name}: ${message.slice(0, MAX_MESSAGE_LENGTH)}`
  const hint = hintFor(name, message, source.split('\n')[(line ?? 0) - 1] ?? '')
  return { ok: false, code, message: hint === null ? thrown : `${thrown}. ${hint}`, line }
}

/**
 * Reads a property of a value that the script threw. Returns '' if the property is not a string. A
 * getter uses up the script's remaining execution budget (fuel).
 */
function readStringProperty(context: QuickJSContext, from: QuickJSHandle, key: string): string {
  if (context.typeof(from) === 'string') return key === 'message' ? context.getString(from) : ''
  if (context.typeof(from) !== 'object') return ''
  const result = context.evalCode(
    `((from, key) => { try { const text = from[key]; return typeof text === 'string' ? text.slice(0, 2000) : '' } catch { return '' } })`,
    'host.js'
  )
  if (result.error) {
    result.error.dispose()
    return ''
  }
  const name = context.newString(key)
  const read = context.callFunction(result.value, context.undefined, from, name)
  name.dispose()
  result.value.dispose()
  const handle = read.error ?? read.value
  const text = read.error === undefined && context.typeof(handle) === 'string' ? context.getString(handle) : ''
  handle.dispose()
  return text
}

function scriptLineOf(stack: string): number | null {
  const found = /script\.js:(\d+)/.exec(stack)
  return found === null ? null : Number(found[1])
}
