import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { TEST_ENVIRONMENT } from '../../scripts/test/testEnvironment.ts'

/**
 * The timeout of a whole test. Every wait has its own deadline and message, so this only ends a
 * test that hangs elsewhere.
 */
const HANG_TIMEOUT_MS = 900_000

/** While one suite waits for a block, another can use the CPU. More than two would starve each other. */
const PARALLEL_SUITES = Math.min(2, availableParallelism())

// The suites are not named `*.spec.ts`, because files with that name run with e2e/vitest.config.ts, in Chromium only.
const suites = (names: string) => [`e2e/browsers/${names}.suite.ts`]
/** These run three to six browsers, whose validators would starve beside another suite. */
const ROOMS = '{student,classMatch,nextWeek,player,members}'
const STORAGE = 'storage'
/** A whole lesson, the repeated journeys and the checks of a release take long, so they run only with `--all` or by name. */
const LONG = '{phoneLesson,manners,installed,upgrade}'

export const SUITE_OPTIONS = {
  environment: 'node',
  env: TEST_ENVIRONMENT,
  setupFiles: 'e2e/support/failOnPageErrors.ts',
  pool: 'forks',
  testTimeout: HANG_TIMEOUT_MS,
  hookTimeout: HANG_TIMEOUT_MS,
  retry: 0,
  allowOnly: false
} as const

/** The projects run one after another, in the order of `groupOrder`. */
const project = (name: string, groupOrder: number, maxWorkers: number, include: string[], exclude: string[] = []) => ({
  test: { ...SUITE_OPTIONS, name, maxWorkers, include, exclude, sequence: { groupOrder } }
})

/**
 * Runs the cross-browser suites in Chromium, Firefox and WebKit, against the built page and the
 * real server.
 */
export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    globalSetup: ['e2e/support/setup.ts'],
    passWithNoTests: false,
    projects: [
      // Within a group, Vitest starts the projects by name. The longest suite would leave a core idle if it came last.
      project('indexeddb', 1, PARALLEL_SUITES, suites(STORAGE)),
      project('single', 1, PARALLEL_SUITES, suites('*'), [ROOMS, STORAGE, LONG].flatMap(suites)),
      project('rooms', 2, 1, suites(ROOMS)),
      project('long', 3, 1, suites(LONG))
    ]
  }
})
