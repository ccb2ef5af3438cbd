import { expect, it } from 'vitest'
import { MemoryTables } from './memoryTables.ts'

it('reads, writes and prunes a long chain without visiting its other rows', () => {
  const visited = new Set<number>()
  const blockAt = (height: number) =>
    new Proxy(
      { height, hash: String(height), bytes: new Uint8Array(1), subjects: [] },
      { get: (row, field: keyof typeof row) => (visited.add(height), row[field]) }
    )
  const add = (height: number) => ({ table: 'blocks' as const, row: blockAt(height) })
  const tables = new MemoryTables()
  tables.apply({ removals: [], additions: Array.from({ length: 4096 }, (_, height) => add(height)) })
  visited.clear()

  const changes = { removals: [{ table: 'blocks' as const, from: 0, to: 1 }], additions: [add(4096)] }
  expect(tables.growthOf(changes)).toBe(-1)
  tables.apply(changes)
  expect(tables.answer({ range: 'blocks', limit: 1, newestFirst: true })).toMatchObject([{ height: 4096 }])
  expect(tables.usedBytes).toBe(4095)
  expect(visited.size).toBeLessThan(64)
})
