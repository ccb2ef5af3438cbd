import { statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { afterEach, expect, it, vi } from 'vitest'
import { freeBytes } from './diskSpace'
import { openPlotFolder } from './plotFolder'

vi.mock('node:fs', { spy: true })
afterEach(() => vi.restoreAllMocks())

it.each([
  ['an ordinary disk', 'linux', { bsize: 4096 }, 4_096_000],
  ['a folder of Docker Desktop', 'linux', { bsize: 2 ** 20, frsize: 4096 }, 4_096_000],
  ['such a folder, if Node has no frsize', 'linux', { bsize: 2 ** 20 }, null],
  ['a disk with large clusters', 'win32', { bsize: 65_536 }, 65_536_000]
] as const)('reports the free space of %s rightly or not at all', async (_, platform, sizes, expected) => {
  const plots = await openPlotFolder(tmpdir())
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform)
  vi.mocked(statfsSync).mockReturnValue({ bavail: 1000, ...sizes })
  expect([freeBytes(tmpdir()), await plots.free()]).toEqual([expected, expected ?? Infinity])
})
