/**
 * The package's entry point, which is built for both `import` and `require`.
 *
 * Jest and Vitest's `vm` pools run a test file in a sandbox with its own globals and module loader,
 * in which libp2p and the database do not work. So Node itself loads the library, outside any
 * sandbox. The sandbox's fake timers and jsdom then have no effect on it either.
 */
import { runInThisContext } from 'node:vm'
import type * as Library from './library.ts'
import { copyIntoSandbox } from './sandboxCopy.ts'
import './tracedFiles.ts'

// "This context" is Node's own, even when it is called from a sandbox.
const outside = runInThisContext('({ process, Object })') as Pick<typeof globalThis, 'process' | 'Object'>
const load = outside.process.getBuiltinModule('node:module').createRequire(import.meta.url)
const library = loadLibrary()

function loadLibrary(): typeof Library {
  try {
    return load('./libraryMain.mjs') as typeof Library
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error
    throw new Error(
      "Quorumble cannot find its own files, probably because a bundler has moved it. Mark the package as external. In Next.js, add serverExternalPackages: ['quorumble'] to the configuration.",
      { cause: error }
    )
  }
}

export const { startNode, startTestnet, signTransaction, newKey, checkProtocol, sha256 } =
  outside.Object === Object ? library : (copyIntoSandbox(library) as typeof Library)
