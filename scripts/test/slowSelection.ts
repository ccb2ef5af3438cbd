/** Chooses the browser specs and slow unit tests for a series of changes. */
import { posix } from 'node:path'
import { directUsers } from './affectedFiles.ts'
import { companionTests } from './companionTests.ts'
import { balancedShards, hasSlowTests, isSpec } from './durations.ts'
import { BROAD_TESTS, FEATURES, featureOf, specFile } from './features.ts'
import { projectFiles } from './projectFiles.ts'
import { root } from '../build/runCommand.ts'

/** Shared source that more features than this import could break anything. */
const MAX_FEATURES_PER_FILE = 4

/** Both kinds of test run two files at a time. */
const PARALLEL_FILES = 2

const TEST_FILE = /\.(test|spec)\.ts$/
/** The files in the root that the build or the tests may depend on. */
const ROOT_CONFIGURATION = /\.([cm]?[jt]s|json)$|^\.npmrc$/
/** The files that no spec depends on, unless it names them. */
const INERT_FILES = [
  /^(docs|bench|model|deploy|vectors|\.github|\.ci|scripts\/(docs|platforms|test|smoke))\/|\.md$/,
  // The suites have commands of their own.
  /^e2e\/(browsers|networks)\//,
  // Only the checks and the editor read these.
  /^(config\/(?!tsconfig)|\.(editorconfig|git|oxfmt|size-limit)|(es|ox)lint\.config\.)/
]
const isInert = (path: string) => INERT_FILES.some(pattern => pattern.test(path))

export type Selection = {
  /** The names of those that have changed. */
  features: string[]
  /** The most relevant first. */
  tests: string[]
  /** The changed files whose features cannot be told. */
  unknown: string[]
}

/** Takes the first of each list, then the second of each, and so on. */
function interleave(lists: string[][]) {
  const longest = Math.max(0, ...lists.map(list => list.length))
  return Array.from({ length: longest }, (_, at) => lists.flatMap(list => list[at] ?? [])).flat()
}

/**
 * @param users the files that import or read it
 * @returns null if its features cannot be told
 */
function featuresOfFile(path: string, users: string[]): string[] | null {
  const own = featureOf(path)
  if (own !== undefined) return [own]
  if (!path.includes('/') && !isInert(path)) return ROOT_CONFIGURATION.test(path) ? null : []
  const isTestSupport = users.length > 0 && users.every(user => TEST_FILE.test(user))
  if (isInert(path) || isTestSupport) return []
  const ofUsers = new Set(users.flatMap(user => featureOf(user) ?? []))
  return ofUsers.size === 0 || ofUsers.size > MAX_FEATURES_PER_FILE ? null : [...ofUsers]
}

/**
 * Merges the tests of several changes, of which the newest is the least likely to have been tested. The
 * second gets half as many of the first places, the third a third, and so on.
 * @param lists newest first
 */
export function mergeByAge(lists: string[][]) {
  const ranked = lists
    .filter(list => list.length > 0)
    .flatMap((list, age) => list.map((test, place) => ({ test, rank: (age + 1) * (place + 1) })))
  return [...new Set(ranked.sort((a, b) => a.rank - b.rank).map(({ test }) => test))]
}

/** @param changes the files of each change, newest first. They may have been deleted. */
export function selectSlowTests(changes: string[][]): Selection {
  const slowTests = projectFiles(root).filter(hasSlowTests)
  const usersOf = directUsers(root)
  const companionsOf = companionTests(root, new Set(slowTests))
  const sourcesAmong = (paths: string[]) =>
    paths.filter(path => !TEST_FILE.test(path)).map(path => ({ path, features: featuresOfFile(path, usersOf(path)) }))
  const featuresOf = (sources: ReturnType<typeof sourcesAmong>) =>
    [...new Set(sources.flatMap(source => source.features ?? []))].sort()

  function testsOfChange(changed: string[]) {
    const sources = sourcesAmong(changed)
    const ofFeatures = featuresOf(sources).map(name => {
      const { specs = [], slowTests: starts = [] } = FEATURES[name] ?? {}
      const paths = sources.filter(source => source.features?.includes(name)).map(({ path }) => path)
      const folders = new Set(paths.map(path => posix.dirname(path)))
      const beside = slowTests.filter(test => folders.has(posix.dirname(test)))
      const listed = slowTests.filter(test => starts.some(start => test.startsWith(start)))
      return interleave([specs.map(specFile), [...beside, ...listed]])
    })
    const edited = slowTests.filter(test => changed.includes(test))
    const companions = interleave(sources.filter(({ path }) => !isInert(path)).map(({ path }) => companionsOf(path)))
    const users = new Set(sources.flatMap(({ path }) => usersOf(path)))
    // With many changes, every feature gets its broadest spec before any gets a second.
    const related = interleave([companions, ...ofFeatures, slowTests.filter(test => users.has(test))])
    return [...new Set([...edited, ...related])]
  }

  const sources = sourcesAmong([...new Set(changes.flat())])
  const unknown = sources.filter(source => source.features === null).map(({ path }) => path)
  return {
    features: featuresOf(sources),
    tests: [...new Set([...(unknown.length > 0 ? BROAD_TESTS : []), ...mergeByAge(changes.map(testsOfChange))])],
    unknown
  }
}

/** Estimates a run in which the specs follow the unit tests. Each stage lasts as long as its busiest process. */
function secondsOfRun(tests: readonly string[], secondsOf: (path: string) => number) {
  const sum = (files: string[]) => files.reduce((seconds, file) => seconds + secondsOf(file), 0)
  const ofStage = (files: string[]) => Math.max(...balancedShards(files, PARALLEL_FILES, secondsOf).map(sum))
  return ofStage(tests.filter(isSpec)) + ofStage(tests.filter(test => !isSpec(test)))
}

/** Takes each test in order if it fits into the time that remains. The first is always taken. */
export function takeWithin(
  tests: readonly string[],
  limitSeconds: number,
  secondsOf: (path: string) => number
): { taken: string[]; leftOut: string[]; seconds: number } {
  const taken = tests.slice(0, 1)
  for (const test of tests.slice(1)) if (secondsOfRun([...taken, test], secondsOf) <= limitSeconds) taken.push(test)
  return { taken, leftOut: tests.filter(test => !taken.includes(test)), seconds: secondsOfRun(taken, secondsOf) }
}
