/**
 * The guesses about a folder whose names come from no learning platform. The teacher can overrule each with
 * `--layout`.
 */
import { entriesOf, fileIn, onlyFolderOf } from './entries.ts'
import type { Entry } from './entries.ts'
import { readName, recognisePlatform } from './layouts.ts'
import type { Layout } from './layouts.ts'
import { GRADESCOPE_ROSTER } from './studentOfEntry.ts'
import { isZip, PROJECT_FOLDER } from './submittedFiles.ts'
import type { Work } from './work.ts'

/** What platforms and teachers call a folder that holds a whole class. */
const EXPORT_NAME = /submissions|export|download|gradebook|moodle|canvas|blackboard|brightspace|gradescope/i
/** More folders than this beside an export are a class of their own, and not late work. */
const MAX_LATE_FOLDERS = 5
/** An export has at least this many students for each late folder beside it. */
const STUDENTS_PER_LATE_FOLDER = 3

/** @param isWrapped whether the folder is an archive or the only entry of another, and so may be one student's */
export async function guessPlainLayout(
  folder: Entry,
  entries: Entry[],
  isWrapped: boolean,
  work: Work
): Promise<Layout> {
  if (holdsRepositories(folder, entries)) return 'repositories'

  const subfolders = entries.filter(({ isFolder }) => isFolder).map(({ name }) => name)
  const hasStudentFolders = subfolders.some(name => !PROJECT_FOLDER.test(name))
  if (hasStudentFolders) return 'students'

  const mayBeOneUpload = isWrapped && !EXPORT_NAME.test(folder.name)
  return (await work.isOneProject(folder, entries, mayBeOneUpload)) ? 'single' : 'students'
}

/** Repositories are cloned into `lab-submissions/lab-ada`, where the prefix is `lab-`. */
export const repositoryPrefix = (folder: Entry): string => /^(.+-)submissions(?:\.zip)?$/.exec(folder.name)?.[1] ?? ''

function holdsRepositories(folder: Entry, entries: Entry[]): boolean {
  const prefix = repositoryPrefix(folder)
  return prefix !== '' && entries.some(({ name, isFolder }) => isFolder && name.startsWith(prefix))
}

/**
 * Returns the folders that are whole exports, such as those of two sections, or one beside some late work.
 * A student can name their files so that their folder looks like an export. Among the folders of a class,
 * one therefore counts only if the teacher has named it like an export.
 */
export function exportsAmong(entries: Entry[]): Entry[] {
  const folders = entries.filter(({ isFolder }) => isFolder)
  const candidates = folders.filter(looksLikeExport)
  const otherFolders = folders.length - candidates.length
  const students = candidates.reduce((sum, folder) => sum + studentsInExport(folder), 0)
  const areOthersLate = otherFolders <= Math.min(MAX_LATE_FOLDERS, students / STUDENTS_PER_LATE_FOLDER)
  return areOthersLate ? candidates : candidates.filter(({ name }) => EXPORT_NAME.test(name) || isZip(name))
}

export const looksLikeExport = (entry: Entry): boolean => entry.isFolder && studentsInExport(entry) > 0

/** @returns 0 if the folder is no export */
function studentsInExport(folder: Entry): number {
  const entries = entriesOf(folder)
  const platform = recognisePlatform(entries)
  if (platform !== undefined) {
    const students = new Set(entries.flatMap(({ name }) => readName(platform, name)?.key ?? [])).size
    const isConvincing = platform === 'gradescope' ? fileIn(folder, GRADESCOPE_ROSTER) !== undefined : students > 1
    return isConvincing ? students : 0
  }
  if (holdsRepositories(folder, entries)) return entries.length
  const inner = onlyFolderOf(entries)
  return inner !== undefined && isZip(folder.name) ? studentsInExport(inner) : 0
}
