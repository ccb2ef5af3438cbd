/** Lists the students, and the files of each, in the folders and archives that a teacher names. */
import { realpath } from 'node:fs/promises'
import { dirname, resolve, sep } from 'node:path'
import { compareText, sharedFolder } from '#shared/contest/contestEntrants'
import { printError } from '#platform/server/output'
import { StartError } from '../startError.ts'
import type { PlacedFile } from './entries.ts'
import { isPlatform, LAYOUT_NAMES } from './layouts.ts'
import type { Student } from './studentOfEntry.ts'
import { findStudents } from './students.ts'
import { filesInFolder, filesInZip, isFolder, isZip, MAX_ARCHIVE_BYTES, onDisk, unreadable } from './submittedFiles.ts'
import type { SubmittedFile } from './submittedFiles.ts'
import type { Work } from './work.ts'

/** Hidden names that are certainly no student's. */
const TOOL_NAME = /^\.(?:git|vscode|idea|DS_Store|_|~lock)/i

/**
 * Prints the layout and the number of students on standard error. Namesakes get their key after the name.
 * @param layoutName replaces the guess
 * @param isOnlyPath false if the command line names other work too, so that even a single path may be one student's
 * @throws StartError if the only folder or archive cannot be read, holds no code at all, or has another layout
 */
export async function readClass(
  paths: readonly string[],
  work: Work,
  layoutName?: string,
  isOnlyPath = paths.length === 1
): Promise<Student[]> {
  const layout = LAYOUT_NAMES.find(name => name === layoutName?.toLowerCase())
  if (layoutName !== undefined && layout === undefined)
    throw new StartError(`--layout is '${layoutName}'. Give one of ${LAYOUT_NAMES.join(', ')}.`)
  const listings: SubmittedFile[][] = []
  for (const path of paths) listings.push(await filesAt(path, work, isOnlyPath))
  const files = listings.flat()
  const { root, placed } = placeBelowRoot(paths, files, isOnlyPath)
  const rootName = root.split('/').at(-2) ?? ''
  const students = await findStudents(rootName, placed, work, layout)
  const lacksPlatform = isPlatform(layout) && !students.some(student => student.layout === layout)
  if (students.length === 0 || lacksPlatform)
    throw new StartError(`No name in ${paths[0]} fits the layout ${layout}. Check the path, or leave out --layout.`)
  printError(describeLayouts(students))
  for (const warning of warningsAbout(students, files)) printError(warning)

  await refuseLinksToOthers(students, root)
  const byName = Map.groupBy(students, ({ name }) => name)
  return students.map(student => {
    const hasNamesake = byName.get(student.name)!.length > 1
    return hasNamesake && student.key !== student.name
      ? { ...student, name: `${student.name} (${student.key})` }
      : student
  })
}

/** Uses `/` on every system, and keeps the one that ends a folder's path. */
const absolute = (path: string): string => resolve(path).replaceAll(sep, '/') + (path.endsWith('/') ? '/' : '')

/** Finds the folder that holds everything that the teacher named, and sorts the files by their paths below it. */
function placeBelowRoot(
  paths: readonly string[],
  files: SubmittedFile[],
  isOnlyPath: boolean
): { root: string; placed: PlacedFile[] } {
  const isOneFolder = isOnlyPath && !files.some(({ isNamed }) => isNamed)
  const root = isOneFolder
    ? absolute(`${paths[0]}/`)
    : sharedFolder(paths.map(path => absolute(path).replace(/\/$/, '')))
  // A file that is named twice, directly or through its folder, counts once.
  const byPath = new Map(files.map(file => [absolute(file.path), file]))
  const sorted = [...byPath].sort(([a], [b]) => compareText(a, b))
  return { root, placed: sorted.map(([path, file]) => ({ ...file, parts: path.slice(root.length).split('/') })) }
}

function warningsAbout(students: Student[], files: SubmittedFile[]): Set<string> {
  const warnings = new Set(students.flatMap(({ warning }) => warning ?? []))
  const garbled = files.find(file => file.hasLegacyName)
  if (garbled !== undefined)
    warnings.add(`Some names are in an old encoding and may look wrong, as in ${garbled.path}. Their files are graded.`)
  const classFolders = new Set(students.map(({ path }) => dirname(resolve(path))))
  for (const { path, skipped = '' } of files) {
    const mayBeStudent = skipped.startsWith('.') && !TOOL_NAME.test(skipped)
    if (mayBeStudent && classFolders.has(resolve(path)))
      warnings.add(`${path}${skipped} is hidden, and was skipped. If it is a student’s, remove the dot from its name.`)
  }
  return warnings
}

/** A cloned repository can hold a symbolic link to a classmate's work. */
async function refuseLinksToOthers(students: Student[], root: string): Promise<void> {
  const linksOf = ({ files }: Student) => files.filter(({ isLink, isLoose }) => isLink && !isLoose)
  const linking = students.filter(student => linksOf(student).length > 0)
  if (linking.length === 0) return
  const realPathOf = async (path: string): Promise<string> => (await realpath(path).catch(() => path)) + sep
  // A student's folder may itself be a link that leads out of the root.
  const classPaths = await Promise.all([root, ...students.map(({ path }) => path)].map(realPathOf))
  for (const student of linking) {
    const own = await realPathOf(student.path)
    for (const file of linksOf(student)) {
      const target = await realPathOf(file.path)
      if (classPaths.some(path => target.startsWith(path)) && !target.startsWith(own))
        Object.assign(file, unreadable(file.path, 'The file is a link to another submission. Hand in the file itself.'))
    }
  }
}

function describeLayouts(students: Student[]): string {
  const counts = [...new Set(students.map(({ layout }) => layout))].map(layout => {
    const count = students.filter(student => student.layout === layout).length
    return `${count} ${count === 1 ? 'student' : 'students'} in the layout "${layout}"`
  })
  return `Found ${counts.join(' and ')}. If that is wrong, give --layout.`
}

/** Among several paths, an unusable one is one student's problem, and gets a row. */
async function filesAt(path: string, work: Work, isOnlyPath: boolean): Promise<SubmittedFile[]> {
  const named = { ...onDisk(path), isNamed: true }
  const isDirectory = await isFolder(path)
  if (!isDirectory && !isZip(path)) return [named]
  const files = await (isDirectory ? filesInFolder(path, work.noun) : filesInZip(named, MAX_ARCHIVE_BYTES, work.noun))
  if (!isOnlyPath) return typeof files === 'string' || files.length === 0 ? [named] : files
  if (typeof files === 'string') throw new StartError(`${path}: ${files}`)
  if (files.some(file => work.isSource(file.path) || isZip(file.path))) return files
  const unopened = files.find(({ problem }) => problem !== undefined)
  if (unopened !== undefined) throw new StartError(`${unopened.path}: ${unopened.problem}`)
  throw new StartError(`${path} has no ${work.fileTypes}. Name the folder or the zip archive of submissions.`)
}
