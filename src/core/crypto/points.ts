/**
 * Point arithmetic and scalar multiplication on edwards25519. A point is identified by its memory
 * address (see field.ts) and has the extended coordinates X, Y, Z, T. The formulas of RFC 8032
 * §5.1.4 are valid for all points, including those of small order. An *addend* is a point
 * precomputed for addition as Y + X, Y − X, 2Z, 2dT.
 */
import { equalBytes } from '../encoding/bytes.ts'
import {
  add,
  copy,
  HAS_WASM_FIELD,
  invert,
  isZero,
  multiply,
  ONE,
  pack,
  reserve,
  sqrtRatio,
  signOf,
  smallElement,
  square,
  subtract,
  unpack,
  ZERO
} from './field.ts'
import { ELEMENT_BYTES, POINT_MEMORY_BYTES } from './fieldCode.ts'

/** Length of an encoded point and of an encoded scalar, in bytes. */
export const POINT_BYTES = 32
/** The number of bits in an encoded scalar. */
const SCALAR_BITS = 8 * POINT_BYTES

/** The byte offsets of the coordinates Y, Z and T within a point. X is at offset 0. */
const [Y, Z, T] = [ELEMENT_BYTES, 2 * ELEMENT_BYTES, 3 * ELEMENT_BYTES]

export const newPoint = (): number => reserve(POINT_MEMORY_BYTES)

const [a, b, c, d, e] = [reserve(), reserve(), reserve(), reserve(), reserve()]
const [addend, negated, accumulator] = [newPoint(), newPoint(), newPoint()]

/** The curve constant d = −121665/121666. */
const D = smallElement(121_666)
if (HAS_WASM_FIELD) {
  invert(D, D)
  multiply(D, D, smallElement(-121_665))
}

function setNeutral(p: number): void {
  copy(p, ZERO)
  copy(p + Y, ONE)
  copy(p + Z, ONE)
  copy(p + T, ZERO)
}

/** Multiplies `p` by 2^times in place. */
function double(p: number, times: number): void {
  for (let i = 0; i < times; i++) {
    square(a, p)
    square(b, p + Y)
    square(c, p + Z)
    add(e, p, p + Y)
    square(e, e)
    add(d, a, b)
    subtract(e, d, e)
    subtract(a, a, b)
    add(c, c, c)
    add(c, c, a)
    multiply(p, e, c)
    multiply(p + Y, a, d)
    multiply(p + Z, c, a)
  }
  // Doubling does not read the coordinate T, so T is computed only once, after the last doubling.
  multiply(p + T, e, d)
}

/**
 * Multiplies `p` by the cofactor 8 in place. The result has x = 0 only if it is the neutral point.
 * @returns false if `p` had small order
 */
export function clearCofactor(p: number): boolean {
  double(p, 3)
  return !isZero(p)
}

function makeAddend(out: number, p: number): void {
  add(out, p + Y, p)
  subtract(out + Y, p + Y, p)
  add(out + Z, p + Z, p + Z)
  add(a, p + T, p + T)
  multiply(out + T, a, D)
}

function negateAddend(out: number, q: number): number {
  copy(out, q + Y)
  copy(out + Y, q)
  copy(out + Z, q + Z)
  subtract(out + T, ZERO, q + T)
  return out
}

function addAddend(p: number, q: number): void {
  subtract(a, p + Y, p)
  add(b, p + Y, p)
  multiply(a, a, q + Y)
  multiply(b, b, q)
  multiply(c, p + T, q + T)
  multiply(d, p + Z, q + Z)
  subtract(e, b, a)
  add(b, b, a)
  subtract(a, d, c)
  add(d, d, c)
  multiply(p, e, a)
  multiply(p + Y, d, b)
  multiply(p + Z, a, d)
  multiply(p + T, e, b)
}

/** Subtracts `q` from `p` in place. */
export function subtractPoint(p: number, q: number): void {
  makeAddend(addend, q)
  addAddend(p, negateAddend(negated, addend))
}

function encodeAffine(x: number, y: number): Uint8Array {
  const bytes = pack(y)
  bytes[POINT_BYTES - 1]! |= signOf(x) << 7
  return bytes
}

/**
 * Decodes a point into `p` (RFC 8032 §5.1.3).
 * @returns false if the length is wrong, y ≥ p, x = 0 with the sign bit set, or no curve point has
 *   this y
 */
