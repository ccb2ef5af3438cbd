import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { add, copy, invert, multiply, pack, reserve, sqrtRatio, square, subtract, unpack, ZERO } from './field.ts'
import { bigIntToBytes, bytesToBigInt } from './scalars.ts'

const P = 2n ** 255n - 19n
const mod = n => ((n % P) + P) % P
const [a, b, out, term] = [reserve(), reserve(), reserve(), reserve()]
const valueOf = element => bytesToBigInt(pack(element))

/**
 * Test values that cause the longest carry chains: values near the prime p, values with every limb
 * at its maximum, and values at each limb boundary.
 */
const EDGES = [
  18n,
  19n,
  P - 1n,
  P,
  P + 1n,
  P + 18n,
  ...[0, 26, 51, 77, 102, 128, 153, 179, 204, 230].flatMap(bit => [2n ** BigInt(bit), 2n ** BigInt(bit) - 1n])
]
const numbers = fc.oneof(fc.constantFrom(...EDGES), fc.bigInt({ min: 0n, max: P + 18n }))

/** Sets `element` to `times` × `number` by repeated addition, without propagating carries. */
function loadMultiple(element, number, times) {
  unpack(term, bigIntToBytes(number))
  copy(element, ZERO)
  for (let i = 0; i < Math.abs(times); i++) (times < 0 ? subtract : add)(element, element, term)
  return number * BigInt(times)
}

function expectMatchesBigInt(first, j, second, k) {
  const [x, y] = [loadMultiple(a, first, j), loadMultiple(b, second, k)]
  const results = [multiply, square, add, subtract].map(operation => {
    operation(out, a, b)
    return valueOf(out)
  })
  expect(results).toEqual([x * y, x * x, x + y, x - y].map(mod))
}

it('gives the same field arithmetic results as BigInt for operands up to the largest allowed size', async () => {
  for (const x of EDGES)
    for (const y of EDGES) for (const j of [-4, -1, 1, 4]) expectMatchesBigInt(x, j, y, Math.abs(j))
  const times = fc.integer({ min: -4, max: 4 })
  await fc.assert(fc.property(numbers, times, numbers, times, expectMatchesBigInt), { seed: 1, numRuns: 2000 })
})

it('inverts field elements, and finds a square root for exactly one of u/v and 2u/v for field elements u and v', async () => {
  const units = numbers.filter(number => mod(number) !== 0n)
  await fc.assert(
    fc.property(units, units, (u, v) => {
      loadMultiple(b, v, 1)
      invert(out, b)
      expect(mod(valueOf(out) * v)).toBe(1n)
      const residuals = [1, 2].flatMap(times => {
        const numerator = loadMultiple(a, u, times)
        return sqrtRatio(out, a, b) ? [mod(valueOf(out) ** 2n * v - numerator)] : []
      })
      expect(residuals).toEqual([0n])
    }),
    { seed: 2, numRuns: 300 }
  )
})
