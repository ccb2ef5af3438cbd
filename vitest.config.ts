import { globSync, readFileSync } from 'node:fs'
import { defineConfig } from 'vitest/config'
import type { ProjectConfig } from 'vitest/node'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { ByDuration } from './scripts/test/byDuration.ts'
import { TEST_ENVIRONMENT } from './scripts/test/testEnvironment.ts'
import { skippedFiles } from './scripts/test/testPlan.ts'
import { scaledTimeout } from './scripts/test/timeouts.ts'
import { WORKERS } from './scripts/test/workers.ts'

/**
 * The default time limit of a test. It is ample for a property test with 10,000 cases, but still
 * ends a test that hangs.
 */
const TEST_TIMEOUT_MS = 30_000
/**
 * The time limit of tests that do no I/O. Such a test may simulate hours of network time or explore
 * every ordering of some events.
 */
const PURE_TIMEOUT_MS = 240_000

const testsIn = (...folders: string[]): string[] => folders.map(folder => `${folder}/**/*.test.ts`)

// The tests of each group leave no state behind except caches, so they share a process and load the code only once.
const PURE_TESTS = testsIn(
  'scripts',
  ...['core', 'agent', 'node', 'classHost', 'sim', 'shared', 'app', 'workbench'].map(folder => `src/${folder}`)
)
/** These use sockets, files or a fake IndexedDB. */
const IO_TESTS = testsIn('server', 'workers', 'src')
/**
 * A test that mocks a module needs a process of its own. In a shared one, the mock misses the modules that
 * earlier files have loaded, and stays in those that later files use.
 */
const ISOLATED_TESTS = globSync([...PURE_TESTS, ...IO_TESTS], { cwd: import.meta.dirname })
  .filter(file => /^\s*vi\.(mock|doMock)\(/m.test(readFileSync(new URL(file, import.meta.url), 'utf8')))
  .map(file => file.replaceAll('\\', '/'))

/**
 * Node has a `localStorage` that warns when it is read, and a `sessionStorage` that
 * would carry values from one test to the next.
 */
const WITHOUT_WEB_STORAGE = '--no-experimental-webstorage'

/** `npm run test:windows` sets the variable. */
const WINE_SETUP = process.env.QUORUMBLE_WINE ? ['scripts/platforms/skipUnderWine.ts'] : []

/** A project with its own `exclude` would ignore `--exclude`, which `npm run test:all` uses. */
const without = (patterns: readonly string[]): string[] => patterns.map(pattern => `!${pattern}`)
const SKIPPED = without(skippedFiles('unit'))

const project = (name: string, include: string[], options: ProjectConfig = {}) => ({
  extends: true as const,
  test: {
    name,
    include: [...include, ...SKIPPED],
    isolate: false,
    testTimeout: scaledTimeout(TEST_TIMEOUT_MS),
    ...options
  }
})

/**
 * Runs the unit, property, vector and contract tests, which need neither a browser nor a separate
 * server process.
 */
export default defineConfig({
  plugins: [svelte()],
  test: {
    environment: 'node',
    env: TEST_ENVIRONMENT,
    pool: 'forks',
    // A simulation allocates mostly short-lived objects, so a large young generation means fewer
    // collections.
    execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=64', WITHOUT_WEB_STORAGE],
    maxWorkers: WORKERS.unit,
    hookTimeout: scaledTimeout(TEST_TIMEOUT_MS),
    setupFiles: ['scripts/test/fixedSeed.ts', ...WINE_SETUP],
    tags: [
      { name: 'slow', description: 'Left out of `npm test`; runs in `npm run test:all`.' },
      { name: 'costly', description: 'Left out of `npm test`; runs in `npm test -- --thorough`.' }
    ],
    sequence: { sequencer: ByDuration },
    retry: 0,
    allowOnly: false,
    passWithNoTests: false,
    // Vitest runs the projects by name. The tests that wait for I/O come early, so that no core idles at the end.
    projects: [
      project('pure', [...PURE_TESTS, ...without(ISOLATED_TESTS)], {
        testTimeout: scaledTimeout(PURE_TIMEOUT_MS),
        hookTimeout: scaledTimeout(PURE_TIMEOUT_MS)
      }),
      project('io', [...IO_TESTS, ...without([...PURE_TESTS, ...ISOLATED_TESTS])]),
      project('isolated', ISOLATED_TESTS, { isolate: true })
    ]
  }
})
