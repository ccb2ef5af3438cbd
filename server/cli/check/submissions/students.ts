/**
 * Works out whose files are whose. Each export has one layout, which follows from the names at its top. Everything
 * below a student's name belongs to that student, whatever it is called.
 */
import { isPlatform, readName, recognisePlatform } from './layouts'
import type { Layout, Platform } from './layouts'
import { beginsProtocol, isCodeOrZip, isSupport, isZip, PROJECT_FOLDER, readProtocol } from './submittedFiles'
import type { SubmittedFile } from './submittedFiles'

/** The size of a platform's list of names. Gradescope's includes the output of its autograder. */
const MAX_ROSTER_BYTES = 64 * 1024 * 1024

const GRADESCOPE_ROSTER = 'submission_metadata.yml'
/** A table of grades from an earlier run, or a file that a platform or a package manager wrote. */
const NOT_A_SUBMISSION = /\.csv$|^(?:index\.html|package(?:-lock)?\.json|submission_metadata\.yml)$/i
const EXPORT_NAME = /submissions|export|download|gradebook/i

/** A file with its path below some folder. The last part of a folder's path is empty. */
type PlacedFile = SubmittedFile & { parts: string[] }
/** A file or folder. The paths of a folder's files start below it. */
interface Entry {
  name: string
  isFolder: boolean
  files: PlacedFile[]
}

export interface Student {
  name: string
  /** Tells namesakes apart. */
  key: string
  platformId: string
  layout: Layout
  /** The student's folder, or first file. */
  path: string
  /** Their paths are those that the student chose. A loose file has no folder around it. */
  files: (PlacedFile & { isLoose?: boolean; attempt?: string })[]
  /** Says why the name may be wrong or missing. */
  warning?: string
}

const stemOf = (name: string): string => name.replace(/(?:\.m?js)?\.[a-z]+$/i, '')

function entriesOf({ files }: Entry): Entry[] {
  const entries = new Map<string, Entry>()
  for (const file of files) {
    const [name = '', ...below] = file.parts
    const isFolder = below.length > 0
    if (name === '' || (!isFolder && !file.isNamed && NOT_A_SUBMISSION.test(name) && !isOnPlatform(name))) continue
    const key = isFolder ? `${name}/` : name
    if (!entries.has(key)) entries.set(key, { name, isFolder, files: [] })
    entries.get(key)!.files.push(isFolder ? { ...file, parts: below } : file)
  }
  return [...entries.values()]
}

const isOnPlatform = (name: string): boolean => recognisePlatform([{ name, isFolder: false }]) !== undefined
const fileIn = (folder: Entry, name: string) => folder.files.find(({ parts }) => parts.join('/') === name)

/**
 * @param name the name of the folder or archive that holds the files
 * @param layout the layout that the teacher stated
 */
export async function findStudents(name: string, files: PlacedFile[], layout?: Layout): Promise<Student[]> {
  const root = { name, isFolder: true, files }
  // The teacher may have named one student's folder in an export.
  const platform = layout === undefined ? recognisePlatform([root]) : undefined
  const isOneStudent = platform === 'moodle' || platform === 'brightspace'
  const found = isOneStudent ? [await onPlatform(platform, root, '')] : await studentsIn(root, isZip(name), layout)
  const students = new Map<string, Student>()
  for (const student of found) {
    // A group and a person can have the same id. Blackboard gives the name only in its receipts.
    const key = [student.layout, student.key, student.layout === 'blackboard' ? '' : student.name].join('/').normalize()
    const earlier = students.get(key)
    if (earlier === undefined) students.set(key, { ...student, name: student.name.normalize() })
    else earlier.files = [...earlier.files, ...student.files]
  }
  return [...students.values()]
}

/** @param isWrapped whether the folder is an archive or the only entry of another, and so may be one student's */
async function studentsIn(folder: Entry, isWrapped: boolean, stated?: Layout): Promise<Student[]> {
  const entries = entriesOf(folder)
  const layout = stated ?? recognisePlatform(entries) ?? (await plainLayoutOf(folder, entries, isWrapped))
  if (layout === 'single') return [{ ...inPlainFolder(folder), layout }]
  if (isPlatform(layout) && entries.some(({ name }) => readName(layout, name))) {
    const roster = layout === 'gradescope' ? await fileIn(folder, GRADESCOPE_ROSTER)?.read(MAX_ROSTER_BYTES) : undefined
    const text = typeof roster === 'object' ? roster.toString() : ''
    const warning = typeof roster === 'string' ? `The names in ${GRADESCOPE_ROSTER} were not read. ${roster}` : ''
    const students = []
    for (const entry of entries) students.push({ ...(await onPlatform(layout, entry, text)), warning })
    return students
  }
  // Archivers put one more folder around a class.
  const mayBeWrapper = stated === undefined ? layout === 'students' : isPlatform(stated) || isZip(folder.name)
  if (mayBeWrapper && entries.length === 1 && entries[0]!.isFolder) return studentsIn(entries[0]!, true, stated)
  if (layout === 'repositories') return entries.map(entry => inRepository(entry, prefixOf(folder)))

  // A student's folder can imitate an export, so one among others counts only if the teacher named it as one.
  const areExports = entries.every(entry => (entry.isFolder ? isExport(entry) : !isCodeOrZip(entry.name)))
  const students = []
  for (const entry of entries) {
    const isTrusted = areExports || stated !== undefined || EXPORT_NAME.test(entry.name) || isZip(entry.name)
    if (entry.isFolder && stated !== 'students' && isTrusted && isExport(entry))
      students.push(await studentsIn(entry, true, isPlatform(stated) ? stated : undefined))
    else if (entry.isFolder && layout === 'sections')
      students.push(entriesOf(entry).map(each => inSection(entry, each)))
    else students.push([inPlainFolder(entry)])
  }
  return students.flat()
}

