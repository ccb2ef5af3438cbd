/** @module-tag slow */
import { describe, expect, it, vi } from 'vitest'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import type { VoteRow } from '#core/consensus/voteGuard'
import type { Clock } from '../clock.ts'
import { EMPTY_BATCH, StoreError } from '../ports.ts'
import type { CommitBatch, NodeStore, StoredBlock, StoredSnapshot } from '../ports.ts'
import { StoreWriter } from './storeWriter.ts'

const block = (height: number, bytes = 100): StoredBlock => ({
  hash: height.toString(16).padStart(4, '0'),
  height,
  bytes: new Uint8Array(bytes),
  subjects: []
})
const snapshotAt = (height: number): StoredSnapshot => ({
  height,
  hash: block(height).hash,
  stateRoot: 'aa',
  at: 1,
  manifest: new Uint8Array(10),
  chunkRoots: []
})
const commit = (height: number, more: Partial<CommitBatch> = {}): CommitBatch => ({
  ...EMPTY_BATCH,
  blocks: [block(height)],
  final: { height, hash: block(height).hash },
  ...more
})
const CACHE = { states: 0, hits: 0, misses: 0 }

function setUp(store: NodeStore, isArchive = false) {
  const messages: string[] = []
  const timers: (() => void)[] = []
  const clock: Clock = { now: () => 0, after: (_, callback) => (timers.push(callback), () => undefined) }
  const writer = new StoreWriter(store, clock, isArchive, {
    notify: (_, text) => messages.push(text),
    log: () => undefined
  })
  const retry = async (): Promise<void> => {
    for (const timer of timers.splice(0)) timer()
    await vi.waitFor(() => expect(writer.isHealthy).toBe(true))
    await writer.end()
  }
  return { writer, messages, retry, timers }
}

