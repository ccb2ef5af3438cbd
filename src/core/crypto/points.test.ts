/** @module-tag slow */
import { Point } from '@noble/ed25519'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { add, BASE, encode, encodings, L, multiply, SMALL_ORDER, toLittleEndian } from '../testing/edwards.ts'
import { clearCofactor, decodePoint, encodePoint, MultiplesTable, newPoint } from './points.ts'

const [p, out] = [newPoint(), newPoint()]

function byLibrary(bytes) {
  try {
    const point = Point.fromBytes(bytes, false)
    return [point.toBytes(), !point.isSmallOrder(), point.clearCofactor().toBytes()]
  } catch {
    return null
  }
}

it('accepts the same point encodings as the reference library and decodes them to the same points', async () => {
  const aroundP = Array.from({ length: 80 }, (_, i) =>
    toLittleEndian(2n ** BigInt(255 + (i & 1)) - 1n - BigInt(i >> 1))
  )
  const any = await fc.sample(fc.uint8Array({ minLength: 32, maxLength: 32 }), { seed: 1, numRuns: 500 })
  for (const bytes of [...SMALL_ORDER.flatMap(encodings), ...aroundP, ...any, new Uint8Array(31), new Uint8Array(33)])
    expect(decodePoint(p, bytes) ? [encodePoint(p), clearCofactor(p), encodePoint(p)] : null).toEqual(byLibrary(bytes))
})

it.each([
  [1, 4],
  [4, 4],
  [16, 4],
  [32, 4],
  [16, 8]
])(
  'multiplies curve points like the reference library, including mixed-order points, when its precomputed table has %i rows and %i-bit digits',
  async (rows, width) => {
    const table = new MultiplesTable(rows, width)
    const carries = ['7', '8', 'f'].flatMap(digit => [32, 63].map(length => BigInt(`0x${digit.repeat(length)}`)))
    const scalars = [
      0n,
      1n,
      L - 1n,
      ...carries,
      ...(await fc.sample(fc.bigInt({ min: 0n, max: L - 1n }), { seed: rows, numRuns: 15 }))
    ]
    scalars.forEach((scalar, i) => {
      const point = add(multiply(BASE, BigInt(i)), SMALL_ORDER[i % 8])
      decodePoint(p, encode(point))
      table.fill(p)
      const bytes = toLittleEndian(scalar).subarray(0, scalar < 2n ** 128n ? 16 : 32)
      const expected = encode(multiply(point, scalar))
      expect(encodePoint(table.times(out, bytes))).toEqual(expected)
    })
  }
)
