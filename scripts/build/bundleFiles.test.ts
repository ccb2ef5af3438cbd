import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { importClosure, readBundle } from './bundleFiles.ts'

let dist = ''
const write = (path: string, text: string) => {
  mkdirSync(dirname(join(dist, path)), { recursive: true })
  writeFileSync(join(dist, path), text)
}

/**
 * Creates a fake build with an entry, a shared chunk, a lazy screen and a lazy chunk that starts
 * the node worker.
 */
beforeEach(() => {
  dist = mkdtempSync(join(tmpdir(), 'quorumble-bundle-'))
  const manifest = {
    'index.html': {
      file: 'assets/index.js',
      isEntry: true,
      imports: ['_shared.js'],
      dynamicImports: ['src/app/Chain.svelte', 'src/app/client.ts']
    },
    '_shared.js': { file: 'assets/shared.js' },
    '_rows.js': { file: 'assets/rows.js' },
    'src/app/Chain.svelte': {
      file: 'assets/Chain.js',
      src: 'src/app/Chain.svelte',
      imports: ['index.html', '_rows.js'],
      dynamicImports: ['src/app/export.ts']
    },
    'src/app/export.ts': { file: 'assets/export.js', src: 'src/app/export.ts', imports: ['_rows.js'] },
    'src/app/client.ts': { file: 'assets/client.js', src: 'src/app/client.ts' }
  }
  write('.vite/manifest.json', JSON.stringify(manifest))
  write(
    'assets/index.js',
    'import{a}from"./shared.js";import("./Chain.js");import("./client.js");new Worker(new URL(`sim.worker-1.js`,import.meta.url))'
  )
  write('assets/shared.js', 'export const a=1')
  write('assets/export.js', 'import{b}from"./rows.js";new Worker(new URL(`workbench.worker-1.js`,import.meta.url))')
  write('assets/workbench.worker-1.js', 'new URL(`quick.wasm`,import.meta.url)')
  write('assets/rows.js', 'export const b=1')
  write('assets/Chain.js', 'import{a}from"./index.js";import{b}from"./rows.js"')
  write(
    'assets/client.js',
    'new Worker(new URL(new URL(`node.worker-1.js`,import.meta.url).href,``+import.meta.url),{type:`module`})'
  )
  write(
    'assets/node.worker-1.js',
    'new URL(`x.wasm`,import.meta.url);new Worker(new URL(`agent.worker-1.js`,import.meta.url))'
  )
  write('assets/agent.worker-1.js', 'new URL(`quick.wasm`,import.meta.url)')
  write('assets/quick.wasm', 'wasm')
  write('assets/sim.worker-1.js', 'import"./core.js"')
  write('assets/core.js', 'export const c=1')
  write('assets/x.wasm', 'wasm')
})
afterEach(() => rmSync(dist, { recursive: true, force: true }))

it('includes only the entry and its static imports in the download for the first screen', () => {
  expect(readBundle(dist).firstScreen).toEqual(['assets/index.js', 'assets/shared.js'])
})

it('counts the lazily loaded client, the node worker and its wasm in the download for reaching a peer, and no other screen or worker', () => {
  const expected = [
    'assets/client.js',
    'assets/index.js',
    'assets/node.worker-1.js',
    'assets/shared.js',
    'assets/x.wasm'
  ]
  expect(readBundle(dist).firstPeer.sort()).toEqual(expected)
})

it('includes the script worker and its wasm in the download for the script sandbox', () => {
  expect(readBundle(dist).sandbox).toEqual(['assets/agent.worker-1.js', 'assets/quick.wasm'])
})

it('includes the workbench worker and its wasm in the download for running a protocol', () => {
  expect(readBundle(dist).workbench).toEqual(['assets/quick.wasm', 'assets/workbench.worker-1.js'])
})

it('lists only the files that a lazily loaded screen, or a module that it loads, adds to the download', () => {
  expect(readBundle(dist).screens).toEqual([
    { name: 'src/app/Chain.svelte', files: ['assets/Chain.js', 'assets/rows.js'] },
    { name: 'src/app/export.ts', files: ['assets/export.js'] }
  ])
})

it('throws if the build has no node worker', () => {
  write('assets/client.js', 'export const none=1')
  expect(() => readBundle(dist)).toThrow(/node worker/)
})

it('does not loop forever when built files import each other in a cycle', () => {
  write('assets/core.js', 'import"./rows.js"')
  write('assets/rows.js', 'import"./core.js"')
  expect(importClosure(dist, ['assets/core.js'], { wasm: false })).toEqual(['assets/core.js', 'assets/rows.js'])
})
