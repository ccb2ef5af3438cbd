/** @module-tag slow */
import * as fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { add, BASE, encode, encodings, L, multiply, SMALL_ORDER } from '../testing/edwards.ts'
import { curve } from './curve.ts'
import { createSigner, verifyCofactorless } from './ed25519.ts'
import { createInsecureSigner } from './insecureSigner.ts'
import { NOBLE_CURVE } from './publicCurve.ts'
import { bigIntToBytes, bytesToBigInt } from './scalars.ts'
import { verifyVrf } from './vrf.ts'
import { MAX_KEY_TABLES } from './wasmCurve.ts'

const seeds = fc.uint8Array({ minLength: 32, maxLength: 32 })

it('round-trips scalars through little-endian bytes', async () => {
  await fc.assert(
    fc.property(fc.bigInt({ min: 0n, max: 2n ** 256n - 1n }), number => bytesToBigInt(bigIntToBytes(number)) === number)
  )
  expect([...bigIntToBytes(0x0102n)].slice(0, 3)).toEqual([2, 1, 0])
})

describe('the WebAssembly curve', () => {
  it('accepts a signature only under the signer’s key, even after the precomputed tables for public keys were evicted from the cache', () => {
    const message = Uint8Array.of(1)
    const signers = Array.from({ length: MAX_KEY_TABLES + 20 }, (_, i) =>
      createInsecureSigner(bigIntToBytes(BigInt(i)))
    )
    const checks = signers.map(signer => ({ publicKey: signer.publicKey, message, signature: signer.sign(message) }))
    expect([...checks, ...checks.toReversed(), ...checks].filter(check => !verifyCofactorless(check))).toEqual([])
    const swapped = checks
      .slice(0, 20)
      .map((check, i) => ({ ...check, publicKey: checks[i + MAX_KEY_TABLES].publicKey }))
    expect(swapped.filter(verifyCofactorless)).toEqual([])
  })

  it('gives the same results as the reference library for valid, small-order, mixed-order and malformed curve points', async () => {
    expect(curve).not.toBe(NOBLE_CURVE)
    const mixed = SMALL_ORDER.map((torsion, i) => encode(add(multiply(BASE, BigInt(i + 1)), torsion)))
    const points = [
      ...SMALL_ORDER.flatMap(encodings),
      ...mixed,
      ...(await fc.sample(seeds, { seed: 1, numRuns: 30 })),
      new Uint8Array(31),
      new Uint8Array(33)
    ]
    const scalars = [
      0n,
      1n,
      L - 1n,
      ...(await fc.sample(fc.bigInt({ min: 0n, max: L - 1n }), { seed: 2, numRuns: 8 }))
    ].map(bigIntToBytes)
    points.forEach((p, i) => {
      const [s, c, q] = [scalars[i % scalars.length], scalars[(3 * i + 1) % scalars.length], mixed[i % mixed.length]]
      const results = each => [
        each.isAcceptableKey(p),
        each.clearCofactor(p),
        each.keyCommitment(s, c, p),
        each.commitment(s, p, c, q),
        each.commitment(s, q, c, p)
      ]
      expect(results(curve)).toEqual(results(NOBLE_CURVE))
    })
  })

  it('the simulator’s fast signer produces the same keys, signatures and VRF proofs as a real node’s signer', async () => {
    await fc.assert(
      fc.property(
        seeds,
        fc.array(fc.uint8Array({ maxLength: 200 }), { minLength: 1, maxLength: 3 }),
        (seed, messages) => {
          const results = signer => [
            signer.publicKey,
            ...messages.flatMap(message => [signer.sign(message), signer.prove(message)])
          ]
          expect(results(createInsecureSigner(seed))).toEqual(results(createSigner(seed)))
        }
      ),
      { seed: 3, numRuns: 25 }
    )
  })
})

describe('with a stubbed WebAssembly global', () => {
  const [seed, message] = [new Uint8Array(32).fill(7), Uint8Array.of(1, 2, 3)]
  const signer = createSigner(seed)
  const [signature, proof] = [signer.sign(message), signer.prove(message)]

  async function loadWith(webAssembly) {
    vi.resetModules()
    vi.stubGlobal('WebAssembly', webAssembly)
    return {
      ...(await import('./ed25519.ts')),
      ...(await import('./vrf.ts')),
      ...(await import('./insecureSigner.ts'))
    }
  }
  afterEach(() => {
    vi.unstubAllGlobals()
    vi.resetModules()
  })

  function throwOutOfMemory() {
    throw new RangeError('Out of memory')
  }

  it.each([
    ['missing', undefined],
    ['unable to start', { Module: WebAssembly.Module, Instance: throwOutOfMemory }]
  ])('signs, proves and verifies identically when WebAssembly is %s', async (_, webAssembly) => {
    const loaded = await loadWith(webAssembly)
    const { publicKey } = signer
    for (const each of [loaded.createSigner(seed), loaded.createInsecureSigner(seed)])
      expect([each.publicKey, each.sign(message), each.prove(message)]).toEqual([publicKey, signature, proof])
    expect([message, seed].map(signed => loaded.verifyZip215({ publicKey, message: signed, signature }))).toEqual([
      true,
      false
    ])
    expect([message, seed].map(alpha => loaded.verifyVrf(publicKey, alpha, proof))).toEqual([
      verifyVrf(publicKey, message, proof),
      null
    ])
    expect([publicKey, new Uint8Array(32)].map(loaded.isAcceptableKey)).toEqual([true, false])
  })

  it('never calls WebAssembly when a real node’s signer uses its secret key', async () => {
    const { Module, Instance } = WebAssembly
    let calls = 0
    const counted = value => (typeof value === 'function' ? (...given) => (calls++, value(...given)) : value)
    function CountingInstance(module) {
      return {
        exports: Object.fromEntries(
          Object.entries(new Instance(module).exports).map(([name, value]) => [name, counted(value)])
        )
      }
    }
    const loaded = await loadWith({ Module, Instance: CountingInstance })
    calls = 0
    const real = loaded.createSigner(seed)
    expect([loaded.publicKeyOf(seed), real.sign(message), real.prove(message)]).toEqual([
      signer.publicKey,
      signature,
      proof
    ])
    expect(calls).toBe(0)
    loaded.createInsecureSigner(seed)
    expect(calls).toBeGreaterThan(0)
  })
})
