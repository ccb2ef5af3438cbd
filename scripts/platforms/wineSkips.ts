/**
 * Every test that `npm run test:windows` skips because Wine differs from Windows. They all run on
 * Windows itself. A test that cannot work on Windows says so in its own file, with `skipIf`.
 */

interface WineSkip {
  /** Relative to the repository's root. */
  file: string
  /** The test's own name, without those of its suites. */
  test: string
  reason: string
}

const NO_JUNCTIONS = 'Wine cannot create junctions.'

export const WINE_SKIPS: readonly WineSkip[] = [
  {
    file: 'server/classroom/teacherSecret.test.ts',
    test: 'names a file that cannot be written',
    reason: NO_JUNCTIONS
  },
  {
    file: 'src/platform/server/levelDatabase.test.ts',
    test: 'refuses an open store under another name',
    reason: NO_JUNCTIONS
  },
  {
    file: 'scripts/test/lowPriority.test.ts',
    test: 'lowers the priority of a command, and passes on its arguments and its failure',
    reason: 'Under Wine, a process does not inherit the priority of its parent.'
  }
]
