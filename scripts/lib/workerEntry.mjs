// @ts-check
/**
 * WebKit evaluates a module worker's entry file a second time when another chunk imports it. That
 * starts a second node in the same worker, and the user cannot join.
 */

/**
 * Keeps shared code out of a worker's entry file, and fails the build if a chunk still imports it.
 * @returns {import('vite').Plugin}
 */
export function isolateWorkerEntry() {
  return {
    name: 'isolate-worker-entry',
    // Vite overrides this option when it is set in `worker.rolldownOptions`.
    options: options => ({ ...options, preserveEntrySignatures: 'strict' }),
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
      for (const entry of chunks.filter(chunk => chunk.isEntry)) {
        const importer = chunks.find(chunk => [...chunk.imports, ...chunk.dynamicImports].includes(entry.fileName))
        if (importer)
          this.error(`${importer.fileName} imports the worker entry ${entry.fileName}, which WebKit would run twice. Move the shared code to its own module.`)
      }
    }
  }
}
