import { describe, expect, it } from 'vitest'
import { storeContract } from './contract/storeContract.ts'
import { EMPTY_BATCH } from '#node/ports'
import { MemoryDatabase, MemoryStore } from './memoryStore.ts'

const databases = new Map<string, MemoryDatabase>()

storeContract('memory', {
  open: async (name, openWatermark) => {
    const database = databases.get(name) ?? new MemoryDatabase()
    databases.set(name, database)
    return new MemoryStore(database, openWatermark)
  },
  backup: async name => {
    const restore = databases.get(name)!.backup()
    return async () => restore()
  },
  handles: 'shared',
  kind: 'memory'
})

describe('MemoryStore', () => {
  it("rejects a write beyond its size limit with 'full' and keeps its contents (S10)", async () => {
    const store = new MemoryStore(new MemoryDatabase(100))
    const block = (height: number, length: number) => ({
      hash: `0${height}`,
      height,
      bytes: new Uint8Array(length),
      subjects: []
    })
    const batch = EMPTY_BATCH
    await store.commit({ ...batch, blocks: [block(1, 60)] })
    await expect(store.commit({ ...batch, blocks: [block(2, 50)] })).rejects.toMatchObject({ code: 'full' })
    expect(await store.usage()).toMatchObject({ usedBytes: 60, quotaBytes: 100, blocks: 1 })
    await store.commit({ ...batch, removeBlocks: ['01'], blocks: [block(2, 50)] })
    expect(await store.usage()).toMatchObject({ usedBytes: 50, blocks: 1 })
  })
})
