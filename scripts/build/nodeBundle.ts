/** Bundles sources and their npm dependencies into a few files that Node can run. */
import { root } from './runCommand.ts'
import type { PluginOption } from 'vite'

/**
 * @param folder the output folder, which is emptied first
 * @param input maps each program's name to its source file
 */
export async function bundleForNode(
  folder: string,
  input: Record<string, string>,
  {
    plugins,
    external,
    chunks,
    inject = {}
  }: {
    plugins: PluginOption[]
    /** The packages to leave unbundled. */
    external: string[]
    /** The name pattern for shared chunks. */
    chunks: string
    /** Exports that replace globals. */
    inject?: Record<string, [file: string, name: string]>
  }
) {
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

/** Adds one small module to a folder, as both `<name>.mjs` and `<name>.cjs`. */
export async function bundleInBothFormats(folder: string, name: string, source: string) {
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
