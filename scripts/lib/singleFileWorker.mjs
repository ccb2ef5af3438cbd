// @ts-check
/**
 * Builds each worker as one file, for two reasons. WebKit evaluates a module worker's entry a second
 * time when another chunk imports it, which starts a second node and keeps the user from joining.
 * And a node that has started needs nothing more from a server that may be gone or upgraded.
 */

/**
 * Turns code splitting off, and fails the build if a worker still has a chunk beside its entry.
 * @returns {import('vite').Plugin}
 */
export function singleFileWorker() {
  return {
    name: 'single-file-worker',
    outputOptions: options => ({ ...options, codeSplitting: false }),
    generateBundle(_, bundle) {
      const extra = Object.values(bundle).find(file => file.type === 'chunk' && !file.isEntry)
      if (extra) this.error(`${extra.fileName} was split from a worker. WebKit runs a worker's entry twice if a chunk imports it: keep code splitting off.`)
    }
  }
}
