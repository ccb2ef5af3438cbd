/** Grades the files of one student, who gets one score however many protocols they hand in. */
import type { CheckProgress, CheckResult } from '../../../src/bridge/workbench'
import type { WorkbenchClient } from '../../../src/bridge/workbenchClient'
import { failedCheck } from '../../../src/bridge/workbenchScenario'
import { gradeOf } from '../../library/protocolGrade'
import type { Grade } from '../../library/protocolGrade'
import type { Search } from '../../library/protocolOptions'
import { searchSubmission } from '../../library/protocolSearch'
import type { searchProtocol } from '../../library/protocolSearch'
import { describeProgress } from './checkOutput'
import { isTypeScript } from './submissions/submissions'
import type { Submission } from './submissions/submissions'

const TYPESCRIPT =
  'The file is TypeScript, and a protocol must be JavaScript. Remove the types, or compile it to a .js file.'

export interface Row {
  submission: Submission
  grade: Grade
  /** Whether this is the student's score. */
  counts: boolean
}

/** A student's submissions follow each other. */
export function byStudent(submissions: readonly Submission[]): Submission[][] {
  const students: Submission[][] = []
  for (const each of submissions) {
    const previous = students.at(-1)?.[0]
    if (previous?.student === each.student && previous.platformId === each.platformId) students.at(-1)!.push(each)
    else students.push([each])
  }
  return students
}

export async function checkFile(
  client: WorkbenchClient,
  { path, file }: Pick<Submission, 'path' | 'file'>,
  search: Search,
  run: typeof searchProtocol,
  onStatus: (text: string) => void
): Promise<Grade> {
  if (typeof file === 'string')
    return gradeOf(
      client,
      '',
      search,
      failedCheck({ code: 'invalid', message: file, line: null, step: null }, search.options)
    )
  const onProgress = (progress: CheckProgress): void => onStatus(describeProgress(progress))
  let result: CheckResult = await run(client, file, search, onProgress)
  if (result.error?.code === 'syntax' && isTypeScript(path))
    result = failedCheck({ ...result.error, message: TYPESCRIPT }, search.options)
  return gradeOf(client, file.source, search, result, onProgress)
}

/** The best score counts, and the first among equals. */
export async function gradeStudent(
  client: WorkbenchClient,
  submissions: readonly Submission[],
  search: Search,
  onStatus: (text: string) => void
): Promise<Row[]> {
  const grades: Grade[] = []
  for (const submission of submissions)
    grades.push(await checkFile(client, submission, search, searchSubmission, onStatus))
  const best = grades.reduce((best, grade) => (grade.score > best.score ? grade : best))
  if (grades.length > 1) best.review.push(`The student has ${grades.length} protocols, and the best score counts.`)
  return grades.map((grade, i) => ({ submission: submissions[i]!, grade, counts: grade === best }))
}
