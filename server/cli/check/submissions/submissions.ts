/** Finds the submissions that `quorumble check` grades. Every student gets at least one row. */
import { realpath } from 'node:fs/promises'
import { dirname, resolve, sep } from 'node:path'
import { compareText, sharedFolder } from '#shared/contest/contestEntrants'
import type { ProtocolFile } from '#shared/workbench/protocolFile'
import { printError } from '#platform/server/output'
import { chooseFiles } from './gradedFiles'
import { isPlatform, LAYOUT_NAMES } from '../../submissions/layouts'
import type { Layout } from '../../submissions/layouts'
import type { PlacedFile } from '../../submissions/entries'
import { StartError } from '../../startError'
import { findStudents } from '../../submissions/students'
import type { Student } from '../../submissions/studentOfEntry'
import {
  filesInFolder,
  filesInZip,
  isCodeOrZip,
  isFolder,
  isZip,
  MAX_ARCHIVE_BYTES,
  onDisk,
  unreadable
} from '../../submissions/submittedFiles'
import type { SubmittedFile } from '../../submissions/submittedFiles'

/** Hidden names that are certainly no student's. */
const TOOL_NAME = /^\.(?:git|vscode|idea|DS_Store|_|~lock)/i

export interface Submission {
  student: string
  /** Says what kind of id `platformId` is. */
  layout: Layout
  /** The platform's id, user name or e-mail address for the student, or an empty string. */
  platformId: string
  /** The paths of the student's code files that no row grades. */
  passedOver: string[]
  /** Sentences that say why the student may have meant another file. */
  doubts: string[]
  /** A file, or the folder of a student who handed in no protocol. Folders and archives are separated by `/`. */
  path: string
  /** The protocol, or a sentence that says why there is none. */
  file: ProtocolFile | string
}

/**
 * Prints the layout, the number of students and any doubts on standard error.
 * @param pattern names the one file of each student to grade
 * @param layoutName replaces the guess
 * @throws StartError if the only folder or archive cannot be read, holds no code at all, or has another layout
 */
export async function findSubmissions(
  paths: readonly string[],
  pattern?: string,
  layoutName?: string
): Promise<Submission[]> {
  const layout = LAYOUT_NAMES.find(name => name === layoutName?.toLowerCase())
  if (layoutName !== undefined && layout === undefined)
    throw new StartError(`--layout is '${layoutName}'. Give one of ${LAYOUT_NAMES.join(', ')}.`)
  const listings: SubmittedFile[][] = []
  for (const path of paths) listings.push(await filesAt(path, paths.length === 1))
  const files = listings.flat()
  const { root, placed } = placeBelowRoot(paths, files)
  const rootName = root.split('/').at(-2) ?? ''
  const students = await findStudents(rootName, placed, layout)
  const lacksPlatform = isPlatform(layout) && !students.some(student => student.layout === layout)
  if (students.length === 0 || lacksPlatform)
    throw new StartError(`No name in ${paths[0]} fits the layout ${layout}. Check the path, or leave out --layout.`)
  printError(describeLayouts(students))
  for (const warning of warningsAbout(students, files)) printError(warning)

  const submissions: Submission[] = []
  for (const student of students) {
    const hasNamesake = students.some(other => other !== student && other.name === student.name)
    const name = hasNamesake && student.key !== student.name ? `${student.name} (${student.key})` : student.name
    const mayBeSection = layout === undefined && ['students', 'single'].includes(student.layout)
    await refuseLinksToOthers(student, root)
    const { rows, passedOver, notes } = await chooseFiles(student, { pattern, mayBeSection })
    for (const note of notes) printError(`${name}: ${note}`)
    for (const { path, file } of rows)
      submissions.push({
        student: name,
        layout: student.layout,
        platformId: student.platformId,
        passedOver,
        doubts: notes,
        path,
        file
      })
  }
  return submissions
}

/** Uses `/` on every system, and keeps the one that ends a folder's path. */
const absolute = (path: string): string => resolve(path).replaceAll(sep, '/') + (path.endsWith('/') ? '/' : '')

/** Finds the folder that holds everything that the teacher named, and sorts the files by their paths below it. */
function placeBelowRoot(paths: readonly string[], files: SubmittedFile[]): { root: string; placed: PlacedFile[] } {
  const isOneFolder = paths.length === 1 && !files.some(({ isNamed }) => isNamed)
  const root = isOneFolder
    ? absolute(`${paths[0]}/`)
    : sharedFolder(paths.map(path => absolute(path).replace(/\/$/, '')))
  // A file that is named twice, directly or through its folder, is checked once.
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

/** A cloned repository can hold a symbolic link to a classmate's protocol. */
async function refuseLinksToOthers(student: Student, root: string): Promise<void> {
  for (const file of student.files.filter(({ isLink, isLoose }) => isLink && !isLoose)) {
    const [target = '', own = '', all = ''] = await Promise.all(
      [file.path, student.path, root].map(async path => (await realpath(path).catch(() => path)) + sep)
    )
    if (target.startsWith(all) && !target.startsWith(own))
      Object.assign(file, unreadable(file.path, 'The file is a link to another submission. Hand in the file itself.'))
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
async function filesAt(path: string, isOnlyPath: boolean): Promise<SubmittedFile[]> {
  const named = { ...onDisk(path), isNamed: true }
  const isDirectory = await isFolder(path)
  if (!isDirectory && !isZip(path)) return [named]
  const files = await (isDirectory ? filesInFolder(path) : filesInZip(named, MAX_ARCHIVE_BYTES))
  if (!isOnlyPath) return typeof files === 'string' || files.length === 0 ? [named] : files
  if (typeof files === 'string') throw new StartError(`${path}: ${files}`)
  if (files.some(file => isCodeOrZip(file.path))) return files
  throw new StartError(`${path} has no .js files. Name the folder or the zip archive of submissions.`)
}
