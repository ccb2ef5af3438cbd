/**
 * The contract tests that every `NodeStore` adapter must pass. The interface is defined in
 * src/node/ports.ts.
 */
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { abstentionToRow } from '#core/consensus/abstention'
import { stepToRow } from '#core/consensus/fallbackMessages'
import type { VoteRow } from '#core/consensus/voteGuard'
import { EMPTY_BATCH, RETAINED_SNAPSHOTS, StoreError } from '#node/ports'
import type {
  CommitBatch,
  Identity,
  NodeStore,
  SealedKey,
  StoredBlock,
  StoredCertificate,
  StoredChunk,
  StoredSnapshot,
  StoredStateHeader
} from '#node/ports'
import { WatermarkStore, EMPTY_WATERMARK } from '#node/storage/store/watermarkStore'
import type { OpenWatermark } from '#node/storage/store/watermarkStore'
import { MAX_READ_BLOCKS } from '#node/storage/store/chainQueries'
import { StoreModel } from './storeModel.ts'

/** What a `NodeStore` adapter must provide to run the contract suite. */
export interface StoreHarness {
  /** Opens the named database, creating it if necessary. Every test uses new names. */
  open(name: string, openWatermark: OpenWatermark): Promise<NodeStore>
  /**
   * Backs up the named database, which must be closed.
   * @returns a function that restores the backup; the database must be closed again first. A backup
   *   of a database that did not exist restores as an empty one.
   */
  backup(name: string): Promise<() => Promise<void>>
  /**
   * 'shared' if several handles can have one database open concurrently, 'exclusive' if opening a
   * second handle fails with 'denied'.
   */
  handles: 'shared' | 'exclusive'
  kind: 'indexeddb' | 'memory' | 'disk'
}

/**
 * The maximum number of operations in one random test sequence. It is enough to finalise, prune and
 * erase in one run.
 */
const MODEL_STEPS = 40
const MODEL_RUNS = 60
/** The number of random operation sequences to run against two databases that share a key. */
const SHARED_KEY_RUNS = 100

/** A test run on slow storage configures a smaller number for all properties. */
const runsOr = (usual: number): number => fc.readConfigureGlobal().numRuns ?? usual

const hashOf = (height: number, branch = 0): string =>
  `${height.toString(16).padStart(4, '0')}${branch.toString(16).padStart(2, '0')}`
/**
 * Returns the agent and meme ids by which a test block is indexed. Some blocks get none and others
 * get several.
 */
const subjectsAt = (height: number, branch: number): string[] =>
  ['a1', 'b2', 'c3'].filter((_, i) => (height + branch) % (i + 2) === 0)
const block = (height: number, branch = 0): StoredBlock => ({
  hash: hashOf(height, branch),
  height,
  bytes: Uint8Array.of(height & 255, branch, 7),
  subjects: subjectsAt(height, branch)
})
const certificate = (kind: 'notarise' | 'finalise', height: number, branch = 0): StoredCertificate => ({
  kind,
  height,
  hash: hashOf(height, branch),
  bytes: Uint8Array.of(height & 255, branch, kind === 'finalise' ? 1 : 0)
})
const row = (kind: VoteRow['kind'], height: number, branch = 0, parentBranch = 0): VoteRow => ({
  kind,
  height,
  hash: hashOf(height, branch),
  parent: hashOf(height - 1, parentBranch)
})
const batch = (parts: Partial<CommitBatch>): CommitBatch => ({ ...EMPTY_BATCH, ...parts })
const chunk = (name: number): StoredChunk => ({
  root: name.toString(16).padStart(4, 'c'),
  bytes: Uint8Array.of(name, name, name)
})
/** Builds a snapshot that references the given chunks. */
const snapshotAt = (height: number, chunks: readonly number[] = [], branch = 0): StoredSnapshot => ({
  height,
  hash: hashOf(height, branch),
  stateRoot: `5${hashOf(height, branch)}`,
  at: 1_000 * height,
  manifest: Uint8Array.of(height & 255, ...chunks),
  chunkRoots: chunks.map(name => chunk(name).root)
})
/**
 * Builds a snapshot entry for a commit. `included` lists the chunks written with it, by default all
 * that it references.
 */
const snapshot = (
  height: number,
  chunks: readonly number[] = [],
  included = chunks
): NonNullable<CommitBatch['snapshot']> => ({
  snapshot: snapshotAt(height, chunks),
  chunks: included.map(chunk)
})
const stateHeader = (height: number, epoch: number): StoredStateHeader => ({
  height,
  epoch,
  bytes: Uint8Array.of(height & 255, epoch)
})
const final = (height: number, branch = 0): { height: number; hash: string } => ({
  height,
  hash: hashOf(height, branch)
})
const key = (fill: number, name = 'Moth'): Identity => ({ secretKey: new Uint8Array(32).fill(fill), name })
/** A fake passphrase-encrypted key. Stores never decrypt it and only use its public fields. */
const sealedKey = (fill: number, name = 'Moth'): SealedKey => ({
  name,
  publicKey: (fill % 256).toString(16).padStart(2, '0').repeat(32),
  sealed: new Uint8Array(76).fill(fill + 100)
})
const GENESIS = Uint8Array.of(1, 2, 3)

