/**
 * Rewrites the interpreter's WebAssembly so that it counts its own work, and traps when an allowance runs out. The
 * counts are part of the program, so they are the same in every engine and on every machine.
 *
 * Code can repeat only through a loop or through recursion. So `ticks` falls in each pass of a loop, in
 * each call that could recurse, and with the length of each copy or fill. `depth` is lower during each such
 * call. It bounds the engine's own stack, which QuickJS cannot see and whose size differs between engines.
 */
import { constant, I32, leb } from '#core/crypto/wasm/assembler'
import type { Code } from '#core/crypto/wasm/assembler'
import { functionsOf, HEADER_BYTES, NO_RESULT, Op, Section, sectionsOf, WasmReader } from './wasmReader.ts'
import type { WasmFunction } from './wasmReader.ts'

/**
 * The ticks for a pass of a loop that calls a function, as built-ins do for each element. A loop around a `switch` pays
 * one, because it is an interpreter's, and runs a small part of its body for each instruction.
 */
const SLOW_PASS_TICKS = 5
/** A function of this size has a large frame on the engine's stack, and does enough that counting it costs little. */
const LARGE_BODY_BYTES = 1000
/**
 * The engine's stack that a guarded call stands for, in units of about 36 bytes in V8. It includes the unguarded calls
 * that lead to it. The largest function runs a `script`, and built-ins and operators reach it through a `callback`.
 */
const FRAME_WEIGHTS = { script: 17, callback: 10, recursive: 8, large: 3 }
/** Copying 2⁴ bytes takes about as long as a pass of a short loop. */
const LOG_BYTES_PER_TICK = 4
/** Both allowances start at the largest 32-bit integer, so that the module can set itself up. */
const UNLIMITED = 2 ** 31 - 1
/** The kind of an export that is a global: fixed by the specification. */
const GLOBAL_EXPORT = 3

/** The result also exports `ticks`, `depth` and, as `stackPointer`, the module's first global. */
export function addMeter(module: Uint8Array): Uint8Array<ArrayBuffer> {
  const sections = sectionsOf(module)
  const firstGlobal = new WasmReader(sections.get(Section.global)!).number()
  const [ticks, depth, length] = [firstGlobal, firstGlobal + 1, firstGlobal + 2]
  const append = (id: number, items: Code[]): void => {
    const reader = new WasmReader(sections.get(id)!)
    sections.set(id, join([leb(reader.number() + items.length), reader.bytes.subarray(reader.at), ...items]))
  }
  const variable = [I32, 1, ...constant(UNLIMITED), Op.end]
  append(Section.global, [variable, variable, variable])
  append(Section.export, Object.entries({ ticks, depth, stackPointer: 0 }).map(exportOfGlobal))

  const functions = functionsOf(sections)
  const weights = weightsOf(functions)
  const snippets = snippetsFor(ticks, depth, length)
  const bodies = functions.map(each => meteredBody(each, weights.get(each)!, snippets))
  sections.set(Section.code, join([leb(bodies.length), ...bodies.flatMap(body => [leb(body.length), body])]))
  const parts = [...sections].flatMap(([id, content]) => [[id, ...leb(content.length)], content])
  return join([module.subarray(0, HEADER_BYTES), ...parts])
}

function exportOfGlobal([name, index]: [string, number]): Code {
  const letters = Array.from(name, letter => letter.charCodeAt(0))
  return [name.length, ...letters, GLOBAL_EXPORT, ...leb(index)]
}

/** Returns how much each function counts towards `depth`. Every recursion passes through one that counts. */
function weightsOf(functions: readonly WasmFunction[]): Map<WasmFunction, number> {
  const largest = functions.reduce((a, b) => (b.body.length > a.body.length ? b : a))
  const guarded = new Set(functions.filter(each => each.isInTable || each.callees.has(largest)))
  const visited = new Set<WasmFunction>()
  const path = new Set<WasmFunction>()
  const visit = (caller: WasmFunction): void => {
    if (path.has(caller)) guarded.add(caller)
    if (guarded.has(caller) || visited.has(caller)) return
    visited.add(caller)
    path.add(caller)
    caller.callees.forEach(visit)
    path.delete(caller)
  }
  functions.forEach(visit)
  const weightOf = (each: WasmFunction): number => {
    if (each === largest) return FRAME_WEIGHTS.script
    if (each.callees.has(largest)) return FRAME_WEIGHTS.callback
    if (guarded.has(each)) return FRAME_WEIGHTS.recursive
    return each.body.length > LARGE_BODY_BYTES && each.callees.size > 0 ? FRAME_WEIGHTS.large : 0
  }
  return new Map(functions.map(each => [each, weightOf(each)]))
}

type Snippets = Record<'tick' | 'slowTick' | 'copy', Code> & Record<'enter' | 'leave', (weight: number) => Code>

/** @param length a global that holds the length of a copy while it is charged */
function snippetsFor(ticks: number, depth: number, length: number): Snippets {
  const get = (global: number): Code => [Op.globalGet, ...leb(global)]
  const set = (global: number): Code => [Op.globalSet, ...leb(global)]
  const spend = (global: number, amount: Code): Code => [
    ...[...get(global), ...amount, Op.subtract, ...set(global)],
    ...[...get(global), ...constant(0), Op.lessThan],
    ...[Op.if, NO_RESULT, Op.unreachable, Op.end]
  ]
  const tick = spend(ticks, constant(1))
  const ticksOfLength = [...get(length), ...constant(LOG_BYTES_PER_TICK), Op.shiftRight]
  return {
    tick,
    slowTick: spend(ticks, constant(SLOW_PASS_TICKS)),
    copy: [...set(length), ...spend(ticks, ticksOfLength), ...get(length)],
    enter: weight => [...tick, ...spend(depth, constant(weight))],
    leave: weight => [...get(depth), ...constant(weight), Op.add, ...set(depth)]
  }
}

/** @param weight 0 if the function does not count towards `depth` */
function meteredBody({ body, start, result, marks }: WasmFunction, weight: number, snippets: Snippets): Uint8Array {
  const parts: ArrayLike<number>[] = []
  const isGuarded = weight > 0
  let copied = 0
  const insert = (at: number, ...code: Code[]): void => {
    parts.push(body.subarray(copied, at), ...code)
    copied = at
  }
  // The block takes over the body's `end`, so that a branch out of the function passes `leave` too.
  if (isGuarded) insert(start, snippets.enter(weight), [Op.block, result])
  for (const mark of marks) {
    if (mark.op === Op.loop) insert(mark.end, mark.hasCall && !mark.hasSwitch ? snippets.slowTick : snippets.tick)
    else if (mark.op !== Op.return) insert(mark.start, snippets.copy)
    else if (isGuarded) insert(mark.start, snippets.leave(weight))
  }
  insert(body.length, isGuarded ? [...snippets.leave(weight), Op.end] : [])
  return join(parts)
}

function join(parts: readonly ArrayLike<number>[]): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
  let at = 0
  for (const part of parts) {
    joined.set(part, at)
    at += part.length
  }
  return joined
}
