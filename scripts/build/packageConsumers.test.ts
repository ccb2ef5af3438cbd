/**
 * Checks what pnpm, Next.js and TypeScript need from the package, without building it or running the first two.
 * @module-tag slow
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import ts from 'typescript'
import { expect, it, onTestFinished } from 'vitest'
import { root } from './runCommand.ts'

const read = (path: string) => readFileSync(join(root, path), 'utf8')
const manifest = JSON.parse(read('package.json'))

it('bundles every dependency, because pnpm fails on one that has an install script', () => {
  expect(manifest.bundleDependencies).toEqual(Object.keys(manifest.dependencies))
})

it('names every bundled package for the file tracer of Next.js', () => {
  const locked: Record<string, { inBundle?: boolean }> = JSON.parse(read('package-lock.json')).packages
  const bundled = Object.keys(locked).filter(path => locked[path].inBundle && !locked[path].dev)
  const calls = read('server/library/tracedFiles.ts').matchAll(/join\(__dirname, '\.\.\/(.+)'\)/g)
  const traced = Array.from(calls, ([, path]) => path)
  expect(bundled).toContain('node_modules/classic-level')
  expect(traced).toEqual(expect.arrayContaining(['program', 'dist', 'package.json', ...bundled]))
  expect(read('server/library/tracedFiles.ts')).toContain("join(__dirname, 'libraryMain.mjs')")
  expect(read('server/library/entry.ts')).toContain("import './tracedFiles.ts'")
})

it.each([
  ['quorumble', 'program/library.d.cts'],
  ['quorumble/browser', 'program/browser.d.mts']
])('has types for %s under moduleResolution: node, which ignores `exports`', (specifier, declarations) => {
  const project = mkdtempSync(join(tmpdir(), 'quorumble-consumer-'))
  onTestFinished(() => rmSync(project, { recursive: true, force: true }))
  const installed = join(project, 'node_modules', 'quorumble')
  mkdirSync(dirname(join(installed, declarations)), { recursive: true })
  writeFileSync(join(installed, declarations), '')
  writeFileSync(join(installed, 'package.json'), JSON.stringify(manifest))

  const options = { moduleResolution: ts.ModuleResolutionKind.Node10 }
  const { resolvedModule } = ts.resolveModuleName(specifier, join(project, 'main.ts'), options, ts.sys)
  expect(resolvedModule?.resolvedFileName).toContain(`quorumble/${declarations}`)
})