async function plainLayoutOf(folder: Entry, entries: Entry[], isWrapped: boolean): Promise<Layout> {
  if (holdsRepositories(folder, entries)) return 'repositories'
  const folders = entries.filter(({ isFolder }) => isFolder).map(({ name }) => name)
  if (!folders.every(name => PROJECT_FOLDER.test(name))) return 'students'
  const code = entries.filter(({ name, isFolder }) => !isFolder && isCodeOrZip(name))
  // A class may lie beside the teacher's starter project.
  const personal = code.filter(({ name }) => stemOf(name) !== 'protocol' && !isSupport(name))
  for (const { name, files } of personal.length > 1 ? personal : [])
    if (isZip(name) || beginsProtocol(await readProtocol(files[0]!))) return 'students'
  const hasPackage = fileIn(folder, 'package.json') !== undefined
  const hasProtocol = code.some(({ name }) => stemOf(name) === 'protocol')
  const mayBeOwn = isWrapped && !EXPORT_NAME.test(folder.name)
  const isProject = mayBeOwn ? hasPackage || hasProtocol || entries.length <= 1 : hasPackage && hasProtocol
  return isProject || folders.includes('src') ? 'single' : 'students'
}

function isExport(folder: Entry): boolean {
  const entries = entriesOf(folder)
  const platform = recognisePlatform(entries)
  if (platform === 'gradescope') return fileIn(folder, GRADESCOPE_ROSTER) !== undefined
  if (platform !== undefined)
    return new Set(entries.flatMap(({ name }) => readName(platform, name)?.key ?? [])).size > 1
  if (holdsRepositories(folder, entries)) return true
  return entries.length === 1 && isZip(folder.name) && entries[0]!.isFolder && isExport(entries[0]!)
}

function inPlainFolder({ name: entry, isFolder, files }: Entry): Student {
  const name = (isFolder ? entry.replace(/\.zip$/i, '') : stemOf(entry)).normalize()
  const [{ path, parts }] = files as [PlacedFile]
  const student = { name, key: name, platformId: '', layout: 'students' as const }
  return isFolder
    ? { ...student, path: path.split('/').slice(0, -parts.length).join('/'), files }
    : { ...student, path, files: files.map(file => ({ ...file, isLoose: true })) }
}

function inSection(section: Entry, entry: Entry): Student {
  const student = inPlainFolder(entry)
  return { ...student, key: `${section.name}/${student.key}`, layout: 'sections' }
}

/** Repositories are cloned into `lab-submissions/lab-login`. */
const prefixOf = (folder: Entry): string => /^(.+-)submissions(?:\.zip)?$/.exec(folder.name)?.[1] ?? ''

const holdsRepositories = (folder: Entry, entries: Entry[]): boolean =>
  prefixOf(folder) !== '' && entries.some(({ name, isFolder }) => isFolder && name.startsWith(prefixOf(folder)))

function inRepository(entry: Entry, prefix: string): Student {
  const student = inPlainFolder(entry)
  if (!entry.isFolder) return student
  const login = student.name.slice(student.name.startsWith(prefix) ? prefix.length : 0)
  return { ...student, name: login, platformId: login, layout: 'repositories' }
}

/** An entry that the platform did not name is a student of its own, as in a plain folder. */
async function onPlatform(layout: Platform, entry: Entry, roster: string): Promise<Student> {
  const plain = inPlainFolder(entry)
  const given = readName(layout, entry.name)
  if (given === undefined) return plain
  const { key, name, id, attempt, file: own } = given
  const files = plain.files.map(file => ({
    ...file,
    attempt,
    parts: entry.isFolder ? file.parts : [own || entry.name]
  }))
  const student = { name, key, platformId: id, layout, path: plain.path, files }
  if (layout === 'gradescope')
    return { ...student, name: submitters(key, roster, 'name') || name, platformId: submitters(key, roster, 'email') }
  if (layout !== 'blackboard' || own !== undefined) return student
  // Blackboard's receipt sorts before the files of its attempt. After its first line come the student's comments.
  const receipt = await files[0]!.read(MAX_ROSTER_BYTES)
  const [, fullName = name, user = id] = /^\W*Name: (.+) \((.*)\)/.exec(receipt.toString()) ?? []
  return { ...student, name: fullName, platformId: user, files: [] }
}

/** Gradescope's roster is YAML with one key for each submission. Earlier attempts are indented further. */
function submitters(key: string, roster: string, field: string): string {
  const block = new RegExp(`(?:^|\\n)${key}:.*((?:\\r?\\n(?: .*)?)*)`).exec(roster)?.[1] ?? ''
  const list = /\n {2}:submitters:((?:\r?\n {2}[- ] .*)*)/.exec(block)?.[1] ?? ''
  return Array.from(list.matchAll(new RegExp(`^ {2}[- ] :${field}: (["']?)(.*)\\1$`, 'gm')), match => match[2]).join(
    ', '
  )
}
