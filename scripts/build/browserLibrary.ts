/**
 * Builds the browser library as one ES module that contains its worker. A server offers it as
 * `/quorumble.js`, and the package exports the same file as `quorumble/browser`.
 */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'vite'
import type { Plugin, Rolldown } from 'vite'
import { root } from './runCommand.ts'

type Constants = Record<string, string>

const FILE_NAME = 'quorumble.js'

/**
 * libp2p includes this curve for peer ids, but nodes refuse every peer whose id is not Ed25519. Without
 * it, libp2p rejects such a key as invalid.
 */
const withoutSecp256k1: Plugin = {
  name: 'without-secp256k1',
  load: {
    filter: { id: /@noble[\\/]curves[\\/]secp256k1\.js$/ },
    handler: () => 'export const secp256k1 = null'
  }
}

/**
 * The Merkle tree package brings version 1 of `@noble/hashes` for `sha256` alone. Version 2, which the
 * library holds already, exports the same function from another file.
 */
const ONE_SHA256 = { '@noble/hashes/sha256': fileURLToPath(import.meta.resolve('@noble/hashes/sha2.js')) }

/**
 * The SHA-256 package lists the bytes of its wasm in decimal. The same bytes in hex gzip better than
 * in decimal or base64.
 */
const wasmInHex: Plugin = {
  name: 'wasm-in-hex',
  transform: {
    filter: { id: /as-sha256[\\/]lib[\\/]wasm(Simd)?Code\.js$/ },
    handler: code =>
      code.replace(/Uint8Array\.from\(\[([\d,\s]+)\]\)/, (_, list: string) => {
        const hex = Uint8Array.from(list.match(/\d+/g) ?? [], Number).toHex()
        return `Uint8Array.from('${hex}'.match(/../g), pair => parseInt(pair, 16))`
      })
  }
}

/**
 * Returns a source file and its imports as one minified script.
 * @param source a path from the project's root
 * @param constants the strings that replace global names
 */
export async function bundle(source: string, format: 'es' | 'iife', constants: Constants = {}, plugin?: Plugin) {
  const result = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [plugin, withoutSecp256k1, wasmInHex],
    resolve: { alias: ONE_SHA256 },
    define: Object.fromEntries(Object.entries(constants).map(([name, text]) => [name, JSON.stringify(text)])),
    build: {
      write: false,
      target: 'es2023',
      lib: { entry: join(root, source), formats: [format], name: 'quorumble' },
      rolldownOptions: { output: { minify: true }, checks: { bundlerTimings: false } }
    }
  })
  const [output] = result as Rolldown.RolldownOutput[]
  if (!output) throw new Error(`${source} produced no script.`)
  return output.output[0].code
}

export function browserLibrary(version: string, collectLicences: Plugin): Plugin {
  return {
    name: 'browser-library',
    apply: 'build',
    async buildStart() {
      const worker = await bundle('workers/library.worker.ts', 'iife', { __APP_VERSION__: version }, collectLicences)
      const code = await bundle('src/library/browser/browser.ts', 'es', { __LIBRARY_WORKER__: worker }, collectLicences)
      const notice = `/*! Quorumble ${version}, MIT licence. The licences of the packages that it includes are in licences.txt. */`
      this.emitFile({ type: 'asset', fileName: FILE_NAME, source: `${notice}\n${code}` })
    }
  }
}
