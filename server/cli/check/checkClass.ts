/** Grades the submissions of a class on all cores, and writes the table, the feedback and the gradebook. */
import { stat } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { dirname, resolve } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { toCsv, toCsvLine } from '#shared/text/csv'
import { printableJson } from '#shared/text/printableJson'
import { sumOfPoints } from '#shared/workbench/stages'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import { isNoSpace } from '#platform/server/diskSpace'
import { OUTPUT_DISK_FULL, printError, printLine } from '#platform/server/output'
import type { Search } from '../../grading/protocolOptions.ts'
import { withWorkbench } from '../../threads/workbenchThread.ts'
import { StartError } from '../../startError.ts'
import {
  describeScore,
  describeTotals,
  EXIT,
  exitCodeOf,
  gradeRecord,
  idOf,
  isSure,
  listed,
  reportedScores,
  TO_REVIEW
} from '../../grading/checkOutput.ts'
import { showStatus } from '../terminal/statusLine.ts'
import { createFeedbackFolder, feedbackOn, writeFeedback } from '../../grading/feedback.ts'
import { copyOf, fillGradebook, verifyClass } from '../../grading/gradebook/fillGradebook.ts'
import { readGradebook } from '../../grading/gradebook/gradebookFile.ts'
import { byStudent, ClassGrader } from '../../grading/grading.ts'
import type { Row } from '../../grading/grading.ts'
import { recordSeed } from '../../grading/gradingSeed.ts'
import { findSubmissions } from '../../grading/protocolFiles/submissions.ts'
import type { Submission } from '../../grading/protocolFiles/submissions.ts'
import { TableFile } from '../../grading/tableFile.ts'

/** The most submissions that are checked at once. Each has a thread and an interpreter's memory. */
const MAX_THREADS = 64

/** The flags of `quorumble check` that concern a class. */
type TextFlag = 'out' | 'feedback' | 'file' | 'layout' | 'gradebook' | 'column' | 'graded' | 'seed'
type Options = Partial<Record<TextFlag, string>> & { json?: boolean }

/** @returns the exit code */
export async function checkClass(paths: readonly string[], search: Search, options: Options): Promise<number> {
  const { out, feedback } = options
  if (out !== undefined) verifyTableName(out, options.gradebook)
  if (options.graded !== undefined) await verifyCopyName(options.graded, options)
  const gradebook = options.gradebook === undefined ? null : await readGradebook(options.gradebook, options.column)
  const submissions = await findSubmissions(paths, options.file, options.layout)
  if (gradebook !== null) verifyClass(gradebook, submissions)
  if (feedback !== undefined) await createFeedbackFolder(feedback)
  const file = out === undefined ? null : await TableFile.open(out)
  if (options.seed === undefined) await announceSeed(search.options.seed, paths, options)

  const output = { isIncomplete: false }
  // Once the reader of the output has gone, only results in a file are worth finishing.
  const onOutputError = (error: NodeJS.ErrnoException): void => {
    if (isNoSpace(error) && !output.isIncomplete) printError(OUTPUT_DISK_FULL)
    output.isIncomplete ||= isNoSpace(error)
    if (file !== null || gradebook !== null) return
    if (error.code !== 'EPIPE' && !isNoSpace(error)) printError(`The table cannot be written (${error.code}).`)
    process.exit(EXIT.cannotRun)
  }
  const table = new GradeTable(file, options.json === true)
  process.stdout.on('error', onOutputError)
  await gradeAll(byStudent(submissions), search, table, feedback)
  await file?.close()
  // A stream reports a failed write in a later tick.
  await setImmediate()
  process.stdout.off('error', onOutputError)

  const grades = table.rows.map(({ grade }) => grade)
  const summary = [describeTotals(grades)]
  if (out) summary.push(`The table is in ${out}.`)
  if (feedback) summary.push(`The feedback is in ${feedback}.`)
  printError(summary.join(' '))
  const maxScore = sumOfPoints(search.stages)
  const scored = table.rows
    .filter(({ isBest }) => isBest)
    .map(({ submission, grade: { score, review } }) => ({ ...submission, score, review }))
  const doubtful = scored.filter(each => !isSure(each)).map(each => `${each.student}: ${describeScore(each, maxScore)}`)
  const report =
    gradebook === null ? listed(TO_REVIEW, doubtful) : await fillGradebook(gradebook, scored, maxScore, options.graded)
  for (const line of report) printError(line)
  return output.isIncomplete ? EXIT.cannotRun : Math.max(...grades.map(exitCodeOf))
}

