/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { SEAL_RANDOM_BYTES } from '#core/crypto/seal'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { changePassphrase, openSealedKey, sealKey, unlockStore } from './keyLock.ts'

const identity = { secretKey: new Uint8Array(32).fill(7), name: 'Moth' }
const random = new Uint8Array(SEAL_RANDOM_BYTES).fill(5)
const OLD = 'correct horse'
const NEW = 'battery staple'

async function storeWithKey(): Promise<{ backend: MemoryDatabase; store: MemoryStore }> {
  const backend = new MemoryDatabase()
  const store = new MemoryStore(backend)
  await store.identity(() => identity)
  return { backend, store }
}

describe('passphrase protection of a stored key', () => {
  it('encrypts the secret key and decrypts it only with the right passphrase, whichever Unicode normal form the passphrase uses', () => {
    const sealed = sealKey(identity, 'schlüssel 1', random)
    expect(toHex(sealed.sealed)).not.toContain(toHex(identity.secretKey.slice(0, 4)))
    expect(openSealedKey(sealed, 'schlu\u0308ssel 1')).toEqual({ ok: true, value: identity })
    expect(openSealedKey(sealed, 'Schlüssel 1')).toMatchObject({ ok: false, code: 'wrong-passphrase' })
    const changed = { ...sealed, sealed: sealed.sealed.map((byte, i) => (i === 40 ? byte ^ 1 : byte)) }
    expect(openSealedKey(changed, 'schlüssel 1')).toMatchObject({ ok: false, code: 'wrong-passphrase' })
    // An attacker with write access to the database has substituted another agent's record.
    expect(openSealedKey({ ...sealed, publicKey: '11'.repeat(32) }, 'schlüssel 1')).toMatchObject({
      ok: false,
      code: 'damaged'
    })
  })

  it('requires the passphrase at every start and stays locked after a wrong one', async () => {
    const { backend, store } = await storeWithKey()
    expect(await unlockStore(store, null)).toEqual({ ok: true, value: null })
    expect(await changePassphrase(store, null, OLD, random)).toMatchObject({ ok: true })
    const next = new MemoryStore(backend)
    expect(await unlockStore(next, null)).toMatchObject({
      code: 'needs-passphrase',
      detail: expect.stringContaining('Moth')
    })
    expect(await unlockStore(next, NEW)).toMatchObject({ code: 'wrong-passphrase' })
    await expect(next.identity(() => identity)).rejects.toMatchObject({ code: 'locked' })
    expect(await unlockStore(next, OLD)).toEqual({ ok: true, value: identity })
    expect(await next.identity(() => ({ ...identity, name: 'Other' }))).toEqual(identity)
  })

  it('requires the current passphrase before changing or removing the protection, even if the key is already unlocked', async () => {
    const { backend, store } = await storeWithKey()
    expect(await changePassphrase(store, null, 'short', random)).toMatchObject({ code: 'weak-passphrase' })
    await changePassphrase(store, null, OLD, random)
    for (const wrong of [null, NEW])
      for (const next of [null, NEW])
        expect(await changePassphrase(store, wrong, next, random)).toMatchObject({
          ok: false,
          code: wrong === null ? 'needs-passphrase' : 'wrong-passphrase'
        })
    expect(await changePassphrase(store, OLD, NEW, random)).toMatchObject({ ok: true })
    expect(await unlockStore(new MemoryStore(backend), OLD)).toMatchObject({ code: 'wrong-passphrase' })
    expect(await changePassphrase(store, NEW, null, random)).toEqual({ ok: true, value: null })
    expect(await unlockStore(new MemoryStore(backend), null)).toEqual({ ok: true, value: null })
  })

  it('accepts only one of two concurrent passphrase changes, and the accepted passphrase decrypts the key', async () => {
    const { backend, store } = await storeWithKey()
    const other = new MemoryStore(backend)
    const changes = await Promise.allSettled([
      changePassphrase(store, null, OLD, random),
      changePassphrase(other, null, NEW, random)
    ])
    expect(changes.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
    expect(changes.find(({ status }) => status === 'rejected')).toMatchObject({ reason: { code: 'locked' } })
    const after = new MemoryStore(backend)
    const opened = [await unlockStore(after, OLD), await unlockStore(after, NEW)]
    expect(opened.filter(result => result.ok).map(result => result.ok && result.value)).toEqual([identity])
  })

  it('leaves the key unchanged when the write fails', async () => {
    const { backend, store } = await storeWithKey()
    await changePassphrase(store, null, OLD, random)
    const failing = new MemoryStore(backend)
    failing.protectKey = async () => {
      throw new Error('the disk is full')
    }
    await expect(changePassphrase(failing, OLD, NEW, random)).rejects.toThrow('full')
    expect(await unlockStore(new MemoryStore(backend), OLD)).toMatchObject({ ok: true })
  })
})
