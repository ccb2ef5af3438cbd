/** The Vitest settings that the specs, the cross-browser suites and the network suites share. */
import { availableParallelism } from 'node:os'
import { TEST_ENVIRONMENT } from './testEnvironment.ts'

/** The timeout of a whole test. Every wait has its own deadline and message, so this only ends a test that hangs elsewhere. */
const HANG_TIMEOUT_MS = 1_200_000

/** While one file waits for a block, another can use the processor. More than two would starve each other. */
export const PARALLEL_BROWSER_TESTS = Math.min(2, availableParallelism())

export const BUILD_FIRST = 'e2e/support/setup.ts'

export const BROWSER_TEST_OPTIONS = {
  env: TEST_ENVIRONMENT,
  setupFiles: 'e2e/support/failOnPageErrors.ts',
  testTimeout: HANG_TIMEOUT_MS,
  hookTimeout: HANG_TIMEOUT_MS,
  allowOnly: false
}
