import { spawnSync } from 'node:child_process'
import { mkdir, mkdtemp, rm, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { isStale } from './freshness.ts'
import { isInstalled } from './setup.ts'

describe('the check of the Node version', () => {
  const check = (version: string) => {
    const program = `Object.defineProperty(process.versions, 'node', { value: '${version}' }); require('./checkNode.cjs')`
    return spawnSync(process.execPath, ['-e', program], { cwd: import.meta.dirname, encoding: 'utf8' })
  }
  it.each(['26.1.0', '26.15.1', '27.0.0'])('accepts %s', version =>
    expect(check(version)).toMatchObject({ status: 0, stderr: '' })
  )
  it.each(['4.0.0', '20.19.0', '24.1.0', '25.9.0', '26.0.0'])('refuses %s, and says how to upgrade', version =>
    expect(check(version)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/Node 26\.1 or newer.*nodejs\.org/)
    })
  )
})

describe('isInstalled', () => {
  const wanted = {
    '': {},
    'node_modules/a': { version: '1.0.0', resolved: 'r' },
    'node_modules/win': { version: '1.0.0', optional: true }
  }
  it('returns true when every required package is installed in the locked version', () => {
    expect(isInstalled(wanted, { 'node_modules/a': { version: '1.0.0', resolved: 'r' } })).toBe(true)
    expect(isInstalled(null, {})).toBe(true)
  })
  it.each([
    ['there is no node_modules', null],
    ['a package is missing', {}],
    ['a package has a different version', { 'node_modules/a': { version: '1.0.1', resolved: 'r' } }],
    ['a package came from a different source', { 'node_modules/a': { version: '1.0.0', resolved: 'fork' } }],
    [
      'an optional package has a different version',
      { 'node_modules/a': { version: '1.0.0', resolved: 'r' }, 'node_modules/win': { version: '0.9.0' } }
    ]
  ])('returns false when %s', (_, installed) => {
    expect(isInstalled(wanted, installed)).toBe(false)
  })
})

describe('isStale', () => {
  let root = ''
  const touch = async (name: string, seconds: number): Promise<string> => {
    const path = join(root, name)
    await writeFile(path, '')
    await utimes(path, seconds, seconds)
    return path
  }
  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'quorumble-fresh-'))
    await mkdir(join(root, 'src', 'deep'), { recursive: true })
  })
  afterEach(() => rm(root, { recursive: true, force: true }))
  const setFolderTimes = (seconds: number): Promise<unknown> =>
    Promise.all(['src', 'src/deep'].map(name => utimes(join(root, name), seconds, seconds)))

  it('returns true if the build output is missing or a source file in a subfolder is newer', async () => {
    const [target, source] = [await touch('index.html', 2000), await touch('src/deep/a.ts', 1000)]
    await setFolderTimes(1000)
    expect(isStale(join(root, 'none'), [join(root, 'src')])).toBe(true)
    expect(isStale(target, [join(root, 'src'), join(root, 'missing')])).toBe(false)
    await utimes(source, 3000, 3000)
    expect(isStale(target, [join(root, 'src')])).toBe(true)
  })

  it('returns true after a source file is deleted, and ignores changes to test files', async () => {
    const target = await touch('index.html', 2000)
    await touch('src/deep/a.test.ts', 3000)
    await setFolderTimes(1000)
    expect(isStale(target, [join(root, 'src')])).toBe(false)
    await setFolderTimes(3000)
    expect(isStale(target, [join(root, 'src')])).toBe(true)
  })
})
