/** Words the results of `quorumble check` for a person or a spreadsheet. */
import { shellArgument } from '#shared/contest/contest'
import type { CheckProgress, CheckResult, RunTrace } from '#shared/workbench/workbench'
import { asOneLine } from '#platform/server/output'
import type { Grade } from './protocolGrade.ts'
import { describeWriteFailure, writeUserFile } from '#platform/server/atomicFile'
import { allSteps, lastSteps, shorten } from './report/runLines.ts'
import { StartError } from '../startError.ts'
import type { Submission } from './protocolFiles/submissions.ts'

/** The files passed over that a cell names. A spreadsheet's cell holds only 32,767 characters. */
const MAX_LISTED_FILES = 20

/** The exit codes. The highest one among several submissions applies. */
export const EXIT = { passed: 0, violation: 1, cannotRun: 2 }

export function exitCodeOf({ violation, error }: CheckResult): number {
  if (error !== null) return EXIT.cannotRun
  return violation === null ? EXIT.passed : EXIT.violation
}

/** Whether a score may go to a gradebook or to a student before the teacher has read the submission. */
export const isSure = ({ review }: Pick<Grade, 'review'>): boolean => review.length === 0

/** @param isBest false for a student's further protocols, which have neither score */
export function reportedScores(grade: Grade, isBest: boolean) {
  const score = isBest ? grade.score : null
  return isSure(grade) ? { score, provisionalScore: null } : { score: null, provisionalScore: score }
}

export const cannotWrite =
  (path: string) =>
  (error: unknown): never => {
    throw new StartError(describeWriteFailure(path, error, 'Check its folder, and close it in other programs.'))
  }

export const describeProgress = (progress: CheckProgress): string =>
  progress.phase === 'search'
    ? `Searching: ${progress.runs} of ${progress.of} runs`
    : `Run ${progress.runs} failed. Faults left while shrinking it: ${progress.faults}`

const outcomeOf = ({ violation, error }: CheckResult): string =>
  violation ?? (error === null ? 'no violation' : 'error')

/**
 * The package's build replaces `npm start --` with the installed command.
 * @param options the flags that affect the search, apart from the seed and the runs
 */
export function replayCommand(path: string, { seed, runs }: CheckResult, options: readonly string[]): string {
  return ['npm start -- check', shellArgument(path), `--seed ${seed} --runs ${Math.max(runs, 1)}`, ...options].join(' ')
}

/**
 * Moodle's number is that of a participant or a group in one assignment. Imported as a user id, it would grade another
 * student. So would `Participant 12` in a worksheet, if the number is a group's.
 */
export const idOf = ({ layout, platformId }: Submission): string =>
  layout === 'moodle' && platformId !== '' ? `Moodle ${platformId}` : platformId

/**
 * One row of the teacher's table. The keys are the names of its columns.
 * Only a sure score comes with an id, so that an import ignores every other row.
 * @param isBest false for a student's further protocols
 */
export function gradeRecord(submission: Submission, result: Grade, isBest: boolean) {
  const { student, path, passedOver } = submission
  const { score, provisionalScore } = reportedScores(result, isBest)
  const unlisted = passedOver.length - MAX_LISTED_FILES
  const files = [
    ...passedOver.slice(0, MAX_LISTED_FILES),
    ...(unlisted > 0 ? [`and ${unlisted} more, which --json lists`] : [])
  ]
  return {
    student: asOneLine(student),
    file: asOneLine(path),
    result: outcomeOf(result),
    model: result.settings?.model ?? null,
    nodes: result.settings?.nodes ?? null,
    goal: result.settings?.goal ?? null,
    attacks: result.attacks.join(' '),
    runs: result.runs,
    seed: result.seed,
    line: result.error?.line ?? null,
    summary: asOneLine(result.summary),
    score,
    id: score === null ? '' : asOneLine(idOf(submission)),
    passed_over: asOneLine(files.join(' | ')),
    review: asOneLine(result.review.join(' ')),
    provisional_score: provisionalScore
  }
}

export function describeTotals(results: readonly Grade[]): string {
  const violations = results.filter(({ violation }) => violation !== null).length
  const errors = results.filter(result => outcomeOf(result) === 'error').length
  return `Checked ${results.length}: ${results.length - violations - errors} without a violation, ${violations} with a violation, ${errors} that could not run. Scores are out of ${results[0]?.maxScore}.`
}

export const listed = (heading: string, items: string[]): string[] =>
  items.length === 0 ? [] : [heading, ...items.map(item => `  ${item}`)]

export const TO_REVIEW = 'These students get no grade, because it is in doubt. Read their work, and grade it yourself:'

/** Words a score for the teacher, with any reasons to doubt it. */
export function describeScore(grade: Pick<Grade, 'score' | 'review'>, maxScore: number): string {
  const score = `${grade.score} of ${maxScore}`
  return isSure(grade) ? score : `provisionally ${score}. ${grade.review.join(' ')}`
}

/** The score if there are stages, and the reasons for review. */
export function gradeLines({ score, maxScore, stages, review }: Grade): string[] {
  const each = stages.map(({ name, points, failure }) => `${name} ${failure === null ? points : 0} of ${points}`)
  const lines = review.map(reason => `Review: ${reason}`)
  return stages.length > 1 ? [`Score: ${score} of ${maxScore} (${each.join(', ')}).`, ...lines] : lines
}

/**
 * @param trace the run that failed, or null if there is none
 * @param isInFull whether to print all of its steps
 */
export function reportLines(
  path: string,
  source: string,
  result: CheckResult,
  trace: RunTrace | null,
  isInFull: boolean
): string[] {
  const { violation, error, settings, attacks, faults, replayed } = result
  const heading = violation === null ? '' : `${violation === 'invariant' ? 'an invariant' : violation} is violated. `
  const lines = [`${path}: ${heading}${result.summary}`]
  const code = error?.line == null ? '' : (source.split('\n')[error.line - 1] ?? '').trim()
  if (code !== '') lines.push(`  ${error?.line} | ${shorten(code)}`)
  if (settings !== null)
    lines.push(
      `Model ${settings.model}, ${settings.nodes} nodes, goal ${settings.goal}. Seed ${result.seed}. Attacks: ${attacks.join(', ')}.`
    )
  if (replayed !== null)
    lines.push(`The counterexample in the file ${replayed === 'failed' ? 'still' : 'no longer'} fails.`)
  if (trace === null) return lines
  const byzantine = trace.scenario.twins.map(id => `Node ${id} is Byzantine, and runs as twins.`)
  const causes = [...byzantine, ...faults.map(({ description }) => description)]
  lines.push('', causes.length === 0 ? 'It fails without any fault.' : 'Faults:', ...causes.map(cause => `  ${cause}`))
  return [...lines, ...(isInFull ? allSteps(trace) : lastSteps(trace))]
}

/** @throws StartError if the file cannot be written */
export const writeOutput = (path: string, contents: string | Buffer): Promise<void> =>
  writeUserFile(path, contents).catch(cannotWrite(path))
