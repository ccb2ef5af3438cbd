/** Finds the submissions that `quorumble check` grades. Every student gets at least one row. */
import { realpath } from 'node:fs/promises'
import { resolve, sep } from 'node:path'
import { compareText, sharedFolder } from '../../../../src/bridge/contestEntrants'
import type { ProtocolFile } from '../../../../src/bridge/protocolFile'
import { printError } from '../../../../src/platform/server/output'
import { chooseFiles } from './gradedFiles'
import { isPlatform, LAYOUT_NAMES } from './layouts'
import { StartError } from '../../startError'
import { findStudents } from './students'
import type { Student } from './students'
import {
  filesInFolder,
  filesInZip,
  isCodeOrZip,
  isFolder,
  isZip,
  MAX_ARCHIVE_BYTES,
  onDisk,
  unreadable
} from './submittedFiles'
import type { SubmittedFile } from './submittedFiles'

export { isTypeScript } from './submittedFiles'

export interface Submission {
  student: string
  /** The platform's id, user name or e-mail address for the student, or an empty string. */
  platformId: string
  /** The paths of the student's code files that no row grades. */
  passedOver: string[]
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
  const absolute = (path: string): string => resolve(path).replaceAll(sep, '/') + (path.endsWith('/') ? '/' : '')
  // A file that is named twice, directly or through its folder, is checked once.
  const unique = new Map<string, SubmittedFile>()
  for (const path of paths)
    for (const file of await filesAt(path, paths.length === 1)) unique.set(absolute(file.path), file)
  const files = [...unique].sort(([a], [b]) => compareText(a, b))
  const isOneFolder = paths.length === 1 && !files[0]![1].isNamed
  const root = isOneFolder
    ? absolute(`${paths[0]}/`)
    : sharedFolder(paths.map(path => absolute(path).replace(/\/$/, '')))
  const placed = files.map(([path, file]) => ({ ...file, parts: path.slice(root.length).split('/') }))
  const students = await findStudents(root.split('/').at(-2) ?? '', placed, layout)
  if (students.length === 0 || (isPlatform(layout) && !students.some(student => student.layout === layout)))
    throw new StartError(`No name in ${paths[0]} fits the layout ${layout}. Check the path, or leave out --layout.`)
  printError(describeLayouts(students))
  for (const warning of new Set(students.map(student => student.warning))) if (warning) printError(warning)
  const garbled = placed.find(file => file.hasLegacyName)
  if (garbled !== undefined)
    printError(`Some names are in an old encoding and may look wrong, as in ${garbled.path}. Their files are graded.`)

  const submissions: Submission[] = []
  for (const student of students) {
    const hasNamesake = students.some(other => other !== student && other.name === student.name)
    const name = hasNamesake && student.key !== student.name ? `${student.name} (${student.key})` : student.name
    const mayBeSection = layout === undefined && ['students', 'single'].includes(student.layout)
    await refuseLinksToOthers(student, root)
    const { rows, passedOver, notes } = await chooseFiles(student, pattern, mayBeSection)
    for (const note of notes) printError(`${name}: ${note}`)
    for (const { path, file } of rows)
      submissions.push({ student: name, platformId: student.platformId, passedOver, path, file })
  }
  return submissions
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
