import { expect, it } from 'vitest'
import { MemoryStore } from '#platform/memoryStore'
import { storeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { lacksLargeState } from './largeState.ts'

const lacks = async (store: MemoryStore, bytes?: number) =>
  lacksLargeState(bytes, await store.loadChain('newest'), store)

it('is true for a new tab only if the state is large', async () => {
  expect(await lacks(new MemoryStore(), 7_000_000)).toBe(true)
  expect(await lacks(new MemoryStore())).toBe(false)
})

it('is false for a tab that has begun the download', async () => {
  const store = new MemoryStore()
  await store.keepChunks([{ root: 'ab'.repeat(32), bytes: Uint8Array.of(1) }])
  expect(await lacks(store, 7_000_000)).toBe(false)
})

it('is false for a tab that has the state, unless the room has outgrown it', { tags: 'slow' }, async () => {
  const store = new MemoryStore()
  const { stateBytes } = await storeOldRoom(store, { visitors: 500 })
  expect(await lacks(store, 1.2 * stateBytes)).toBe(false)
  expect(await lacks(store, 10 * stateBytes)).toBe(true)
})
