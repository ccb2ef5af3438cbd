/** A drive is a link to a folder elsewhere, and an empty folder in the link's place is its mount point. */
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, unlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { findRoom } from '../../node/roomDiscovery.ts'
import { EVENTUALLY, printedErrors, startCommand, testDisk } from '../../testing/fullDisk.ts'
import { scratchFolder } from '../../testing/released.ts'
import { hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { testnet } from '../../testing/testnet.ts'
import { mine } from './miner.ts'
import { checkDrives } from './plotDrive.ts'
import { PlotListWriter } from './plotList.ts'
import type { MinerPaths } from './plotList.ts'

const SLOW = { tags: 'slow', timeout: scaledTimeout(240_000) }

describe('the check at a miner’s start', () => {
  /** Leaves what a run leaves, with the named paths on the drive. */
  async function afterRun(...onDrive: (keyof MinerPaths)[]) {
    const [home, drive] = [scratchFolder(), scratchFolder()]
    const at = (name: keyof MinerPaths) => join(onDrive.includes(name) ? drive : home, name)
    const paths = { settings: at('settings'), plots: at('plots'), list: at('list'), key: at('key') }
    await checkDrives(paths)
    mkdirSync(join(paths.plots, 'chain'), { recursive: true })
    writeFileSync(paths.key, 'key')
    await new PlotListWriter(paths).write({ plots: [] })
    await checkDrives(paths)
    const unmount = () => readdirSync(drive).forEach(name => rmSync(join(drive, name), { recursive: true }))
    return { paths, unmount }
  }

  it.each([
    [['plots'], 'The plots and the chain'],
    [['plots', 'list', 'key'], 'The plots and the chain'],
    [['key'], 'The key']
  ] as const)('misses a drive that held %j, until the named record is deleted', async (onDrive, missing) => {
    const { paths, unmount } = await afterRun(...onDrive)
    unmount()
    const { message } = (await checkDrives(paths).catch((error: unknown) => error)) as Error
    expect(message).toMatch(new RegExp(`^${missing} of the last run .* may not be mounted`))
    rmSync(/delete (.*)\.$/.exec(message)![1]!)
    await expect(checkDrives(paths)).resolves.toBeUndefined()
  })

  it('misses the drive of a list from release 0.8.0', async () => {
    const { paths, unmount } = await afterRun('plots')
    writeFileSync(paths.list, JSON.stringify({ plots: [{ name: 'a.plot' }] }))
    await checkDrives(paths)
    unmount()
    await expect(checkDrives(paths)).rejects.toThrow('may not be mounted')
  })

  it('accepts another PlotDirectory and another PrivateKeyPath', async () => {
    const { paths } = await afterRun('plots')
    const others = { plots: join(paths.plots, 'new'), key: `${paths.key}.new` }
    await expect(checkDrives({ ...paths, ...others })).resolves.toBeUndefined()
  })

  it('misses a key that has gone from among other files', async () => {
    const { paths } = await afterRun('plots')
    rmSync(paths.key)
    await expect(checkDrives(paths)).rejects.toThrow(`The key of the last run is missing from ${paths.key}`)
  })
})

async function settingsIn(folder: string, paths: object): Promise<string> {
  const { url } = await testnet({ nodes: 1 })
  const file = join(folder, 'miner.json')
  const usual = { PlotDirectory: 'plots', PlotMetadataPath: 'plots.json', PrivateKeyPath: 'miner.key' }
  const room = { NodeAddress: url, NetworkId: (await findRoom(url)).networkId }
  writeFileSync(file, JSON.stringify({ ...usual, ...paths, ...room }))
  return file
}

const listedPlots = (list: string) => JSON.parse(readFileSync(list, 'utf8')).plots

it(
  'a miner stops when its drive goes, writes nothing to the mount point, and returns with the drive',
  SLOW,
  async () => {
    const [home, drive] = [scratchFolder(), scratchFolder()]
    const mountPoint = join(home, 'drive')
    const file = await settingsIn(home, { PlotDirectory: 'drive/plots' })
    const list = join(home, 'plots.json')
    symlinkSync(drive, mountPoint, 'junction')
    const first = startCommand(['mine', file, '--plot', '1'])
    await vi.waitFor(() => expect(listedPlots(list)).toMatchObject([{ state: 'whole' }]), EVENTUALLY)
    const [{ name }] = listedPlots(list)

    unlinkSync(mountPoint)
    mkdirSync(mountPoint)
    expect(await first.exitCode).toBe(1)
    expect(first.output).toContain(`missing from ${join(mountPoint, 'plots')}, so the miner stops`)
    const second = startCommand(['mine', file, '--plot', '1'])
    expect(await second.exitCode).toBe(1)
    expect(second.output).toContain('Its drive may not be mounted')
    expect(readdirSync(mountPoint)).toEqual([])

    rmSync(mountPoint, { recursive: true })
    symlinkSync(drive, mountPoint, 'junction')
    const third = startCommand(['mine', file, '--plot', '2'])
    await third.prints('is mining')
    expect(third.output).not.toContain('missing')
    expect(listedPlots(list)).toMatchObject([{ name, leaves: 1 << 15 }, { leaves: 1 << 15 }])
  }
)

it.skipIf(!hasSmallDisks())('a miner’s key and list survive a full disk', SLOW, async () => {
  const errors = printedErrors()
  const disk = await testDisk(1)
  const [key, list] = [join(disk.path, 'miner.key'), join(disk.path, 'plots.json')]
  const file = await settingsIn(scratchFolder(), { PrivateKeyPath: key, PlotMetadataPath: list })
  const options = { file, plotBytes: null, scan: 'whole' } as const
  disk.fill()
  await expect(mine(options)).rejects.toThrow(`${key} cannot be written, because the disk is full.`)
  expect(readdirSync(dirname(key))).toEqual([])
  disk.free()

  // Release 0.8.0 left this behind.
  writeFileSync(key, '')
  const miner = await mine(options)
  try {
    disk.fill()
    await miner.node.space({ kind: 'make', bytes: 1 << 20 })
    const failures = () => errors.filter(line => line.startsWith(`${list} cannot be written, because the disk is full`))
    await vi.waitFor(() => expect(failures()).not.toEqual([]), EVENTUALLY)
    expect(listedPlots(list)).toEqual([])
    disk.free()
    await vi.waitFor(() => expect(listedPlots(list)).toHaveLength(1), EVENTUALLY)
    expect(failures()).toHaveLength(1)
  } finally {
    await miner.stop()
  }
})
