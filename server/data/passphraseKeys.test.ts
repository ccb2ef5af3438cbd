import { expect, it } from 'vitest'
import { derivePassphraseKey } from '#core/crypto/seal'
import { deriveKey, openingKey, sealingKey, sealRandom } from './passphraseKeys.ts'

it('derives the same key as a browser does', { tags: 'slow' }, async () => {
  const random = sealRandom()
  expect(await deriveKey('Zoe\u0308’s \uFB01ve words', random)).toEqual(derivePassphraseKey('Zoë’s five words', random))
})

it('encrypts under the key that it first opened with a passphrase, and derives that only once', async () => {
  const [passphrase, sealed] = [crypto.randomUUID(), sealRandom()]
  const key = await openingKey(passphrase, sealed)
  expect(await openingKey(passphrase, sealed)).toBe(key)
  expect(await sealingKey(passphrase)).toBe(key)
  expect((await sealingKey(`${passphrase}!`)).secret).not.toEqual(key.secret)
})
