// @ts-check
/** Bundles sources and their npm dependencies into a few files that Node can run. */
import { root } from './runCommand.mjs'

/**
 * @param {string} folder the output folder, which is emptied first
 * @param {Record<string, string>} input maps each program's name to its source file
 * @param {{plugins: import('vite').PluginOption[], external: string[], chunks: string}} options
 *   `external` lists the packages to leave unbundled, and `chunks` is the name pattern for shared
 *   chunks
 */
export async function bundleForNode(folder, input, { plugins, external, chunks }) {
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
      target: 'node20',
      outDir: folder,
      emptyOutDir: true,
      // Polyfills must run before the libraries that need them.
      rolldownOptions: {
        input,
        output: { entryFileNames: '[name].mjs', chunkFileNames: chunks, strictExecutionOrder: true }
      }
    }
  })
}
