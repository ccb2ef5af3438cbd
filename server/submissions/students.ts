/**
 * Works out whose files are whose. Each export has one layout, which follows from the names at its top. Everything
 * below a student's name belongs to that student, whatever it is called.
 *
 * layouts.ts recognises the platforms, guesses.ts judges other folders, and studentOfEntry.ts reads the names.
 */
import { entriesOf, onlyFolderOf } from './entries.ts'
import type { Entry, PlacedFile } from './entries.ts'
import { exportsAmong, guessPlainLayout, looksLikeExport, repositoryPrefix } from './guesses.ts'
import { isPlatform, readName, recognisePlatform } from './layouts.ts'
import type { Layout, Platform } from './layouts.ts'
import { inPlainFolder, inRepository, inSection, namedByRoster, onPlatform } from './studentOfEntry.ts'
import type { Student } from './studentOfEntry.ts'
import { isZip } from './submittedFiles.ts'
import type { Work } from './work.ts'

/**
 * @param name the name of the folder or archive that holds the files
 * @param stated the layout that the teacher gave with `--layout`
 */
export async function findStudents(name: string, files: PlacedFile[], work: Work, stated?: Layout): Promise<Student[]> {
  const root = { name, isFolder: true, files }
  // The teacher may have named one student's folder inside an export.
  const platform = stated === undefined ? recognisePlatform([root]) : undefined
  if (platform === 'moodle' || platform === 'brightspace') return merged([await onPlatform(platform, root)])
  return merged(await studentsIn(root, isZip(name), work, stated))
}

/** An export has an entry for each file or attempt of a student. The first one supplies the name. */
function merged(found: Student[]): Student[] {
  const students = new Map<string, Student>()
  for (const student of found) {
    // A group and a person can have the same id, so the name matters too. Blackboard's files have none: it is only
    // in the receipt, which sorts before them.
    const name = student.layout === 'blackboard' ? '' : student.name
    const identity = [student.layout, student.key, name].join('/').normalize()
    const earlier = students.get(identity)
    if (earlier === undefined)
      students.set(identity, { ...student, name: student.name.normalize(), files: [...student.files] })
    else for (const file of student.files) earlier.files.push(file)
  }
  return [...students.values()]
}

/** @param isWrapped whether the folder is an archive or the only entry of another, and so may be one student's */
async function studentsIn(folder: Entry, isWrapped: boolean, work: Work, stated?: Layout): Promise<Student[]> {
  const entries = entriesOf(folder)
  const layout = stated ?? recognisePlatform(entries) ?? (await guessPlainLayout(folder, entries, isWrapped, work))
  if (layout === 'single') return [{ ...inPlainFolder(folder), layout }]
  if (isPlatform(layout) && entries.some(({ name }) => readName(layout, name))) return inExport(layout, folder, entries)

  // A lone folder is usually one that an archiver put around the class. If the teacher has stated a plain layout for a
  // folder on disk, it is the only student or section instead.
  const inner = onlyFolderOf(entries)
  const mayBeWrapper = stated === undefined ? layout === 'students' : isPlatform(stated) || isZip(folder.name)
  if (inner !== undefined && mayBeWrapper) return studentsIn(inner, true, work, stated)

  if (layout === 'repositories') return entries.map(entry => inRepository(entry, repositoryPrefix(folder)))
  if (stated === 'students') return entries.map(inPlainFolder)
  return inMixedFolder(entries, work, stated)
}

async function inExport(platform: Platform, folder: Entry, entries: Entry[]): Promise<Student[]> {
  const students = []
  for (const entry of entries) students.push(await onPlatform(platform, entry))
  return platform === 'gradescope' ? namedByRoster(folder, students) : students
}

/** Each entry is a whole export, a section or one student. */
async function inMixedFolder(entries: Entry[], work: Work, stated?: Layout): Promise<Student[]> {
  const exports = new Set(stated === undefined ? exportsAmong(entries) : entries.filter(looksLikeExport))
  const platform = isPlatform(stated) ? stated : undefined
  const students: Student[][] = []
  for (const entry of entries) {
    const isSection = entry.isFolder && stated === 'sections'
    if (exports.has(entry)) students.push(await studentsIn(entry, true, work, platform))
    else if (isSection) students.push(entriesOf(entry).map(each => inSection(entry, each)))
    else students.push([inPlainFolder(entry)])
  }
  return students.flat()
}
