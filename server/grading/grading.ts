/** Grades the files of one student, who gets a score only if nothing about it is in doubt. */
import type { CheckProgress, CheckResult } from '#shared/workbench/workbench'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import { failedCheck } from '#shared/workbench/workbenchScenario'
import { gradeOf } from './protocolGrade.ts'
import type { FinishedSearches, Grade } from './protocolGrade.ts'
import type { Search } from './protocolOptions.ts'
import { searchSubmission } from './protocolSearch.ts'
import type { searchProtocol } from './protocolSearch.ts'
import { describeProgress } from './checkOutput.ts'
import type { Submission } from './protocolFiles/submissions.ts'
import { beginsProtocol } from './protocolFiles/protocols.ts'
import { isTypeScript } from '#shared/contest/contestEntrants'

const TYPESCRIPT =
  'The file is TypeScript, and a protocol must be JavaScript. Remove the types, or compile it to a .js file.'

export interface Row {
  submission: Submission
  grade: Grade
  /** Whether this is the student's best protocol. Its `review` has the reasons for all of the student's files. */
  isBest: boolean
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
  onStatus: (text: string) => void,
  finished?: FinishedSearches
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
  return gradeOf(client, file.source, search, result, onProgress, finished)
}

type GradedFile = Omit<Row, 'isBest'>

/** A file that was never understood as a protocol scores 0, which says nothing about the student's work. */
export function reasonsToReview({ file, doubts }: Pick<Submission, 'file' | 'doubts'>, grade: Grade): string[] {
  const reasons = [...doubts, ...grade.review]
  if (typeof file === 'string') return [file, ...reasons]
  if (grade.error?.message === TYPESCRIPT) return [TYPESCRIPT, ...reasons]
  const isLoaded = grade.settings !== null
  const isOtherFile = !isLoaded && grade.error?.code !== 'timeout' && !beginsProtocol(file)
  return isOtherFile ? ['The file does not look like a protocol.', ...reasons] : reasons
}

/**
 * Finds the best protocol, which is the first among equals.
 * @param files at least one
 */
export function rowsOfStudent(files: GradedFile[]): { rows: Row[]; best: Row } {
  const top = files.reduce((top, file) => (file.grade.score > top.grade.score ? file : top))
  const review = [...new Set([top, ...files].flatMap(({ submission, grade }) => reasonsToReview(submission, grade)))]
  if (files.length > 1) review.push(`The student has ${files.length} protocols. Name the one to grade with --file.`)
  const best = { submission: top.submission, grade: { ...top.grade, review }, isBest: true }
  return { rows: files.map(file => (file === top ? best : { ...file, isBest: false })), best }
}

/** Searches each file once, although every member of a group has a row for it. */
export class ClassGrader {
  readonly search: Search
  readonly #byPath = new Map<string, Promise<Grade>>()

  constructor(search: Search) {
    this.search = search
  }

  async gradeStudent(client: WorkbenchClient, submissions: readonly Submission[], onStatus: (text: string) => void) {
    const files: GradedFile[] = []
    for (const submission of submissions) {
      const grading =
        this.#byPath.get(submission.path) ?? checkFile(client, submission, this.search, searchSubmission, onStatus)
      this.#byPath.set(submission.path, grading)
      files.push({ submission, grade: await grading })
    }
    return rowsOfStudent(files)
  }
}