/** Where no file is written, the table on standard output is the only record. */
async function announceSeed(seed: number, paths: readonly string[], options: Options): Promise<void> {
  const { graded, gradebook, out, feedback } = options
  const results = graded ?? (gradebook === undefined ? (out ?? feedback) : copyOf(gradebook))
  const record = results === undefined ? 'the table' : await recordSeed(seed, paths, results)
  printError(`Drew the secret seed ${seed}, which is recorded in ${record}. To regrade, give --seed ${seed}.`)
}

/** A search can take an hour, so this runs before it. */
async function verifyCopyName(graded: string, { gradebook, out }: Options): Promise<void> {
  if (!/\.csv$/i.test(graded)) throw new StartError(`--graded is '${graded}'. Give a name that ends in .csv.`)
  const isSame = (other?: string): boolean =>
    other !== undefined && resolve(other).toLowerCase() === resolve(graded).toLowerCase()
  if (isSame(gradebook) || isSame(out))
    throw new StartError('--graded would replace the gradebook or the table of --out. Give it another name.')
  const folder = await stat(dirname(graded)).catch(() => null)
  if (!folder?.isDirectory())
    throw new StartError(`--graded is in the folder ${dirname(graded)}, which does not exist. Create it first.`)
}

function verifyTableName(out: string, gradebook?: string): void {
  if (!/\.csv$/i.test(out)) throw new StartError(`--out is '${out}'. Give a name that ends in .csv.`)
  // Windows and macOS ignore the case of a name.
  const stemOf = (path: string): string =>
    resolve(path)
      .toLowerCase()
      .replace(/(?:-graded)*\.csv$/, '')
  if (gradebook !== undefined && stemOf(out) === stemOf(gradebook))
    throw new StartError('--out would replace the gradebook or its filled copy. Give it another name.')
}

async function gradeAll(students: Submission[][], search: Search, table: GradeTable, feedback?: string): Promise<void> {
  const grader = new ClassGrader(search)
  // The threads share one iterator, so each takes the next student as soon as it is free.
  const queue = students.entries()
  let done = 0
  const work = async (client: WorkbenchClient): Promise<void> => {
    for (const [position, submissions] of queue) {
      const { rows, best } = await grader.gradeStudent(client, submissions, status => {
        if (position === table.nextPosition)
          showStatus(`[${done}/${students.length} done] ${status} (${submissions[0]?.student})`)
      })
      if (feedback !== undefined) {
        const report = await feedbackOn(client, best.submission, best.grade, search.options.checks)
        await writeFeedback(feedback, position + 1, best.submission, best.grade, report)
      }
      done++
      await table.add(position, rows)
    }
  }
  const threads = Math.min(MAX_THREADS, availableParallelism())
  await Promise.all(Array.from({ length: threads }, () => withWorkbench(work)))
}

/** Writes each student's rows as soon as those above are known, so an interrupted command keeps its results. */
class GradeTable {
  readonly file: TableFile | null
  readonly printsJson: boolean
  /** The rows that have been written. */
  readonly rows: Row[] = []
  /** The position of the student whom the table is waiting for. */
  nextPosition = 0
  readonly #byPosition = new Map<number, Row[]>()
  #writing = Promise.resolve()

  /** @param file null to write the table to standard output */
  constructor(file: TableFile | null, printsJson: boolean) {
    this.file = file
    this.printsJson = printsJson
  }

  /** Resolves when the rows that this call completes have been written. */
  add(position: number, rows: Row[]): Promise<void> {
    this.#byPosition.set(position, rows)
    for (; this.#byPosition.has(this.nextPosition); this.nextPosition++)
      for (const row of this.#byPosition.get(this.nextPosition) ?? [])
        this.#writing = this.#writing.then(() => this.#write(row))
    return this.#writing
  }

  async #write(row: Row): Promise<void> {
    const { student, path, passedOver } = row.submission
    const id = idOf(row.submission)
    const record = gradeRecord(row.submission, row.grade, row.isBest)
    const header = this.rows.length === 0 ? toCsv([Object.keys(record)]) : ''
    const csv = header + toCsvLine(Object.values(record))
    this.rows.push(row)
    await this.file?.add(csv)
    showStatus('')
    const scores = reportedScores(row.grade, row.isBest)
    if (this.printsJson) console.log(printableJson({ student, file: path, ...row.grade, ...scores, id, passedOver }))
    else if (this.file === null) process.stdout.write(csv)
    else printLine(`${path}: ${record.result}`)
  }
}
