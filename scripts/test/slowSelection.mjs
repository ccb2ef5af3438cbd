// @ts-check
/** Chooses the browser specs and slow unit tests for a set of changed files. */
import { posix } from 'node:path'
import { directUsers } from './affectedFiles.mjs'
import { hasSlowTests } from './durations.mjs'
import { FEATURES, featureOf, specFile } from './features.mjs'
import { projectFiles } from './projectFiles.mjs'
import { root } from '../build/runCommand.mjs'

/** Shared source that more features than this import could break anything. */
const MAX_FEATURES_PER_FILE = 4

const TEST_FILE = /\.(test|spec)\.ts$/
/** The files that no spec depends on, unless it names them. */
const INERT =
  /^(docs|bench|model|deploy|vectors|\.github|\.ci|scripts\/(docs|platforms|test|smoke))\/|\.suite\.ts$|\.md$/

/**
 * @typedef {object} Selection
 * @property {string[]} features the names of those that have changed
 * @property {string[]} tests the most relevant first
 * @property {string[]} unknown the changed files whose features cannot be told
 */

/** Takes the first of each list, then the second of each, and so on. @param {string[][]} lists */
function interleave(lists) {
  const longest = Math.max(0, ...lists.map(list => list.length))
  return Array.from({ length: longest }, (_, at) => lists.flatMap(list => list[at] ?? [])).flat()
}

/**
 * @param {string} path
 * @param {string[]} users the files that import or read it
 * @returns {string[] | null} null if its features cannot be told
 */
function featuresOfFile(path, users) {
  const own = featureOf(path)
  if (own !== undefined) return [own]
  const isConfiguration = !path.includes('/') && !INERT.test(path)
  if (isConfiguration) return null
  const isTestSupport = users.length > 0 && users.every(user => TEST_FILE.test(user))
  if (INERT.test(path) || isTestSupport) return []
  const ofUsers = new Set(users.flatMap(user => featureOf(user) ?? []))
  return ofUsers.size === 0 || ofUsers.size > MAX_FEATURES_PER_FILE ? null : [...ofUsers]
}

/** @param {string[]} changed paths from the root, which may have been deleted @returns {Selection} */
export function selectSlowTests(changed) {
  const slowTests = projectFiles(root).filter(hasSlowTests)
  const usersOf = directUsers(root)
  const sources = changed.filter(path => !TEST_FILE.test(path))
  const files = sources.map(path => ({ path, features: featuresOfFile(path, usersOf(path)) }))
  const features = [...new Set(files.flatMap(file => file.features ?? []))].sort()

  /** @param {string} name */
  function testsOfFeature(name) {
    const { specs = [], slowTests: starts = [] } = FEATURES[name] ?? {}
    const folders = new Set(files.filter(file => file.features?.includes(name)).map(({ path }) => posix.dirname(path)))
    const beside = slowTests.filter(test => folders.has(posix.dirname(test)))
    const listed = slowTests.filter(test => starts.some(start => test.startsWith(start)))
    return interleave([specs.map(specFile), [...beside, ...listed]])
  }

  const edited = slowTests.filter(test => changed.includes(test))
  const users = new Set(sources.flatMap(usersOf))
  // With many changes, every feature gets its broadest spec before any gets a second.
  const related = interleave([...features.map(testsOfFeature), slowTests.filter(test => users.has(test))])
  return {
    features,
    tests: [...new Set([...edited, ...related])],
    unknown: files.filter(file => file.features === null).map(({ path }) => path)
  }
}

/**
 * Takes tests in order until their time is used up. The first is always taken.
 * @param {readonly string[]} tests
 * @param {number} limitSeconds
 * @param {(path: string) => number} secondsOf
 * @returns {{taken: string[], leftOut: string[], seconds: number}}
 */
export function takeWithin(tests, limitSeconds, secondsOf) {
  let seconds = 0
  let count = 0
  for (const test of tests) {
    if (count > 0 && seconds + secondsOf(test) > limitSeconds) break
    seconds += secondsOf(test)
    count++
  }
  return { taken: tests.slice(0, count), leftOut: tests.slice(count), seconds }
}
