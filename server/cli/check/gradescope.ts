/**
 * Grades one student's upload for Gradescope. Its time limit may end the command at any moment, so the stages with the
 * fewest attacks run first, and results.json always holds the points that have been earned so far.
 * Gradescope takes no result without a score, so a score in doubt has only the sure points and says that it is not final.
 */
import { hasFailed, sumOfPoints } from '#shared/workbench/stages'
import type { Stage } from '#shared/workbench/stages'
import type { Attack, CheckResult } from '#shared/workbench/workbench'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import { asOneLine, printLine } from '#platform/server/output'
import { searchStage } from '../../grading/protocolGrade.ts'
import type { FinishedSearches, Grade } from '../../grading/protocolGrade.ts'
import type { Search } from '../../grading/protocolOptions.ts'
import { searchSubmission } from '../../grading/protocolSearch.ts'
import { withWorkbench } from '../../threads/workbenchThread.ts'
import { StartError } from '../../startError.ts'
import { describeProgress, exitCodeOf, isSure, writeOutput } from '../../grading/checkOutput.ts'
import { showStatus } from '../terminal/statusLine.ts'
import { feedbackOn } from '../../grading/feedback.ts'
import type { Feedback } from '../../grading/feedback.ts'
import { readEarlierCounterexamples, withCounterexamplesOf } from '../../grading/gradescopeHistory.ts'
import { checkFile, rowsOfStudent } from '../../grading/grading.ts'
import { findSubmissions } from '../../grading/protocolFiles/submissions.ts'
import type { Submission } from '../../grading/protocolFiles/submissions.ts'

const OUT_OF_TIME = {
  output:
    'The autograder was stopped before it had finished, probably at its time limit. You have the points of the stages that it finished. To make the protocol faster, send fewer or shorter messages, or use longer timers.',
  stage: 'This stage was not finished in time.',
  review: 'The autograder was stopped, so the score may be too low.'
}

const NOT_FINAL = 'This score is not final. Upload a corrected file, or ask your teacher to read this one.'
const WITHHELD = 'The points are withheld until your teacher has read the protocol.'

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
  planned: Search,
  out: string,
  pattern?: string
): Promise<number> {
  if (!/\.json$/i.test(out)) throw new StartError(`--gradescope is '${out}'. Give a name that ends in .json.`)
  const { seed } = planned.options
  const search = { ...planned, options: { ...planned.options, counterexamples: await readEarlierCounterexamples(out) } }
  /** Each later search replays these too, because it could miss what an easier stage has found. */
  const keepCounterexamples = (results: CheckResult[]): void => {
    search.options.counterexamples = withCounterexamplesOf(search.options.counterexamples, results)
  }
  let savedScore = 0
  /** A student's second protocol must not take away the points of the first. */
  const saveUnlessWorse = async (results: Results): Promise<void> => {
    if (scoreOf(results) < savedScore) return
    savedScore = scoreOf(results)
    await writeResults(out, results, search.options)
  }
  await saveUnlessWorse(interimResults(search, new Map()))

  return withWorkbench(async client => {
    const files = []
    const resultsByFile = new Map<Submission, Results>()
    for (const submission of await findUpload(paths, pattern)) {
      const finished = await searchEasierStages(client, submission, search, (results, latest) => {
        keepCounterexamples([latest])
        return saveUnlessWorse(results)
      })
      const grade = await checkFile(client, submission, search, searchSubmission, showStatus, finished)
      keepCounterexamples([grade, ...grade.stages.flatMap(({ failure }) => failure ?? [])])
      const feedback = await feedbackOn(client, submission, grade, search.options.checks)
      const suspicions = suspicionsOf(submission.file, search, [grade, ...finished.values()])
      const results = withholding(finalResults(grade, feedback), suspicions)
      resultsByFile.set(submission, results)
      files.push({ submission, grade: { ...grade, score: scoreOf(results), review: results.review } })
      await saveUnlessWorse(results)
    }
    const { submission, grade } = rowsOfStudent(files).best
    await writeResults(out, { ...resultsByFile.get(submission)!, review: grade.review }, search.options)
    showStatus('')
    // Gradescope shows standard output only to the teacher.
    for (const reason of grade.review) printLine(`Review: ${reason}`)
    printLine(`Score: ${grade.score} of ${grade.maxScore}, with the seed ${seed}. The results are in ${out}.`)
    return exitCodeOf(grade)
  })
}

/** Gradescope needs results even for an upload without a protocol. */
async function findUpload(paths: readonly string[], pattern?: string): Promise<Submission[]> {
  try {
    return await findSubmissions(paths, pattern, 'single')
  } catch (error) {
    if (!(error instanceof StartError)) throw error
    return [
      {
        student: '',
        layout: 'single',
        platformId: '',
        passedOver: [],
        doubts: [],
        path: paths[0] ?? '',
        file: error.message
      }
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
  save: (results: Results, latest: CheckResult) => Promise<void>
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
    const results = interimResults(search, finished)
    await save(withholding(results, suspicionsOf(file, search, [...finished.values()])), result)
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

/** The reasons for review that could make a score too high. */
function suspicionsOf(file: Submission['file'], search: Search, results: CheckResult[]): string[] {
  const copy = typeof file === 'string' ? null : search.findCopy(file.source)
  return [copy ?? [], ...results.map(({ suspicions = [] }) => suspicions)].flat()
}

function withholding(results: Results, suspicions: string[]): Results {
  if (suspicions.length === 0) return results
  const stages = results.stages.map(stage => ({ ...stage, failure: stage.failure ?? WITHHELD }))
  return { ...results, stages, review: [...new Set([...results.review, ...suspicions])] }
}

const scoreOf = ({ stages }: Results): number => sumOfPoints(stages.filter(({ failure }) => failure === null))

/** Replaces the file in one step, so that it is whole whenever the command is stopped. */
async function writeResults(
  out: string,
  results: Results,
  { seed, counterexamples }: Search['options']
): Promise<void> {
  const contents = {
    score: scoreOf(results),
    output: isSure(results) ? results.output : `${NOT_FINAL}\n\n${results.output}`,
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
    // Students do not see this. Gradescope passes it to the autograder of their next upload.
    extra_data: { review: results.review, seed, counterexamples }
  }
  await writeOutput(out, `${JSON.stringify(contents, null, 2)}\n`)
}
