/**
 * Arithmetic modulo p = 2²⁵⁵ − 19 in WebAssembly. An element is ten signed words, limb i counting 2^⌈25.5·i⌉.
 *
 * A product has limbs within their widths, but for a carry of a few bits. Sums and differences carry nothing. Factors that are made of j and k products fit into 64 bits while j·k ≤ 16:
 * the fullest column is below 124.5 · 2⁵² · j·k.
 */
import { ADD, assemble, constant, get, I64, set } from '../wasm/assembler'
import type { Code, FunctionCode } from '../wasm/assembler'

/** Words of an element, and its bytes. */
export const LIMBS = 10
export const ELEMENT = 4 * LIMBS
/** Bytes of a point: four elements. */
export const POINT = 4 * ELEMENT

export const widthOf = (limb: number): number => 26 - (limb & 1)

const each = (count: number, code: (i: number) => Code): Code => Array.from({ length: count }, (_, i) => code(i)).flat()
/** Instructions on 64 bits. */
const [SUM, PRODUCT, BOTH, SHIFT_DOWN] = [0x7c, 0x7e, 0x83, 0x87]
const times = (factor: number): Code => (factor === 1 ? [] : [...constant(factor, I64), PRODUCT])

/** Two chains of carries side by side, so that a processor need not wait for either. */
const CARRIES = [0, 4, 1, 5, 2, 6, 3, 7, 4, 8, 9, 0]

/** (out, a, b), or (out, a) for a square, which has each mixed term twice. Everything is read before anything is written. */
function product(isSquare: boolean): FunctionCode {
  const [f, g, h] = [3, isSquare ? 3 : 3 + LIMBS, 3 + 2 * LIMBS]
  const load = (from: number, to: number): Code => each(LIMBS, i => [...get(from), 0x34, 2, 4 * i, ...set(to + i)])
  const term = (i: number, j: number): Code => {
    if (isSquare && i > j) return []
    // Two odd limbs are rounded up by half a bit each, and 2²⁵⁵ is 19.
    const twice = (1 + (i & j & 1)) * (isSquare && i < j ? 2 : 1)
    return [...get(f + i), ...times(twice), ...get(g + j), ...times(i + j < LIMBS ? 1 : 19), PRODUCT, SUM]
  }
  const carry = (i: number): Code => {
    const next = h + ((i + 1) % LIMBS)
    const over = [...get(h + i), ...constant(widthOf(i), I64), SHIFT_DOWN, ...times(next === h ? 19 : 1)]
    return [...over, ...get(next), SUM, ...set(next), ...get(h + i), ...constant((1 << widthOf(i)) - 1, I64), BOTH, ...set(h + i)]
  }
  return {
    parameters: isSquare ? 2 : 3,
    locals: [[1 + 3 * LIMBS, I64]],
    body: [
      ...load(1, f),
      ...(isSquare ? [] : load(2, g)),
      ...each(LIMBS, k => [...constant(0, I64), ...each(LIMBS, i => term(i, (k + LIMBS - i) % LIMBS)), ...set(h + k)]),
      ...CARRIES.flatMap(carry),
      ...each(LIMBS, i => [...get(0), ...get(h + i), 0x3e, 2, 4 * i])
    ]
  }
}

/** (out, a, b). */
const limbByLimb = (operation: Code): FunctionCode => ({
  parameters: 3,
  locals: [],
  body: each(LIMBS, i => [...get(0), ...get(1), 0x28, 2, 4 * i, ...get(2), 0x28, 2, 4 * i, ...operation, 0x36, 2, 4 * i])
})

/** All arguments are addresses. */
export type FieldFunctions = Record<'multiply' | 'add' | 'subtract', (out: number, a: number, b: number) => void> & {
  square: (out: number, a: number) => void
}

export const fieldCode = (memoryPages: number): Uint8Array =>
  assemble({ multiply: product(false), square: product(true), add: limbByLimb(ADD), subtract: limbByLimb([0x6b]) }, memoryPages)
