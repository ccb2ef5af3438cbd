import 'fake-indexeddb/auto'
import { deleteDB, openDB } from 'idb'
import { describe, expect, it, vi } from 'vitest'
import type { VoteRow } from '#core/consensus/voteGuard'
import { EMPTY_BATCH } from '#node/ports'
import type { StoredBlock } from '#node/ports'
import { storeContract } from '../contract/storeContract.ts'
import { databaseName } from './databaseName.ts'
import { databaseExists } from './idbOpen.ts'
import { openIdbStore } from './idbStore.ts'
import { NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import type { ExternalFiles } from '#node/storage/store/backendStore'
import type { OpenWatermark } from '#node/storage/store/watermarkStore'

const externalFiles = (openWatermark: OpenWatermark | null = null): ExternalFiles => ({
  openWatermark,
  ownerRecord: NO_OWNER_RECORD
})

storeContract('IndexedDB', {
  open: (name, openWatermark) => openIdbStore(name, 0, externalFiles(openWatermark)),
  backup: name => backUp(databaseName(name, 0)),
  handles: 'shared',
  kind: 'indexeddb'
})

/**
 * Copies all records of a database, as a backup of the browser profile would.
 * @returns a function that restores the copy
 */
async function backUp(name: string): Promise<() => Promise<void>> {
  const db = await openDB(name)
  const stores = await Promise.all(
    [...db.objectStoreNames].map(async store => ({
      store,
      keys: await db.getAllKeys(store),
      values: (await db.getAll(store)) as unknown[]
    }))
  )
  db.close()
  return async () => {
    const target = await openDB(name)
    for (const { store, keys, values } of stores) {
      const tx = target.transaction(store, 'readwrite')
      await tx.store.clear()
      for (const [i, value] of values.entries())
        await tx.store.put(value, tx.store.keyPath === null ? keys[i] : undefined)
      await tx.done
    }
    target.close()
  }
}

let networks = 0
const freshNetwork = (): string => (++networks).toString(16).padStart(16, 'a')
const row = (height: number): VoteRow => ({ kind: 'notarise', height, hash: 'aa', parent: 'bb' })

describe('IdbStore', () => {
  it('uses a separate database for each network and each identity', async () => {
    const network = freshNetwork()
    const [first, second] = [
      await openIdbStore(network + 'ffff', 0, externalFiles()),
      await openIdbStore(network + 'ffff', 1, externalFiles())
    ]
    await first.init(Uint8Array.of(1))
    expect(await second.load()).toBeNull()
    const names = (await indexedDB.databases()).map(database => database.name)
    expect(names).toEqual(expect.arrayContaining([`quorumble/${network}/0`, `quorumble/${network}/1`]))
    await Promise.all([first.close(), second.close()])
  })

  it('batches concurrent votes into one transaction without letting one failed write affect the others', async () => {
    const store = await openIdbStore(freshNetwork(), 0, externalFiles())
    await store.init(Uint8Array.of(1))
    const transactionSpy = vi.spyOn(IDBDatabase.prototype, 'transaction')
    const cast = (vote: VoteRow) => store.castVote(vote, [])
    const own = (hash: string) => cast({ ...row(1), kind: 'propose', hash })
    expect(await Promise.all([own('aa'), own('cc'), cast(row(2))])).toMatchObject([
      { ok: true },
      { ok: false },
      { ok: true }
    ])
    expect(transactionSpy).toHaveBeenCalledTimes(1)
    expect(await store.signingWatermark()).toEqual({ height: 2, promises: 2 })
    transactionSpy.mockRestore()
    const broken = { hash: 'ee', height: 3, bytes: Uint8Array.of(1), subjects: [{}] } as unknown as StoredBlock
    const [failed, saved] = await Promise.allSettled([
      store.castVote({ ...row(3), kind: 'propose' }, [broken]),
      cast(row(4))
    ])
    expect([failed.status, saved.status]).toEqual(['rejected', 'fulfilled'])
    expect(await store.signingWatermark()).toEqual({ height: 4, promises: 3 })
    await store.close()
  })

  it('commits blocks with their indexes in one transaction, so that they can be looked up after a reload', async () => {
    const network = freshNetwork()
    const store = await openIdbStore(network, 0, externalFiles())
    await store.init(Uint8Array.of(1))
    const [agent, meme] = ['aa'.repeat(20), 'bb'.repeat(32)]
    const blocks = [1, 2, 3].map(height => ({
      hash: `0${height}`,
      height,
      bytes: Uint8Array.of(height),
      subjects: height === 2 ? [agent, meme] : [agent]
    }))
    const chunk = { root: 'cc'.repeat(32), bytes: Uint8Array.of(9) }
    const snapshot = {
      height: 3,
      hash: '03',
      stateRoot: 'dd',
      at: 0,
      manifest: Uint8Array.of(7),
      chunkRoots: [chunk.root]
    }
    const transactionSpy = vi.spyOn(IDBDatabase.prototype, 'transaction')
    await store.commit({
      ...EMPTY_BATCH,
      blocks,
      certificates: [{ kind: 'finalise', height: 3, hash: '03', bytes: Uint8Array.of(5) }],
      final: { height: 3, hash: '03' },
      snapshot: { snapshot, chunks: [chunk] },
      stateHeaders: [{ height: 3, epoch: 1, bytes: Uint8Array.of(6) }]
    })
    expect(transactionSpy.mock.calls.map(([, mode]) => mode)).toEqual(['readwrite'])
    transactionSpy.mockRestore()
    await store.close()
    const again = await openIdbStore(network, 0, externalFiles())
    expect((await again.block('02'))?.height).toBe(2)
    expect((await again.range(2, 2)).map(({ hash }) => hash)).toEqual(['02', '03'])
    expect((await again.blocksOf(agent, 9, 9)).map(({ height }) => height)).toEqual([3, 2, 1])
    expect((await again.blocksOf(meme, 9, 9)).map(({ height }) => height)).toEqual([2])
    const stored = await again.load()
    expect(stored?.snapshot?.chunks.get(chunk.root)).toEqual(chunk.bytes)
    expect(stored?.final).toEqual({ height: 3, hash: '03' })
    await again.close()
  })

  it('keeps the blocks, certificates, key and vote records but drops the snapshot when it migrates a version 1 database', async () => {
    const network = freshNetwork()
    const old = await openDB(databaseName(network, 0), 1, {
      upgrade(db) {
        db.createObjectStore('meta')
        db.createObjectStore('blocks', { keyPath: 'hash' }).createIndex('height', 'height')
        db.createObjectStore('certificates', { keyPath: ['kind', 'height', 'hash'] })
        db.createObjectStore('votes', { autoIncrement: true }).createIndex('height', 'height')
        db.createObjectStore('snapshots', { keyPath: 'height' })
      }
    })
    const blocks = [1, 2, 3].map(height => ({ hash: `0${height}`, height, bytes: Uint8Array.of(height) }))
    const certificate = { kind: 'finalise' as const, height: 2, hash: '02', bytes: Uint8Array.of(9) }
    const identity = { secretKey: new Uint8Array(32).fill(4), name: 'Old' }
    for (const block of blocks) await old.put('blocks', block)
    await old.put('certificates', certificate)
    await old.put('snapshots', { height: 2, hash: '02', bytes: Uint8Array.of(1, 2, 3) })
    await old.put('meta', identity, 'identity')
    await old.put('meta', Uint8Array.of(1), 'genesis')
    await old.put('meta', { height: 2, hash: '02' }, 'final')
    await old.put('meta', 2, 'watermark')
    for (const height of [3, 4]) await old.put('votes', row(height))
    old.close()

    const store = await openIdbStore(network, 0, externalFiles())
    expect(await store.load()).toEqual({
      genesis: Uint8Array.of(1),
      final: { height: 2, hash: '02' },
      snapshot: null,
      blocks: blocks.map(block => ({ ...block, subjects: [] })),
      certificates: [certificate],
      votes: [row(3), row(4)]
    })
    expect(await store.identity(never)).toEqual(identity)
    expect(await store.signingWatermark()).toEqual({ height: 4, promises: 2 })
    expect(await store.castVote(row(2), [])).toMatchObject({ code: 'below-watermark' })
    await store.commit({
      ...EMPTY_BATCH,
      blocks: [{ hash: '05', height: 2, bytes: Uint8Array.of(5), subjects: ['aa'] }]
    })
    expect(await store.blocksOf('aa', 9, 9)).toHaveLength(1)
    await store.close()
  })

  it("fails with 'closed' after another tab has deleted the database", async () => {
    const network = freshNetwork()
    const store = await openIdbStore(network, 0, externalFiles())
    await deleteDB(databaseName(network, 0))
    await expect(store.castVote(row(1), [])).rejects.toMatchObject({ code: 'closed' })
  })

  it("fails with 'unavailable' on a database written by a newer release", async () => {
    const network = freshNetwork()
    const newer = await openDB(databaseName(network, 0), 99)
    newer.close()
    await expect(openIdbStore(network, 0, externalFiles())).rejects.toMatchObject({ code: 'unavailable' })
  })

  it.each([
    ['final', { height: -1, hash: 'aa' }],
    ['genesis', 'not bytes'],
    ['identity', { secretKey: new Uint8Array(5), name: 'x' }],
    ['watermark', 'high']
  ] as const)(
    'fails with \'damaged\' when the stored entry "%s" is corrupt, and works again after being erased',
    async (key, value) => {
      const network = freshNetwork()
      const store = await openIdbStore(network, 0, externalFiles())
      await store.init(Uint8Array.of(1))
      const raw = await openDB(databaseName(network, 0))
      await raw.put('meta', value, key)
      raw.close()
      const calls = {
        final: () => store.load(),
        genesis: () => store.load(),
        identity: () => store.identity(() => never()),
        watermark: () => store.castVote(row(1), [])
      }
      await expect(calls[key]()).rejects.toMatchObject({ code: 'damaged' })
      await store.erase()
      expect(await store.load()).toBeNull()
      expect(await store.castVote(row(1), [])).toEqual({ ok: true })
      await store.close()
    }
  )

  it("fails with 'full' when the quota is exceeded, and rolls back the write", async () => {
    const store = await openIdbStore(freshNetwork(), 0, externalFiles())
    await store.init(Uint8Array.of(1))
    const put = IDBObjectStore.prototype.put
    IDBObjectStore.prototype.put = function (this: IDBObjectStore, ...args: Parameters<typeof put>) {
      if (this.name === 'blocks') throw new DOMException('no room', 'QuotaExceededError')
      return put.apply(this, args)
    }
    try {
      await expect(
        store.castVote(row(1), [{ hash: 'aa', height: 1, bytes: Uint8Array.of(1), subjects: [] }])
      ).rejects.toMatchObject({ code: 'full' })
    } finally {
      IDBObjectStore.prototype.put = put
    }
    expect((await store.load())?.votes).toEqual([])
    await store.close()
  })
})

const never = (): never => {
  throw new Error('must not be called')
}

describe('IdbStore after WebKit has suspended the page', () => {
  /** Passes `work` a live list of the connections that are opened while it runs. */
  async function trackConnections(work: (opened: IDBDatabase[]) => Promise<void>): Promise<void> {
    const opened: IDBDatabase[] = []
    const open = indexedDB.open.bind(indexedDB)
    const spy = vi.spyOn(indexedDB, 'open').mockImplementation((...names) => {
      const request = open(...names)
      request.addEventListener('success', () => opened.push(request.result))
      return request
    })
    await work(opened).finally(() => spy.mockRestore())
  }
  /** Simulates the browser closing a connection. */
  function terminate(db: IDBDatabase): void {
    db.close()
    const phases = { NONE: 0, CAPTURING_PHASE: 1, AT_TARGET: 2, BUBBLING_PHASE: 3 }
    // fake-indexeddb takes only events of its own shape.
    const fakeEvent = { type: 'close', initialized: true, eventPath: [], ...phases } as unknown as Event
    db.dispatchEvent(db instanceof EventTarget ? new Event('close') : fakeEvent)
  }
  const GENESIS = Uint8Array.of(1, 2)

  it('opens one new connection for all waiting operations and still rejects a conflicting vote', () =>
    trackConnections(async opened => {
      const store = await openIdbStore('5e'.repeat(32), 0, externalFiles())
      await store.init(GENESIS)
      const row: VoteRow = { kind: 'finalise', height: 3, hash: 'aa', parent: 'bb' }
      expect(await store.castVote(row, [])).toEqual({ ok: true })
      terminate(opened[0]!)
      const [usage, outcome] = await Promise.all([store.usage(), store.castVote({ ...row, hash: 'cc' }, [])])
      expect([usage.kind, outcome]).toMatchObject(['indexeddb', { ok: false, code: 'already-finalised' }])
      expect(opened, 'the first connection, the existence check and one reconnection').toHaveLength(3)
      await store.close()
      await expect(store.usage(), 'an explicitly closed store must not reconnect').rejects.toMatchObject({
        code: 'closed'
      })
    }))

  it('reconnects when the connection was lost without a close event', () =>
    trackConnections(async opened => {
      const store = await openIdbStore('7e'.repeat(32), 0, externalFiles())
      await store.init(GENESIS)
      opened[0]!.close()
      await expect(store.usage()).rejects.toMatchObject({ code: 'closed' })
      expect((await store.load())?.genesis).toEqual(GENESIS)
      await store.close()
    }))

  it('does not recreate a deleted database, because a new one would lack the vote records', () =>
    trackConnections(async opened => {
      const name = '6e'.repeat(32)
      const store = await openIdbStore(name, 0, externalFiles())
      await store.init(GENESIS)
      terminate(opened[0]!)
      await deleteDB(databaseName(name, 0))
      for (let i = 0; i < 2; i++) await expect(store.commit(EMPTY_BATCH)).rejects.toMatchObject({ code: 'closed' })
      expect(await databaseExists(databaseName(name, 0))).toBe(false)
    }))
})
