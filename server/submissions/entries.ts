/** Presents a flat list of submitted files as a tree of files and folders. */
import { recognisePlatform } from './layouts.ts'
import type { SubmittedFile } from './submittedFiles.ts'

/** A table of grades from an earlier run, or a file that a platform, a package manager or `try --new` wrote. */
const NOT_A_SUBMISSION = /\.csv$|^(?:index\.html|package(?:-lock)?\.json|submission_metadata\.yml|agent-types\.d\.ts)$/i

/** A file with its path below some folder. The last part of a folder's path is empty. */
export type PlacedFile = SubmittedFile & { parts: string[] }

/** A file or folder. A zip archive that the teacher named counts as a folder. */
export interface Entry {
  name: string
  isFolder: boolean
  /** The file itself, or everything below the folder, with paths that start below it. */
  files: PlacedFile[]
}

/** Returns what lies directly in a folder, without the files that cannot be a submission. */
export function entriesOf(folder: Entry): Entry[] {
  const entries = new Map<string, Entry>()
  for (const file of folder.files) {
    const [name = '', ...below] = file.parts
    const isFolderItself = name === ''
    if (isFolderItself) continue
    const isFolder = below.length > 0
    if (!isFolder && !mayBeSubmission(file, name)) continue

    const key = isFolder ? `${name}/` : name
    const entry = entries.get(key) ?? { name, isFolder, files: [] }
    entry.files.push(isFolder ? { ...file, parts: below } : file)
    entries.set(key, entry)
  }
  return [...entries.values()]
}

function mayBeSubmission(file: PlacedFile, name: string): boolean {
  if (file.isNamed || !NOT_A_SUBMISSION.test(name)) return true
  // A student who uploaded only a table still needs a row.
  return recognisePlatform([{ name, isFolder: false }]) !== undefined
}

export const fileIn = (folder: Entry, name: string): PlacedFile | undefined =>
  folder.files.find(({ parts }) => parts.join('/') === name)

/** Returns the only entry if it is a folder. Archivers put such a folder around what they pack. */
export const onlyFolderOf = (entries: Entry[]): Entry | undefined =>
  entries.length === 1 ? entries.find(({ isFolder }) => isFolder) : undefined

/** Removes a file's extension, and both from a name such as `ada.js.txt`. */
export const stemOf = (name: string): string => name.replace(/(?:\.m?js)?\.[a-z]+$/i, '')
