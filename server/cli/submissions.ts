/** Chooses the files that `quorumble check` grades. Every student gets at least one row. */
import { resolve, sep } from 'node:path'
import { compareText, sharedFolder } from '../../src/bridge/contestEntrants'
import type { ProtocolFile } from '../../src/bridge/protocolFile'
import { printError } from '../../src/platform/server/output'
import { LAYOUT_NAMES } from './layouts'
import { StartError } from './startError'
import { studentsIn } from './students'
import type { Student } from './students'
import { filesInFolder, filesInZip, isFolder, isZip, MAX_ARCHIVE_BYTES, onDisk, readProtocol } from './submittedFiles'
import type { SubmittedFile } from './submittedFiles'

/** The files of one student that `quorumble check` reads in search of the protocol. */
const MAX_STUDENT_FILES = 200
/** The size of a student's own zip archive, inside an export or a folder. */
const MAX_STUDENT_ARCHIVE_BYTES = 256 * 1024 * 1024
/** The zip archives of one student that are opened. They are in memory together. */
const MAX_STUDENT_ARCHIVES = 5

/** Notepad appends `.txt`, and Windows hides it. */
const CODE = /\.(?:[cm]?js|[cm]?ts)(?:\.txt)?$/i
const HELPER = /(?:^|\/)(?:tests?|specs?|__tests__|coverage)\/|(?:^|[/._-])(?:test|spec|config|d)\.\w+$/i

export const isTypeScript = (path: string): boolean => /\.[cm]?ts(?:\.txt)?$/i.test(path)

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
 * @param pattern names the one file of each student to grade
 * @throws StartError if the only folder or archive cannot be read, or holds no code at all
 */
export async function findSubmissions(
  paths: readonly string[],
  pattern?: string,
  layout?: string
): Promise<Submission[]> {
  if (layout !== undefined && !LAYOUT_NAMES.includes(layout))
    throw new StartError(`--layout is '${layout}'. Give one of ${LAYOUT_NAMES.join(', ')}.`)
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
  const students = await studentsIn(root.split('/').reverse().slice(1), placed, isOneFolder && isZip(paths[0]!))
  const submissions: Submission[] = []
  for (const student of students) {
    const hasNamesake = students.some(other => other !== student && other.name === student.name)
    const name = hasNamesake ? `${student.name} (${student.id})` : student.name
    for (const { path, file } of await choose(student, pattern))
      submissions.push({ student: name, platformId: '', passedOver: [], path, file })
  }
  return submissions
}

/** Among several paths, an unusable one is one student's problem, and gets a row. */
async function filesAt(path: string, isOnlyPath: boolean): Promise<SubmittedFile[]> {
  const named = { ...onDisk(path), isNamed: true }
  const isDirectory = await isFolder(path)
  if (!isDirectory && !isZip(path)) return [named]
  const files = await (isDirectory ? filesInFolder(path) : filesInZip(named, MAX_ARCHIVE_BYTES))
  if (!isOnlyPath) return typeof files === 'string' || files.length === 0 ? [named] : files
  if (typeof files === 'string') throw new StartError(`${path}: ${files}`)
  if (files.some(file => CODE.test(file.path) || isZip(file.path))) return files
  throw new StartError(`${path} has no .js files. Name the folder or the zip archive of submissions.`)
}

/** Replaces the student's own archives with their files. One that cannot be opened stays, and says why when it is read. */
async function withArchivesOpened(files: Student['files']): Promise<Student['files']> {
  const opened: Student['files'][] = []
  let count = 0
  for (const file of files) {
    const inside = !isZip(file.path)
      ? null
      : ++count > MAX_STUDENT_ARCHIVES
        ? `The submission has more than ${MAX_STUDENT_ARCHIVES} archives. Hand in one.`
        : await filesInZip(file, MAX_STUDENT_ARCHIVE_BYTES)
    if (inside === null) opened.push([file])
    else if (typeof inside === 'string') opened.push([{ ...file, read: () => Promise.resolve(inside) }])
    else opened.push(inside.map(each => ({ ...each, parts: each.path.slice(file.path.length + 1).split('/') })))
  }
  return opened.flat().filter(({ parts }) => parts.at(-1) !== '')
}

async function choose(student: Student, pattern?: string): Promise<Pick<Submission, 'path' | 'file'>[]> {
  const files = (await withArchivesOpened(student.files)).map(file => ({ ...file, name: file.parts.join('/') }))
  const matches = pattern === undefined ? null : matcherOf(pattern)
  const candidates = files
    .filter(({ name, isNamed, isLoose }) => isZip(name) || (matches?.(name) ?? (isNamed || isLoose || CODE.test(name))))
    .sort((a, b) => a.parts.length - b.parts.length)
  const ranked = []
  for (const candidate of candidates.slice(0, MAX_STUDENT_FILES)) {
    const file = await readProtocol(candidate)
    ranked.push({ ...candidate, file, rank: rankOf(candidate.name, file) })
  }
  const bestRank = Math.min(...ranked.map(({ rank }) => rank))
  const best = ranked.filter(({ rank, isNamed }) => rank === bestRank || (isNamed && matches === null))
  if (best.length === 0) {
    const wanted = pattern === undefined ? '.js file' : `file that matches ${pattern}`
    const found = files
      .slice(0, 4)
      .map(({ name }, i) => (i < 3 ? name : 'and more'))
      .join(', ')
    return [{ path: student.path, file: `The submission has no ${wanted}. It has ${found || 'no files'}.` }]
  }
  if (matches === null) return best.filter(({ name, isNamed }, i) => i === 0 || isNamed || CODE.test(name))
  // Platforms number a student's uploads and attempts in order.
  const [chosen] = best.sort(
    (a, b) => a.parts.length - b.parts.length || b.path.localeCompare(a.path, 'en', { numeric: true })
  )
  if (best.length > 1)
    printError(`${student.name} has ${best.length} files that match ${pattern}. Grading ${chosen!.path}.`)
  return [chosen!]
}

/** Orders a student's files from the likeliest protocol, with rank 0, to the least likely. */
function rankOf(name: string, file: ProtocolFile | string): number {
  const isHelper = HELPER.test(name)
  const isProtocol =
    /(?:^|\/)protocol\.m?js$/i.test(name) ||
    (typeof file !== 'string' && [/\bexports?\b/, /\bstart\b/, /\breceive\b/].every(word => word.test(file.source)))
  if (isProtocol) return isHelper ? 2 : isTypeScript(name) ? 1 : 0
  return isZip(name) ? 3 : !CODE.test(name) ? 5 : isHelper ? 6 : 4
}

/**
 * A pattern matches the end of a path, in any case. `*` and `?` stay within one name, and `**` does not.
 * The number that a platform or a browser adds to a second copy is ignored, and so is the kind of code.
 */
function matcherOf(pattern: string): (path: string) => boolean {
  const wildcards: Record<string, string> = { '**/': '(?:.*/)?', '**': '.*', '*': '[^/]*', '?': '[^/]' }
  const plain = (path: string): string => path.normalize().replaceAll('\\', '/').replace(CODE, '.js')
  const source = plain(pattern)
    .replace(/^\.?\//, '')
    .replaceAll(/\*\*\/?|[*?.+^$()[\]{}|]/g, sign => wildcards[sign] ?? `\\${sign}`)
  const expression = new RegExp(`(?:^|/)${source}(?:\\.js)?$`, 'i')
  return path =>
    [plain(path), plain(path).replace(/(?:-\d+| ?\(\d+\)){1,2}(?=\.js$)/, '')].some(each => expression.test(each))
}
