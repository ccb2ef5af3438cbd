import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { copyPage } from './copyPage.ts'

let root = ''
const page = (): string => join(root, '.hidden', 'dist')
const site = (): string => join(root, 'site')
const index = (version: number): string =>
  `<!doctype html><meta name="quorumble-server" content=""><title>Quorumble</title><script src="./assets/${version}.js"></script>`

async function build(version: number): Promise<void> {
  await rm(page(), { recursive: true, force: true })
  await mkdir(join(page(), 'assets'), { recursive: true })
  await mkdir(join(page(), '.vite'))
  await writeFile(join(page(), 'index.html'), index(version))
  await writeFile(join(page(), 'assets', `${version}.js`), '')
  await writeFile(join(page(), '.vite', 'manifest.json'), '{}')
}

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-page-'))
  await build(1)
})
afterEach(() => rm(root, { recursive: true, force: true }))

describe('copyPage', () => {
  it('copies the page into a new folder without the build manifest', async () => {
    expect(await copyPage(page(), site())).toContain(site())
    expect((await readdir(site(), { recursive: true })).sort()).toEqual([
      'assets',
      join('assets', '1.js'),
      'index.html'
    ])
  })

  it('replaces an earlier copy and keeps its assets for tabs that are still open', async () => {
    await copyPage(page(), site())
    await build(2)
    await copyPage(page(), site())
    expect(await readFile(join(site(), 'index.html'), 'utf8')).toBe(index(2))
    expect((await readdir(join(site(), 'assets'))).sort()).toEqual(['1.js', '2.js'])
  })

  it('names the default room in the copy, and warns if that room has no TLS', async () => {
    expect(await copyPage(page(), site(), new URL('http://lab.example/q/'))).toContain('no TLS')
    expect(await copyPage(page(), site(), new URL('https://class.example/q/'))).not.toContain('no TLS')
    expect(await readFile(join(site(), 'index.html'), 'utf8')).toContain('content="https://class.example/q/"')
  })

  it('neither minds nor publishes the files of Finder and Explorer', async () => {
    await mkdir(site())
    for (const name of ['.DS_Store', 'desktop.ini']) await writeFile(join(site(), name), '')
    await writeFile(join(page(), 'Thumbs.db'), '')
    await copyPage(page(), site())
    expect((await readdir(site())).sort()).toEqual(['.DS_Store', 'assets', 'desktop.ini', 'index.html'])
  })

  it('rejects a folder with unrelated files and leaves it untouched', async () => {
    await mkdir(site())
    await writeFile(join(site(), 'index.html'), '<title>My diary</title>')
    await expect(copyPage(page(), site())).rejects.toThrow(/contains other files.*new folder/)
    expect(await readdir(site())).toEqual(['index.html'])
    await expect(copyPage(page(), join(site(), 'index.html'))).rejects.toThrow(/cannot be written \(E[A-Z]+\)/)
  })
})
