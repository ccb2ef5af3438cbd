/** Chooses which of one student's files to grade: first the latest attempt, and then the protocol within it. */
import { compareText, sharedFolder } from '../../../../src/bridge/contestEntrants'
import type { ProtocolFile } from '../../../../src/bridge/protocolFile'
import { UNDATED } from './layouts'
import type { Student } from './students'
import {
  beginsProtocol,
  CODE,
  filesInZip,
  isCodeOrZip,
  isHelper,
  isSupport,
  isTypeScript,
  isZip,
  PROJECT_FOLDER,
  readProtocol,
  unreadable
} from './submittedFiles'

/** The files of one student that `quorumble check` reads in search of the protocol. */
const MAX_STUDENT_FILES = 200
/** The size of a student's own zip archive, inside an export or a folder. */
const MAX_STUDENT_ARCHIVE_BYTES = 256 * 1024 * 1024
/** The zip archives of one student that are opened. They are in memory together. */
const MAX_STUDENT_ARCHIVES = 5

const USUAL_NAME = /(?:^|\/)protocol\.m?js$/i
const VERSION_FOLDER =
  /^(?:v|version|attempt|lab|part|task|draft|old|new|final|backup|starter|solution)[ _-]?\d*(?:\.zip)?$/i

type OwnFile = Student['files'][number] & { name: string }
interface Row {
  path: string
  file: ProtocolFile | string
}
type Candidate = OwnFile & Row & { rank: number }

const mayHoldCode = ({ name, problem }: OwnFile): boolean => isCodeOrZip(name) || problem !== undefined
const folderOf = ({ path }: Row): string => sharedFolder([path])

/**
 * @param pattern names the one file to grade
 * @param mayBeSection whether the folder may hold several students, so that each protocol in it needs a row
 * @returns at least one row, the other code files and unopened archives, and sentences for the teacher
 */
export async function chooseFiles(student: Student, pattern: string | undefined, mayBeSection: boolean) {
  const all = student.files.map(file => ({ ...file, name: file.parts.join('/') }))
  const attempts = [...new Set(all.map(({ attempt = '' }) => attempt))].sort((a, b) => compareText(b, a))
  const notes: string[] = []
  let [files, latest]: [OwnFile[], string] = [[], '']
  // An attempt that only adds a report or tests does not replace the protocol.
  for (latest of attempts) {
    files = await withArchivesOpened(all.filter(({ attempt = '' }) => attempt === latest))
    if (files.some(file => mayHoldCode(file) && !isSupport(file.name))) break
  }
  const others = all.filter(file => (file.attempt ?? '') !== latest && mayHoldCode(file))
  if (attempts.length > 1 && latest !== attempts[0])
    notes.push('The latest attempt has no protocol, so an earlier one counts.')

  const matches = pattern === undefined ? null : matcherOf(pattern)
  const isRenamed = matches !== null && others.length > 0 && !files.some(({ name }) => matches(name))
  const { ranked, limit } = await readCandidates(files, isRenamed ? null : matches)
  const best = ranked.filter(({ rank }) => rank === ranked[0]!.rank)
  let rows: Row[]
  if (attempts.length > 1 && attempts.some(attempt => attempt.startsWith(UNDATED)))
    rows = [{ path: student.path, file: 'The dates of the attempts cannot be read. Remove all but the latest.' }]
  else if (limit !== null && best[0]!.rank > 1) rows = [{ path: student.path, file: limit }]
  else if (best.length === 0) rows = [{ path: student.path, file: describeMissing(files, pattern) }]
  else if (matches === null) rows = everyProtocol(ranked, mayBeSection)
  else {
    rows = (mayBeSection ? bySubfolder(ranked) : [ranked]).map(likeliest)
    if (isRenamed) notes.push(`No file of the latest attempt matches ${pattern}. Grading ${rows[0]!.path}.`)
    else if (best.length > rows.length) notes.push(`${best.length} files match ${pattern}. Grading ${rows[0]!.path}.`)
  }
  if (mayBeSection && rows.length > 1)
    notes.push(
      `${rows.length} files get a row. If it holds several students, give --layout sections, or name the platform.`
    )

  const graded = new Set(rows.map(({ path }) => path))
  const passedOver = [...files.filter(mayHoldCode), ...others].filter(({ path }) => !graded.has(path))
  for (const problem of new Set([limit, ...passedOver.map(file => file.problem)]))
    if (problem && problem !== rows[0]!.file) notes.push(`Some files were not read. ${problem}`)
  return { rows, passedOver: passedOver.map(({ path }) => path), notes }
}

