/**
 * Checks that all platforms agree on every signature. It compares the exact JavaScript check with
 * the node's verifier, which runs with WebCrypto, with node:crypto and with no fast path. The
 * expected result comes from the tests' own implementation of the validity rule. No fast verifier
 * may accept a signature that the rule rejects.
 */
import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { concat, utf8 } from '#core/encoding/bytes'
import { createSigner, isAcceptableKey, isWellFormed, publicKeyOf, sign, verifyZip215 } from '#core/crypto/ed25519'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createSyncVerifier } from '#core/crypto/verifier'
import type { AsyncFastVerifier } from '#core/crypto/verifier'
import { isValidSignature } from '#core/testing/edwards'
import { ODD_SIGNATURES, SMALL_ENCODINGS } from '#core/testing/oddSignatures'
import { createNodeFastVerifier, nodeFastSign } from './nodeFast.ts'
import { createWebCryptoFastVerifier } from './webCryptoFast.ts'

const nodeFast = createNodeFastVerifier()
let webFast: AsyncFastVerifier

beforeAll(async () => {
  const fast = await createWebCryptoFastVerifier(globalThis.crypto.subtle)
  if (!fast) throw new Error('this Node version has no Ed25519 in WebCrypto, so the verifiers cannot be compared')
  webFast = fast
})

/**
 * Asserts that every verifier returns `valid`, and that no fast verifier accepts an invalid
 * signature.
 * @returns the results of the fast verifiers on their own
 */
async function expectAllVerifiersAgree(
  check: SignatureCheck,
  valid: boolean
): Promise<{ node: boolean; web: boolean }> {
  const cache = () => new VerificationCache()
  const verdicts = {
    exact: isWellFormed(check) && verifyZip215(check),
    bare: createSyncVerifier({ cache: cache(), fast: null }).verify(check),
    bareAsync: (await createAsyncVerifier({ cache: cache(), fast: null }).verifyAll([check]))[0],
    web: (await createAsyncVerifier({ cache: cache(), fast: webFast }).verifyAll([check]))[0],
    node: createSyncVerifier({ cache: cache(), fast: nodeFast }).verify(check)
  }
  expect(verdicts).toEqual({ exact: valid, bare: valid, bareAsync: valid, web: valid, node: valid })
  const fast = { node: nodeFast.verify(check), web: await webFast.verify(check) }
  if (!valid) expect(fast).toEqual({ node: false, web: false })
  return fast
}

describe('all verifiers agree with the validity rule on edge-case signatures', () => {
  it.each(Object.entries(ODD_SIGNATURES))(
    'every verifier gives the expected verdict for the case: %s',
    async (_, { valid, make }) => {
      await fc.assert(
        fc.property(fc.gen(), async g => {
          const check = make(below => g(fc.nat, { max: below - 1 }))
          const expected = isValidSignature(check)
          if (valid !== undefined) expect(expected, 'the reference rule must agree with the fixture').toBe(valid)
          await expectAllVerifiersAgree(check, expected)
        }),
        // Skip shrinking: a smaller counterexample is no clearer, and each run takes several
        // milliseconds.
        { numRuns: 15, endOnFailure: true }
      )
    }
  )
})

describe('points of small order', () => {
  it(
    'are valid as the key and R of a signature with S = 0 in all 196 combinations, although the native verifiers alone reject some',
    { tags: 'slow' },
    async () => {
      expect(SMALL_ENCODINGS).toHaveLength(14)
      const rejected = { node: 0, web: 0 }
      for (const publicKey of SMALL_ENCODINGS) {
        for (const r of SMALL_ENCODINGS) {
          const fast = await expectAllVerifiersAgree(
            { publicKey, message: utf8('any message'), signature: concat(r, new Uint8Array(32)) },
            true
          )
          if (!fast.node) rejected.node++
          if (!fast.web) rejected.web++
        }
      }
      expect(rejected.node).toBeGreaterThan(0)
      expect(rejected.web).toBeGreaterThan(0)
    }
  )

  it('cannot be registered as keys', () => {
    for (const key of SMALL_ENCODINGS) expect(isAcceptableKey(key)).toBe(false)
  })
})

