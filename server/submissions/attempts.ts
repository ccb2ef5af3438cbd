/** Finds the attempt of a student that counts, and opens the archives in it. */
import { compareText } from '#shared/contest/contestEntrants'
import { UNDATED } from './layouts.ts'
import type { Student } from './studentOfEntry.ts'
import { filesInZip, isZip, unreadable } from './submittedFiles.ts'
import type { Work } from './work.ts'

/** The size of a student's own zip archive, inside an export or a folder. */
const MAX_STUDENT_ARCHIVE_BYTES = 256 * 1024 * 1024
/** The zip archives of one student that are opened. They are in memory together. */
const MAX_STUDENT_ARCHIVES = 5

/** `name` is the path that the student chose. */
export type OwnFile = Student['files'][number] & { name: string }

export interface Attempt {
  files: OwnFile[]
  /** The code in the student's other attempts. */
  otherCode: OwnFile[]
  isLatest: boolean
  /** False if there are several attempts, and the date of one cannot be read. */
  isOrderKnown: boolean
}

const withName = (file: Student['files'][number]): OwnFile => ({ ...file, name: file.parts.join('/') })
const dateOf = ({ attempt = '' }: OwnFile): string => attempt

/** A folder or archive that could not be opened may hold anything. */
export const mayHoldCode = ({ name, problem }: OwnFile, work: Work): boolean =>
  work.isSource(name) || isZip(name) || problem !== undefined

/** Returns the latest attempt with code. One that only adds a report or tests does not replace the work. */
export async function attemptToGrade(student: Student, work: Work): Promise<Attempt> {
  const all = student.files.map(withName)
  const newestFirst = [...new Set(all.map(dateOf))].sort((a, b) => compareText(b, a))
  let files: OwnFile[] = []
  let chosenDate: string | undefined
  for (const date of newestFirst) {
    chosenDate = date
    files = await withArchivesOpened(
      all.filter(file => dateOf(file) === date),
      work
    )
    if (files.some(file => mayHoldCode(file, work) && !work.isSupport(file.name))) break
  }
  return {
    files,
    otherCode: all.filter(file => dateOf(file) !== chosenDate && mayHoldCode(file, work)),
    isLatest: chosenDate === newestFirst[0],
    isOrderKnown: newestFirst.length < 2 || !newestFirst.some(date => date.startsWith(UNDATED))
  }
}

/** Replaces the student's own archives with their files, and leaves out the folders. */
async function withArchivesOpened(files: OwnFile[], work: Work): Promise<OwnFile[]> {
  const tooMany = `The submission has more than ${MAX_STUDENT_ARCHIVES} archives. Hand in one.`
  const allowed = files.filter(({ name }) => isZip(name)).slice(0, MAX_STUDENT_ARCHIVES)
  const opened: OwnFile[][] = []
  for (const file of files) {
    if (!isZip(file.name)) opened.push([file])
    else if (allowed.includes(file)) opened.push(await contentsOf(file, work))
    else opened.push([{ ...file, ...unreadable(file.path, tooMany) }])
  }
  return opened.flat().filter(({ parts }) => parts.at(-1) !== '')
}

/** An archive that cannot be opened stays, and says why when it is read. */
async function contentsOf(archive: OwnFile, { noun }: Work): Promise<OwnFile[]> {
  const inside = await filesInZip(archive, MAX_STUDENT_ARCHIVE_BYTES, noun)
  if (typeof inside === 'string') return [{ ...archive, ...unreadable(archive.path, inside) }]
  return inside.map(file => withName({ ...file, parts: file.path.slice(archive.path.length + 1).split('/') }))
}
