/** Checks what the documents refer to. e2e/package/installed.spec.ts checks the links again in a real installation. */
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, matchesGlob } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { root } from '../build/runCommand.ts'
import { brokenLinks, manualPages } from './manual.ts'

const read = (path: string) => readFileSync(join(root, path), 'utf8')
const manifest = JSON.parse(read('package.json'))
const pages = manualPages(root)
const mentioned = (pattern: RegExp) =>
  pages.flatMap(page => [...read(page).matchAll(pattern)].map(([name]) => ({ page, name })))

/** Applies `files` in package.json as npm does: an entry is a file or a folder, and the last match decides. */
function isPacked(path: string): boolean {
  const entries: string[] = [...manifest.files, 'README.md', 'LICENSE', 'package.json']
  const match = entries.findLast(entry => matchesGlob(path, `${entry.replace(/^!/, '')}{,/**}`))
  return match !== undefined && !match.startsWith('!') && existsSync(join(root, path))
}

it('reports a link to a missing file, heading or image, and ignores code and other sites', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-links-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const working = '# It’s here\n[a](#its-here) [b](a.md) [c](https://example.org) `[d](d.md)`\n```sh\n# Comment\n```\n'
  writeFileSync(join(folder, 'a.md'), `${working}[e](e.md) [f](a.md#comment) <img src="g.png">`)
  expect(brokenLinks(folder, manualPages(folder))).toEqual(['a.md: e.md', 'a.md: a.md#comment', 'a.md: g.png'])
})

it('every link works in the checkout, also in the READMEs beside the source', () => {
  const others = globSync('{src,vectors}/**/README.md', { cwd: root }).map(path => path.replaceAll('\\', '/'))
  expect(pages).toContain('docs/guides/hosting.md')
  expect(brokenLinks(root, [...pages, ...others])).toEqual([])
})

it('the package holds every page of the manual, and every file that one links to', () => {
  expect(isPacked('docs/examples/tsconfig.json')).toBe(false)
  expect(pages.filter(page => !isPacked(page))).toEqual([])
  expect(brokenLinks(root, pages, isPacked)).toEqual([])
})

it('every source file that the manual names exists', () => {
  const paths = mentioned(/(?<=`)(?:src|server|scripts|e2e|bench|public|vectors|config|workers)\/[\w./-]+(?=`)/g)
  expect(paths.length).toBeGreaterThan(0)
  expect(paths.filter(({ name }) => !existsSync(join(root, name)))).toEqual([])
})

it('every npm script that the manual names exists', () => {
  const scripts = mentioned(/(?<=\bnpm run )[\w:-]+/g)
  expect(scripts.length).toBeGreaterThan(0)
  expect(scripts.filter(({ name }) => !(name in manifest.scripts))).toEqual([])
})