/** Registers the contract tests for the adapter called `name`. */
export function storeContract(name: string, harness: StoreHarness): void {
  const opened: NodeStore[] = []
  let databaseCount = 0
  const newDatabaseName = (): string => `contract-${++databaseCount}`
  const watermarks = new InMemoryWatermarks()
  const open = async (database: string): Promise<NodeStore> => {
    const store = await harness.open(database, watermarks.open)
    opened.push(store)
    return store
  }
  const withBlocks = async (heights: number[], database = newDatabaseName()): Promise<NodeStore> => {
    const store = await open(database)
    await store.init(GENESIS)
    await store.commit(batch({ blocks: heights.map(h => block(h)) }))
    return store
  }
  /** Closes the store and opens a new handle on the same database. */
  const reopen = async (database: string, store: NodeStore): Promise<NodeStore> => {
    await store.close()
    return open(database)
  }

  describe(`NodeStore: ${name}`, () => {
    afterEach(async () => {
      await Promise.all(opened.splice(0).map(store => store.close()))
    })

    describe('identity', () => {
      it('is created once and persisted', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        const first = await store.identity(() => key(1))
        expect(await store.identity(() => key(2))).toEqual(first)
        expect(await (await reopen(database, store)).identity(() => key(3))).toEqual(key(1))
      })

      it('is created only once when two callers race', async () => {
        const store = await open(newDatabaseName())
        const [a, b] = await Promise.all([store.identity(() => key(1)), store.identity(() => key(2))])
        expect(a).toEqual(b)
      })

      it('can be replaced with a new key and name in one operation', async () => {
        const store = await open(newDatabaseName())
        await store.identity(() => key(1))
        await store.replaceIdentity(key(9, 'Fern'), EMPTY_WATERMARK)
        expect(await store.identity(() => key(2))).toEqual(key(9, 'Fern'))
      })

      it('keeps the journal of its transactions until the key is replaced or the chain is discarded', async () => {
        const database = newDatabaseName()
        const first = await open(database)
        await first.identity(() => key(1))
        await first.init(GENESIS)
        await first.keepJournal('older')
        await first.keepJournal('newer')
        const store = await reopen(database, first)
        await store.replaceIdentity(key(1, 'Renamed'), EMPTY_WATERMARK)
        expect((await store.load())?.journal).toBe('newer')
        await store.replaceIdentity(key(9), EMPTY_WATERMARK)
        expect((await store.load())?.journal).toBeUndefined()
        await store.keepJournal('newest')
        await store.forgetChain()
        expect((await store.load())?.journal).toBeUndefined()
      })

      it('keeps the sum that scripts have spent when the chain is discarded', async () => {
        const store = await open(newDatabaseName())
        await store.identity(() => key(1))
        await store.init(GENESIS)
        await store.keepJournal('{"version":1,"nextNonce":7,"entries":[],"scriptSpent":1500}')
        await store.forgetChain()
        expect((await store.load())?.journal).toBe('{"version":1,"nextNonce":0,"entries":[],"scriptSpent":1500}')
      })

      it('rejects a key that is not 32 bytes long and keeps the old key', async () => {
        const store = await open(newDatabaseName())
        await store.identity(() => key(1))
        await expect(
          store.replaceIdentity({ secretKey: new Uint8Array(31), name: 'x' }, EMPTY_WATERMARK)
        ).rejects.toBeInstanceOf(StoreError)
        expect(await store.identity(() => key(2))).toEqual(key(1))
      })

      it('keeps an encrypted key locked after a restart, and does not replace it with a new key', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.init(GENESIS)
        await store.identity(() => key(1))
        expect(await store.sealedKey()).toBeNull()
        await store.protectKey(key(1), sealedKey(1))
        expect(await store.identity(() => key(2))).toEqual(key(1))
        const again = await reopen(database, store)
        expect(await again.sealedKey()).toEqual(sealedKey(1))
        const locked = { code: 'locked' }
        await expect(again.identity(() => key(2))).rejects.toMatchObject(locked)
        await expect(again.load()).rejects.toMatchObject(locked)
        await expect(again.castVote(row('notarise', 1), [])).rejects.toMatchObject(locked)
        await expect(again.protectKey(key(1), null)).rejects.toMatchObject(locked)
        await expect(again.replaceIdentity(key(2), EMPTY_WATERMARK)).rejects.toMatchObject(locked)
        again.unlock(sealedKey(3), key(3))
        await expect(again.identity(() => key(2))).rejects.toMatchObject(locked)
        again.unlock(sealedKey(1), key(1))
        expect(await again.identity(() => key(2))).toEqual(key(1))
        expect(await again.castVote(row('notarise', 1), [])).toEqual({ ok: true })
      })

      it('changes or removes the passphrase only if the caller supplies the stored key and any encrypted form of it is well formed', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.identity(() => key(1))
        await expect(store.protectKey(key(2), sealedKey(2))).rejects.toMatchObject({ code: 'closed' })
        await expect(store.protectKey(key(1), { ...sealedKey(1), sealed: new Uint8Array(3) })).rejects.toMatchObject({
          code: 'unavailable'
        })
        expect(await store.sealedKey()).toBeNull()
        await store.protectKey(key(1), sealedKey(1))
        const other = { ...sealedKey(1), sealed: new Uint8Array(76).fill(200) }
        await store.protectKey(key(1), other)
        expect(await store.sealedKey()).toEqual(other)
        await store.protectKey(key(1), null)
        expect(await (await reopen(database, store)).identity(() => key(2))).toEqual(key(1))
      })

      it('stores a replacement key in encrypted form, and accepts a new key after the store is erased', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.identity(() => key(1))
        await store.replaceIdentity(key(9, 'Fern'), EMPTY_WATERMARK, sealedKey(9, 'Fern'))
        expect(await store.identity(() => key(2))).toEqual(key(9, 'Fern'))
        const again = await reopen(database, store)
        expect(await again.sealedKey()).toEqual(sealedKey(9, 'Fern'))
        await again.erase()
        expect(await again.sealedKey()).toBeNull()
        const created = await again.identity(
          () => key(4),
          () => sealedKey(4)
        )
        expect(created).toEqual(key(4))
        expect(await again.sealedKey()).toEqual(sealedKey(4))
      })
    })

    describe('init and load', () => {
      it('load returns null for a new store and returns the genesis after init', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        expect(await store.load()).toBeNull()
        await store.init(GENESIS)
        const stored = await (await reopen(database, store)).load()
        expect(stored).toEqual({
          genesis: GENESIS,
          final: { height: 0, hash: '' },
          snapshot: null,
          blocks: [],
          certificates: [],
          votes: []
        })
      })

      it('rejects a second, different genesis', async () => {
        const store = await open(newDatabaseName())
        await store.init(GENESIS)
        await store.init(GENESIS)
        await expect(store.init(Uint8Array.of(9))).rejects.toMatchObject({ code: 'damaged' })
        expect((await store.load())?.genesis).toEqual(GENESIS)
      })

      it('loads everything that was committed, in ascending order', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.init(GENESIS)
        await store.commit(
          batch({
            blocks: [block(3), block(1), block(2, 1), block(2)],
            certificates: [certificate('notarise', 2), certificate('finalise', 1)]
          })
        )
        await store.castVote(row('notarise', 3), [])
        await store.commit(batch({ final: final(1) }))
        expect(await (await reopen(database, store)).load()).toEqual({
          genesis: GENESIS,
          final: final(1),
          snapshot: null,
          blocks: [block(1), block(2), block(2, 1), block(3)],
          certificates: [certificate('finalise', 1), certificate('notarise', 2)],
          votes: [row('notarise', 3)]
        })
      })

      it('keeps a pending recovery checkpoint until a higher block is committed as final', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.init(GENESIS)
        const checkpointed = { ...final(1), anchor: 'c0ffee' }
        await store.commit(batch({ blocks: [block(1), block(2)], final: final(1) }))
        await store.commit(batch({ final: checkpointed }))
        // Simulates a commit from a handle that does not know about the checkpoint.
        await store.commit(batch({ final: final(1) }))
        const again = await reopen(database, store)
        expect((await again.load())?.final).toEqual(checkpointed)
        await expect(again.commit(batch({ final: { ...final(2), anchor: 'not hex' } }))).rejects.toMatchObject({
          code: 'unavailable'
        })
        await again.commit(batch({ final: final(2) }))
        expect((await again.load())?.final).toEqual(final(2))
      })

      it('loads only the data from the newest snapshot onwards', async () => {
        const store = await withBlocks([1, 2, 3, 4])
        await store.commit(
          batch({
            certificates: [certificate('notarise', 2), certificate('notarise', 3)],
            final: final(3),
            snapshot: snapshot(3, [1, 2])
          })
        )
        const stored = await store.load()
        expect(stored?.snapshot).toEqual({
          ...snapshotAt(3, [1, 2]),
          chunks: new Map([1, 2].map(name => [chunk(name).root, chunk(name).bytes]))
        })
        expect(stored?.blocks).toEqual([block(3), block(4)])
        expect(stored?.certificates).toEqual([certificate('notarise', 3)])
      })

      it('stores certificates for several blocks at one height (R3)', async () => {
        const store = await withBlocks([1])
        await store.commit(
          batch({ blocks: [block(1, 1)], certificates: [certificate('notarise', 1), certificate('notarise', 1, 1)] })
        )
        expect((await store.load())?.certificates).toEqual([certificate('notarise', 1), certificate('notarise', 1, 1)])
      })

      it('is unaffected when a caller mutates bytes that it wrote or read', async () => {
        const store = await open(newDatabaseName())
        const mine = block(1)
        await store.commit(batch({ blocks: [mine] }))
        mine.bytes.fill(99)
        const first = await store.block(mine.hash)
        expect(first).toEqual(block(1))
        first?.bytes.fill(98)
        expect(await store.block(mine.hash)).toEqual(block(1))
      })
    })

    describe('votes (R5, R6)', () => {
      it('accepts a repeated vote and records it only once', async () => {
        const store = await open(newDatabaseName())
        await store.init(GENESIS)
        expect(await store.castVote(row('notarise', 1), [block(1)])).toEqual({ ok: true })
        expect(await store.castVote(row('notarise', 1), [block(1)])).toEqual({ ok: true })
        expect((await store.load())?.votes).toEqual([row('notarise', 1)])
      })

      it('stores the certificate that accompanies a commit vote only if the vote is accepted', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        const proof = (height: number) => ({
          kind: 'notarise' as const,
          height,
          hash: hashOf(height),
          bytes: Uint8Array.of(height)
        })
        await store.castVote(row('notarise', 6, 1), [])
        for (const height of [5, 6])
          expect((await store.castVote(row('finalise', height), [block(height)], [proof(height)])).ok).toBe(
            height === 5
          )
        const again = await reopen(database, store)
        expect([await again.certificate('notarise', 5), await again.certificate('notarise', 6)]).toEqual([
          proof(5),
          null
        ])
      })

      it('stores the block that accompanies a vote only if the vote is accepted', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.castVote(row('finalise', 5), [block(5)])
        expect((await store.castVote(row('finalise', 5, 1), [block(5, 1)])).ok).toBe(false)
        const again = await reopen(database, store)
        expect(await again.block(hashOf(5))).toEqual(block(5))
        expect(await again.block(hashOf(5, 1))).toBeNull()
      })

      it.each([
        ['a second commit vote', row('finalise', 4), row('finalise', 4, 1), 'already-finalised'],
        ['a notarise vote after a commit vote', row('finalise', 4), row('notarise', 4, 1), 'already-finalised'],
        [
          'a commit vote after notarising another block',
          row('notarise', 4),
          row('finalise', 4, 1),
          'notarised-another'
        ],
        ['a second proposal on one parent', row('propose', 4), row('propose', 4, 1), 'proposed-another']
      ] as const)('rejects a conflicting vote or proposal even after a restart: %s', async (_, first, second, code) => {
        const database = newDatabaseName()
        const store = await open(database)
        expect(await store.castVote(first, [])).toEqual({ ok: true })
        const again = await reopen(database, store)
        expect(await again.castVote(second, [])).toEqual({ ok: false, code, existing: first })
      })

      it('allows notarise votes for two blocks at one height, and a commit vote at a height with only one notarise vote', async () => {
        const store = await open(newDatabaseName())
        expect((await store.castVote(row('notarise', 4), [])).ok).toBe(true)
        expect((await store.castVote(row('notarise', 4, 1), [])).ok).toBe(true)
        expect((await store.castVote(row('notarise', 5), [])).ok).toBe(true)
        expect((await store.castVote(row('finalise', 5), [])).ok).toBe(true)
      })

      it('rejects votes at or below the final height and deletes their records', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.init(GENESIS)
        for (const height of [7, 8, 9]) await store.castVote(row('notarise', height), [])
        await store.commit(batch({ final: final(8) }))
        const again = await reopen(database, store)
        expect((await again.load())?.votes).toEqual([row('notarise', 9)])
        expect(await again.castVote(row('notarise', 8), [])).toEqual({
          ok: false,
          code: 'below-watermark',
          existing: null,
          closedUpTo: 8
        })
        expect((await again.castVote(row('notarise', 9), [])).ok).toBe(true)
      })

      it('keeps the steps and the certificate of a fallback, and admits one block per view and phase', async () => {
        const step = (phase: 'prepare' | 'commit', view: number, byte: string): VoteRow =>
          stepToRow(8, { phase, view, hash: byte.repeat(32) })
        const steps = [step('prepare', 1, 'aa'), step('commit', 1, 'aa'), step('prepare', 2, 'bb')]
        const certificate = { kind: 'fallback' as const, height: 8, hash: 'aa'.repeat(32), bytes: Uint8Array.of(1) }
        const database = newDatabaseName()
        const store = await open(database)
        await store.init(GENESIS)
        await store.commit(batch({ certificates: [certificate] }))
        for (const each of steps) expect(await store.castVote(each, [])).toEqual({ ok: true })
        const again = await reopen(database, store)
        expect((await again.load())?.votes).toEqual(steps)
        expect((await again.load())?.certificates).toEqual([certificate])
        expect((await again.castVote(step('commit', 1, 'bb'), [])).ok).toBe(false)
        // The steps are not votes, so they leave the validator free to finalise any block.
        expect(await again.castVote(row('finalise', 8), [])).toEqual({ ok: true })
      })

      it("keeps a validator's commitment to stop voting while it applies, and rejects a new one at heights where the key may have signed", async () => {
        const abstention = (from: number, until: number, serial: number): VoteRow =>
          abstentionToRow({ from, until }, serial, { epochLength: 2, lookahead: 2 })
        const database = newDatabaseName()
        const store = await open(database)
        await store.init(GENESIS)
        expect(await store.castVote(abstention(7, 7, 1), [])).toEqual({ ok: true })
        await store.commit(batch({ final: final(8) }))
        const again = await reopen(database, store)
        expect((await again.load())?.votes).toEqual([abstention(7, 7, 1)])
        expect(await again.castVote(abstention(8, 8, 2), [])).toEqual({
          ok: false,
          code: 'below-watermark',
          existing: null,
          closedUpTo: 8
        })
        expect(await again.castVote(abstention(9, 9, 2), [])).toEqual({ ok: true })
        // Ending an abstention is always allowed.
        expect(await again.castVote(abstention(8, 0, 3), [])).toEqual({ ok: true })
      })

      it('accepts exactly one of two concurrent conflicting votes', async () => {
        const store = await open(newDatabaseName())
        for (let height = 1; height <= 20; height++) {
          const outcomes = await Promise.all([
            store.castVote(row('finalise', height), []),
            store.castVote(row('finalise', height, 1), [])
          ])
          expect(outcomes.filter(outcome => outcome.ok)).toHaveLength(1)
        }
      })

      it.runIf(harness.handles === 'shared')(
        'accepts exactly one of two conflicting votes from different handles on one database',
        async () => {
          const database = newDatabaseName()
          const a = await open(database)
          const b = await open(database)
          for (let height = 1; height <= 20; height++) {
            const outcomes = await Promise.all([
              a.castVote(row('finalise', height), []),
              b.castVote(row('finalise', height, 1), [])
            ])
            expect(outcomes.filter(outcome => outcome.ok)).toHaveLength(1)
          }
        }
      )

      it.runIf(harness.handles === 'exclusive')('denies a second handle on an open database', async () => {
        const database = newDatabaseName()
        await open(database)
        await expect(harness.open(database, watermarks.open)).rejects.toMatchObject({ code: 'denied' })
      })
    })

    describe("the external file that records a key's highest signed height (R6)", () => {
      /**
       * Sets up a key that has voted at heights 3 to 6, with a backup taken before the last two
       * votes.
       */
      const setUpWithBackup = async (): Promise<{ database: string; restore: () => Promise<void> }> => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.identity(() => key(databaseCount))
        await store.init(GENESIS)
        for (const height of [3, 4]) await store.castVote(row('finalise', height), [block(height)])
        await store.close()
        const restore = await harness.backup(database)
        const again = await open(database)
        for (const height of [5, 6])
          expect(await again.castVote(row('finalise', height), [block(height)])).toEqual({ ok: true })
        await again.close()
        return { database, restore }
      }

      it('a database restored from an old backup reports that it is stale and accepts only votes above the highest signed height', async () => {
        const { database, restore } = await setUpWithBackup()
        await restore()
        const store = await open(database)
        await store.load()
        expect(store.findings()).toEqual([{ code: 'older-than-mark', closedUpTo: 6 }])
        for (const height of [4, 5, 6])
          expect(await store.castVote(row('finalise', height, 1), [])).toMatchObject({
            ok: false,
            code: 'below-watermark'
          })
        expect(await store.castVote(row('finalise', 7), [])).toEqual({ ok: true })
        // Once the restored database has been handled, the problem is not reported again after a
        // restart.
        const again = await reopen(database, store)
        expect((await again.load())?.votes.map(vote => vote.height)).toContain(7)
        expect(again.findings()).toEqual([])
        expect(await again.castVote(row('notarise', 8), [])).toEqual({ ok: true })
      })

      it('a restored database rejects a conflicting vote even before load is called', async () => {
        const { database, restore } = await setUpWithBackup()
        await restore()
        expect(await (await open(database)).castVote(row('finalise', 6, 1), [])).toMatchObject({
          ok: false,
          code: 'below-watermark'
        })
      })

      it('a key imported into another database cannot vote again at heights where it has already signed', async () => {
        const { database } = await setUpWithBackup()
        const owner = key(databaseCount)
        const other = await open(newDatabaseName())
        await other.identity(() => key(1, 'Newcomer'))
        await other.init(GENESIS)
        await other.castVote(row('notarise', 2), [])
        await other.replaceIdentity(owner, EMPTY_WATERMARK)
        await expect(other.castVote(row('notarise', 9), [])).rejects.toMatchObject({ code: 'closed' })
        const again = await reopen(`contract-${databaseCount}`, other)
        expect((await again.load())?.votes).toEqual([])
        expect(await again.signingWatermark()).toEqual({ height: 6, promises: 4 })
        expect(await again.castVote(row('finalise', 6, 1), [])).toMatchObject({ ok: false, code: 'below-watermark' })
        expect(await again.castVote(row('finalise', 7), [])).toEqual({ ok: true })
        await again.replaceIdentity(key(1, 'Newcomer'), EMPTY_WATERMARK)
        const back = await reopen(`contract-${databaseCount}`, again)
        expect(await back.castVote(row('notarise', 2, 1), [])).toMatchObject({ ok: false, code: 'below-watermark' })
        await back.close()
        // The first database has no record of the votes that the key cast in the second.
        const first = await open(database)
        expect(await first.castVote(row('finalise', 7, 1), [])).toMatchObject({ ok: false, code: 'below-watermark' })
      })

      it('an imported key does not vote at or below the highest signed height in its key file', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.identity(() => key(1))
        await store.init(GENESIS)
        await store.replaceIdentity(key(77), { height: 40, promises: 90 })
        const again = await reopen(database, store)
        expect(await again.castVote(row('notarise', 40), [])).toMatchObject({ ok: false, code: 'below-watermark' })
        expect(await again.castVote(row('notarise', 41), [])).toEqual({ ok: true })
        expect(await again.signingWatermark()).toEqual({ height: 41, promises: 91 })
      })

      it('a vote fails if the highest signed height cannot be written, and the vote can be retried later', async () => {
        const store = await open(newDatabaseName())
        await store.identity(() => key(databaseCount))
        await store.init(GENESIS)
        await store.castVote(row('notarise', 1), [])
        watermarks.writeError = new Error('no room')
        await expect(store.castVote(row('notarise', 2), [])).rejects.toMatchObject({ code: 'unavailable' })
        watermarks.writeError = null
        expect(await store.castVote(row('notarise', 2, 1), [])).toEqual({ ok: true })
        expect(await store.castVote(row('notarise', 2), [])).toEqual({ ok: true })
        expect(await store.signingWatermark()).toEqual({ height: 2, promises: 3 })
      })

      it('a clean restart reports no storage problems, even with several votes at one height', async () => {
        const database = newDatabaseName()
        const store = await open(database)
        await store.identity(() => key(databaseCount))
        await store.init(GENESIS)
        await Promise.all([0, 1, 2].map(branch => store.castVote(row('notarise', 5, branch), [])))
        await store.commit(batch({ blocks: [block(5)], final: final(5) }))
        const again = await reopen(database, store)
        await again.load()
        expect(again.findings()).toEqual([])
        expect(await again.castVote(row('notarise', 6), [])).toEqual({ ok: true })
      })

      it('two databases that use one key concurrently accept at most one vote per height and report that the key is in use', async () => {
        const first = newDatabaseName()
        const second = newDatabaseName()
        const owner = key(databaseCount)
        const stores = [await open(first), await open(second)]
        for (const store of stores) {
          await store.identity(() => owner)
          await store.init(GENESIS)
        }
        let heightsWithoutVote = 0
        for (let height = 1; height <= 30; height++) {
          const votes = stores.map((store, i) =>
            store.castVote(row('finalise', height, i), []).catch((error: unknown) => error)
          )
          const outcomes = await Promise.all(votes)
          // Losing the race must not be reported as a storage error.
          for (const outcome of outcomes) expect(outcome).not.toBeInstanceOf(Error)
          const accepted = outcomes.filter(outcome => (outcome as { ok?: boolean }).ok === true)
          expect(accepted.length).toBeLessThanOrEqual(1)
          if (accepted.length === 0) heightsWithoutVote++
        }
        expect(heightsWithoutVote).toBeLessThan(30)
        expect(stores.flatMap(store => store.findings()).map(({ code }) => code)).toContain('key-in-use')
      })

      it(
        'two databases with one key never accept conflicting votes, despite concurrent votes and restarts',
        { tags: 'slow' },
        async () => {
          const cast = fc.record({
            storeIndex: fc.nat(1),
            kind: fc.constantFrom('propose', 'notarise', 'finalise'),
            heightOffset: fc.nat(2),
            branch: fc.nat(1),
            /** Number of microtasks to wait before casting the vote. */
            delayTicks: fc.nat(3)
          })
          const step = fc.record({
            casts: fc.array(cast, { minLength: 2, maxLength: 6 }),
            recordRestart: fc.constantFrom(null, null, null, 0, 1)
          })
          await fc.assert(
            fc.property(fc.array(step, { minLength: 4, maxLength: 12 }), async steps => {
              const names = [newDatabaseName(), newDatabaseName()]
              const owner = key(databaseCount)
              const stores = [await open(names[0]!), await open(names[1]!)]
              for (const store of stores) {
                await store.identity(() => owner)
                await store.init(GENESIS)
              }
              const signed: VoteRow[] = []
              for (const [base, { casts, recordRestart }] of steps.entries()) {
                const votes = casts.map(async ({ storeIndex, kind, heightOffset, branch, delayTicks }) => {
                  for (let i = 0; i < delayTicks; i++) await Promise.resolve()
                  const voteRow = row(
                    kind,
                    1 + base + heightOffset,
                    storeIndex * 2 + (kind === 'notarise' ? branch : 0)
                  )
                  const outcome = await stores[storeIndex]!.castVote(voteRow, []).catch(() => null)
                  if (outcome?.ok === true) signed.push(voteRow)
                })
                await Promise.all(votes)
                if (recordRestart === null) continue
                stores[recordRestart] = await reopen(names[recordRestart]!, stores[recordRestart]!)
                // After a restart a node re-signs its stored votes, because the originals may have
                // been lost.
                signed.push(...((await stores[recordRestart].load())?.votes ?? []))
              }
              for (const store of stores) await store.close()
              expect(conflictingPairs(signed)).toEqual([])
            }),
            { numRuns: runsOr(SHARED_KEY_RUNS) }
          )
        }
      )

      it('a key that is imported again after its database was erased cannot vote at heights where it has already signed', async () => {
        const { database } = await setUpWithBackup()
        const owner = key(databaseCount)
        const store = await open(database)
        await store.erase()
        await store.identity(() => key(2))
        await store.init(GENESIS)
        expect(await store.castVote(row('finalise', 6, 1), [])).toEqual({ ok: true })
        await store.replaceIdentity(owner, EMPTY_WATERMARK)
        expect(await (await reopen(database, store)).castVote(row('finalise', 6, 2), [])).toMatchObject({
          code: 'below-watermark'
        })
      })
    })

    describe('snapshots and their chunks', () => {
      const names = async (store: NodeStore): Promise<string[]> => (await store.chunkRoots()).sort()
      const roots = (...chunks: number[]): string[] => chunks.map(name => chunk(name).root).sort()

      it('keeps the newest three snapshots and deletes the chunks that none of them references', async () => {
        const database = newDatabaseName()
        const store = await withBlocks([1, 2, 3, 4, 5], database)
        await store.commit(batch({ final: final(5), snapshot: snapshot(1, [1, 2]) }))
        await store.commit(batch({ snapshot: snapshot(2, [2, 3], [3]) }))
        await store.commit(batch({ snapshot: snapshot(3, [2, 4], [4]) }))
        expect(await names(store)).toEqual(roots(1, 2, 3, 4))
        await store.commit(batch({ snapshot: snapshot(4, [4, 5], [5]) }))
        const again = await reopen(database, store)
        expect(await names(again)).toEqual(roots(2, 3, 4, 5))
        expect(await again.snapshots()).toEqual(
          [snapshotAt(4, [4, 5]), snapshotAt(3, [2, 4]), snapshotAt(2, [2, 3])].slice(0, RETAINED_SNAPSHOTS)
        )
        expect(await again.chunk(chunk(5).root)).toEqual(chunk(5).bytes)
        expect(await again.chunk(chunk(1).root)).toBeNull()
      })

      it("rejects the whole commit if a snapshot's chunk is missing", async () => {
        const store = await withBlocks([1])
        const before = await store.load()
        const rejected = store.commit(
          batch({ blocks: [block(2)], final: final(1), snapshot: snapshot(1, [1, 2], [1]) })
        )
        await expect(rejected).rejects.toMatchObject({ code: 'unavailable' })
        expect(await store.load()).toEqual(before)
        expect(await store.chunkRoots()).toEqual([])
      })

      it('keeps downloaded chunks until their snapshot is committed, and then deletes the chunks that the snapshot does not use', async () => {
        const database = newDatabaseName()
        const store = await withBlocks([1, 2, 3], database)
        await store.keepChunks([chunk(7), chunk(8)])
        const again = await reopen(database, store)
        expect(await names(again)).toEqual(roots(7, 8))
        await again.keepChunks([chunk(7), chunk(9)])
        await again.commit(batch({ final: final(2), snapshot: snapshot(2, [1]) }))
        expect(await names(again)).toEqual(roots(1, 7, 8, 9))
        await again.commit(batch({ final: final(3), snapshot: snapshot(3, [7, 8], []) }))
        expect(await names(again)).toEqual(roots(1, 7, 8))
        expect((await again.load())?.snapshot?.chunks.get(chunk(7).root)).toEqual(chunk(7).bytes)
      })

      it('never prunes the blocks and certificates that prove a retained snapshot', async () => {
        const store = await withBlocks([1, 2, 3, 4, 5, 6])
        const certificates = [1, 2, 3, 4, 5, 6].map(h => certificate('finalise', h))
        await store.commit(batch({ certificates, final: final(6), snapshot: snapshot(2) }))
        await store.commit(batch({ snapshot: snapshot(5), pruneBelow: 6 }))
        expect((await store.range(0, 10)).map(({ height }) => height)).toEqual([2, 5, 6])
        expect(await store.certificate('finalise', 2)).toEqual(certificate('finalise', 2))
        expect(await store.certificate('finalise', 3)).toBeNull()
        // Two more snapshots evict the first. The next pruning then deletes the block that proved
        // it.
        await store.commit(batch({ blocks: [block(7), block(8)], final: final(8), snapshot: snapshot(7) }))
        await store.commit(batch({ snapshot: snapshot(8), pruneBelow: 8 }))
        expect((await store.range(0, 10)).map(({ height }) => height)).toEqual([5, 7, 8])
      })
    })

    describe('commit', () => {
      it('is atomic', async () => {
        const store = await withBlocks([1])
        await store.castVote(row('notarise', 2), [])
        const before = await store.load()
        // The last certificate cannot be stored because `bytes` is a function. The earlier parts of
        // the batch must be rolled back.
        const unwritable = { ...certificate('finalise', 2), bytes: (() => 0) as unknown as Uint8Array }
        const rejected = store.commit(
          batch({
            blocks: [block(2)],
            removeBlocks: [hashOf(1)],
            final: final(2),
            certificates: [certificate('notarise', 2), unwritable]
          })
        )
        await expect(rejected).rejects.toBeInstanceOf(StoreError)
        expect(await store.load()).toEqual(before)
      })

      it('never replaces the final block or the newest snapshot with an older one (S2)', async () => {
        const store = await withBlocks([1, 2, 3, 4, 5])
        await store.commit(batch({ final: final(5), snapshot: snapshot(4) }))
        await store.commit(batch({ final: final(3), snapshot: snapshot(2, [1]) }))
        expect(await store.load()).toMatchObject({ final: final(5), snapshot: snapshotAt(4) })
        expect(await store.chunkRoots()).toEqual([])
        expect(await store.castVote(row('notarise', 4), [])).toMatchObject({ code: 'below-watermark' })
      })

      it('removes the blocks that lost to a final block, together with their certificates', async () => {
        const store = await withBlocks([1])
        await store.commit(
          batch({ blocks: [block(1, 1)], certificates: [certificate('notarise', 1), certificate('notarise', 1, 1)] })
        )
        await store.commit(batch({ final: final(1), removeBlocks: [hashOf(1, 1), 'ffffff'] }))
        expect(await store.block(hashOf(1, 1))).toBeNull()
        expect(await store.load()).toMatchObject({ blocks: [block(1)], certificates: [certificate('notarise', 1)] })
      })

      it('keeps a block and its certificates if one commit both removes and adds it', async () => {
        const store = await withBlocks([1])
        await store.castVote(row('notarise', 2), [block(2)])
        const certificates = [certificate('finalise', 2)]
        await store.commit(
          batch({
            blocks: [block(2)],
            certificates,
            removeBlocks: [hashOf(1), hashOf(2)],
            final: final(2),
            snapshot: snapshot(2)
          })
        )
        expect(await store.load()).toMatchObject({ blocks: [block(2)], certificates, snapshot: snapshotAt(2) })
        expect(await store.block(hashOf(1))).toBeNull()
      })

      it('prunes below the requested height but keeps what a restart needs', async () => {
        const store = await withBlocks([1, 2, 3, 4, 5, 6])
        const certificates = [1, 2, 3, 4].map(h => certificate('finalise', h))
        await store.commit(batch({ certificates, final: final(6), pruneBelow: 6 }))
        expect((await store.usage()).lowestBlock).toBe(1)
        await store.commit(batch({ snapshot: snapshot(4), pruneBelow: 3 }))
        expect((await store.usage()).lowestBlock).toBe(3)
        await store.commit(batch({ pruneBelow: 6 }))
        expect(await store.range(0, 10)).toEqual([block(4), block(5), block(6)])
        expect(await store.block(hashOf(3))).toBeNull()
        expect(await store.certificate('finalise', 3)).toBeNull()
        expect(await store.certificate('finalise', 4)).toEqual(certificate('finalise', 4))
      })
    })

    describe('reading', () => {
      it('returns final blocks in ascending height order', async () => {
        const store = await withBlocks([1, 2, 3, 4, 5])
        expect(await store.range(1, 10)).toEqual([])
        await store.commit(batch({ final: final(4) }))
        expect(await store.range(2, 2)).toEqual([block(2), block(3)])
        expect(await store.range(3, 10)).toEqual([block(3), block(4)])
        expect(await store.range(5, 10)).toEqual([])
        expect(await store.range(1, 0)).toEqual([])
      })

      it('returns at most MAX_READ_BLOCKS blocks per call', async () => {
        const store = await withBlocks(Array.from({ length: MAX_READ_BLOCKS + 3 }, (_, i) => i + 1))
        await store.commit(batch({ final: final(MAX_READ_BLOCKS + 3) }))
        expect(await store.range(1, 10_000)).toHaveLength(MAX_READ_BLOCKS)
      })

      it('finds certificates by kind and height', async () => {
        const store = await withBlocks([1])
        await store.commit(batch({ certificates: [certificate('notarise', 1)] }))
        expect(await store.certificate('notarise', 1)).toEqual(certificate('notarise', 1))
        expect(await store.certificate('finalise', 1)).toBeNull()
        expect(await store.certificate('notarise', 2)).toBeNull()
      })

      it('finds final blocks by agent or meme, newest first, including after a restart and after pruning', async () => {
        const database = newDatabaseName()
        const store = await withBlocks([1, 2, 3, 4, 5, 6, 7, 8], database)
        await store.commit(batch({ final: final(7), snapshot: snapshot(5) }))
        const again = await reopen(database, store)
        const found = async (subject: string, before: number, count: number) =>
          (await again.blocksOf(subject, before, count)).map(({ height }) => height)
        expect(await again.blocksOf('b2', 7, 1)).toEqual([block(6)])
        expect(await found('a1', 100, 10)).toEqual([6, 4, 2])
        expect(await found('a1', 6, 1)).toEqual([4])
        expect(await found('b2', 100, 10)).toEqual([6, 3])
        expect(await found('dd', 100, 10)).toEqual([])
        expect(await found('a1', 0, 10)).toEqual([])
        await again.commit(batch({ pruneBelow: 5, removeBlocks: [hashOf(6)] }))
        expect(await found('a1', 100, 10)).toEqual([])
      })

      it('retains the first state header of every epoch and the newest header', async () => {
        const store = await withBlocks([1, 2, 3])
        const found = async (from: number, count = 10) =>
          (await store.stateHeaders(from, count)).map(({ height }) => height)
        for (const height of [1, 2, 3, 4])
          await store.commit(batch({ stateHeaders: [stateHeader(height, height < 4 ? 0 : 1)] }))
        expect(await found(0)).toEqual([1, 4])
        await store.commit(
          batch({
            stateHeaders: [stateHeader(5, 1), stateHeader(6, 1)],
            final: final(3),
            snapshot: snapshot(3),
            pruneBelow: 3
          })
        )
        expect(await found(0)).toEqual([1, 4, 6])
        // Add an older header that was fetched late.
        await store.commit(batch({ stateHeaders: [stateHeader(2, 2)] }))
        expect(await found(0)).toEqual([1, 2, 4, 6])
        expect(await found(2, 2)).toEqual([2, 4])
        expect(await store.stateHeaders(4, 1)).toEqual([stateHeader(4, 1)])
      })

      it('loads the chain together with its state headers, in ascending order', async () => {
        const store = await withBlocks([1])
        const stateHeaders = [1, 2, 3].map(height => ({ height, epoch: height, bytes: Uint8Array.of(height) }))
        await store.commit(batch({ stateHeaders }))
        const chain = { stored: await store.load(), stateHeaders: stateHeaders.map(({ bytes }) => bytes) }
        expect(await store.loadChain('newest')).toEqual(chain)
        expect(await store.loadChain('all')).toEqual(chain)
      })

      it('reports its usage', async () => {
        const store = await open(newDatabaseName())
        expect(await store.usage()).toMatchObject({ kind: harness.kind, blocks: 0, lowestBlock: 0 })
        await store.commit(batch({ blocks: [block(3), block(4)] }))
        expect(await store.usage()).toMatchObject({ kind: harness.kind, blocks: 2, lowestBlock: 3 })
      })
    })

    it('keeps the encrypted key, the genesis and all vote records when the chain is discarded (R6)', async () => {
      const database = newDatabaseName()
      // Use a unique key, because other tests have already voted with the common ones.
      const own = key(databaseCount)
      const sealed = sealedKey(databaseCount)
      const first = await open(database)
      await first.identity(
        () => own,
        () => sealed
      )
      await first.init(GENESIS)
      const filled = {
        blocks: [block(1), block(2)],
        certificates: [certificate('finalise', 1)],
        final: final(1),
        snapshot: snapshot(1, [1])
      }
      await first.commit(batch(filled))
      await first.castVote(row('finalise', 3), [block(3)])
      const store = await reopen(database, first)
      await store.forgetChain()
      const after = await reopen(database, store)
      expect(await after.sealedKey()).toEqual(sealed)
      await expect(after.identity(() => key(2))).rejects.toMatchObject({ code: 'locked' })
      after.unlock(sealed, own)
      expect(await after.load()).toEqual({
        genesis: GENESIS,
        final: { height: 0, hash: '' },
        snapshot: null,
        blocks: [],
        certificates: [],
        votes: [row('finalise', 3)]
      })
      expect(await after.usage()).toMatchObject({ blocks: 0 })
      expect([await after.chunkRoots(), await after.blocksOf('a1', 9, 9)]).toEqual([[], []])
      expect(await after.castVote(row('notarise', 1, 1), [])).toMatchObject({ code: 'below-watermark' })
      expect(await after.castVote(row('notarise', 3, 1), [])).toMatchObject({ code: 'already-finalised' })
      await after.commit(batch(filled))
      expect((await after.load())?.final).toEqual(final(1))
    })

    it.each([
      ['closes', 'with', 'c0ffee', { code: 'below-watermark' }],
      ['does not close', 'without', undefined, { ok: true }]
    ])(
      '%s the next height when a key that has abstained discards a chain %s a pending checkpoint (R14)',
      async (_, __, checkpoint, outcome) => {
        const store = await open(newDatabaseName())
        await store.init(GENESIS)
        await store.commit(
          batch({ blocks: [block(1)], final: { ...final(1), ...(checkpoint && { anchor: checkpoint }) } })
        )
        await store.castVote(abstentionToRow({ from: 1, until: 0 }, 1, { epochLength: 2, lookahead: 2 }), [])
        await store.forgetChain()
        await store.forgetChain()
        expect(await store.castVote(row('notarise', 2), [])).toMatchObject(outcome)
        expect(await store.castVote(row('notarise', 3), [])).toEqual({ ok: true })
      }
    )

    it('is empty after an erase, including its key', async () => {
      const database = newDatabaseName()
      const store = await open(database)
      await store.identity(() => key(1))
      await store.init(GENESIS)
      await store.commit(batch({ blocks: [block(1)], certificates: [certificate('finalise', 1)], final: final(1) }))
      await store.erase()
      expect(await store.load()).toBeNull()
      expect(await store.block(hashOf(1))).toBeNull()
      expect(await store.certificate('finalise', 1)).toBeNull()
      expect(await store.usage()).toMatchObject({ blocks: 0, lowestBlock: 0 })
      expect(await store.identity(() => key(2))).toEqual(key(2))
      await store.init(Uint8Array.of(8))
      expect((await (await reopen(database, store)).load())?.genesis).toEqual(Uint8Array.of(8))
    })

    it("rejects calls with 'closed' after close", async () => {
      const store = await open(newDatabaseName())
      await store.close()
      await store.close()
      for (const call of [
        () => store.load(),
        () => store.castVote(row('notarise', 1), []),
        () => store.commit(batch({})),
        () => store.usage()
      ]) {
        await expect(call()).rejects.toMatchObject({ code: 'closed' })
      }
    })

    it(
      'behaves like the reference model for random sequences of operations and restarts',
      { tags: 'slow' },
      async () => {
        await fc.assert(
          fc.property(fc.array(step, { maxLength: MODEL_STEPS }), async steps => {
            const database = newDatabaseName()
            const model = new StoreModel()
            let store = await open(database)
            for (const next of steps) {
              if (next.do === 'reopen') store = await reopen(database, store)
              else expect(await perform(store, next)).toEqual(await perform(model, next))
              expect(await store.load()).toEqual(await model.load())
            }
            await store.close()
          }),
          { numRuns: runsOr(MODEL_RUNS) }
        )
      }
    )
  })
}

