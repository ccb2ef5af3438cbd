import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

/**
 * The timeout of a whole test. Every wait has its own deadline and message, so this only ends a
 * test that hangs elsewhere.
 */
const HANG_TIMEOUT_MS = 900_000

/**
 * Runs the cross-browser suites in Chromium, Firefox and WebKit, against the built page and the
 * real server.
 */
export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    // The suites are not named `*.spec.ts`, because files with that name run with
    // e2e/vitest.config.ts, in Chromium only.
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
