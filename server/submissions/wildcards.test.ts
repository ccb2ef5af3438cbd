import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../testing/released.ts'
import { expandWildcards } from './wildcards.ts'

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

it('takes every other sign literally, and finds a student whose name begins with a dot', async () => {
  const names = ['. Rahul/p.js', '[a] {b,c}/p.js', '!late+(2)/p.js']
  const folder = join(folderWith(names.map(name => `Lab [1] (A)/${name}`)), 'Lab [1] (A)')
  const expand = (pattern: string) => expandWildcards(join(folder, pattern))
  expect(await expand('*/p.js')).toEqual(names.map(name => join(folder, name)).sort())
  expect(await expand('[a] {b,c}*/p.js')).toEqual([join(folder, names[1])])
  expect(await expand('!late+(?)/*.js')).toEqual([join(folder, names[2])])
})

it.skipIf(process.platform === 'win32')('prefers a file whose own name contains a wildcard', async () => {
  const folder = folderWith(['why?.js', 'whys.js'])
  expect(await expandWildcards(join(folder, 'why?.js'))).toEqual([join(folder, 'why?.js')])
})