export function decodePoint(p: number, bytes: Uint8Array): boolean {
  if (bytes.length !== POINT_BYTES) return false
  unpack(p + Y, bytes)
  copy(p + Z, ONE)
  square(a, p + Y)
  multiply(b, a, D)
  subtract(a, a, ONE)
  add(b, b, ONE)
  if (!sqrtRatio(p, a, b)) return false
  if (signOf(p) !== bytes[POINT_BYTES - 1]! >> 7) subtract(p, ZERO, p)
  multiply(p + T, p, p + Y)
  return equalBytes(encodeAffine(p, p + Y), bytes)
}

/** Sets `p` to the base point, whose y is 4/5. @returns `p` */
export function decodeBasePoint(p: number): number {
  decodePoint(p, new Uint8Array(POINT_BYTES).fill(0x66).fill(0x58, 0, 1))
  return p
}

/** Encodes a point as in RFC 8032 §5.1.2. */
export function encodePoint(p: number): Uint8Array {
  invert(c, p + Z)
  multiply(a, p, c)
  multiply(b, p + Y, c)
  return encodeAffine(a, b)
}

const digits = new Int8Array(SCALAR_BITS / 4)

/**
 * Fills `digits` with the signed digits of a little-endian scalar below 2²⁵⁴, lowest first. With a
 * width of four bits, each digit is from −8 to 7.
 */
function readDigits(scalar: Uint8Array, width: number): void {
  for (let i = 0, bit = 0, carry = 0; bit < SCALAR_BITS; i++, bit += width) {
    const digit = (((scalar[bit >> 3] ?? 0) >> (bit & 7)) & ((1 << width) - 1)) + carry
    carry = (digit + (1 << (width - 1))) >> width
    digits[i] = digit - (carry << width)
  }
}

/**
 * A precomputed table of multiples of one point. Each row covers a contiguous range of the scalar's
 * digits. A table with more rows takes longer to fill, but each multiplication then needs fewer
 * doublings.
 */
export class MultiplesTable {
  readonly rows: number
  readonly width: 4 | 8
  readonly #table: number
  readonly #digitsPerRow: number
  readonly #pointsPerRow: number

  /**
   * @param rows a power of two up to 32
   * @param width bits per digit; a width of 8 halves the multiplication time
   */
  constructor(rows: number, width: 4 | 8 = 4) {
    this.rows = rows
    this.width = width
    this.#pointsPerRow = (1 << (width - 1)) + 1
    this.#table = reserve(rows * this.#pointsPerRow * POINT_MEMORY_BYTES)
    this.#digitsPerRow = SCALAR_BITS / width / rows
  }

  /** Fills the table with multiples of `p`, without modifying `p`. */
  fill(p: number): this {
    makeAddend(addend, p)
    for (let row = 0; row < this.rows; row++) {
      if (row > 0) {
        // The accumulator holds 2^(width − 1) times the previous row's base point. Keep doubling it
        // until it reaches this row's base point.
        double(accumulator, this.width * (this.#digitsPerRow - 1) + 1)
        makeAddend(addend, accumulator)
      }
      setNeutral(accumulator)
      for (let i = 0; i < this.#pointsPerRow; i++) {
        if (i > 0) addAddend(accumulator, addend)
        makeAddend(this.#table + (row * this.#pointsPerRow + i) * POINT_MEMORY_BYTES, accumulator)
      }
    }
    return this
  }

  /**
   * Sets `out` to the table's point times `scalar`. It runs in variable time, so the scalar must be
   * public.
   * @param scalar little-endian, below 2²⁵⁴
   * @returns `out`
   */
  times(out: number, scalar: Uint8Array): number {
    readDigits(scalar, this.width)
    setNeutral(out)
    for (let position = Math.min(this.#digitsPerRow - 1, 2 * scalar.length); position >= 0; position--) {
      for (let row = 0; row < this.rows; row++) {
        const first = this.#table + row * this.#pointsPerRow * POINT_MEMORY_BYTES
        const digit = digits[row * this.#digitsPerRow + position]!
        if (digit !== 0)
          addAddend(
            out,
            digit > 0 ? first + digit * POINT_MEMORY_BYTES : negateAddend(negated, first - digit * POINT_MEMORY_BYTES)
          )
      }
      if (position > 0) double(out, this.width)
    }
    return out
  }
}
