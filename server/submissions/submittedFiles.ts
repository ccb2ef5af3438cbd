/** Lists and reads the files that students hand in, on disk or in a zip archive. */
import { isUtf8 } from 'node:buffer'
import { readdir, readFile, realpath, stat } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { isSystemFile } from '#platform/server/systemFiles'
import { StartError } from '../startError.ts'
import { listZip } from './zipArchive.ts'
import type { ZipEntry } from './zipArchive.ts'

/** The size of a zip archive, which `quorumble check` holds in memory. */
export const MAX_ARCHIVE_BYTES = 1024 * 1024 * 1024
/** The levels of subfolders that are searched for submissions, on disk and in each archive. */
const MAX_FOLDER_DEPTH = 12
/** RTF, PDF or HTML, which a word processor or a browser saves under any name. */
export const OTHER_FORMAT = /^\s*(?:\{\\rtf|%PDF|<!doctype|<html)/i
/** A regular expression for what a platform or a browser may add to the name of a second copy: `-1`, ` (1)` or a UUID. */
export const COPY_SUFFIX = String.raw`(?:-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|-\d+| ?\(\d+\)){0,3}`
/** Notepad appends `.txt`, and Windows hides it. */
export const CODE = new RegExp(String.raw`\.[cm]?[jt]s(?:${COPY_SUFFIX}\.txt)?$`, 'i')
const HELPER = /(?:^|\/)(?:tests?|specs?|__tests__|coverage)\/|(?:^|[/._-])(?:test|spec|config|d)\.\w+$/i
/** Some universities give a person with one name the first name ".". Moodle and Blackboard keep a leading dot. */
const NAME_WITH_DOT = /^\.[\s,]|_assignsubmission_|_attempt_\d{4}-/
/** What editors and cloud drives put beside a file, under its name with a dot in front. */
const SIDECAR = /\.(?:sw[a-p]|icloud)$|[#~]$/
/** The subfolders of one project, as opposed to those of a class. */
export const PROJECT_FOLDER = /^(?:src|lib|dist|build|docs?|scripts|examples?|specs?|tests?|__tests__)$/i

/** What messages call the work that students hand in. */
export type WorkNoun = 'protocol' | 'agent'

export interface SubmittedFile {
  /** Folders and archives are separated by `/`. A folder is listed too, with a `/` at its end. */
  path: string
  /** Whether the command line names this very file. */
  isNamed?: boolean
  /** Whether a name in the path is not Unicode, so that its characters are a guess. */
  hasLegacyName?: boolean
  isLink?: boolean
  /** For a folder, the name of an entry in it that was skipped. The folder is listed once for each. */
  skipped?: string | undefined
  /** Says why this folder or archive was not opened. */
  problem?: string
  /** @returns the contents, or a sentence that says why they cannot be read */
  read: (maxBytes: number) => Promise<Buffer | string>
}

/** Hidden files, and what archivers, operating systems and package managers add to a folder. */
export function isClutter(name: string): boolean {
  if (isSystemFile(name) || name.toLowerCase() === 'node_modules') return true
  const namesStudent = NAME_WITH_DOT.test(name) && !SIDECAR.test(name)
  return name.startsWith('.') && !namesStudent
}
export const hasWildcard = (path: string): boolean => /[*?]/.test(path)
export const isZip = (path: string): boolean => /\.zip$/i.test(path)
export const isCodeOrZip = (path: string): boolean => CODE.test(path) || isZip(path)
export const isHelper = (path: string): boolean => HELPER.test(path)
/** Whether the name rules out that a student meant the file as their work. */
export const isSupport = (path: string): boolean => isHelper(path) || /(?:^|\/)(?:utils?|helpers?)\.\w+$/i.test(path)
export const isFolder = async (path: string | Buffer): Promise<boolean> =>
  (await stat(path).catch(() => null))?.isDirectory() ?? false

export const tooLarge = (maxBytes: number): string =>
  `The file is larger than ${maxBytes / 2 ** 20} MiB, which is too large to check.`
const tooDeep = (noun: WorkNoun): string =>
  `The folder is deeper than the limit of ${MAX_FOLDER_DEPTH} levels. Move the ${noun} up.`
const problemOf = (error: unknown): string =>
  error instanceof StartError
    ? error.message
    : `The file cannot be read (${(error as NodeJS.ErrnoException).code}). Check the path and its permissions.`

export const unreadable = (path: string, problem: string): SubmittedFile => ({
  path,
  problem,
  read: () => Promise.resolve(problem)
})

/** @param location the path's bytes, which differ from its text if a name is not UTF-8 */
export function onDisk(path: string, location: Buffer = Buffer.from(path), noun: WorkNoun = 'protocol'): SubmittedFile {
  const read = async (maxBytes: number): Promise<Buffer | string> => {
    const stats = await stat(location)
    // Reading a pipe or a device might never end.
    if (!stats.isFile()) return `This is not a regular file. Save the ${noun} as a .js file.`
    return stats.size > maxBytes ? tooLarge(maxBytes) : readFile(location)
  }
  const explain = (error: unknown): string => {
    // Node replaces the bytes of an argument that are not UTF-8.
    if (path.includes('\ufffd')) return 'The name is in an old encoding. Rename the file, or name a folder around it.'
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT'
    if (isMissing && hasWildcard(path)) return 'No file matches this pattern. Check the path, or name the folder.'
    return problemOf(error)
  }
  return {
    path: join(path).replaceAll(sep, '/'),
    hasLegacyName: !isUtf8(location),
    read: maxBytes => read(maxBytes).catch(explain)
  }
}

export async function filesInFolder(
  folder: string,
  noun: WorkNoun,
  location: Buffer = Buffer.from(folder),
  depth = MAX_FOLDER_DEPTH
): Promise<SubmittedFile[]> {
  const entries =
    depth === 0 ? tooDeep(noun) : await readdir(location, { withFileTypes: true, encoding: 'buffer' }).catch(problemOf)
  if (typeof entries === 'string') return [unreadable(onDisk(folder).path, entries)]
  const found = [[onDisk(`${folder}/`)]]
  for (const entry of entries) {
    const name = entry.name.toString(isUtf8(entry.name) ? 'utf8' : 'latin1')
    const path = join(folder, name)
    const bytes = Buffer.concat([location, Buffer.from(sep), entry.name])
    if (isClutter(name)) found.push([{ ...onDisk(`${folder}/`), skipped: name }])
    else if (entry.isDirectory()) found.push(await filesInFolder(path, noun, bytes, depth - 1))
    else if (!entry.isSymbolicLink()) found.push([onDisk(path, bytes, noun)])
    else if (!(await isFolder(bytes))) found.push([{ ...onDisk(path, bytes, noun), isLink: true }])
    else if (depth === MAX_FOLDER_DEPTH && (await leadsElsewhere(bytes, location)))
      found.push((await filesInFolder(path, noun, bytes, depth - 1)).map(file => ({ ...file, isLink: true })))
    // A deeper link is a student's, and could lead to a classmate's work or to the whole disk.
    else
      found.push([unreadable(onDisk(path).path, 'The link to a folder was not followed. Hand in the folder itself.')])
  }
  return found.flat()
}

/** Whether the link's target is neither inside the folder nor around it. */
async function leadsElsewhere(link: Buffer, folder: Buffer): Promise<boolean> {
  const [target = '', own = ''] = await Promise.all([link, folder].map(async path => join(await realpath(path), sep)))
  return !target.startsWith(own) && !own.startsWith(target)
}

/** @returns a sentence if the archive cannot be read */
export async function filesInZip(
  archive: SubmittedFile,
  maxBytes: number,
  noun: WorkNoun
): Promise<SubmittedFile[] | string> {
  const zip = await archive.read(maxBytes)
  if (typeof zip === 'string') return zip
  try {
    const files: SubmittedFile[] = []
    const unopened = new Map<string, SubmittedFile>()
    for await (const entry of listZip(zip)) {
      const file = fileInZip(archive.path, entry, noun)
      if (file.problem === undefined) files.push(file)
      else unopened.set(file.path, file)
    }
    return [...files, ...unopened.values()]
  } catch (error) {
    return problemOf(error)
  }
}

function fileInZip(archive: string, entry: ZipEntry, noun: WorkNoun): SubmittedFile {
  const { name, hasLegacyName } = entry
  const parts = name.split(/[\\/]+/).filter((part, i) => !/^\.\.?$/.test(part) && (part !== '' || i > 0))
  const searched = parts.slice(0, MAX_FOLDER_DEPTH)
  const clutter = searched.findIndex(isClutter)
  if (clutter < 0 && parts.length > searched.length) return unreadable([archive, ...searched].join('/'), tooDeep(noun))
  if (clutter < 0) return { path: [archive, ...parts].join('/'), hasLegacyName, read: readerOf(entry) }
  // Clutter stands for its folder, which may be all that shows that a student exists.
  const path = [archive, ...parts.slice(0, clutter), ''].join('/')
  return { path, hasLegacyName, read: readNothing, skipped: parts[clutter] }
}

const readNothing = (): Promise<Buffer> => Promise.resolve(Buffer.alloc(0))
const readerOf =
  ({ size, unpack }: ZipEntry): SubmittedFile['read'] =>
  maxBytes =>
    size > maxBytes ? Promise.resolve(tooLarge(maxBytes)) : unpack().catch(problemOf)
