import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { LongestFirst } from './support/longestFirst.mjs'

/** Every wait has an end of its own and says what it waited for: these only end what hangs without one. */
const LAST_RESORT_MS = 1_200_000
/** A file waits for votes now and then; another one has its tabs at work meanwhile. More than two leave each other no time. */
const SIDE_BY_SIDE = Math.min(2, availableParallelism())

/** Real Chromium against the built page and the real server. */
export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  test: {
    include: ['e2e/**/*.spec.ts'],
    tags: [{ name: 'quick', description: 'Also runs in `npm test`; other specs run only in `npm run test:all`.' }],
    environment: 'node',
    globalSetup: ['e2e/support/setup.ts'],
    pool: 'forks',
    // Files that one process runs share its browser.
    isolate: false,
    maxWorkers: SIDE_BY_SIDE,
    fileParallelism: SIDE_BY_SIDE > 1,
    sequence: { concurrent: false, sequencer: LongestFirst },
    testTimeout: LAST_RESORT_MS,
    hookTimeout: LAST_RESORT_MS,
    // A retry would hide a race.
    retry: 0,
    allowOnly: false,
    passWithNoTests: false
  }
})
