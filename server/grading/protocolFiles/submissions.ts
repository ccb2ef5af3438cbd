/** Finds the submissions that `quorumble check` grades. Every student gets at least one row. */
import type { ProtocolFile } from '#shared/workbench/protocolFile'
import { printError } from '#platform/server/output'
import { readClass } from '../../submissions/classList.ts'
import type { Layout } from '../../submissions/layouts.ts'
import { chooseFiles } from './gradedFiles.ts'
import { PROTOCOLS } from './protocols.ts'

export interface Submission {
  student: string
  /** Says what kind of id `platformId` is. */
  layout: Layout
  /** The platform's id, user name or e-mail address for the student, or an empty string. */
  platformId: string
  /** The paths of the student's code files that no row grades. */
  passedOver: string[]
  /** Sentences that say why the student may have meant another file. */
  doubts: string[]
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
  const submissions: Submission[] = []
  for (const student of await readClass(paths, PROTOCOLS, layoutName)) {
    const { name } = student
    const mayBeSection = layoutName === undefined && ['students', 'single'].includes(student.layout)
    const { rows, passedOver, notes } = await chooseFiles(student, { pattern, mayBeSection })
    for (const note of notes) printError(`${name}: ${note}`)
    for (const { path, file } of rows)
      submissions.push({
        student: name,
        layout: student.layout,
        platformId: student.platformId,
        passedOver,
        doubts: notes,
        path,
        file
      })
  }
  return submissions
}
