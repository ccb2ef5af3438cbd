/** Runs in the browser before each test file. */
import * as fc from 'fast-check'
import { inject } from 'vitest'
import { smallBuffer } from '#core/encoding/bufferShim'

declare module 'vitest' {
  interface ProvidedContext {
    seed: number
  }
}

/** The most cases of a property test. Every write waits for a real disk, and `npm run test:all` tries more on the fake. */
const MAX_RUNS = 4

fc.configureGlobal({ seed: inject('seed'), numRuns: MAX_RUNS })

// Vitest reports a failure only after `instanceof Buffer`, which would throw for the shim, a plain object.
Object.defineProperty(smallBuffer, Symbol.hasInstance, { value: () => false })
