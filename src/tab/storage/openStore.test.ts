import 'fake-indexeddb/auto'
import { openDB } from 'idb'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { StartOptions } from '#shared/api'
import type { Limitation } from '#shared/views/diagnostics'
import { databaseName } from '#platform/browser/databaseName'
import { OBJECT_STORES, SCHEMA_VERSION, upgrade } from '#platform/browser/idbSchema'
import type { Schema } from '#platform/browser/idbSchema'
import { openOriginNetwork } from '../network/originNetwork.ts'
import { createIdentity } from '../identity.ts'
import { openStore } from './openStore.ts'
import { usableTransports } from '../network/usableTransports.ts'

let networks = 0
let network = ''
let limitations: Limitation[] = []

beforeEach(() => {
  network = (++networks).toString(16).padStart(16, 'f')
  limitations = []
  vi.stubGlobal('navigator', {})
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/**
 * Opens and closes the store as a node would.
 * @returns the agent's name and the number (slot) of its stored identity
 */
async function visit(nameIfNew: string, temporary = false) {
  const { store, slot } = await openStore(network, limitations, { temporary })
  const { name } = await store.identity(() => createIdentity(nameIfNew))
  await store.close()
  await slot?.release()
  return { name, slot: slot?.slot ?? 'memory' }
}

/** Makes opening fail for databases whose name starts with `prefix`. */
function failOpening(prefix: string, error: DOMException) {
  const open = indexedDB.open.bind(indexedDB)
  return vi.spyOn(indexedDB, 'open').mockImplementation((name, version) => {
    if (name.startsWith(prefix)) throw error
    return open(name, version)
  })
}

describe('the store of a starting node', () => {
  it.each([
    ['QuotaExceededError', 'full'],
    ['UnknownError', 'unavailable'],
    ['VersionError', 'unavailable'],
    ['AbortError', 'closed']
  ])(
    'fails to open when the database throws %s, and keeps the stored identity for the next attempt',
    async (name, code) => {
      await visit('Ada')
      const failing = failOpening('quorumble/', new DOMException('failed', name))
      await expect(visit('Bob')).rejects.toMatchObject({ code })
      failing.mockRestore()
      expect(await visit('Bob')).toEqual({ name: 'Ada', slot: 0 })
    }
  )

  it.each([
    ['Firefox', new DOMException('The operation is insecure.', 'SecurityError')],
    ['Chromium', new DOMException('The user denied permission to access the database.', 'UnknownError')]
  ])('falls back to memory and tells the user when the browser (%s) blocks site data', async (_, error) => {
    failOpening('', error)
    expect(await visit('Ada')).toEqual({ name: 'Ada', slot: 'memory' })
    expect(limitations).toMatchObject([{ effect: expect.stringContaining('does not let this site store data') }])
  })

  it('leaves the stored identity untouched when a temporary identity is requested', async () => {
    await visit('Ada')
    expect(await visit('Bob', true)).toEqual({ name: 'Bob', slot: 'memory' })
    expect(await visit('Cy')).toEqual({ name: 'Ada', slot: 0 })
  })

  it('reports a full disk as the cause when the database cannot be created', async () => {
    const create = IDBDatabase.prototype.createObjectStore
    vi.spyOn(IDBDatabase.prototype, 'createObjectStore').mockImplementation(function (this: IDBDatabase, ...args) {
      if (args[0] === 'chunks') throw new DOMException('no room', 'QuotaExceededError')
      return create.apply(this, args)
    })
    await expect(visit('Ada')).rejects.toMatchObject({ code: 'full' })
  })

  it('waits for as long as another tab blocks the database', async () => {
    await visit('Ada')
    const name = databaseName(network, 0)
    const otherTab = await openDB(name)
    // Start a database upgrade. While the upgrade is blocked, every later attempt to open the
    // database has to wait. The upgrade aborts in the end, so it changes nothing.
    const upgrade = indexedDB.open(name, 99)
    upgrade.onupgradeneeded = () => upgrade.transaction!.abort()
    upgrade.onerror = event => event.preventDefault()
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const opens = vi.spyOn(indexedDB, 'open')
    const visiting = visit('Bob')
    await vi.waitFor(() => expect(opens).toHaveBeenCalledWith(name, expect.anything()), { timeout: 10_000 })
    await vi.advanceTimersByTimeAsync(60_000)
    otherTab.close()
    expect(await visiting).toEqual({ name: 'Ada', slot: 0 })
  })
})

it('does not create a second network when the stored one cannot be read', async () => {
  const options = { name: null } as StartOptions
  const { networkId } = await openOriginNetwork(options, limitations)
  const failing = failOpening('', new DOMException('failed', 'UnknownError'))
  await expect(openOriginNetwork(options, limitations)).rejects.toMatchObject({ code: 'unavailable' })
  failing.mockRestore()
  expect((await openOriginNetwork(options, limitations)).networkId).toBe(networkId)
})

it('a tab without BroadcastChannel connects only through the server, or fails with an explanation if there is no server', () => {
  vi.stubGlobal('BroadcastChannel', undefined)
  const options = {
    transports: { tab: true, webrtc: true, relay: true },
    relays: ['/ip4/127.0.0.1/tcp/1/ws']
  } as StartOptions
  expect(usableTransports(options, limitations)).toEqual({ tab: false, webrtc: true, relay: true })
  expect(limitations).toMatchObject([{ what: 'Links between tabs' }])
  expect(() => usableTransports({ ...options, relays: [] }, limitations)).toThrow('there is no server')
})

describe('a database that has lost data', () => {
  const vote = { kind: 'finalise', height: 3, hash: 'aa', parent: 'bb' } as const

  /** Stores an agent that has voted, and returns a connection to its database. */
  async function afterVote() {
    const { store, slot } = await openStore(network, limitations, {})
    await store.identity(() => createIdentity('Ada'))
    await store.castVote(vote, [{ hash: 'aa', height: 3, bytes: Uint8Array.of(1), subjects: ['cc'] }])
    await store.close()
    await slot!.release()
    return openDB(databaseName(network, 0))
  }

  it.each(OBJECT_STORES.filter(name => name !== 'meta'))(
    'keeps its key and signs nothing twice without the rows of %s',
    async name => {
      const db = await afterVote()
      expect([...db.objectStoreNames]).toEqual(OBJECT_STORES.toSorted())
      await db.clear(name)
      db.close()
      const { store, slot } = await openStore(network, limitations, {})
      expect((await store.identity(() => createIdentity('Bob'))).name).toBe('Ada')
      expect(await store.castVote({ ...vote, hash: 'ee' }, [])).toMatchObject({ ok: false })
      expect(await store.castVote({ ...vote, height: 4 }, [])).toEqual({ ok: true })
      expect(limitations.map(({ what }) => what)).toEqual(name === 'votes' ? ['Outdated database'] : [])
      await store.close()
      await slot!.release()
    }
  )

  it('gets no new key without the rows of meta, until the user asks for one', async () => {
    const db = await afterVote()
    await db.clear('meta')
    for (let attempt = 0; attempt < 2; attempt++)
      await expect(visit('Bob')).rejects.toMatchObject({ code: 'key-lost', message: expect.stringContaining('“meta”') })
    expect([await db.count('meta'), await db.count('blocks'), await db.count('votes')]).toEqual([0, 1, 1])
    db.close()
    const { store, slot } = await openStore(network, limitations, { replacesLostKey: true })
    await store.close()
    await slot!.release()
    expect(await visit('Bob')).toEqual({ name: 'Bob', slot: 0 })
  })

  it.each(OBJECT_STORES)('does not open without the object store %s, and names it', async name => {
    const db = await openDB<Schema>(databaseName(network, 0), SCHEMA_VERSION, {
      upgrade(fresh, from, _, tx) {
        void upgrade(fresh, from, tx)
        fresh.deleteObjectStore(name)
      }
    })
    db.close()
    await expect(visit('Bob')).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining(`“${name}”`) })
  })
})
