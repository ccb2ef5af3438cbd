import 'fake-indexeddb/auto'
import { openDB } from 'idb'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { readKeyFile } from '#node/storage/keyFile'
import { unlockStore } from '#node/storage/keyLock'
import { storedIdentity } from '#node/storage/storedIdentity'
import { MemoryStore } from '#platform/memoryStore'
import { createIdentity } from '../identity.ts'
import { exportKeyFile, importIntoFreeSlot, replaceKey, storeKeyInFreeSlot } from './nodeFiles.ts'
import { openStore } from './openStore.ts'

const PASSPHRASE = 'correct horse'
const ada = createIdentity('Ada')
let networks = 0
let networkId = ''

beforeEach(() => {
  networkId = `${++networks}`.padEnd(64, 'c')
  vi.stubGlobal('navigator', {})
})
afterEach(() => vi.unstubAllGlobals())

async function savedKey(passphrase: string | null, identity = ada): Promise<string> {
  const store = new MemoryStore()
  await store.identity(() => identity)
  return exportKeyFile(store, networkId, passphrase)
}

const storeKey = (text: string, passphrase: string | null = null) =>
  storeKeyInFreeSlot(text, passphrase, { networkId, headHeight: 40, place: null })

/** Opens the store as the tab's next start does. */
async function nextStart(passphrase: string | null = null) {
  const { store, slot } = await openStore(networkId, [], {})
  try {
    const unlocked = await unlockStore(store, passphrase)
    if (!unlocked.ok) return unlocked.code
    return { identity: await storedIdentity(store), closedUpTo: await store.closedUpTo() }
  } finally {
    await store.close()
    await slot!.release()
  }
}

describe('a tab that has not joined', () => {
  it('takes a key file, and does not vote at the heights that the room has reached', async () => {
    expect(await storeKey(await savedKey(null), 'not needed')).toMatchObject({
      value: { name: 'Ada', replaced: null, usesFilePassphrase: false }
    })
    expect(await nextStart()).toEqual({ identity: ada, closedUpTo: 40 })
  })

  it('stores the key for the file’s own room if the page has none', async () => {
    await storeKeyInFreeSlot(await savedKey(null), null, { networkId: null, headHeight: 0, place: null })
    expect(await nextStart()).toMatchObject({ identity: ada })
  })

  it('hands back a key that it had stored', async () => {
    const bob = createIdentity('Bob')
    await storeKey(await savedKey(null, bob))
    const { value } = await storeKey(await savedKey(null))
    expect(readKeyFile(value.replaced)).toMatchObject({ value: { identity: bob } })
  })

  it('asks before a key file or a node file replaces a stored key, and offers that key', async () => {
    const bob = createIdentity('Bob')
    const target = { networkId, headHeight: 40, place: null }
    for (let i = 0; i < 2; i++)
      expect(await storeKeyInFreeSlot(await savedKey(null, bob), null, target, true)).toMatchObject({ ok: true })
    const results = [
      await storeKeyInFreeSlot(await savedKey(null), null, target, true),
      await importIntoFreeSlot({ networkId, key: { identity: ada } }, null, true)
    ]
    for (const result of results) {
      expect(result).toMatchObject({ code: 'replaces-key', stored: { name: 'Bob' }, importedName: 'Ada' })
      expect(readKeyFile(result.stored.keyFile)).toMatchObject({ value: { identity: bob } })
    }
    expect(await nextStart()).toMatchObject({ identity: bob })
  })

  it('takes a key file in place of a key that its database has lost', async () => {
    const text = await savedKey(null)
    const db = await openDB((await storeKey(text)).value.place)
    await db.clear('meta')
    await db.put('votes', { kind: 'notarise', height: 45, hash: 'aa', parent: 'bb' })
    db.close()
    await expect(nextStart()).rejects.toMatchObject({ code: 'key-lost' })
    await storeKey(text)
    expect(await nextStart()).toEqual({ identity: ada, closedUpTo: 45 })
  })
})

describe('with a passphrase', { tags: 'slow' }, () => {
  it('a key file hides the secret, opens only with that passphrase, and stays encrypted in the new browser', async () => {
    const text = await savedKey(PASSPHRASE)
    expect(text).not.toContain(toHex(ada.secretKey))
    expect(readKeyFile(text)).toMatchObject({
      code: 'bad-key',
      detail: expect.stringContaining('remove the passphrase')
    })
    expect(await storeKey(text)).toMatchObject({ code: 'needs-passphrase' })
    expect(await storeKey(text, 'wrong horse')).toMatchObject({ code: 'wrong-passphrase' })
    for (const sealed of ['abcd', 'no hex', null])
      expect(await storeKey(JSON.stringify({ ...JSON.parse(text), sealed }), PASSPHRASE)).toMatchObject({
        code: 'bad-key'
      })

    expect(await storeKey(text, PASSPHRASE)).toMatchObject({ value: { usesFilePassphrase: true } })
    expect(await nextStart()).toBe('needs-passphrase')
    expect(await nextStart(PASSPHRASE)).toMatchObject({ identity: ada })
  })

  it('the key that an import replaces is encrypted too, and the new one gets its passphrase', async () => {
    const store = new MemoryStore()
    const bob = await store.identity(() => createIdentity('Bob'))
    const { value } = await replaceKey(
      { store, networkId, headHeight: 0, passphrase: PASSPHRASE },
      await savedKey(null),
      null
    )
    expect(JSON.parse(value.replaced)).toMatchObject({ format: 'quorumble-key-3', name: 'Bob' })
    expect(value.replaced).not.toContain(toHex(bob.secretKey))
    expect(await unlockStore(store, PASSPHRASE)).toEqual({ ok: true, value: ada })
  })
})
