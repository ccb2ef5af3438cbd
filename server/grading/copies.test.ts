/** @module-tag slow */
import { parse } from 'acorn'
import { full } from 'acorn-walk'
import { transformSync } from 'esbuild'
import { minifySync } from 'vite'
import { describe, expect, it } from 'vitest'
import { solutionCode, starterCode } from '#app/course/exercises/exerciseCode'
import { EXERCISES } from '#shared/workbench/exercises'
import { applyEdits } from '#workbench/module'
import { readBundledProtocols } from '../packageFiles.ts'
import { copyFinder } from './copies.ts'

const FILES = readBundledProtocols()
const EXPORTS = /^(?:model|nodes|goal|start|receive|timeout|invariant)$/

/** Renames the variables, replaces the comments, and changes quotes and spacing. */
function disguised(source: string): string {
  const comments = []
  const edits = new Map()
  const tree = parse(source, { ecmaVersion: 'latest', sourceType: 'module', onComment: comments })
  const shorthands = new Set()
  full(tree, node => node.properties?.forEach(({ shorthand, start }) => shorthand && shorthands.add(start)))
  full(tree, ({ type, name, start, end, value }) => {
    if (type === 'Identifier' && !EXPORTS.test(name))
      edits.set(start, [start, end, `${shorthands.has(start) ? `${name}: ` : ''}my_${name}`])
    if (typeof value === 'string') edits.set(start, [start, end, JSON.stringify(value)])
  })
  const all = [...edits.values(), ...comments.map(({ start, end }) => [start, end, '/* Mine. */'])]
  return applyEdits(source, all).replaceAll('\n', '\n\n\t').replaceAll('const ', 'let ')
}

const withEsbuild = options => source => transformSync(source, options).code
const withOxc = options => source => minifySync('p.mjs', source, options).code
/** With a format, esbuild moves the exports into a list. */
const MINIFIERS = {
  'esbuild, only the syntax': withEsbuild({ minifySyntax: true, format: 'esm' }),
  'esbuild, everything': withEsbuild({ minify: true, format: 'esm' }),
  'esbuild, everything without a format': withEsbuild({ minify: true }),
  'esbuild, for older browsers': withEsbuild({ minify: true, format: 'esm', target: 'es2019' }),
  'Oxc, everything': withOxc({}),
  'Oxc, without renaming': withOxc({ mangle: false }),
  'Oxc, as a module': withOxc({ module: true, mangle: { toplevel: true } })
}

describe.each(Object.entries(MINIFIERS))('a copy that is minified by %s', (_, minify) => {
  it.each(EXERCISES.slice(1))('is recognised for $id, and the starter is not', exercise => {
    const find = copyFinder(exercise)
    const name = exercise.id === 'replicate' ? 'reference store.js' : `solution of “${exercise.id}”`
    expect(find(minify(solutionCode(exercise.id)))).toContain(name)
    expect(find(minify(starterCode(exercise)))).toBeNull()
  })

  it.each([...FILES].filter(([path]) => !path.includes('/')))('is recognised for %s', (path, text) => {
    expect(copyFinder()(minify(text))).toContain(path)
  })
})

describe('a copy', () => {
  it.each(EXERCISES.slice(1))('of the solution of $id is recognised in disguise, and its starter is not', exercise => {
    const find = copyFinder(exercise)
    const name = exercise.id === 'replicate' ? 'reference store.js' : `solution of “${exercise.id}”`
    expect(find(`${disguised(solutionCode(exercise.id))}\nconst mine = 1`)).toContain(name)
    const starter = starterCode(exercise)
    for (const source of [starter, disguised(starter), `${starter}\nfunction mine(node) { node.disk.a ??= [] }`])
      expect(find(source)).toBeNull()
  })

  it.each([...FILES].filter(([path]) => !path.includes('/')))('of %s is recognised after edits', (path, text) => {
    const edited = disguised(`${text.replace('start(node) {', '$& console.log(node.id);')}\nconst unused = [1, 2]`)
    expect(copyFinder()(edited)).toBe(`It looks like a copy of the bundled reference ${path}.`)
    expect(copyFinder(text)(edited)).toBeNull()
  })

  it('of a very short solution is said to be possible by chance', () => {
    expect(copyFinder(EXERCISES[1])(solutionCode('backup'))).toContain('may be chance')
  })

  it('is not seen in the one sensible answer to the first exercise', () => {
    expect(copyFinder(EXERCISES[0])(solutionCode('leader'))).toBeNull()
  })

  it.each(['', '`${', '/(/', '\0'])('is not seen in %j', source => {
    expect(copyFinder()(source)).toBeNull()
  })
})
