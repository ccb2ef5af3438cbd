/** Finds the tests that earlier commits changed together with a file. A fix comes with the test that guards it. */
import { filesOfCommits, GitError } from './gitChanges.ts'

/** A commit with more files is a renaming or a whole feature, and says little about any one of them. */
const MAX_FILES_PER_COMMIT = 20

/** @returns empty outside a repository */
function readHistory(root: string): string[][] {
  try {
    return filesOfCommits(root, ['HEAD']).filter(files => files.length <= MAX_FILES_PER_COMMIT)
  } catch (error) {
    if (error instanceof GitError) return []
    throw error
  }
}

/**
 * @param tests the tests to look for
 * @returns a file's companions, the most recent first
 */
export function companionTests(root: string, tests: ReadonlySet<string>): (path: string) => string[] {
  const companions: Map<string, string[]> = new Map()
  for (const files of readHistory(root)) {
    const found = files.filter(file => tests.has(file))
    for (const file of files) companions.set(file, [...(companions.get(file) ?? []), ...found])
  }
  return path => [...new Set(companions.get(path))]
}
