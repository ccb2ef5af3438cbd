import { describe, expect, it, vi } from 'vitest'
import type { StoredSnapshot } from '../ports.ts'
import { SnapshotList } from './snapshotList.ts'

const snapshotAt = (height: number, chunkRoots: string[]): StoredSnapshot => ({
  height,
  hash: `block ${height}`,
  stateRoot: '',
  at: 0,
  manifest: new Uint8Array(1),
  chunkRoots
})

function listOf(stored: StoredSnapshot[]) {
  const store = {
    snapshots: vi.fn(async () => [...stored]),
    chunk: vi.fn(async () => new Uint8Array(10)),
    certificate: async () => null
  }
  return { list: new SnapshotList(store), store }
}

describe('SnapshotList', () => {
  it('reads each chunk once, although polls overlap and a later snapshot shares it', async () => {
    const stored = [snapshotAt(65, ['a', 'b'])]
    const { list, store } = listOf(stored)
    await Promise.all([list.refresh(), list.refresh()])
    await list.refresh()
    expect(store.snapshots).toHaveBeenCalledTimes(1)

    stored.unshift(snapshotAt(129, ['a', 'c']))
    list.noteWritten({ snapshot: stored[0]!, chunks: [{ root: 'c', bytes: new Uint8Array(100) }] })
    await list.refresh()
    expect(list.view.map(({ bytes }) => bytes)).toEqual([111, 21])
    expect(store.chunk).toHaveBeenCalledTimes(2)
  })

  it('does not read back the chunks of a download', async () => {
    const stored: StoredSnapshot[] = []
    const { list, store } = listOf(stored)
    list.noteChunks([{ root: 'a', bytes: new Uint8Array(100) }])
    await list.refresh()
    stored.push(snapshotAt(65, ['a']))
    list.noteWritten({ snapshot: stored[0]!, chunks: [] })
    await list.refresh()
    expect(list.view).toMatchObject([{ bytes: 101 }])
    expect(store.chunk).not.toHaveBeenCalled()
  })
})
