/**
 * Builds each worker as one file, for two reasons. First, WebKit evaluates a module worker's entry
 * again when another chunk imports it, which starts a second node and stops the user from joining.
 * Second, a running node then needs nothing more from a server that may be offline or upgraded.
 */
import type { Plugin } from 'vite'

/** Turns code splitting off, and fails the build if a worker still has a chunk other than its entry. */
export function singleFileWorker(): Plugin {
  return {
    name: 'single-file-worker',
    outputOptions: options => ({ ...options, codeSplitting: false }),
    generateBundle(_, bundle) {
      const extra = Object.values(bundle).find(file => file.type === 'chunk' && !file.isEntry)
      if (extra)
        this.error(
          `${extra.fileName} was split from a worker. WebKit runs a worker's entry twice if a chunk imports it: keep code splitting off.`
        )
    }
  }
}
