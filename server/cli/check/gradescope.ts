/**
 * Grades one student's upload for Gradescope. Its time limit may end the command at any moment, so the stages with the
 * fewest attacks run first, and results.json always holds the points that have been earned so far.
 */
import { hasFailed, sumOfPoints } from '#bridge/workbench/stages'
import type { Stage } from '#bridge/workbench/stages'
import type { Attack, CheckResult } from '#bridge/workbench/workbench'
import type { WorkbenchClient } from '#bridge/workbench/workbenchClient'
import { asOneLine, printLine } from '#platform/server/output'
import { searchStage } from '../../library/protocolGrade'
import type { FinishedSearches, Grade } from '../../library/protocolGrade'
import type { Search } from '../../library/protocolOptions'
import { searchSubmission } from '../../library/protocolSearch'
import { withWorkbench } from '../../threads/workbenchThread'
import { StartError } from '../startError'
import { describeProgress, exitCodeOf, showStatus, writeOutput } from './checkOutput'
import { feedbackOn } from './feedback'
import type { Feedback } from './feedback'
import { checkFile, rowsOfStudent } from './grading'
import { findSubmissions } from './submissions/submissions'
import type { Submission } from './submissions/submissions'

const OUT_OF_TIME = {
  output:
    'The autograder was stopped before it had finished, probably at its time limit. You have the points of the stages that it finished. To make the protocol faster, send fewer or shorter messages, or use longer timers.',
  stage: 'This stage was not finished in time.',
  review: 'The autograder was stopped, so the score may be too low.'
}

interface Results {
  /** `failure` says why the stage earned no points, and is null if it did. */
  stages: (Stage & { failure: string | null })[]
  /** What the student reads above the stages. */
  output: string
  /** What only the teacher reads. */
  review: string[]
}

/**
 * @param out the path of results.json
 * @param pattern names the one file to grade
 * @returns the exit code
 */
export async function checkForGradescope(
  paths: readonly string[],
  search: Search,
  out: string,
  pattern?: string
): Promise<number> {
  if (!/\.json$/i.test(out)) throw new StartError(`--gradescope is '${out}'. Give a name that ends in .json.`)
  let savedScore = 0
  /** A student's second protocol must not take away the points of the first. */
  const saveUnlessWorse = async (results: Results): Promise<void> => {
    if (scoreOf(results) < savedScore) return
    savedScore = scoreOf(results)
    await writeResults(out, results)
  }
  await saveUnlessWorse(interimResults(search, new Map()))

  return withWorkbench(async client => {
    const resultsOf = async ({ submission, grade }: { submission: Submission; grade: Grade }): Promise<Results> =>
      finalResults(grade, await feedbackOn(client, submission, grade, search.options.checks))
    const files = []
    for (const submission of await findUpload(paths, pattern)) {
      const finished = await searchEasierStages(client, submission, search, saveUnlessWorse)
      const grade = await checkFile(client, submission, search, searchSubmission, showStatus, finished)
      files.push({ submission, grade })
      await saveUnlessWorse(await resultsOf({ submission, grade }))
    }
    const { best } = rowsOfStudent(files)
    await writeResults(out, await resultsOf(best))
    showStatus('')
    // Gradescope shows standard output only to the teacher.
    for (const reason of best.grade.review) printLine(`Review: ${reason}`)
    printLine(`Score: ${best.grade.score} of ${best.grade.maxScore}. The results are in ${out}.`)
    return exitCodeOf(best.grade)
  })
}

/** Gradescope needs results even for an upload without a protocol. */
async function findUpload(paths: readonly string[], pattern?: string): Promise<Submission[]> {
  try {
    return await findSubmissions(paths, pattern, 'single')
  } catch (error) {
    if (!(error instanceof StartError)) throw error
    return [
      { student: '', layout: 'single', platformId: '', passedOver: [], path: paths[0] ?? '', file: error.message }
    ]
  }
}

/** Returns a stage's attacks in the order of the search, or null if it has them all. */
function fewerAttacks(stage: Stage, { options: { attacks: all = [] } }: Search): Attack[] | null {
  const attacks = all.filter(attack => stage.attacks?.includes(attack) ?? true)
  return attacks.length < all.length ? attacks : null
}

async function searchEasierStages(
  client: WorkbenchClient,
  { file }: Submission,
  search: Search,
  save: (results: Results) => Promise<void>
): Promise<FinishedSearches> {
  const finished = new Map<string, CheckResult>()
  if (typeof file === 'string') return finished
  const easier = search.stages.map(stage => fewerAttacks(stage, search)).filter(attacks => attacks !== null)
  for (const attacks of easier.sort((a, b) => a.length - b.length)) {
    if (finished.has(attacks.join())) continue
    const result = await searchStage(client, file.source, search, attacks, progress =>
      showStatus(describeProgress(progress))
    )
    finished.set(attacks.join(), result)
    await save(interimResults(search, finished))
  }
  return finished
}

function interimResults(search: Search, finished: FinishedSearches): Results {
  const stages = search.stages.map(stage => {
    const attacks = fewerAttacks(stage, search)
    const result = attacks === null ? undefined : finished.get(attacks.join())
    if (result === undefined) return { ...stage, failure: OUT_OF_TIME.stage }
    return { ...stage, failure: hasFailed(result) ? result.summary : null }
  })
  return { stages, output: OUT_OF_TIME.output, review: [OUT_OF_TIME.review] }
}

/** Gradescope cannot attach a file, so the student gets the line that turns their own into the counterexample. */
function finalResults({ stages, review }: Grade, { report, counterexample }: Feedback): Results {
  const lastLine = counterexample?.trimEnd().split('\n').at(-1)
  const replay = `To step through the run, add this line to the end of your file, and choose "Open file" in the workbench:\n${lastLine}`
  return {
    stages: stages.map(stage => ({ ...stage, failure: stage.failure?.summary ?? null })),
    output: lastLine === undefined ? report : `${report}\n\n${replay}`,
    review
  }
}

const scoreOf = ({ stages }: Results): number => sumOfPoints(stages.filter(({ failure }) => failure === null))

/** Replaces the file in one step, so that it is whole whenever the command is stopped. */
async function writeResults(out: string, results: Results): Promise<void> {
  const contents = {
    score: scoreOf(results),
    output: results.output,
    // Gradescope would otherwise be free to show a student's text as HTML.
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
    tests: results.stages.map(({ name, points, failure }) => ({
      name,
      score: failure === null ? points : 0,
      max_score: points,
      status: failure === null ? 'passed' : 'failed',
      output: asOneLine(failure ?? 'No violation.')
    })),
    // A hidden test could hide the student's total, and so reveal that the upload is marked.
    extra_data: { review: results.review }
  }
  await writeOutput(out, `${JSON.stringify(contents, null, 2)}\n`)
}
