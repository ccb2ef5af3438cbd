/**
 * Arithmetic modulo p = 2²⁵⁵ − 19 in WebAssembly. An element is ten signed words, limb i counting 2^⌈25.5·i⌉. No function branches on a value or reads at an address that depends on one.
 *
 * A product has limbs within their widths, but for a carry of a few bits. Sums and differences carry nothing. Factors that are made of j and k products fit into 64 bits while j·k ≤ 16:
 * the fullest column is below 124.5 · 2⁵² · j·k.
 */
import { ADD, assemble, constant, get, I64, leb, set } from '../wasm/assembler'
import type { Code, FunctionCode } from '../wasm/assembler'

/** Words of an element, and its bytes. */
export const LIMBS = 10
export const ELEMENT = 4 * LIMBS
/** Bytes of a point: four elements. */
export const POINT = 4 * ELEMENT
/** Points in a row of a table for secrets: 0·P to 8·P. */
const ROW_POINTS = 9

export const widthOf = (limb: number): number => 26 - (limb & 1)

const each = (count: number, code: (i: number) => Code): Code => Array.from({ length: count }, (_, i) => code(i)).flat()
/** Instructions on 64 bits. */
const [SUM, PRODUCT, BOTH, EITHER, SHIFT_DOWN] = [0x7c, 0x7e, 0x83, 0x84, 0x87]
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

/** (out, first, index): one of so many points that lie in a row. All are read, and all but one are masked away. */
const pick = (count: number): FunctionCode => ({
  parameters: 3,
  locals: [[count, I64]],
  body: [
    // (index ^ i) − 1 is negative for one i alone.
    ...each(count, i => [...get(2), ...constant(i), 0x73, ...constant(1), 0x6b, 0xac, ...constant(63, I64), SHIFT_DOWN, ...set(3 + i)]),
    ...each(POINT / 8, word => [
      ...get(0),
      ...constant(0, I64),
      ...each(count, i => [...get(1), 0x29, 3, ...leb(i * POINT + 8 * word), ...get(3 + i), BOTH, EITHER]),
      ...[0x37, 3, ...leb(8 * word)]
    ])
  ]
})

/** Arguments are addresses, but for the index of a pick. */
export type FieldFunctions = Record<'multiply' | 'add' | 'subtract' | 'pickOfRow' | 'pickOfTwo', (out: number, a: number, b: number) => void> & {
  square: (out: number, a: number) => void
}

export const fieldCode = (memoryPages: number): Uint8Array =>
  assemble(
    { multiply: product(false), square: product(true), add: limbByLimb(ADD), subtract: limbByLimb([0x6b]), pickOfRow: pick(ROW_POINTS), pickOfTwo: pick(2) },
    memoryPages
  )
