/**
 * Runs a user's script in QuickJS compiled to WebAssembly, with no access to the clock, the
 * network, timers or any host object. Each call gets its own runtime, so changes to globals do not
 * persist and a script must return any state that it wants to keep. Fuel is counted in interpreter
 * steps rather than time, which makes runs reproducible.
 *
 * Some built-ins (big integers, regular expressions) do not check the fuel while they run. The time
 * limit in scriptHost.ts covers those.
 */
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core'
import type { QuickJSContext, QuickJSHandle, QuickJSRuntime, QuickJSWASMModule } from 'quickjs-emscripten-core'
import releaseSync from '@jitl/quickjs-wasmfile-release-sync'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import type { ScriptFailure, ScriptRun, ScriptView } from '#agent/script/view'
import { createBoundedMemory } from './boundedMemory'
import type { BoundedMemory } from './boundedMemory'
import { loopLineOf } from './loopLine'
import { hintFor } from './scriptHints'

/**
 * The execution budget (fuel) of one script call, counted in interrupt checks. The interpreter
 * performs one check per ten thousand loop iterations and calls. The budget lasts about 60 ms on
 * the machine used for measuring.
 */
export const FUEL = 200
/** Stack size of a script, enough for a few thousand simple nested calls. */
export const STACK_BYTES = 256 * 1024
/**
 * Maximum length of a script's JSON result, in characters. A result contains the script's saved
 * state, a note and its transfers, and this limit is several times what they need.
 */
const MAX_ANSWER_LENGTH = 16_384
/** Error messages from a script are truncated to this many characters. */
const MAX_MESSAGE_LENGTH = 300
/** The number of `console` lines kept from one call, so that a loop cannot flood the log. */
const MAX_OUTPUT_LINES = 10
/** A line that a script logs is truncated to this many characters. */
const MAX_OUTPUT_LINE_LENGTH = 500

export type SandboxRun = Omit<ScriptRun, 'wallMs'>

export interface Sandbox {
  /**
   * @param view null to load the script without calling `decide`
   * @throws any error from the interpreter's host code, after which this sandbox is unusable
   */
  run(source: string, view: ScriptView | null): SandboxRun
}

