/**
 * Generates WebAssembly code for arithmetic modulo p = 2²⁵⁵ − 19. An element is ten signed 32-bit
 * limbs, where limb i has the weight 2^⌈25.5·i⌉, so the limbs are alternately 26 and 25 bits wide.
 *
 * Multiplication leaves each limb within its width, apart from a carry of a few bits. Addition and
 * subtraction do not propagate carries, so their limbs grow. Suppose that one operand is the sum of
 * j multiplication results and the other of k. Each limb of their product is then below 124.5 · 2⁵²
 * · j·k before carrying, which fits in a signed 64-bit integer as long as j·k ≤ 16.
 */
import { ADD, assemble, constant, get, I64, set } from './wasm/assembler.ts'
import type { Code, FunctionCode } from './wasm/assembler.ts'

/** The number of limbs in a field element, and the size of a field element in bytes. */
export const LIMBS = 10
export const ELEMENT_BYTES = 4 * LIMBS
/** The size of a curve point in memory, in bytes. A point consists of four field elements. */
export const POINT_MEMORY_BYTES = 4 * ELEMENT_BYTES

export const widthOf = (limb: number): number => 26 - (limb & 1)

const each = (count: number, code: (i: number) => Code): Code => Array.from({ length: count }, (_, i) => code(i)).flat()
/** WebAssembly opcodes for 64-bit integers. */
const [I64_ADD, I64_MUL, I64_AND, I64_SHR_S] = [0x7c, 0x7e, 0x83, 0x87]
const times = (factor: number): Code => (factor === 1 ? [] : [...constant(factor, I64), I64_MUL])

/**
 * The order in which limbs pass on their carries. It interleaves two carry chains, so that the
 * processor can run them in parallel.
 */
const CARRY_ORDER = [0, 4, 1, 5, 2, 6, 3, 7, 4, 8, 9, 0]

/**
 * Generates `multiply(out, a, b)` or `square(out, a)`. Squaring computes each cross term once and
 * doubles it. All inputs are read before `out` is written, so they may overlap.
 */
function product(isSquare: boolean): FunctionCode {
  const f = 3
  const g = isSquare ? 3 : 3 + LIMBS
  const h = 3 + 2 * LIMBS
  const load = (from: number, to: number): Code => each(LIMBS, i => [...get(from), 0x34, 2, 4 * i, ...set(to + i)])
  const term = (i: number, j: number): Code => {
    if (isSquare && i > j) return []
    // Computes the constant factor for the product of limbs i and j. If both indexes are odd, the
    // factor is doubled, because each limb's bit position was rounded up by half a bit. Products at
    // or above 2²⁵⁵ wrap around with a factor of 19, because 2²⁵⁵ ≡ 19.
    const multiplier = (1 + (i & j & 1)) * (isSquare && i < j ? 2 : 1)
    return [...get(f + i), ...times(multiplier), ...get(g + j), ...times(i + j < LIMBS ? 1 : 19), I64_MUL, I64_ADD]
  }
  const carry = (i: number): Code => {
    const next = h + ((i + 1) % LIMBS)
    const overflow = [...get(h + i), ...constant(widthOf(i), I64), I64_SHR_S, ...times(next === h ? 19 : 1)]
    return [
      ...overflow,
      ...get(next),
      I64_ADD,
      ...set(next),
      ...get(h + i),
      ...constant((1 << widthOf(i)) - 1, I64),
      I64_AND,
      ...set(h + i)
    ]
  }
  return {
    parameters: isSquare ? 2 : 3,
    locals: [[1 + 3 * LIMBS, I64]],
    body: [
      ...load(1, f),
      ...(isSquare ? [] : load(2, g)),
      ...each(LIMBS, k => [...constant(0, I64), ...each(LIMBS, i => term(i, (k + LIMBS - i) % LIMBS)), ...set(h + k)]),
      ...CARRY_ORDER.flatMap(carry),
      ...each(LIMBS, i => [...get(0), ...get(h + i), 0x3e, 2, 4 * i])
    ]
  }
}

/** Generates a function `(out, a, b)` that applies `operation` to each pair of limbs. */
const limbByLimb = (operation: Code): FunctionCode => ({
  parameters: 3,
  locals: [],
  body: each(LIMBS, i => [
    ...get(0),
    ...get(1),
    0x28,
    2,
    4 * i,
    ...get(2),
    0x28,
    2,
    4 * i,
    ...operation,
    0x36,
    2,
    4 * i
  ])
})

/** The module's exports. All arguments are addresses of elements. */
export type FieldFunctions = Record<'multiply' | 'add' | 'subtract', (out: number, a: number, b: number) => void> & {
  square: (out: number, a: number) => void
}

export const fieldCode = (memoryPages: number): Uint8Array =>
  assemble(
    { multiply: product(false), square: product(true), add: limbByLimb(ADD), subtract: limbByLimb([0x6b]) },
    memoryPages
  )
