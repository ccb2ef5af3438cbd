import { defineConfig } from 'vitest/config'
import { root } from '../../scripts/build/runCommand.ts'
import { BROWSER_TEST_OPTIONS, BUILD_FIRST, PARALLEL_BROWSER_TESTS } from '../../scripts/test/browserOptions.ts'

// The suites are not named `*.spec.ts`, because files with that name run in Chromium only.
const suites = (names: string) => [`e2e/browsers/${names}.suite.ts`]
/** These run three to six browsers, whose validators would starve beside another suite. */
const ROOMS = '{student,classMatch,nextWeek,player,members,rooms}'
const STORAGE = 'storage'
/** A whole lesson, the repeated journeys and the checks of a release take long, so they run only with `--all` or by name. */
const LONG = '{phoneLesson,manners,installed,upgrade}'

/** The projects run one after another, in the order of `groupOrder`. */
const project = (name: string, groupOrder: number, maxWorkers: number, include: string[], exclude: string[] = []) => ({
  test: { ...BROWSER_TEST_OPTIONS, name, maxWorkers, include, exclude, sequence: { groupOrder } }
})

/**
 * Runs the cross-browser suites in Chromium, Firefox and WebKit, against the built page and the
 * real server.
 */
export default defineConfig({
  root,
  test: {
    globalSetup: BUILD_FIRST,
    reporters: ['verbose', './scripts/test/reporter.ts'],
    projects: [
      // Within a group, Vitest starts the projects by name. The longest suite would leave a core idle if it came last.
      project('indexeddb', 1, PARALLEL_BROWSER_TESTS, suites(STORAGE)),
      project('single', 1, PARALLEL_BROWSER_TESTS, suites('*'), [ROOMS, STORAGE, LONG].flatMap(suites)),
      project('rooms', 2, 1, suites(ROOMS)),
      project('long', 3, 1, suites(LONG))
    ]
  }
})
