import { defineConfig } from 'vitest/config'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { patience } from './scripts/lib/pace.mjs'

/** A property test with 10,000 cases, with room to spare; a hanging test still ends. */
const TEST_TIMEOUT_MS = 30_000
/** Virtual hours of a network, or all orders of some events. */
const PURE_TIMEOUT_MS = 240_000

/** What leaves nothing behind but caches: its files follow each other in one process, which loads the code once. */
const TOGETHER = ['core', 'agent', 'node', 'sim', 'bridge', 'app'].map(folder => `src/${folder}/**/*.test.ts`).concat('scripts/**/*.test.ts')

/** Unit, property, vector and contract tests: everything that needs neither a browser nor a server of its own process. */
export default defineConfig({
  plugins: [svelte()],
  test: {
    environment: 'node',
    pool: 'forks',
    // Little of what a simulation makes lives long: it is collected seldom.
    execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=64'],
    // CI has two cores; a third process would only make timings worse.
    maxWorkers: 2,
    hookTimeout: patience(TEST_TIMEOUT_MS),
    setupFiles: ['scripts/lib/fixedSeed.mjs'],
    tags: [{ name: 'slow', description: 'Left out of `npm test`; runs in `npm run test:all`.' }],
    retry: 0,
    allowOnly: false,
    passWithNoTests: false,
    projects: [
      {
        extends: true,
        test: { name: 'together', include: TOGETHER, isolate: false, testTimeout: patience(PURE_TIMEOUT_MS), hookTimeout: patience(PURE_TIMEOUT_MS) }
      },
      {
        extends: true,
        test: {
          name: 'platform',
          include: ['src/**/*.test.ts', 'headless/**/*.test.ts', 'workers/**/*.test.ts'],
          exclude: [...TOGETHER, '**/node_modules/**'],
          testTimeout: patience(TEST_TIMEOUT_MS)
        }
      }
    ]
  }
})
