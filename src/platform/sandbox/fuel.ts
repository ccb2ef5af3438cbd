/**
 * The fuel of one call. It has two allowances, and ends when either does. Steps are the script's own loop steps and
 * calls, which QuickJS counts. Ticks are all the work of the interpreter, including built-ins, regular expressions,
 * copies and garbage collection, which its WebAssembly counts (metering/addMeter.ts). Neither depends on the machine.
 */
import type { WasmGlobal } from './webAssembly.ts'

/** QuickJS calls its interrupt handler after this many steps. */
export const STEPS_PER_CHECK = 10_000
/** The loop steps and function calls of one call. */
export const FUEL_STEPS = 2_000_000
/** The ticks of one call, beyond those that its steps include. They last for about a second. */
export const FUEL_TICKS = 240_000_000
/**
 * The ticks that a step includes. Ordinary code takes 10 to 200 for each step, so it runs out of steps first. Those that
 * are left over at a check lapse, so idle steps earn nothing.
 */
export const TICKS_PER_STEP = 80
/**
 * How much of the engine's stack a call may use: enough for 600 plain nested calls, or 170 through callbacks. The
 * smallest stack that was measured, that of a worker in Chromium, holds a third more. Measure it after a match, because
 * frames grow by half once the engine has optimised the interpreter.
 */
export const MAX_DEPTH = 10_500
/** The ticks that a call from the interpreter to the host costs, beyond what the host does in the interpreter. */
const HOST_CALL_TICKS = 1000
/** Added to both allowances while the host is called. The QuickJS library would swallow a trap there. */
export const HOST_CREDIT = 2 ** 26

export interface FuelUse {
  readonly steps: number
  readonly ticks: number
}

/** What a script has used before its top level runs. */
export const NO_FUEL_USED: FuelUse = { steps: 0, ticks: 0 }

/** What the metered WebAssembly exports. */
export interface Counters {
  readonly ticks: WasmGlobal
  readonly depth: WasmGlobal
  readonly stackPointer: WasmGlobal
}

/** Runs a function of the host that the interpreter has called, and charges it afterwards. */
export function chargeHostCall<T>({ ticks, depth }: Counters, work: () => T): T {
  ticks.value += HOST_CREDIT
  depth.value += HOST_CREDIT
  try {
    return work()
  } finally {
    ticks.value -= HOST_CREDIT + HOST_CALL_TICKS
    depth.value -= HOST_CREDIT
  }
}

/** Returns the share of the fuel in permille, rounded up. */
export const permilleOf = ({ steps, ticks }: FuelUse): number =>
  Math.min(1000, Math.ceil(1000 * Math.max(steps / FUEL_STEPS, ticks / FUEL_TICKS)))
