/** Writes the report and the counterexample that a student gets back from `quorumble check`. */
import { mkdir, readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { formatProtocolFile } from '#shared/workbench/protocolFile'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import { asOneLine } from '#platform/server/output'
import type { Grade } from './protocolGrade.ts'
import { isHiddenFile } from '#platform/server/systemFiles'
import { cannotWrite, isSure, reportLines, writeOutput } from './checkOutput.ts'
import { StartError } from '../startError.ts'
import type { Submission } from './protocolFiles/submissions.ts'

/** The characters of a student's name and id in a file name. At four bytes each, they fit the usual 255 bytes. */
const MAX_NAME_LENGTH = 55

export interface Feedback {
  /** Explains the first stage that was not reached. It names neither the search's seed nor the reasons for review. */
  report: string
  /** The protocol with that stage's counterexample, as a file that the workbench opens. */
  counterexample: string | null
}

export async function feedbackOn(
  client: WorkbenchClient,
  { path, file }: Submission,
  grade: Grade,
  checks: string | undefined
): Promise<Feedback> {
  const source = typeof file === 'string' ? '' : file.source
  const result = grade.stages.find(({ failure }) => failure !== null)?.failure ?? grade
  const { scenario } = result
  const trace = scenario && ((await client.trace(source, scenario, checks))?.trace ?? null)
  // Without settings, the report leaves out the line with the seed.
  const lines = reportLines(basename(path), source, { ...result, settings: null }, trace, false)
  return { report: lines.map(asOneLine).join('\n'), counterexample: scenario && formatProtocolFile(source, scenario) }
}

/** Files from an earlier grading could reach the wrong student, so the folder must be new or empty. */
export async function createFeedbackFolder(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true }).catch(cannotWrite(folder))
  const names = await readdir(folder).catch(cannotWrite(folder))
  if (!names.every(isHiddenFile))
    throw new StartError(`${folder} is not empty. Give --feedback a new folder, or delete this one.`)
}

function pointLines(student: string, grade: Grade): string[] {
  if (!isSure(grade)) return [`${student}: your teacher will read this submission and give the points.`]
  return [
    `${student}: ${grade.score} of ${grade.maxScore} points`,
    ...grade.stages.map(
      ({ name, points, failure }) =>
        `  ${name}: ${failure === null ? `${points} of ${points}` : `0 of ${points}. ${failure.summary}`}`
    )
  ]
}

/** @param number the student's place in the table, which keeps names apart and avoids those that Windows reserves */
export async function writeFeedback(
  folder: string,
  number: number,
  { student, platformId }: Submission,
  grade: Grade,
  { report, counterexample }: Feedback
): Promise<void> {
  const words = `${student} ${student.includes(platformId) ? '' : platformId}`.normalize().match(/[\p{L}\p{M}\p{N}]+/gu)
  const name = [String(number).padStart(3, '0'), ...(words ?? [])].join('-')
  const stem = Array.from(name).slice(0, MAX_NAME_LENGTH).join('')
  const lines = [...pointLines(student, grade).map(asOneLine), '', report]
  const write = (file: string, text: string) => writeOutput(join(folder, file), text)
  if (counterexample !== null) {
    await write(`${stem}.js`, counterexample)
    lines.push('', `To step through the run, open the task in the workbench, choose "Open file" and pick ${stem}.js.`)
  }
  await write(`${stem}.txt`, `${lines.join('\n')}\n`)
}
