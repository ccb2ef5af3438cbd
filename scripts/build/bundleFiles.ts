/**
 * Works out which files in dist/ a visitor downloads at each stage. Vite's manifest lists the
 * page's chunks but not the workers, which are separate bundles, so imports are read from the
 * emitted code.
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { ManifestChunk } from 'vite'
import { portableRelative } from './portablePath.ts'

type Manifest = Record<string, ManifestChunk>

/** The built files, by when they are downloaded. */
interface Downloads {
  firstScreen: string[]
  /** Includes `firstScreen`. */
  firstPeer: string[]
  /** Each lists only what it adds to the first screen. */
  screens: { name: string; files: string[] }[]
  /** What is needed to run a script. */
  sandbox: string[]
  /** What is needed to run a protocol. */
  workbench: string[]
}

const STATIC_IMPORT = /(?:\bfrom|\bimport)\s*["'](\.{1,2}\/[^"']+\.js)["']/g
/**
 * Matches a reference to a worker or wasm module, such as `new URL("node.worker-x.js",
 * import.meta.url)`. The name is relative to the file or to the page.
 */
const ASSET_URL = /new URL\(\s*(?:""\s*\+\s*)?["'`]([^"'`]+\.(?:js|wasm))["'`]/g

const matches = (code: string, pattern: RegExp): string[] => [...code.matchAll(pattern)].map(match => match[1] ?? '')

/**
 * Returns the entry files and everything that they import statically, as paths relative to `dist`. With
 * `wasm`, it includes the WebAssembly files that they refer to.
 */
export function importClosure(dist: string, entries: string[], { wasm }: { wasm: boolean }): string[] {
  const seen = new Set(entries)
  for (const file of seen) {
    if (!file.endsWith('.js')) continue
    const code = readFileSync(join(dist, file), 'utf8')
    const next = matches(code, STATIC_IMPORT)
    if (wasm) next.push(...matches(code, ASSET_URL).filter(name => name.endsWith('.wasm')))
    for (const name of next) {
      const path = locate(dist, file, name)
      if (path) seen.add(path)
    }
  }
  return [...seen].sort()
}

/** @returns the path relative to `dist`, or null if the build has no such file */
function locate(dist: string, from: string, name: string): string | null {
  const sibling = portableRelative(dist, join(dist, dirname(from), name))
  if (existsSync(join(dist, sibling))) return sibling
  return existsSync(join(dist, name)) ? portableRelative(dist, join(dist, name)) : null
}

/** @throws Error if dist/ has no page entry or no node worker */
export function readBundle(dist: string): Downloads {
  const manifest = JSON.parse(readFileSync(join(dist, '.vite', 'manifest.json'), 'utf8')) as Manifest
  const entry = manifest['index.html']
  if (!entry) throw new Error(`${dist} has no page entry: run "npm run build".`)
  const firstScreen = importClosure(dist, [entry.file], { wasm: false })
  const lazyChunks = [...reachable(manifest, entry)].filter(
    chunk => chunk !== entry && !firstScreen.includes(chunk.file)
  )
  const isScreen = (chunk: ManifestChunk) => chunk.src?.endsWith('.svelte') === true
  const modulesOf = (chunk: ManifestChunk) =>
    (chunk.dynamicImports ?? []).flatMap(key => manifest[key] ?? []).filter(module => !isScreen(module))
  const addedBy = (chunk: ManifestChunk, loaded: string[]) => ({
    name: chunk.src ?? chunk.file,
    files: importClosure(dist, [chunk.file], { wasm: false }).filter(file => !loaded.includes(file))
  })
  // A module that a screen loads on demand, such as a part of the course, is measured like a screen.
  const screens = lazyChunks.filter(isScreen).flatMap(chunk => {
    const screen = addedBy(chunk, firstScreen)
    return [screen, ...modulesOf(chunk).map(module => addedBy(module, [...firstScreen, ...screen.files]))]
  })
  // The modules that the page loads by itself, and those that they load, connect it to its worker and its peers.
  const withSupport = (files: string[]): string[] => {
    const support = Object.values(manifest)
      .filter(chunk => files.includes(chunk.file) && !isScreen(chunk))
      .flatMap(modulesOf)
    const all = importClosure(dist, [...files, ...support.map(chunk => chunk.file)], { wasm: false })
    return all.length === files.length ? all : withSupport(all)
  }
  const page = withSupport(firstScreen)
  const pageFiles = [...firstScreen, ...lazyChunks.map(chunk => chunk.file)]
  const worker = findWorker(dist, pageFiles, 'node')
  const node = importClosure(dist, [worker], { wasm: true })
  return {
    firstScreen,
    firstPeer: [...new Set([...page, ...node])],
    screens,
    sandbox: importClosure(dist, [findWorker(dist, node, 'agent')], { wasm: true }),
    workbench: importClosure(dist, [findWorker(dist, pageFiles, 'workbench')], { wasm: true })
  }
}

function reachable(manifest: Manifest, start: ManifestChunk): Set<ManifestChunk> {
  const seen = new Set([start])
  for (const chunk of seen) {
    for (const key of [...(chunk.imports ?? []), ...(chunk.dynamicImports ?? [])]) {
      const next = manifest[key]
      if (next) seen.add(next)
    }
  }
  return seen
}

/**
 * Returns the path of the named worker.
 * @param files the files that might start the worker
 * @throws Error if none of the files starts it
 */
function findWorker(dist: string, files: string[], name: string): string {
  const pattern = new RegExp(`(^|/)${name}\\.worker[^/]*\\.js$`)
  for (const file of files.filter(path => path.endsWith('.js'))) {
    const url = matches(readFileSync(join(dist, file), 'utf8'), ASSET_URL).find(address => pattern.test(address))
    const path = url && locate(dist, file, url)
    if (path) return path
  }
  throw new Error(`No chunk starts the ${name} worker, so its size cannot be measured.`)
}
