import { execFile } from 'node:child_process'
import { statfsSync } from 'node:fs'
import { mkdtemp, readdir, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ClassicLevel } from 'classic-level'
import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { isDatabaseInUse, lockFolder } from './levelDatabase.ts'
import { openLevelStore } from './levelStore.ts'

vi.mock('node:fs', { spy: true })

const root = await mkdtemp(join(tmpdir(), 'quorumble-locks-'))
afterAll(() => rm(root, { recursive: true, force: true }))

async function openInAnotherProcess(directory: string): Promise<string> {
  const script = `new (require('classic-level').ClassicLevel)(process.argv[1]).open()
    .then(() => console.log('opened'), error => console.log(error.cause.code))`
  return (await promisify(execFile)(process.execPath, ['-e', script, directory])).stdout.trim()
}

it('keeps other processes out of a store after its own process has tried to open it again', async () => {
  const directory = join(root, 'twice')
  const store = await openLevelStore(directory, null)
  await expect(openLevelStore(directory, null)).rejects.toThrow('in use')
  expect(await isDatabaseInUse(directory)).toBe(true)
  expect(await openInAnotherProcess(directory)).toBe('LEVEL_LOCKED')
  await store.close()
  expect(await isDatabaseInUse(directory)).toBe(false)
  expect(await openInAnotherProcess(directory)).toBe('opened')
})

it('refuses an open store under another name', async () => {
  const store = await openLevelStore(join(root, 'named'), null)
  onTestFinished(() => store.close())
  await symlink(join(root, 'named'), join(root, 'alias'), 'junction')
  await expect(openLevelStore(join(root, 'alias'), null)).rejects.toThrow('in use')
})

it('finds a damaged or missing database unused, and does not create one', async () => {
  await (await openLevelStore(join(root, 'damaged'), null)).close()
  await writeFile(join(root, 'damaged', 'CURRENT'), 'rubbish')
  expect(await isDatabaseInUse(join(root, 'damaged'))).toBe(false)
  expect(await isDatabaseInUse(join(root, 'missing'))).toBe(false)
  expect(await readdir(root)).not.toContain('missing')
})

it('gives a folder to one caller at a time, even after its lock has been damaged', async () => {
  const folder = join(root, 'folder')
  for (const round of ['new', 'damaged']) {
    const attempts = await Promise.allSettled(Array.from({ length: 20 }, () => lockFolder(folder)))
    const granted = attempts.filter(attempt => attempt.status === 'fulfilled')
    expect(granted, round).toHaveLength(1)
    expect(await openInAnotherProcess(join(folder, 'lock')), round).toBe('LEVEL_LOCKED')
    await granted[0].value()
    await writeFile(join(folder, 'lock', 'CURRENT'), 'rubbish')
  }
})

it.each([
  [0, 'full'],
  [1_000_000, 'unavailable']
])('reports a translated write error with %i free blocks as %s', async (bavail, code) => {
  const store = await openLevelStore(join(root, `disk-${bavail}`), null)
  const error = new Error('IO error: Es steht nicht genug Speicherplatz auf dem Datenträger zur Verfügung.')
  const batch = vi.spyOn(ClassicLevel.prototype, 'batch')
  batch.mockRejectedValueOnce(Object.assign(error, { code: 'LEVEL_IO_ERROR' }))
  vi.mocked(statfsSync).mockReturnValueOnce({ bavail, frsize: 4096 })
  await expect(store.init(Uint8Array.of(7))).rejects.toMatchObject({ code })
  batch.mockRestore()
  await store.close()
})

it('loads without the native module, and then tells a user of Windows on ARM to install x64 Node', async () => {
  vi.resetModules()
  vi.doMock('classic-level', () => {
    throw new Error('No native build was found')
  })
  const fresh = await import('./levelStore.ts')
  const spies = [
    vi.spyOn(process, 'platform', 'get').mockReturnValue('win32'),
    vi.spyOn(process, 'arch', 'get').mockReturnValue('arm64')
  ]
  onTestFinished(() => spies.forEach(spy => spy.mockRestore()))
  await expect(fresh.openLevelStore(join(root, 'arm'), null)).rejects.toMatchObject({
    code: 'unavailable',
    message: expect.stringMatching(/^The database library cannot be loaded on win32 arm64.*x64 version of Node/)
  })
})