/** Returns the pairs of rows that would prove equivocation if one key signed both (R5). */
function conflictingPairs(rows: readonly VoteRow[]): [VoteRow, VoteRow][] {
  return rows.flatMap((a, i) =>
    rows.slice(i + 1).flatMap((b): [VoteRow, VoteRow][] => {
      if (a.height !== b.height || a.hash === b.hash) return []
      const proposals = a.kind === 'propose' && b.kind === 'propose'
      const votes = a.kind !== 'propose' && b.kind !== 'propose' && (a.kind === 'finalise' || b.kind === 'finalise')
      return (proposals && a.parent === b.parent) || votes ? [[a, b]] : []
    })
  )
}

/** Watermark files held in memory. Like the real files, they are outside every database. */
class InMemoryWatermarks {
  /** If set, writes throw this error. */
  writeError: Error | null = null
  readonly #files = new Map<string, Uint8Array>()

  readonly open: OpenWatermark = async (genesis, identity, writer) => {
    const name = `${genesis.join('.')} ${identity.secretKey.join('.')}`
    return new WatermarkStore(
      {
        read: async () => (this.#files.get(name) ?? new Uint8Array(0)).slice(),
        update: async change => {
          if (this.writeError !== null) throw this.writeError
          const before = this.#files.get(name) ?? new Uint8Array(0)
          const write = change(before)
          if (write === null) return
          const after = new Uint8Array(Math.max(before.length, write.at + write.bytes.length))
          after.set(before)
          after.set(write.bytes, write.at)
          this.#files.set(name, after)
        },
        close: async () => undefined
      },
      writer
    )
  }
}

type Step =
  | { do: 'init' }
  | { do: 'vote'; row: VoteRow; keep: boolean }
  | { do: 'commit'; batch: CommitBatch }
  | { do: 'range'; from: number; count: number }
  | { do: 'certificate'; kind: 'notarise' | 'finalise'; height: number }
  | { do: 'stateHeaders'; from: number; count: number }
  | { do: 'blocksOf'; subject: string; before: number; count: number }
  | { do: 'keepChunks'; chunks: StoredChunk[] }
  | { do: 'forgetChain' }
  | { do: 'erase' }
  | { do: 'reopen' }

type StoreOperations = Pick<
  NodeStore,
  | 'init'
  | 'castVote'
  | 'commit'
  | 'range'
  | 'certificate'
  | 'forgetChain'
  | 'erase'
  | 'block'
  | 'blocksOf'
  | 'stateHeaders'
  | 'keepChunks'
  | 'chunkRoots'
  | 'snapshots'
>

async function perform(store: StoreOperations, step: Exclude<Step, { do: 'reopen' }>): Promise<unknown> {
  switch (step.do) {
    case 'init':
      return store.init(GENESIS)
    case 'vote':
      return [
        await store.castVote(
          step.row,
          step.keep ? [block(step.row.height, Number.parseInt(step.row.hash.slice(4), 16))] : []
        ),
        await store.block(step.row.hash)
      ]
    case 'commit':
      await store.commit(step.batch)
      return [await store.chunkRoots(), await store.snapshots()]
    case 'keepChunks':
      await store.keepChunks(step.chunks)
      return store.chunkRoots()
    case 'stateHeaders':
      return store.stateHeaders(step.from, step.count)
    case 'blocksOf':
      return store.blocksOf(step.subject, step.before, step.count)
    case 'range':
      return store.range(step.from, step.count)
    case 'certificate':
      return store.certificate(step.kind, step.height)
    case 'forgetChain':
      await store.forgetChain()
      return [await store.chunkRoots(), await store.snapshots(), await store.stateHeaders(0, 9)]
    case 'erase':
      return store.erase()
  }
}

/**
 * The ids of the state chunks used in random tests. There are few, so that the snapshots in one
 * test run share chunks.
 */
const CHUNK_IDS = [1, 2, 3, 4]
const heights = fc.integer({ min: 1, max: 9 })
const branches = fc.integer({ min: 0, max: 1 })
const kinds = fc.constantFrom('notarise' as const, 'finalise' as const)
const position = fc.tuple(heights, branches)

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 2, arbitrary: fc.constant({ do: 'init' as const }) },
  {
    weight: 8,
    arbitrary: fc
      .tuple(
        fc.constantFrom('propose' as const, 'notarise' as const, 'finalise' as const),
        heights,
        branches,
        branches,
        fc.boolean()
      )
      .map(([kind, height, branch, parent, keep]) => ({
        do: 'vote' as const,
        row: row(kind, height, branch, parent),
        keep
      }))
  },
  {
    weight: 8,
    arbitrary: fc
      .record({
        blocks: fc.array(
          position.map(([h, b]) => block(h, b)),
          { maxLength: 4 }
        ),
        certificates: fc.array(
          fc.tuple(kinds, position).map(([kind, [h, b]]) => certificate(kind, h, b)),
          { maxLength: 4 }
        ),
        final: fc.option(
          position.map(([h, b]) => final(h, b)),
          { freq: 3 }
        ),
        snapshot: fc.option(
          fc.tuple(heights, fc.subarray(CHUNK_IDS)).map(([height, names]) => snapshot(height, names)),
          { freq: 2 }
        ),
        stateHeaders: fc.array(
          heights.map(height => stateHeader(height, Math.floor(height / 3))),
          { maxLength: 2 }
        ),
        pruneBelow: fc.oneof(fc.constant(0), heights),
        removeBlocks: fc.array(
          position.map(([h, b]) => hashOf(h, b)),
          { maxLength: 2 }
        )
      })
      .map(batch => ({ do: 'commit' as const, batch }))
  },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('range' as const),
      from: fc.integer({ min: 0, max: 9 }),
      count: fc.integer({ min: 0, max: 9 })
    })
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('certificate' as const), kind: kinds, height: heights }) },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('stateHeaders' as const),
      from: fc.integer({ min: 0, max: 9 }),
      count: fc.integer({ min: 0, max: 4 })
    })
  },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('blocksOf' as const),
      subject: fc.constantFrom('a1', 'b2', 'c3', 'dd'),
      before: fc.integer({ min: 0, max: 11 }),
      count: fc.integer({ min: 0, max: 4 })
    })
  },
  {
    weight: 2,
    arbitrary: fc.subarray(CHUNK_IDS).map(names => ({ do: 'keepChunks' as const, chunks: names.map(chunk) }))
  },
  { weight: 1, arbitrary: fc.constant({ do: 'forgetChain' as const }) },
  { weight: 1, arbitrary: fc.constant({ do: 'erase' as const }) },
  { weight: 1, arbitrary: fc.constant({ do: 'reopen' as const }) }
)
