import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../../testing/released'
import { expandWildcards } from './wildcards'

const FILES = ['a.js', 'B (1).JS', '._a.js', 'Thumbs.db', 'ada/p.js', 'ben/src/p.js', '__MACOSX/p.js']

function folderWith(files: readonly string[]): string {
  const folder = scratchFolder()
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), '')
  }
  return folder
}

it.each([
  ['*.js', ['B (1).JS', 'a.js']],
  ['?.js', ['a.js']],
  ['* (1).js', ['B (1).JS']],
  ['*', ['B (1).JS', 'a.js', 'ada', 'ben']],
  ['*/', ['ada/', 'ben/']],
  ['*/p.js', ['ada/p.js']],
  ['**/p.js', ['ada/p.js', 'ben/src/p.js']],
  ['missing/*.js', ['missing/*.js']]
])('expands %s', async (pattern, expected) => {
  const folder = folderWith(FILES)
  expect(await expandWildcards(join(folder, pattern))).toEqual(expected.map(path => join(folder, path)))
})

it.skipIf(process.platform === 'win32')('prefers a file whose own name contains a wildcard', async () => {
  const folder = folderWith(['why?.js', 'whys.js'])
  expect(await expandWildcards(join(folder, 'why?.js'))).toEqual([join(folder, 'why?.js')])
})
