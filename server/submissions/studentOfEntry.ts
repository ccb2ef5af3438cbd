/** Turns one file or folder into the student whose work it is, once the layout is known. */
import { fileIn, stemOf } from './entries.ts'
import type { Entry, PlacedFile } from './entries.ts'
import { readName } from './layouts.ts'
import type { Layout, Platform } from './layouts.ts'

/** The size of a platform's list of names. Gradescope's includes the output of its autograder. */
const MAX_ROSTER_BYTES = 64 * 1024 * 1024

export const GRADESCOPE_ROSTER = 'submission_metadata.yml'

export interface Student {
  name: string
  /** Tells namesakes apart. */
  key: string
  platformId: string
  layout: Layout
  /** The student's folder, or first file. The members of a group share it. */
  path: string
  /** Their paths are those that the student chose. A loose file has no folder around it. */
  files: (PlacedFile & { isLoose?: boolean; attempt?: string })[]
  /** Says why the name may be wrong or missing. */
  warning?: string
}

/** The entry is named after its student, as in `ada.js`, `ada.zip` or `ada/`. */
export function inPlainFolder(entry: Entry): Student {
  const stem = entry.isFolder ? entry.name.replace(/\.zip$/i, '') : stemOf(entry.name)
  const name = stem.normalize()
  const student = { name, key: name, platformId: '', layout: 'students' as const }
  const [first] = entry.files as [PlacedFile]
  if (!entry.isFolder) return { ...student, path: first.path, files: [{ ...first, isLoose: true }] }
  const folderPath = first.path.split('/').slice(0, -first.parts.length).join('/')
  return { ...student, path: folderPath, files: entry.files }
}

export function inSection(section: Entry, entry: Entry): Student {
  const student = inPlainFolder(entry)
  return { ...student, key: `${section.name}/${student.key}`, layout: 'sections' }
}

/** @param prefix what precedes the student's login in the name of each repository */
export function inRepository(entry: Entry, prefix: string): Student {
  const student = inPlainFolder(entry)
  if (!entry.isFolder) return student
  const login = student.name.startsWith(prefix) ? student.name.slice(prefix.length) : student.name
  return { ...student, name: login, platformId: login, layout: 'repositories' }
}

/** An entry that the platform did not name is a student of its own, as in a plain folder. */
export async function onPlatform(platform: Platform, entry: Entry): Promise<Student> {
  const plain = inPlainFolder(entry)
  const given = readName(platform, entry.name)
  if (given === undefined) return plain
  const files = plain.files.map(file => ({
    ...file,
    attempt: given.attempt,
    parts: entry.isFolder ? file.parts : [given.file || entry.name]
  }))
  const student = { name: given.name, key: given.key, platformId: given.id, layout: platform, path: plain.path, files }
  const isReceipt = platform === 'blackboard' && given.file === undefined
  return isReceipt ? fromReceipt(student) : student
}

/** Blackboard adds a receipt to each attempt. Only its first line is trusted, because the student's comments follow. */
async function fromReceipt(student: Student): Promise<Student> {
  const receipt = (await student.files[0]?.read(MAX_ROSTER_BYTES)) ?? ''
  const [, name = student.name, user = student.platformId] = /^\W*Name: (.+) \((.*)\)/.exec(receipt.toString()) ?? []
  return { ...student, name, platformId: user, files: [] }
}

/** Gradescope only numbers its submissions. Its roster names the student of each, or every member of a group. */
export async function namedByRoster(folder: Entry, submissions: Student[]): Promise<Student[]> {
  const contents = await fileIn(folder, GRADESCOPE_ROSTER)?.read(MAX_ROSTER_BYTES)
  if (contents === undefined) return submissions
  if (typeof contents === 'string') {
    const warning = `The names in ${GRADESCOPE_ROSTER} were not read. ${contents}`
    return submissions.map(submission => ({ ...submission, warning }))
  }
  const roster = readRoster(contents.toString())
  return submissions.flatMap(submission => {
    const members = submission.layout === 'gradescope' ? (roster.get(submission.key) ?? []) : []
    if (members.length === 0) return [submission]
    return members.map(({ name, email }) => ({
      ...submission,
      name: name || submission.name,
      key: members.length > 1 && email !== '' ? email : submission.key,
      platformId: email
    }))
  })
}

/** The roster is YAML with one key for each submission. The submitters of earlier attempts are indented further. */
function readRoster(yaml: string): Map<string, { name: string; email: string }[]> {
  const fieldOf = (member: string, field: string): string =>
    new RegExp(`^ {2}[- ] :${field}: (["']?)(.*)\\1$`, 'm').exec(member)?.[2] ?? ''
  const blocks = yaml.split(/\n(?=\S)/)
  return new Map(
    blocks.map(block => {
      const key = block.slice(0, block.indexOf(':'))
      const list = /\n {2}:submitters:((?:\r?\n {2}[- ] .*)*)/.exec(block)?.[1] ?? ''
      const members = list.split(/\n(?= {2}- )/).slice(1)
      return [key, members.map(member => ({ name: fieldOf(member, 'name'), email: fieldOf(member, 'email') }))]
    })
  )
}