describe('StoreWriter', () => {
  it('does not tell the user that storage is memory-only until the store has reported this', async () => {
    const { writer } = setUp(new MemoryStore())
    expect(writer.view(CACHE).kind).not.toBe('memory')
    await writer.measure()
    expect(writer.view(CACHE).kind).toBe('memory')
  })

  it('deletes nothing from a server’s full disk, and prunes a former archive in steps', async () => {
    const store = new MemoryStore()
    const usage = { ...(await store.usage()), kind: 'disk', lowestBlock: 1, quotaBytes: null } as const
    vi.spyOn(store, 'usage').mockResolvedValue(usage)
    const write = vi.spyOn(store, 'commit').mockRejectedValueOnce(new StoreError('full', 'No room.'))
    const { writer, retry } = setUp(store, true)
    writer.commit(commit(1))
    await vi.waitFor(() => expect(writer.status().state).toBe('full'))
    writer.commit(commit(2, { pruneBelow: 15_000_000 }))
    await retry()
    expect(write.mock.calls.map(([batch]) => batch.pruneBelow)).toEqual([0, 0, 5001])
  })

  it('frees space on a full disk by deleting blocks below the newest snapshot, warns the user and loses no new blocks', async () => {
    const store = new MemoryStore(new MemoryDatabase(1000))
    await store.init(new Uint8Array(1))
    const { writer, messages } = setUp(store)
    for (let height = 1; height <= 20; height++) {
      writer.commit(commit(height, height % 4 === 0 ? { snapshot: { snapshot: snapshotAt(height), chunks: [] } } : {}))
      await writer.end()
    }
    const stored = await store.load()
    expect(stored?.final.height).toBe(20)
    expect(stored?.snapshot?.height).toBe(20)
    expect((await store.usage()).lowestBlock).toBeGreaterThan(4)
    expect(writer.isHealthy).toBe(true)
    expect(messages[0]).toMatch(/full: this node has deleted \d+ blocks from before its newest snapshot/)
  })

  it('retries one write at a time, however many blocks arrive while the store is failing', async () => {
    const store = new MemoryStore()
    await store.init(new Uint8Array(1))
    const asked = vi.fn(async (): Promise<never> => Promise.reject(new StoreError('unavailable', 'No.')))
    let isFailing = true
    const failingStore = new Proxy<NodeStore>(store, {
      get: (target, name) =>
        isFailing && name === 'commit' ? asked : (Reflect.get(target, name) as () => unknown).bind(target)
    })
    const { writer, timers } = setUp(failingStore)
    for (let height = 1; height <= 5; height++) {
      writer.commit(commit(height))
      await vi.waitFor(() => expect(writer.isHealthy).toBe(false))
    }
    expect([asked.mock.calls.length, timers.length]).toEqual([1, 1])
    for (let turn = 2; turn <= 4; turn++) {
      timers.splice(0)[0]!()
      await vi.waitFor(() => expect(timers).toHaveLength(1))
      expect(asked).toHaveBeenCalledTimes(turn)
    }
    isFailing = false
    await writer.end()
    expect((await store.load())?.final.height, 'stopping makes a last write attempt').toBe(5)
  })

  /** Sets up a store whose next calls to the named method fail with these error codes, in order. */
  async function setUpFailing(name: 'castVote' | 'commit', ...codes: StoreError['code'][]) {
    const store = new MemoryStore()
    await store.init(new Uint8Array(1))
    const fail = async (): Promise<never> => Promise.reject(new StoreError(codes.shift()!, 'No.'))
    const failingStore = new Proxy<NodeStore>(store, {
      get: (target, asked) =>
        asked === name && codes.length > 0 ? fail : (Reflect.get(target, asked) as () => unknown).bind(target)
    })
    return { store, ...setUp(failingStore) }
  }
  const row = (kind: VoteRow['kind'], height: number): VoteRow => ({
    kind,
    height,
    hash: block(height).hash,
    parent: '00'
  })

  it('retries writing a vote record if the database connection closes once, and gives up if it closes twice in a row', async () => {
    for (const [codes, outcome] of [
      [['closed'], { ok: true }],
      [['closed', 'closed'], null]
    ] as const) {
      const { writer, timers } = await setUpFailing('castVote', ...codes)
      const cast = writer.castVote(row('notarise', 1), [])
      await vi.waitFor(() => expect(timers).toHaveLength(1))
      timers.splice(0)[0]!()
      expect(await cast).toEqual(outcome)
    }
  })

  it.each(['notarise', 'finalise', 'fallback', 'rest'] as const)(
    'does not store a %s record before the final block queued ahead of it',
    async kind => {
      const { store, writer, timers } = await setUpFailing('commit', 'unavailable', 'unavailable')
      writer.commit(commit(1))
      await vi.waitFor(() => expect(writer.isHealthy).toBe(false))
      const cast = writer.castVote(row(kind, 2), [])
      await vi.waitFor(() => expect(timers, 'the immediate retry also failed').toHaveLength(2))
      expect((await store.load())?.votes).toEqual([])
      for (const timer of timers.splice(0)) timer()
      expect(await cast).toEqual({ ok: true })
      expect((await store.load())?.final.height).toBe(1)
    }
  )

  const proof = { kind: 'notarise' as const, height: 2, hash: block(2).hash, bytes: new Uint8Array(3) }

  it('R6: stores a commit vote and its certificate in one transaction, including on a retry', async () => {
    const { store, writer, timers } = await setUpFailing('castVote', 'unavailable')
    writer.commit({ ...EMPTY_BATCH, certificates: [proof] })
    const cast = writer.castVote(row('finalise', 2), [])
    await vi.waitFor(() => expect(timers).toHaveLength(1))
    expect(await store.certificate('notarise', 2)).toBeNull()
    timers[0]()
    expect(await cast).toEqual({ ok: true })
    expect(await store.certificate('notarise', 2)).toEqual(proof)
  })

  it('stores a certificate even if the commit vote that follows it is rejected', async () => {
    const { store, writer } = await setUpFailing('commit')
    await writer.castVote({ ...row('notarise', 2), hash: 'ff' }, [])
    writer.commit({ ...EMPTY_BATCH, certificates: [proof] })
    expect(await writer.castVote(row('finalise', 2), [])).toMatchObject({ ok: false })
    await vi.waitFor(async () => expect(await store.certificate('notarise', 2)).toEqual(proof))
  })

  it('stores a certificate on its own if no commit vote follows', async () => {
    const { store, writer } = await setUpFailing('commit')
    writer.commit({ ...EMPTY_BATCH, certificates: [proof] })
    await vi.waitFor(async () => expect(await store.certificate('notarise', 2)).toEqual(proof))
  })

  it.each([
    [true, 12],
    [false, 2]
  ])(
    'polls storage usage less often while the UI is hidden (visible: %s, polls per minute: %i)',
    async (isVisible, times) => {
      const store = new MemoryStore()
      const usage = vi.spyOn(store, 'usage')
      let now = 0
      const writer = new StoreWriter(store, { now: () => now }, false, {})
      for (; now < 60_000; now += 500) await writer.measure(isVisible)
      expect(usage).toHaveBeenCalledTimes(times)
    }
  )

  it("withholds the node's vote and warns the user while the disk is full, and stores the vote once there is space", async () => {
    const failure = { on: true }
    const store = new MemoryStore()
    await store.init(new Uint8Array(1))
    const fail = async (): Promise<never> => {
      throw new StoreError('full', 'No room.')
    }
    const failingStore = new Proxy<NodeStore>(store, {
      get: (target, name) =>
        failure.on && (name === 'commit' || name === 'castVote')
          ? fail
          : (Reflect.get(target, name) as () => unknown).bind(target)
    })
    const { writer, messages, retry, timers } = setUp(failingStore)
    writer.commit(commit(1))
    writer.commit(commit(2))
    const vote = writer.castVote({ kind: 'notarise', height: 3, hash: 'aa', parent: 'bb' }, [])
    await vi.waitFor(() => expect(timers).toHaveLength(2))
    expect(writer.isHealthy).toBe(false)
    await vi.waitFor(() =>
      expect(writer.view(CACHE).problems).toMatchObject([
        {
          what: 'Storage writes are failing',
          effect: expect.stringContaining('No room.'),
          remedy: expect.stringContaining('prune')
        }
      ])
    )
    failure.on = false
    await retry()
    // The retry stores the same vote record, and the node continues.
    expect(await vote).toEqual({ ok: true })
    expect((await store.load())?.final.height).toBe(2)
    expect(writer.isHealthy).toBe(true)
    expect(writer.view(CACHE)).toMatchObject({ problems: [] })
    expect(messages).toEqual([expect.stringContaining('abstains'), expect.stringContaining('accepting writes again')])
  })

  it('deletes blocks below the snapshot to stay within the disk space budget, unless the node is an archive', async () => {
    for (const isArchive of [false, true]) {
      const inner = new MemoryStore()
      await inner.init(new Uint8Array(1))
      const store = new Proxy<NodeStore>(inner, {
        get: (target, name) =>
          name === 'usage'
            ? async () => ({ ...(await target.usage()), kind: 'indexeddb', usedBytes: 600, quotaBytes: 1000 })
            : (Reflect.get(target, name) as () => unknown).bind(target)
      })
      const { writer } = setUp(store, isArchive)
      for (let height = 1; height <= 8; height++) {
        await writer.measure()
        writer.commit(commit(height, height === 5 ? { snapshot: { snapshot: snapshotAt(5), chunks: [] } } : {}))
        await writer.end()
      }
      expect((await inner.usage()).lowestBlock).toBe(isArchive ? 1 : 5)
      expect(writer.view(CACHE).budgetBytes).toBe(isArchive ? null : 500)
    }
  })

  it("lists each snapshot's size and whether it is certified, and reports each storage problem only once", async () => {
    const store = new MemoryStore()
    await store.init(new Uint8Array(1))
    const chunk = { root: 'cc', bytes: new Uint8Array(90) }
    const proof = { kind: 'finalise' as const, height: 2, hash: block(2).hash, bytes: new Uint8Array(3) }
    await store.commit(
      commit(2, {
        certificates: [proof],
        snapshot: { snapshot: { ...snapshotAt(2), chunkRoots: ['cc'] }, chunks: [chunk] }
      })
    )
    const { writer, messages } = setUp(
      new Proxy<NodeStore>(store, {
        get: (target, name) =>
          name === 'findings'
            ? () => [{ code: 'older-than-mark', closedUpTo: 9 }]
            : (Reflect.get(target, name) as () => unknown).bind(target)
      })
    )
    await writer.measure()
    expect(writer.view(CACHE).snapshots).toEqual([
      { height: 2, hash: block(2).hash, stateRoot: 'aa', at: 1, bytes: 100, chunks: 1, certified: true }
    ])
    expect(messages).toEqual([expect.stringContaining('abstains up to height 9')])
    await writer.measure()
    expect(messages).toHaveLength(1)
  })
})
