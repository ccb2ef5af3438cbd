// @ts-check
/** Bundles sources and their npm dependencies into a few files that Node can run. */
import { root } from './runCommand.mjs'

/**
 * @param {string} folder the output folder, which is emptied first
 * @param {Record<string, string>} input maps each program's name to its source file
 * @param {object} options
 * @param {import('vite').PluginOption[]} options.plugins
 * @param {string[]} options.external the packages to leave unbundled
 * @param {string} options.chunks the name pattern for shared chunks
 * @param {Record<string, [file: string, name: string]>} [options.inject] exports that replace globals
 */
export async function bundleForNode(folder, input, { plugins, external, chunks, inject = {} }) {
  const { build } = await import('vite')
  await build({
    configFile: false,
    root,
    publicDir: false,
    logLevel: 'warn',
    plugins,
    ssr: { noExternal: true, external },
    build: {
      ssr: true,
      target: 'node26',
      outDir: folder,
      emptyOutDir: true,
      // Shims must run before the libraries that need them.
      rolldownOptions: {
        input,
        transform: { inject },
        output: { entryFileNames: '[name].mjs', chunkFileNames: chunks, strictExecutionOrder: true }
      }
    }
  })
}

/**
 * Adds one small module to a folder, as both `<name>.mjs` and `<name>.cjs`.
 * @param {string} folder
 * @param {string} name
 * @param {string} source
 */
export async function bundleInBothFormats(folder, name, source) {
  const { build } = await import('vite')
  await build({
    configFile: false,
    root,
    publicDir: false,
    logLevel: 'warn',
    build: {
      ssr: true,
      target: 'node26',
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: source,
        output: [
          { format: 'es', entryFileNames: `${name}.mjs` },
          { format: 'cjs', entryFileNames: `${name}.cjs` }
        ]
      }
    }
  })
}