/** Replaces the student's own archives with their files. One that cannot be opened stays, and says why when it is read. */
async function withArchivesOpened(files: OwnFile[]): Promise<OwnFile[]> {
  const opened: Student['files'][] = []
  let count = 0
  for (const file of files) {
    const inside = !isZip(file.name)
      ? null
      : ++count > MAX_STUDENT_ARCHIVES
        ? `The submission has more than ${MAX_STUDENT_ARCHIVES} archives. Hand in one.`
        : await filesInZip(file, MAX_STUDENT_ARCHIVE_BYTES)
    if (inside === null) opened.push([file])
    else if (typeof inside === 'string') opened.push([{ ...file, ...unreadable(file.path, inside) }])
    else opened.push(inside.map(each => ({ ...each, parts: each.path.slice(file.path.length + 1).split('/') })))
  }
  return opened
    .flat()
    .filter(({ parts }) => parts.at(-1) !== '')
    .map(file => ({ ...file, name: file.parts.join('/') }))
}

/** @returns the files that may be the protocol, likeliest first, and a sentence if there were too many to read */
async function readCandidates(files: OwnFile[], matches: ((name: string) => boolean) | null) {
  const candidates = files
    .filter(
      ({ name, problem, isNamed, isLoose }) =>
        isZip(name) || problem !== undefined || (matches?.(name) ?? (isNamed || isLoose || CODE.test(name)))
    )
    .sort((a, b) => a.parts.length - b.parts.length)
  const ranked: Candidate[] = []
  for (const [i, candidate] of candidates.entries()) {
    // Files with the usual name have a limit of their own, so that a copied library cannot hide them.
    if (i >= MAX_STUDENT_FILES && !(USUAL_NAME.test(candidate.name) && ranked.length < 2 * MAX_STUDENT_FILES)) continue
    const file = await readProtocol(candidate)
    ranked.push({ ...candidate, file, rank: rankOf(candidate, file) })
  }
  const limit = `The submission has more than the limit of ${MAX_STUDENT_FILES} code files. Name the protocol with --file.`
  return { ranked: ranked.sort((a, b) => a.rank - b.rank), limit: ranked.length < candidates.length ? limit : null }
}

/** Orders a student's files from the likeliest protocol, with rank 0, to the least likely. */
function rankOf({ name, problem }: OwnFile, file: ProtocolFile | string): number {
  const isProtocol =
    USUAL_NAME.test(name) ||
    (typeof file !== 'string' && [/\bexports?\b/, /\bstart\b/, /\breceive\b/].every(word => word.test(file.source)))
  if (isProtocol) return isHelper(name) ? 2 : isTypeScript(name) ? 1 : 0
  return isZip(name) || problem !== undefined ? 3 : !CODE.test(name) ? 5 : isHelper(name) ? 6 : 4
}

function everyProtocol(ranked: Candidate[], mayBeSection: boolean): Candidate[] {
  const settled = new Set(ranked.filter(({ name }) => USUAL_NAME.test(name)).map(folderOf))
  const isUnfinished = (each: Candidate): boolean =>
    each.rank === 4 && beginsProtocol(each.file) && !settled.has(folderOf(each))
  return ranked.filter(
    (each, i) =>
      i === 0 ||
      each.isNamed ||
      (each.rank === ranked[0]!.rank && CODE.test(each.name)) ||
      (mayBeSection && isUnfinished(each))
  )
}

/** Separates files whose subfolders may be named after students. */
function bySubfolder(ranked: Candidate[]): Candidate[][] {
  const start = sharedFolder(ranked.map(({ path }) => path)).length
  const ownerOf = ({ path, name }: Candidate): string => {
    const [folder = '', below] = path.slice(start).split('/')
    return below === undefined || PROJECT_FOLDER.test(folder) || VERSION_FOLDER.test(folder) || isHelper(name)
      ? ''
      : folder
  }
  const owners = [...new Set(ranked.map(ownerOf))]
  return owners.filter(Boolean).length > 1
    ? owners.map(owner => ranked.filter(each => ownerOf(each) === owner))
    : [ranked]
}

/** Platforms number a student's uploads in order. */
const likeliest = (ranked: Candidate[]): Candidate =>
  ranked.toSorted(
    (a, b) =>
      a.rank - b.rank || a.parts.length - b.parts.length || b.path.localeCompare(a.path, 'en', { numeric: true })
  )[0]!

function describeMissing(files: OwnFile[], pattern?: string): string {
  const wanted = pattern === undefined ? '.js file' : `file that matches ${pattern}`
  const found = files.slice(0, 4).map(({ name }, i) => (i < 3 ? name : 'and more'))
  return `The submission has no ${wanted}. It has ${found.join(', ') || 'no files'}.`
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
