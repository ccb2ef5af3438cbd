import { expect, it } from 'vitest'
import { createSigner } from '#core/crypto/ed25519'
import { taggedHash } from '#core/crypto/hash'
import { ECVRF } from '#core/crypto/vrfScheme'
import { loadFastVrf } from './fastVrf.ts'

it('libsodium loads, and gives the same VRF proofs and signatures with noise as JavaScript', async () => {
  const fast = await loadFastVrf()
  expect(fast).not.toBe(ECVRF)
  for (let i = 0; i < 12; i++) {
    const secret = taggedHash('test-key', Uint8Array.of(i))
    const alpha = secret.subarray(0, 2 * i)
    expect(fast.prover(secret)(alpha)).toEqual(ECVRF.prover(secret)(alpha))
    expect(createSigner(secret, undefined, fast).sign(alpha, secret)).toEqual(createSigner(secret).sign(alpha, secret))
  }
})
