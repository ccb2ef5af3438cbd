/** Checks which files a change selects, and which caches it voids, in small projects on disk. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { root } from '../build/runCommand.ts'
import { affectedFiles } from './affectedFiles.ts'
import { importsFingerprint, prepareCache, rememberSuccess } from './checkCache.ts'
import { projectFiles } from './projectFiles.ts'

function write(folder: string, files: Record<string, string>, modifiedAt = 1000) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
    utimesSync(join(folder, path), modifiedAt, modifiedAt)
  }
}

function project(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-changes-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  write(folder, files)
  return folder
}

describe('affectedFiles', () => {
  const FS = "import fs from 'node:fs'\n"

  it.each([
    ["import { b } from './middle'", 'lib/deep.ts'],
    ["await import('../lib')", 'lib/index.ts'],
    ["import { gone } from './deleted'", 'src/deleted.ts'],
    ["import text from '../docs/A.md?raw'", 'docs/A.md'],
    ["new Worker(new URL('middle.ts', import.meta.url))", 'lib/deep.ts'],
    ["import { b } from '#core/b'", 'src/core/b.ts'],
    ["import.meta.glob('/public/protocols/*.js')", 'public/protocols/new.js'],
    [`${FS}fs.readFileSync('docs/A.md')`, 'docs/A.md'],
    [`${FS}fs.readFileSync(\`../vectors/\${name}.json\`)`, 'vectors/a.json'],
    ["const root = new URL('..', import.meta.url)", 'docs/A.md']
  ])('selects a file with %j when %s changes', (text, changed) => {
    const folder = project({
      'src/a.test.ts': text,
      'src/other.test.ts': `${FS}name.split('.')`,
      'src/middle.ts': "export * from '../lib/deep'",
      'lib/deep.ts': ''
    })
    const tests = affectedFiles(folder, [changed]).byAnyUse.filter(path => path.endsWith('.test.ts'))
    expect(tests).toEqual(['src/a.test.ts'])
  })

  it('selects the tests that read a component of this project, and none of the core', () => {
    const { byImport, byAnyUse } = affectedFiles(root, ['src/app/New.svelte'])
    expect(byImport).toEqual([])
    expect(byAnyUse).toContain('src/app/ui/fileInputs.test.ts')
    expect(byAnyUse).toContain('scripts/test/repository/uiText.test.ts')
    expect(byAnyUse.filter(path => path.startsWith('src/core/'))).toEqual([])
  })
})

describe('importsFingerprint', () => {
  const IMPORTS = "import { b } from './b'\n/*\nimport './c'\n*/\n"

  it.each([
    [false, { 'src/a.ts': `${IMPORTS}export const text = 'new'` }],
    [true, { 'src/a.ts': IMPORTS.replace('import {', 'import type {') }],
    [true, { 'src/a.ts': IMPORTS.replace('/*', '') }],
    [true, { 'src/a.ts': `${IMPORTS}export * from './d'` }],
    [true, { 'src/a.ts': `${IMPORTS}void import(\n/* lazy */\n'./d')` }],
    [true, { 'src/orphan.ts': '' }],
    [true, { 'config/dependency-cruiser.ts': 'a new rule' }],
    [true, { 'node_modules/.package-lock.json': 'a new version' }]
  ])('changes (%s) after writing %j', (changes, files) => {
    const folder = project({ 'src/a.ts': IMPORTS, 'config/dependency-cruiser.ts': '' })
    const before = importsFingerprint(folder)
    write(folder, files)
    expect(importsFingerprint(folder) !== before).toBe(changes)
  })
})

it.each([
  ['keeps a cache after an edit that the tool notices', { 'src/A.svelte': 'new' }, 2000, true],
  ['empties a cache after an edit that keeps the size and the time', { 'src/A.svelte': 'new' }, 1000, false],
  ['empties a cache after a change of configuration', { 'config.js': 'new' }, 2000, false],
  ['empties a cache after a file is added', { 'src/B.svelte': '' }, 2000, false]
])('prepareCache %s', (_, files, modifiedAt, isKept) => {
  const folder = project({ 'src/A.svelte': 'old', 'config.js': 'old' })
  const prepare = () =>
    prepareCache(join(folder, '.cache'), folder, { timed: ['src/A.svelte'], resolved: projectFiles(folder) })
  prepare()
  write(folder, { '.cache/results': '', ...files }, modifiedAt)
  prepare()
  expect(existsSync(join(folder, '.cache/results'))).toBe(isKept)
})

it('rememberSuccess skips only a check that has passed on the same, undisturbed input', async () => {
  const record = join(project({}), 'record')
  async function runs(ok: boolean, before: string, after = before) {
    let hasRun = false
    const check = () => {
      hasRun = true
      return Promise.resolve({ ok, seconds: 1, timedOut: false, output: '' })
    }
    await rememberSuccess(record, () => (hasRun ? after : before), check)
    return hasRun
  }
  expect([await runs(false, 'a'), await runs(true, 'a'), await runs(true, 'a')]).toEqual([true, true, false])
  expect([await runs(true, 'b', 'c'), await runs(true, 'b')]).toEqual([true, true])
})
