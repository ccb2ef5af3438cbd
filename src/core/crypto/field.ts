/** Elements of the curve's field, by their addresses in the memory of fieldCode.ts. Whoever needs one reserves it once and uses it again and again; a result may take the place of an argument. */
import { assert } from '../result'
import { instantiate } from '../wasm/instance'
import type { Running } from '../wasm/instance'
import { ELEMENT, fieldCode, LIMBS, widthOf } from './fieldCode'
import type { FieldFunctions } from './fieldCode'

/** Pages of 64 KiB: the tables of all keys that wasmCurve.ts keeps, and of the base point. A page that is never written takes no memory. */
const MEMORY_PAGES = 112

function start(): Running<FieldFunctions> | null {
  try {
    return instantiate<FieldFunctions>(fieldCode(MEMORY_PAGES))
  } catch {
    return null
  }
}

function unavailable(): never {
  throw new Error('The WebAssembly field is not running; check HAS_WASM_FIELD first.')
}

const running = start()
/** False if WebAssembly is missing or refused the module. Nothing here can compute in that case. */
export const HAS_WASM_FIELD = running !== null
export const { multiply, square, add, subtract }: FieldFunctions = running ?? {
  multiply: unavailable,
  square: unavailable,
  add: unavailable,
  subtract: unavailable
}
const words = new Int32Array(running?.memory.buffer ?? new ArrayBuffer(0))
let reserved = 0

/** @returns the address of so many bytes, all zero; they are never given back */
export function reserve(bytes = ELEMENT): number {
  reserved += bytes
  assert(!HAS_WASM_FIELD || reserved <= words.byteLength, 'room for the curve')
  return reserved - bytes
}

/** A new element of this value, below 2²⁶. */
export function small(value: number): number {
  const element = reserve()
  words[element >> 2] = value
  return element
}

export const [ZERO, ONE] = [small(0), small(1)]
const [run, shifted, base] = [reserve(), reserve(), reserve()]

export const copy = (out: number, a: number): void => add(out, a, ZERO)

const staged = new Uint8Array(32)
const stagedWords = new DataView(staged.buffer)

/** The lower 255 bits of 32 bytes, little-endian. */
export function unpack(out: number, bytes: Uint8Array): void {
  staged.set(bytes)
  for (let i = 0, bit = 0; i < LIMBS; bit += widthOf(i++)) words[(out >> 2) + i] = (stagedWords.getInt32(bit >> 3, true) >> (bit & 7)) & ((1 << widthOf(i)) - 1)
}

/** Adds to the lowest limb and brings each within its width. @returns how many times 2²⁵⁵ was left over */
function carryThrough(out: number, a: number, added: number): number {
  let carry = added
  for (let i = 0; i < LIMBS; i++) {
    carry += words[(a >> 2) + i]!
    words[(out >> 2) + i] = carry & ((1 << widthOf(i)) - 1)
    carry >>= widthOf(i)
  }
  return carry
}

/** The one number below p that an element stands for, little-endian. */
export function pack(a: number): Uint8Array {
  carryThrough(run, run, 19 * carryThrough(run, run, 19 * carryThrough(run, a, 0)))
  // It lies in [0, 2²⁵⁵) now, and is p or more if 19 more run over.
  carryThrough(run, run, 19 * carryThrough(shifted, run, 19))
  staged.fill(0)
  for (let i = 0, bit = 0; i < LIMBS; bit += widthOf(i++)) stagedWords.setInt32(bit >> 3, staged[bit >> 3]! | (words[(run >> 2) + i]! << (bit & 7)), true)
  return staged.slice()
}

export const isZero = (a: number): boolean => pack(a).every(byte => byte === 0)
export const signOf = (a: number): number => pack(a)[0]! & 1

/** a to the power whose binary digits are 250 ones and then `tail`. Each step doubles the run of ones, and adds one where 250 has a bit. */
function power(out: number, a: number, tail: readonly number[]): void {
  const append = (bit: number): void => {
    square(out, out)
    if (bit === 1) multiply(out, out, base)
  }
  copy(base, a)
  copy(out, a)
  for (let place = 7; place > 0; place--) {
    copy(run, out)
    for (let i = 250 >> place; i > 0; i--) square(out, out)
    multiply(out, out, run)
    if ((250 >> (place - 1)) & 1) append(1)
  }
  tail.forEach(append)
}

/** a^(p − 2); zero stays zero. */
export const invert = (out: number, a: number): void => power(out, a, [0, 1, 0, 1, 1])

const [ROOT_OF_MINUS_ONE, squared, rest] = [small(2), reserve(), reserve()]
// 2^((p − 1)/4), as 2 is no square.
if (HAS_WASM_FIELD) power(ROOT_OF_MINUS_ONE, ROOT_OF_MINUS_ONE, [0, 1, 1])

/** A square root of u/v, from u·(uv)^((p − 5)/8). `out` is neither argument. @returns false: there is none */
export function rootOfRatio(out: number, u: number, v: number): boolean {
  multiply(out, u, v)
  power(out, out, [0, 1])
  multiply(out, out, u)
  square(squared, out)
  multiply(squared, squared, v)
  subtract(rest, squared, u)
  if (isZero(rest)) return true
  multiply(out, out, ROOT_OF_MINUS_ONE)
  add(rest, squared, u)
  return isZero(rest)
}
