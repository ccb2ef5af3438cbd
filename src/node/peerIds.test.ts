import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { peerIdFromPrivateKey } from '@libp2p/peer-id'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { isKeyOf, peerIdOfPublicKey, publicKeyOfPeerId } from './peerIds.ts'

describe('peer id conversion', () => {
  it('produces the same peer id as libp2p and recovers the key from it', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 32, maxLength: 32 }), async seed => {
        const key = await generateKeyPairFromSeed('Ed25519', seed)
        const peerId = peerIdFromPrivateKey(key).toString()
        expect(peerIdOfPublicKey(key.publicKey.raw)).toBe(peerId)
        expect(publicKeyOfPeerId(peerId)).toEqual(key.publicKey.raw)
      }),
      { numRuns: 50 }
    )
  })

  it('never decodes an altered peer id to the original key', () => {
    const key = new Uint8Array(32).fill(7)
    const text = peerIdOfPublicKey(key)
    for (const wrong of [
      '',
      '1',
      `1${text}`,
      `${text}1`,
      text.slice(1),
      text.slice(0, -1),
      text.toLowerCase(),
      'QmYyQSo1c1Ym7orWxLYvCrM2EmxFTANf8wXmmE7DWjhx5N',
      '0'.repeat(52),
      'z'.repeat(52),
      'z'.repeat(10_000)
    ]) {
      expect(publicKeyOfPeerId(wrong)).toBeNull()
    }
    expect(publicKeyOfPeerId(text.replace(/.$/, last => (last === '2' ? '3' : '2')))).not.toEqual(key)
  })

  it('matches a peer id only to the public key that it encodes, or to any key if it encodes none', () => {
    const key = new Uint8Array(32).fill(7)
    expect([
      isKeyOf(peerIdOfPublicKey(key), key),
      isKeyOf(peerIdOfPublicKey(key), new Uint8Array(32)),
      isKeyOf('a', key)
    ]).toEqual([true, false, true])
  })

  it('rejects a public key of the wrong length', () => {
    expect(() => peerIdOfPublicKey(new Uint8Array(31))).toThrow(RangeError)
  })
})
