/** Checks the `files` list in package.json without building or packing. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './runCommand.mjs'

const read = (path: string) => readFileSync(join(root, path), 'utf8')
/** npm always packs these files. */
const ALWAYS_PACKED = ['README.md', 'LICENSE', 'package.json']
const entries: string[] = [...JSON.parse(read('package.json')).files, ...ALWAYS_PACKED]

/** An entry matches a file or a folder, `*` matches within a name, and the last match decides. */
function isPacked(path: string): boolean {
  const match = entries.findLast(entry => {
    const pattern = entry.replace(/^!/, '').replaceAll('.', '\\.').replaceAll('*', '[^/]*')
    return new RegExp(`^${pattern}(/|$)`).test(path)
  })
  return match !== undefined && !match.startsWith('!') && existsSync(join(root, path))
}

it('the npm package includes every file that the README links to or shows as an image', () => {
  const targets = [...read('README.md').matchAll(/(?:\]\(|\b(?:src|href)=")(?!\w+:)([^)"#\s]+)/g)].map(([, path]) =>
    posix.normalize(path)
  )
  expect(targets).toContain('docs/guides/hosting.md')
  expect(targets.filter(path => !isPacked(path))).toEqual([])
})

it('the npm package includes the examples, but not the screenshot gallery', () => {
  expect(isPacked('docs/examples/peer.mjs')).toBe(true)
  expect(isPacked('docs/examples/sign.mjs')).toBe(true)
  expect(isPacked('docs/screenshots/room-dark.png')).toBe(false)
})