describe('arbitrary input', () => {
  it('is rejected by every verifier without throwing', async () => {
    const any = (length: number) =>
      fc.oneof(
        { weight: 4, arbitrary: fc.uint8Array({ minLength: length, maxLength: length }) },
        fc.uint8Array({ maxLength: 80 })
      )
    await fc.assert(
      fc.property(any(32), any(64), fc.uint8Array({ maxLength: 20 }), async (publicKey, signature, message) => {
        await expectAllVerifiersAgree({ publicKey, signature, message }, false)
      }),
      { numRuns: 200 }
    )
  })

  it('a batch of signature checks returns its verdicts in the order of the checks', async () => {
    const signer = createSigner(new Uint8Array(32).fill(9), nodeFastSign)
    const checks = Array.from({ length: 20 }, (_, i) => ({
      publicKey: signer.publicKey,
      message: Uint8Array.of(i),
      signature: signer.sign(Uint8Array.of(i % 3 ? i : 99))
    }))
    const verifier = createAsyncVerifier({ cache: new VerificationCache(), fast: webFast })
    expect(await verifier.verifyAll(checks)).toEqual(checks.map((_, i) => i % 3 !== 0))
    expect(await verifier.verifyAll([])).toEqual([])
  })
})

describe('fast verifiers', () => {
  it('accept ordinary signatures, so that only unusual ones take the slow path', async () => {
    const signer = createSigner(new Uint8Array(32).fill(3))
    const check = { publicKey: signer.publicKey, message: utf8('honest'), signature: signer.sign(utf8('honest')) }
    expect(await expectAllVerifiersAgree(check, true)).toEqual({ node: true, web: true })
  })

  it('WebCrypto is not used if it is absent, lacks Ed25519 or fails the self-test', async () => {
    const real = globalThis.crypto.subtle
    const subtleWith = (change: Partial<SubtleCrypto>) =>
      ({ importKey: real.importKey.bind(real), verify: real.verify.bind(real), ...change }) as unknown as SubtleCrypto
    expect(await createWebCryptoFastVerifier(undefined)).toBeNull()
    expect(
      await createWebCryptoFastVerifier(subtleWith({ importKey: () => Promise.reject(new Error('NotSupportedError')) }))
    ).toBeNull()
    expect(await createWebCryptoFastVerifier(subtleWith({ verify: () => Promise.resolve(true) }))).toBeNull()
    expect(await createWebCryptoFastVerifier(subtleWith({ verify: () => Promise.resolve(false) }))).toBeNull()
    expect(await createWebCryptoFastVerifier(subtleWith({}))).not.toBeNull()
  })

  it('WebCrypto imports each key once, even for concurrent checks or an invalid key', async () => {
    const real = globalThis.crypto.subtle
    let imports = 0
    const counting = {
      importKey: (...args: Parameters<SubtleCrypto['importKey']>) => {
        imports++
        return real.importKey(...args)
      },
      verify: real.verify.bind(real)
    } as unknown as SubtleCrypto
    const fast = (await createWebCryptoFastVerifier(counting)) as AsyncFastVerifier
    const afterProbe = imports
    const bad = { publicKey: new Uint8Array(31), message: utf8('m'), signature: new Uint8Array(64) }
    const good = { ...bad, publicKey: publicKeyOf(new Uint8Array(32)) }
    expect(await Promise.all([good, good, bad, bad].map(check => fast.verify(check)))).toEqual([
      false,
      false,
      false,
      false
    ])
    expect(imports - afterProbe).toBe(2)
  })
})

describe('nodeFastSign', () => {
  it('produces the same signature as the JavaScript signer, in an unshared buffer', async () => {
    const secrets = fc.uint8Array({ minLength: 32, maxLength: 32 })
    await fc.assert(
      fc.property(secrets, fc.uint8Array({ maxLength: 300 }), (secret, message) => {
        const signature = nodeFastSign(secret)(message)
        expect(signature).toEqual(sign(message, secret))
        expect(signature.constructor).toBe(Uint8Array)
        expect(signature.buffer.byteLength).toBe(64)
      }),
      { numRuns: 50 }
    )
    expect(() => nodeFastSign(new Uint8Array(31))).toThrow()
  })
})
