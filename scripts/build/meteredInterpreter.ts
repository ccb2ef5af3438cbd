/**
 * Puts the metered interpreter into a build, in place of the one that its package ships. Every build meters it again,
 * so the file cannot go stale.
 */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import type { Plugin } from 'vite'
import { interpreterCode } from '#platform/sandbox/interpreterCode'
import { root } from './runCommand.ts'

const FILE_NAME = 'interpreter.wasm'
/** The module that meters the interpreter when Node runs the sources. */
const LOADER = /sandbox[\\/]interpreterCode\.ts$/
/** Where Emscripten's code refers to the unmetered file. It never loads it, but a bundler would copy it. */
const PLAIN_FILE = /new URL\("emscripten-module\.wasm",\s*import\.meta\.url\)/

let code: Promise<Uint8Array> | undefined
const meteredCode = () => (code ??= interpreterCode())

export const meteredInterpreterForPage = (): Plugin => ({
  name: 'metered-interpreter',
  enforce: 'pre',
  load: {
    filter: { id: LOADER },
    async handler(id) {
      // Vite takes an asset from a file. Another build may be reading it, so it is replaced in one step.
      const file = join(root, '.cache', FILE_NAME)
      const bytes = await meteredCode()
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(`${file}.${process.pid}`, bytes)
      renameSync(`${file}.${process.pid}`, file)
      const path = JSON.stringify(relative(dirname(id), file).replaceAll('\\', '/'))
      return `export async function interpreterCode() {
        const response = await fetch(new URL(${path}, import.meta.url))
        if (!response.ok) throw new Error('the server answered ' + response.status + ' for the interpreter')
        return new Uint8Array(await response.arrayBuffer())
      }`
    }
  },
  transform: {
    filter: { id: /quickjs-wasmfile-release-sync/, code: PLAIN_FILE },
    handler: source => ({ code: source.replace(PLAIN_FILE, '({})'), map: null })
  }
})

/** The output folder must be flat. */
export const meteredInterpreterForNode = (): Plugin => ({
  name: 'metered-interpreter',
  enforce: 'pre',
  load: {
    filter: { id: LOADER },
    handler: () => `import { readFile } from 'node:fs/promises'
        export const interpreterCode = () => readFile(new URL('./${FILE_NAME}', import.meta.url))`
  },
  generateBundle: {
    // Vite removes the assets that a build for Node has emitted before this.
    order: 'post',
    async handler() {
      this.emitFile({ type: 'asset', fileName: FILE_NAME, source: await meteredCode() })
    }
  }
})
