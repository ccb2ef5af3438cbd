import { statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { afterEach, expect, it, vi } from 'vitest'
import { freeBytes } from './diskSpace.ts'
import { openPlotFolder } from './plotFolder.ts'

vi.mock('node:fs', { spy: true })
afterEach(() => vi.restoreAllMocks())

it.each([
  ['an ordinary disk', { bsize: 4096, frsize: 4096 }, 4_096_000],
  ['a folder of Docker Desktop', { bsize: 2 ** 20, frsize: 4096 }, 4_096_000],
  ['a disk with large clusters', { bsize: 65_536, frsize: 65_536 }, 65_536_000]
])('reports the free space of %s', async (_, sizes, expected) => {
  const plots = await openPlotFolder(tmpdir())
  vi.mocked(statfsSync).mockReturnValue({ bavail: 1000, ...sizes })
  expect([freeBytes(tmpdir()), await plots.free()]).toEqual([expected, expected])
})
