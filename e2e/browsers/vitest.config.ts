import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

/** Every wait has its own deadline and message. This only ends a test that hangs without one. */
const HANG_TIMEOUT_MS = 900_000

/**
 * Runs the cross-browser suites in Chromium, Firefox and WebKit, against the built page and the
 * real server.
 */
export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    // Not `*.spec.ts`: those run with e2e/vitest.config.ts and need only Chromium.
    include: ['e2e/browsers/*.suite.ts'],
    environment: 'node',
    globalSetup: ['e2e/support/setup.ts'],
    pool: 'forks',
    fileParallelism: false,
    testTimeout: HANG_TIMEOUT_MS,
    hookTimeout: HANG_TIMEOUT_MS,
    retry: 0,
    allowOnly: false,
    passWithNoTests: false
  }
})
