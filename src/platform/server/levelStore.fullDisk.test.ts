/** Tests the server's store on a real file system that fills up and is freed again. */
import { randomBytes } from 'node:crypto'
import { readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { EMPTY_BATCH } from '#node/ports'
import { createSmallDisk, hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { openLevelStore } from './levelStore.ts'
import { watermarksInFolder } from './watermarkFiles.ts'

const hashAt = (height: number) => height.toString(16).padStart(64, '0')
/** Random bytes cannot be compressed, so LevelDB's tables are as large as its logs. */
const blockAt = (height: number, size: number) => ({
  ...EMPTY_BATCH,
  blocks: [{ hash: hashAt(height), height, bytes: new Uint8Array(randomBytes(size)), subjects: [] }],
  final: { height, hash: hashAt(height) }
})

async function setUp(megabytes: number) {
  const disk = await createSmallDisk(megabytes)
  const directory = join(disk.path, 'node')
  const watermarks = watermarksInFolder(join(disk.path, 'promises'), () => 'key')
  const opened = []
  const open = async () => {
    opened.push(await openLevelStore(directory, watermarks))
    return opened.at(-1)
  }
  const remove = async () => {
    for (const store of opened) await store.close()
    await disk.remove()
  }
  onTestFinished(remove)
  const store = await open()
  await store.init(Uint8Array.of(1))
  return { disk, directory, store, open, remove }
}

describe.runIf(hasSmallDisks())('the LevelDB store on a disk that fills up', () => {
  it('keeps the writes that follow a torn one, and can be read in between', async () => {
    const { disk, store, open } = await setUp(16)
    await store.commit(blockAt(1, 1000))
    disk.fill()
    await expect(store.commit(blockAt(2, 10_000))).rejects.toMatchObject({ code: 'full' })
    expect((await store.block(hashAt(1))).height).toBe(1)
    disk.free()
    for (let height = 2; height <= 40; height++) await store.commit(blockAt(height, 1000))
    await store.close()

    const restarted = await open()
    expect((await restarted.load()).final.height).toBe(40)
    expect(await restarted.range(1, 100)).toHaveLength(40)
    expect((await restarted.usage()).blocks).toBe(40)
  })

  it('keeps every confirmed write, whenever the disk fills and however much is left', { tags: 'slow' }, async () => {
    // Up to 5 MB are left, so that a compaction or a reopening can be the write that fails.
    const leftBytes = fc.oneof(fc.nat(20_000), fc.nat(5_000_000))
    const episode = fc.record({ leftBytes, blockBytes: fc.integer({ min: 100_000, max: 250_000 }), after: fc.nat(25) })
    const property = fc.property(fc.array(episode, { minLength: 2, maxLength: 5 }), async episodes => {
      const { disk, store, open, remove } = await setUp(128)
      let height = 0
      const write = async (size: number) => {
        await store.commit(blockAt(height + 1, size))
        height++
      }
      for (const { leftBytes, blockBytes, after } of episodes) {
        disk.fill(leftBytes)
        for (let failures = 0; failures < 3;)
          await write(blockBytes).catch((error: unknown) => {
            expect(error).toMatchObject({ code: 'full' })
            failures++
          })
        disk.free()
        for (let i = 0; i < after; i++) await write(blockBytes)
      }
      await store.close()
      const restarted = await open()
      expect((await restarted.load()).blocks.map(block => block.height).slice(0, height)).toEqual(
        Array.from({ length: height }, (_, i) => i + 1)
      )
      await remove()
    })
    await fc.assert(property, { numRuns: 10 })
  })

  it('refuses to open on a full disk, and has lost nothing once there is space', async () => {
    const { disk, store, open } = await setUp(16)
    await store.commit(blockAt(1, 50_000))
    await store.close()
    disk.fill()
    await expect(open()).rejects.toThrow(/is full\. Free some space and start again/)
    disk.free()
    expect((await (await open()).load()).final.height).toBe(1)
  })

  it('creates no empty database in place of one whose folder has gone', async () => {
    const { disk, directory, store } = await setUp(16)
    disk.fill()
    await expect(store.commit(blockAt(1, 10_000))).rejects.toMatchObject({ code: 'full' })
    disk.free()
    renameSync(directory, `${directory}-away`)
    await expect(store.commit(blockAt(1, 10_000))).rejects.toMatchObject({ code: 'unavailable' })
    renameSync(`${directory}-away`, directory)
    await store.commit(blockAt(1, 10_000))
    expect((await store.load()).final.height).toBe(1)
  })

  it('names the full disk if the watermark file cannot be written, and votes later', async () => {
    const { disk, store } = await setUp(16)
    await store.identity(() => ({ secretKey: new Uint8Array(32).fill(1), name: 'Ada' }))
    const row = { kind: 'notarise', height: 1, hash: hashAt(1), parent: hashAt(0) }
    // The database's few records fit into the page that its log has already.
    disk.fill()
    await expect(store.castVote(row, [])).rejects.toThrow(/The disk that holds .*promises is full/)
    disk.free()
    expect(await store.castVote(row, [])).toMatchObject({ ok: true })
    expect(readdirSync(join(disk.path, 'promises'))).toEqual(['key'])
  })
})
