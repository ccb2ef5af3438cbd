import { globSync, readFileSync } from 'node:fs'
import { defineConfig } from 'vitest/config'
import type { ProjectConfig } from 'vitest/node'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { BROWSER_TEST_OPTIONS, BUILD_FIRST, PARALLEL_BROWSER_TESTS } from './scripts/test/browserOptions.ts'
import { TEST_ENVIRONMENT } from './scripts/test/testEnvironment.ts'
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

const testsWith = (text: RegExp): string[] =>
  globSync([...PURE_TESTS, ...IO_TESTS], { cwd: import.meta.dirname })
    .filter(file => text.test(readFileSync(new URL(file, import.meta.url), 'utf8')))
    .map(file => file.replaceAll('\\', '/'))

/**
 * A test that mocks a module needs a process of its own. In a shared one, the mock misses the modules that
 * earlier files have loaded, and stays in those that later files use.
 */
const ISOLATED_TESTS = testsWith(/^\s*vi\.(mock|doMock)\(/m)
/** Vitest would import each of these files only to skip its tests. */
const SKIPPED_TESTS = process.argv.includes('--tags-filter=!slow') ? testsWith(/^.{0,4}@module-tag slow\b/m) : []

/**
 * Node has a `localStorage` that warns when it is read, and a `sessionStorage` that
 * would carry values from one test to the next.
 */
const WITHOUT_WEB_STORAGE = '--no-experimental-webstorage'

/** `npm run test:windows` sets the variable. */
const WINE_SETUP = process.env.QUORUMBLE_WINE ? ['scripts/platforms/skipUnderWine.ts'] : []

/** This test runs both ends of 512 connections. On a shared core, their pings delay a handshake past the relay's timeout. */
const ALONE_TESTS = ['server/**/relayCapacity.test.ts']

const without = (patterns: readonly string[]): string[] => patterns.map(pattern => `!${pattern}`)

const unitProject = (name: string, include: string[], options: ProjectConfig = {}) => ({
  extends: true as const,
  test: {
    name,
    include: [...include, ...without(SKIPPED_TESTS)],
    isolate: false,
    maxWorkers: WORKERS,
    // A simulation allocates mostly short-lived objects, so a large young generation means fewer collections.
    execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=64', WITHOUT_WEB_STORAGE],
    setupFiles: ['scripts/test/fixedSeed.ts', ...WINE_SETUP],
    testTimeout: scaledTimeout(TEST_TIMEOUT_MS),
    hookTimeout: scaledTimeout(TEST_TIMEOUT_MS),
    ...options
  }
})

/** Runs the unit tests, and then the specs, which use the built page and the real server in Chromium. */
export default defineConfig({
  plugins: [svelte()],
  test: {
    env: TEST_ENVIRONMENT,
    tags: [{ name: 'slow', description: 'Left out of `npm test`; runs in `npm run test:all`.' }],
    reporters: [process.stdout.isTTY ? 'default' : 'minimal', './scripts/test/reporter.ts'],
    allowOnly: false,
    // Vitest runs the projects by name. The tests that wait for I/O come early, so that no core idles at the end.
    projects: [
      unitProject('pure', [...PURE_TESTS, ...without(ISOLATED_TESTS)], {
        testTimeout: scaledTimeout(PURE_TIMEOUT_MS),
        hookTimeout: scaledTimeout(PURE_TIMEOUT_MS)
      }),
      unitProject('io', [...IO_TESTS, ...without([...PURE_TESTS, ...ISOLATED_TESTS, ...ALONE_TESTS])]),
      unitProject('isolated', ISOLATED_TESTS, { isolate: true }),
      unitProject('alone', ALONE_TESTS, { sequence: { groupOrder: 1 } }),
      {
        test: {
          ...BROWSER_TEST_OPTIONS,
          name: 'e2e',
          include: ['e2e/**/*.spec.ts'],
          globalSetup: BUILD_FIRST,
          // Files that run in the same process share one browser.
          isolate: false,
          maxWorkers: PARALLEL_BROWSER_TESTS,
          sequence: { groupOrder: 2 }
        }
      }
    ]
  }
})
