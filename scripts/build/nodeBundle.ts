/** Bundles sources and their npm dependencies into a few files that Node can run. */
import type { InlineConfig, PluginOption } from 'vite'
import { root } from './runCommand.ts'

interface BundleOptions {
  plugins: PluginOption[]
  /** The packages to leave unbundled. */
  external: string[]
  /** The name pattern for shared chunks. */
  chunks: string
  /** Exports that replace globals. */
  inject?: Record<string, [file: string, name: string]>
}

async function buildInto(outDir: string, config: InlineConfig) {
  const { build } = await import('vite')
  const options = { ssr: true, target: 'node26', outDir, ...config.build }
  await build({ configFile: false, root, publicDir: false, logLevel: 'warn', ...config, build: options })
}

/**
 * @param folder the output folder, which is emptied first
 * @param input maps each program's name to its source file
 */
export function bundleForNode(folder: string, input: Record<string, string>, options: BundleOptions) {
  const { plugins, external, chunks, inject = {} } = options
  // Shims must run before the libraries that need them.
  const output = { entryFileNames: '[name].mjs', chunkFileNames: chunks, strictExecutionOrder: true }
  return buildInto(folder, {
    plugins,
    ssr: { noExternal: true, external },
    build: { emptyOutDir: true, rolldownOptions: { input, transform: { inject }, output } }
  })
}

/** Adds one small module to a folder, as both `<name>.mjs` and `<name>.cjs`. */
export function bundleInBothFormats(folder: string, name: string, input: string) {
  const output = [
    { format: 'es', entryFileNames: `${name}.mjs` } as const,
    { format: 'cjs', entryFileNames: `${name}.cjs` } as const
  ]
  return buildInto(folder, { build: { emptyOutDir: false, rolldownOptions: { input, output } } })
}
