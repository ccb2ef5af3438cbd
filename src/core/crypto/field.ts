/**
 * Arithmetic on elements of the curve's field. An element is identified by its address in the
 * WebAssembly memory of fieldCode.ts. Callers allocate each element once with `reserve` and reuse
 * it. An output may be the same element as an input.
 */
import { assert } from '../result.ts'
import { instantiate } from './wasm/instance.ts'
import type { WasmExports } from './wasm/instance.ts'
import { ELEMENT_BYTES, fieldCode, LIMBS, widthOf } from './fieldCode.ts'
import type { FieldFunctions } from './fieldCode.ts'

/**
 * The size of the WebAssembly memory, in 64 KiB pages. It fits the precomputed tables for the base
 * point and for all keys that wasmCurve.ts caches. Pages that are never written use no physical
 * memory.
 */
const MEMORY_PAGES = 112

function start(): WasmExports<FieldFunctions> | null {
  try {
    return instantiate<FieldFunctions>(fieldCode(MEMORY_PAGES))
  } catch {
    return null
  }
}

function unavailable(): never {
  throw new Error('The WebAssembly field is not running; check HAS_WASM_FIELD first.')
}

const instance = start()
/**
 * False if WebAssembly is missing or rejected the module. The functions in this file must not be
 * used in that case.
 */
export const HAS_WASM_FIELD = instance !== null
export const { multiply, square, add, subtract }: FieldFunctions = instance ?? {
  multiply: unavailable,
  square: unavailable,
  add: unavailable,
  subtract: unavailable
}
const limbs = new Int32Array(instance?.memory.buffer ?? new ArrayBuffer(0))
let reserved = 0

/**
 * Allocates zeroed memory that is never freed.
 * @returns its address
 */
export function reserve(bytes = ELEMENT_BYTES): number {
  reserved += bytes
  assert(!HAS_WASM_FIELD || reserved <= limbs.byteLength, 'the curve tables must fit in the WebAssembly memory')
  return reserved - bytes
}

/** Allocates an element with the given value, which must be below 2²⁶. */
export function smallElement(value: number): number {
  const element = reserve()
  limbs[element >> 2] = value
  return element
}

export const [ZERO, ONE] = [smallElement(0), smallElement(1)]
const [scratch, shifted, base] = [reserve(), reserve(), reserve()]

export const copy = (out: number, a: number): void => add(out, a, ZERO)

const staged = new Uint8Array(32)
const stagedView = new DataView(staged.buffer)

/** Sets `out` to the low 255 bits of 32 little-endian bytes. */
export function unpack(out: number, bytes: Uint8Array): void {
  staged.set(bytes)
  for (let i = 0, bit = 0; i < LIMBS; bit += widthOf(i++))
    limbs[(out >> 2) + i] = (stagedView.getInt32(bit >> 3, true) >> (bit & 7)) & ((1 << widthOf(i)) - 1)
}

/**
 * Adds `added` to the lowest limb and propagates carries until every limb is within its width.
 * @returns the final carry, in units of 2²⁵⁵
 */
function carryThrough(out: number, a: number, added: number): number {
  let carry = added
  for (let i = 0; i < LIMBS; i++) {
    carry += limbs[(a >> 2) + i]!
    limbs[(out >> 2) + i] = carry & ((1 << widthOf(i)) - 1)
    carry >>= widthOf(i)
  }
  return carry
}

/** Reduces an element modulo p and returns its canonical little-endian encoding. */
export function pack(a: number): Uint8Array {
  carryThrough(scratch, scratch, 19 * carryThrough(scratch, scratch, 19 * carryThrough(scratch, a, 0)))
  // The value is now in [0, 2²⁵⁵). It is at least p exactly if adding 19 overflows.
  carryThrough(scratch, scratch, 19 * carryThrough(shifted, scratch, 19))
  staged.fill(0)
  for (let i = 0, bit = 0; i < LIMBS; bit += widthOf(i++))
    stagedView.setInt32(bit >> 3, staged[bit >> 3]! | (limbs[(scratch >> 2) + i]! << (bit & 7)), true)
  return staged.slice()
}

export const isZero = (a: number): boolean => pack(a).every(byte => byte === 0)
export const signOf = (a: number): number => pack(a)[0]! & 1

/**
 * Raises `a` to an exponent whose binary form is 250 ones followed by the bits in `tail`. The
 * exponents for inversion and square roots have this form. The run of ones grows through the
 * lengths 1, 3, 7, 15, 31, 62, 125 and 250: each step doubles it and, where needed, appends a one.
 */
function power(out: number, a: number, tail: readonly number[]): void {
  const append = (bit: number): void => {
    square(out, out)
    if (bit === 1) multiply(out, out, base)
  }
  copy(base, a)
  copy(out, a)
  for (let shift = 7; shift > 0; shift--) {
    copy(scratch, out)
    for (let i = 250 >> shift; i > 0; i--) square(out, out)
    multiply(out, out, scratch)
    if ((250 >> (shift - 1)) & 1) append(1)
  }
  tail.forEach(append)
}

/** Computes the inverse as a^(p − 2), which maps zero to zero. */
export const invert = (out: number, a: number): void => power(out, a, [0, 1, 0, 1, 1])

const [SQRT_MINUS_ONE, squared, difference] = [smallElement(2), reserve(), reserve()]
// Because 2 is not a square, 2^((p − 1)/4) is a square root of −1.
if (HAS_WASM_FIELD) power(SQRT_MINUS_ONE, SQRT_MINUS_ONE, [0, 1, 1])

/**
 * Computes a square root of u/v from the candidate u·(uv)^((p − 5)/8). `out` must differ from `u`
 * and `v`.
 * @returns false if u/v has no square root
 */
export function sqrtRatio(out: number, u: number, v: number): boolean {
  multiply(out, u, v)
  power(out, out, [0, 1])
  multiply(out, out, u)
  square(squared, out)
  multiply(squared, squared, v)
  subtract(difference, squared, u)
  if (isZero(difference)) return true
  multiply(out, out, SQRT_MINUS_ONE)
  add(difference, squared, u)
  return isZero(difference)
}
