import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { ByDuration } from '../scripts/test/byDuration.ts'
import { TEST_ENVIRONMENT } from '../scripts/test/testEnvironment.ts'
import { skippedFiles } from '../scripts/test/testPlan.ts'

/**
 * The timeout of a whole test. Every wait in a spec has its own timeout, so this one only ends a
 * test that hangs elsewhere.
 */
const BACKSTOP_TIMEOUT_MS = 1_200_000
/**
 * The number of spec files that run in parallel. While one file waits for votes, another can use
 * the CPU. More than two would starve each other.
 */
const PARALLEL_FILES = Math.min(2, availableParallelism())

/** Runs the specs in real Chromium against the built page and the real server. */
export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  test: {
    include: ['e2e/**/*.spec.ts'],
    exclude: skippedFiles('e2e'),
    tags: [{ name: 'quick', description: 'Also runs in `npm test`; other specs run only in `npm run test:all`.' }],
    environment: 'node',
    env: TEST_ENVIRONMENT,
    globalSetup: ['e2e/support/setup.ts'],
    setupFiles: ['e2e/support/failOnPageErrors.ts'],
    pool: 'forks',
    // Files that run in the same process share one browser.
    isolate: false,
    maxWorkers: PARALLEL_FILES,
    fileParallelism: PARALLEL_FILES > 1,
    sequence: { concurrent: false, sequencer: ByDuration },
    testTimeout: BACKSTOP_TIMEOUT_MS,
    hookTimeout: BACKSTOP_TIMEOUT_MS,
    // A retry would hide a race.
    retry: 0,
    allowOnly: false,
    passWithNoTests: false
  }
})
