/** Finds and reads the protocol files that `quorumble check` is given. */
import { readdir, readFile, stat } from 'node:fs/promises'
import { join, resolve, sep } from 'node:path'
import { agentPartOf, compareText, sharedFolder } from '../../src/bridge/contestEntrants'
import { decodeTextFile } from '../../src/bridge/fileText'
import { parseProtocolFile } from '../../src/bridge/protocolFile'
import type { ProtocolFile } from '../../src/bridge/protocolFile'
import { StartError } from './startError'

/** The size of a file that `quorumble check` reads. It holds the longest protocol and its scenario in UTF-16. */
const MAX_FILE_BYTES = 1024 * 1024
/** The levels of subfolders that `quorumble check` searches for submissions. */
const MAX_FOLDER_DEPTH = 6
/** Hidden files, and what archivers, operating systems and package managers add to a folder. */
const CLUTTER = /^(?:\..*|__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$/i
/** Binary data, RTF, PDF or HTML, which a word processor or a browser saves under any name. */
const OTHER_FORMAT = /\0|^\s*(?:\{\\rtf|%PDF|<!doctype|<html)/i

export interface Submission {
  /** A file, or the folder of a student who handed in no protocol. Folders are separated by `/`. */
  path: string
  /** The name of the student's folder, or of the file if it has no folder of its own. */
  student: string
}

export const isFolder = async (path: string): Promise<boolean> =>
  (await stat(path).catch(() => null))?.isDirectory() ?? false

/** @throws StartError if a folder holds no protocol at all */
export async function findSubmissions(paths: readonly string[]): Promise<Submission[]> {
  const found: string[] = []
  for (const path of paths) {
    if (!(await isFolder(path))) found.push(path)
    else if (paths.length > 1 || (await protocolsIn(path)).length > 0) found.push(...(await classIn(path)))
    else
      throw new StartError(
        `The folder ${path} has no .js files. Unpack any archives, and name the folder of submissions.`
      )
  }
  // A file that is named twice, directly or through its folder, is checked once.
  const unique = [...new Map(found.map(path => [resolve(path), join(path).replaceAll(sep, '/')])).values()]
  const start = sharedFolder(unique.map(path => path.replace(/\/$/, ''))).length
  return unique.sort(compareText).map(path => {
    const [name = '', ...below] = path.slice(start).split('/')
    return { path, student: (below.length > 0 ? name : name.replace(/(?:\.m?js)?\.[a-z]+$/i, '')).normalize() }
  })
}

/** An unreadable folder counts as empty. */
async function entriesOf(folder: string): Promise<{ path: string; isFolder: boolean }[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => [])
  return entries
    .filter(({ name }) => !CLUTTER.test(name))
    .map(entry => ({ path: join(folder, entry.name), isFolder: entry.isDirectory() }))
}

async function protocolsIn(folder: string, depth = MAX_FOLDER_DEPTH): Promise<string[]> {
  const found: string[] = []
  for (const { path, isFolder } of await entriesOf(folder)) {
    if (isFolder) found.push(...(depth > 1 ? await protocolsIn(path, depth - 1) : []))
    else if (agentPartOf(path) === 'script') found.push(path)
  }
  return found
}

/** A folder without a protocol and a file of another kind count too, so that no student is missing from the table. */
async function classIn(folder: string): Promise<string[]> {
  const entries = await entriesOf(folder)
  // Unpacking an archive often puts one more folder around its contents.
  if (entries.length === 1 && entries[0]!.isFolder) return classIn(entries[0]!.path)
  const found: string[] = []
  for (const { path, isFolder } of entries) {
    const protocols = isFolder ? await protocolsIn(path) : []
    if (protocols.length > 0) found.push(...protocols)
    // A table of grades from an earlier run is nobody's submission.
    else if (!/\.csv$/i.test(path)) found.push(path)
  }
  return found.length > 0 ? found : [folder]
}

/** @returns the file's contents, or a sentence that says why it is not a protocol */
export async function readSubmission(path: string): Promise<ProtocolFile | string> {
  try {
    const stats = await stat(path)
    if (stats.isDirectory()) {
      await readdir(path)
      return 'The folder has no .js file. If the protocol is in an archive, unpack it.'
    }
    // Reading a pipe or a device might never end.
    if (!stats.isFile()) return 'This is not a regular file. Save the protocol as a .js file.'
    if (stats.size > MAX_FILE_BYTES) return 'The file is larger than 1 MiB, which is too large for a protocol.'
    const bytes = await readFile(path)
    // A legacy code page changes only how comments and strings look, so it need not fail a student.
    const text = decodeTextFile(bytes) ?? bytes.toString('latin1')
    if (text.trim() === '') return 'The file is empty. Check that the protocol was saved.'
    if (OTHER_FORMAT.test(text))
      return 'The file is a document, a web page or an archive. Save the protocol as plain text.'
    return parseProtocolFile(text)
  } catch (error) {
    return `The file cannot be read (${(error as NodeJS.ErrnoException).code}). Check the path and its permissions.`
  }
}
