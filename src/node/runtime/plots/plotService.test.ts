import { describe, expect, it } from 'vitest'
import { PlotError } from '../../plots/plotStorage.ts'
import { MemoryFolder } from './memoryFolder.ts'
import { PlotService } from './plotService.ts'

const OWNER = new Uint8Array(32).fill(1)
const SEED = new Uint8Array(32).fill(2)
const LEAVES = 1 << 13

async function openService(folder) {
  const service = new PlotService({
    folderOf: async () => folder,
    yieldToEventLoop: async () => undefined,
    now: () => 0,
    spawnHelper: () => expect.unreachable(),
    gpuGenerator: async () => null,
    gpuScanner: async () => null
  })
  await service.open(OWNER)
  return service
}

/** Returns a folder that holds an unreadable file under the name of the plot for `SEED`. */
async function folderWithUnreadablePlot() {
  const scratch = await openService(new MemoryFolder())
  await scratch.make(SEED, LEAVES)
  const [{ name }] = await scratch.plots()
  await scratch.remove(name)
  const folder = new MemoryFolder()
  await (await folder.open(name)).write(0, Uint8Array.of(1, 2, 3))
  return { folder, name }
}

describe('PlotService.make', () => {
  it('keeps an existing file that it cannot read', async () => {
    const { folder, name } = await folderWithUnreadablePlot()
    const service = await openService(folder)
    const error = await service.make(SEED, LEAVES).catch((each: unknown) => each)
    expect(folder.files.get(name)?.bytes).toEqual(Uint8Array.of(1, 2, 3))
    expect(error).toMatchObject({ code: 'no-plot' })
    expect(await service.plots()).toMatchObject([{ name, state: 'unreadable' }])
  })

  it('keeps an existing file that another tab has open', async () => {
    const { folder, name } = await folderWithUnreadablePlot()
    folder.open = () => Promise.reject(new PlotError('plot-busy', 'Another tab is using this plot.'))
    const service = await openService(folder)
    await expect(service.make(SEED, LEAVES)).rejects.toMatchObject({ code: 'plot-busy' })
    expect(await folder.names()).toEqual([name])
  })

  it('reports a full disk and removes the file that it created', async () => {
    const folder = new MemoryFolder(0)
    const service = await openService(folder)
    await expect(service.make(SEED, LEAVES)).rejects.toMatchObject({ code: 'storage-full' })
    expect(await folder.names()).toEqual([])
    expect(await service.plots()).toEqual([])
  })
})