export async function openSandbox(): Promise<Sandbox> {
  const { module, memory } = await openQuickJs()
  return { run: (source, view) => runOnce(module, memory, source, view) }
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

/**
 * Runs before the script and captures the built-ins that the host needs, so that the script cannot
 * tamper with them. `Math.random` is seeded from the head block and the agent's key, so a dry run gives
 * the same result as the real run, and each agent has its own numbers. The script's `decide` function is looked up by name and may be a function
 * declaration or a constant. `console` collects its lines in `output`, which the host reads after
 * the call. `call` returns false for a promise or a generator, whose JSON would be an empty object.
 * It throws if the next call would not get the memory as the script has left it.
 */
const PRELUDE = `(() => {
  const { parse, stringify } = JSON, { getPrototypeOf, keys, prototype } = Object, { isArray } = Array
  const { isFinite } = Number, { toStringTag } = Symbol, Refusal = TypeError
  const refuse = (path, what) => {
    throw new Refusal(path + ' is ' + what + ', which JSON cannot keep. Use plain objects, arrays, strings, finite numbers, booleans and null.')
  }
  const checkMemory = (value, path) => {
    if (value === null || typeof value === 'string' || typeof value === 'boolean' || isFinite(value)) return
    if (typeof value === 'number' || value === undefined) refuse(path, value)
    if (typeof value !== 'object') refuse(path, 'a ' + typeof value)
    if (isArray(value)) {
      for (let i = 0; i < value.length; i++) checkMemory(value[i], path + '[' + i + ']')
      if (keys(value).length > value.length) refuse(path, 'an array with a named property')
      return
    }
    if (![prototype, null].includes(getPrototypeOf(value))) refuse(path, 'an instance of ' + value.constructor?.name)
    for (const key of keys(value)) if (value[key] !== undefined) checkMemory(value[key], path + '.' + key)
  }
  const show = value => {
    try { if (typeof value === 'object' && !(value instanceof Error)) return stringify(value) } catch {}
    return String(value)
  }
  let lines = 0
  const log = (...items) => {
    if (++lines > ${MAX_OUTPUT_LINES + 1}) return
    tools.output += items.map(show).join(' ').slice(0, ${MAX_OUTPUT_LINE_LENGTH}).replace(/\\n/g, ' ') + '\\n'
  }
  globalThis.console = { log, debug: log, info: log, warn: log, error: log }
  const tools = {
    output: '',
    seed(text) {
      let state = 0x811c9dc5
      for (let i = 0; i < text.length; i++) state = (state ^ text.charCodeAt(i)) * 0x01000193 >>> 0
      Math.random = () => {
        state ^= state << 13; state >>>= 0; state ^= state >>> 17; state ^= state << 5; state >>>= 0
        return state / 4294967296
      }
    },
    call(decide, text) {
      const view = parse(text), given = stringify(view.memory)
      const result = decide(view), kind = result?.[toStringTag]
      if (kind === 'Promise' || kind === 'Generator' || kind === 'AsyncGenerator') return false
      const answer = stringify(result)
      if (typeof answer !== 'string') return answer
      if (answer.length > ${MAX_ANSWER_LENGTH}) return ''
      if (result?.memory !== undefined) checkMemory(result.memory, 'memory')
      else if (stringify(view.memory) !== given)
        throw new Refusal('view.memory was changed but not returned. Add memory: view.memory to the decision.')
      return answer
    }
  }
  return tools
})()`

interface FuelMeter {
  used: number
}

function runOnce(
  module: QuickJSWASMModule,
  memory: BoundedMemory,
  source: string,
  view: ScriptView | null
): SandboxRun {
  const runtime = module.newRuntime()
  const meter: FuelMeter = { used: 0 }
  const fuelPermille = (): number => Math.min(1000, Math.floor((1000 * meter.used) / FUEL))
  // This limit only bounds a single allocation. It is set because its error names the script's
  // line, which running out of WebAssembly memory does not.
  runtime.setMemoryLimit(SCRIPT_MEMORY_BYTES)
  runtime.setMaxStackSize(STACK_BYTES)
  runtime.setInterruptHandler(() => ++meter.used > FUEL || memory.isExhausted())
  const context = runtime.newContext({ intrinsics: INTRINSICS })
  try {
    const { result, output } = callDecide(context, meter, memory, source, view)
    const isFull = memory.isExhausted() || (!result.ok && result.code === 'out-of-memory')
    const memoryBytes = isFull ? SCRIPT_MEMORY_BYTES : heapBytesOf(runtime, context)
    if (!memory.isExhausted()) {
      context.dispose()
      runtime.dispose()
      return { result, output, fuelMilli: fuelPermille(), memoryBytes }
    }
  } catch (error) {
    if (!memory.isExhausted()) throw error
  }
  // After a failed allocation QuickJS may leak objects, and disposing its runtime then aborts.
  // Restoring the memory discards the runtime without running any of its code.
  memory.restore()
  return {
    result: { ok: false, code: 'out-of-memory', message: OUT_OF_MEMORY, line: null },
    fuelMilli: fuelPermille(),
    memoryBytes: SCRIPT_MEMORY_BYTES
  }
}

function heapBytesOf(runtime: QuickJSRuntime, context: QuickJSContext): number {
  const usage = runtime.computeMemoryUsage()
  const size = context.getProp(usage, 'memory_used_size')
  const bytes = context.getNumber(size)
  size.dispose()
  usage.dispose()
  return bytes
}

/** The lab's custom rules run for no agent, so their view has only the head. */
const seedOf = ({ head, me }: Pick<ScriptView, 'head'> & Partial<ScriptView>): string => (me?.key ?? '') + head.hash

function callDecide(
  context: QuickJSContext,
  meter: FuelMeter,
  memory: BoundedMemory,
  source: string,
  view: ScriptView | null
): Pick<ScriptRun, 'result' | 'output'> {
  const owned: QuickJSHandle[] = []
  const own = (handle: QuickJSHandle): QuickJSHandle => {
    owned.push(handle)
    return handle
  }
  try {
    const tools = own(context.unwrapResult(context.evalCode(PRELUDE, 'prelude.js')))
    const seed = context.callFunction(
      own(context.getProp(tools, 'seed')),
      context.undefined,
      own(context.newString(view === null ? '' : seedOf(view)))
    )
    own(context.unwrapResult(seed))
    // The QuickJS library does not check whether its own allocations succeed, so create these
    // handles before the script can use up the memory.
    const viewText = own(context.newString(JSON.stringify(view)))
    const call = own(context.getProp(tools, 'call'))
    const outputKey = own(context.newString('output'))
    const result = evaluate(context, meter, own, source, view === null ? null : { call, viewText })
    const output = memory.isExhausted() ? '' : context.getString(own(context.getProp(tools, outputKey)))
    return { result, output: outputLines(output) }
  } finally {
    for (const handle of owned.reverse()) if (handle.alive) handle.dispose()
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

/**
 * Loads the script and calls `decide`.
 * @param own registers a handle that the caller disposes
 * @param input null to stop after loading
 */
function evaluate(
  context: QuickJSContext,
  meter: FuelMeter,
  own: (handle: QuickJSHandle) => QuickJSHandle,
  source: string,
  input: { call: QuickJSHandle; viewText: QuickJSHandle } | null
): ScriptRun['result'] {
  const loaded = context.evalCode(source, 'script.js', { type: 'global', strict: true })
  if (loaded.error) return failureOf(context, meter, source, own(loaded.error), 'syntax')
  own(loaded.value)
  const found = context.evalCode('decide', 'host.js')
  if (found.error) {
    found.error.dispose()
    return { ok: false, code: 'no-decide', message: 'The script has no function “decide”.', line: null }
  }
  const decide = own(found.value)
  if (context.typeof(decide) !== 'function')
    return { ok: false, code: 'no-decide', message: '“decide” is not a function.', line: null }
  if (input === null) return { ok: true, json: 'null' }
  const called = context.callFunction(input.call, context.undefined, decide, input.viewText)
  if (called.error) return failureOf(context, meter, source, own(called.error), 'threw')
  const answer = own(called.value)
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
      message: '“decide” must return a value that can be converted to JSON.',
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
