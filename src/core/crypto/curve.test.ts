import { sign as librarySign } from '@noble/ed25519'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { MAX_KEY_TABLES, numberBytes, toNumber } from './curve'
import { createSigner, holdsPlainly, sign } from './ed25519'
import { openSign } from './openSign'

describe('scalars and keys', () => {
  it('a number comes back from its bytes, little-endian', () => {
    fc.assert(fc.property(fc.bigInt({ min: 0n, max: 2n ** 256n - 1n }), number => toNumber(numberBytes(number)) === number))
    expect([...numberBytes(0x0102n)].slice(0, 3)).toEqual([2, 1, 0])
  })

  it('honest signatures hold without the library, and under no other key, also when tables of keys have been used for others', () => {
    const message = Uint8Array.of(1)
    const signers = Array.from({ length: MAX_KEY_TABLES + 20 }, (_, i) => createSigner(numberBytes(BigInt(i))))
    const checks = signers.map(signer => ({ publicKey: signer.publicKey, message, signature: signer.sign(message) }))
    expect([...checks, ...checks.toReversed(), ...checks].filter(check => !holdsPlainly(check))).toEqual([])
    const swapped = checks.slice(0, 20).map((check, i) => ({ ...check, publicKey: checks[i + MAX_KEY_TABLES].publicKey }))
    expect(swapped.filter(holdsPlainly)).toEqual([])
  })

  it('signatures are those of the library, byte for byte, from a signer that is used again too', () => {
    const secret = fc.uint8Array({ minLength: 32, maxLength: 32 })
    fc.assert(
      fc.property(secret, fc.array(fc.uint8Array({ maxLength: 200 }), { minLength: 1, maxLength: 3 }), (seed, messages) => {
        const signer = createSigner(seed)
        for (const message of messages) {
          expect(signer.sign(message)).toEqual(librarySign(message, seed))
          expect(openSign(seed)(message)).toEqual(signer.sign(message))
          expect(sign(message, seed)).toEqual(signer.sign(message))
        }
      }),
      { numRuns: 50 }
    )
  })
})
