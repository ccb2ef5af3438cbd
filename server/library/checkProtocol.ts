/** Implements the library's `checkProtocol`. */
import { parseProtocolFile } from '#shared/workbench/protocolFile'
import type { ProtocolFile } from '#shared/workbench/protocolFile'
import type { CheckProgress } from '#shared/workbench/workbench'
import { reportedScores } from '../grading/checkOutput.ts'
import { reasonsToReview } from '../grading/grading.ts'
import { withSecretSeed } from '../grading/gradingSeed.ts'
import { StartError } from '../startError.ts'
import { withWorkbench } from '../threads/workbenchThread.ts'
import { gradeOf } from '../grading/protocolGrade.ts'
import type { Grade, ReportedGrade } from '../grading/protocolGrade.ts'
import { hasTask, planSearch } from '../grading/protocolOptions.ts'
import type { ProtocolOptions } from '../grading/protocolOptions.ts'
import { searchProtocol, searchSubmission, verifyChecks } from '../grading/protocolSearch.ts'

export async function checkProtocol(text: unknown, options: unknown): Promise<ReportedGrade> {
  if (typeof text !== 'string')
    throw new StartError("The protocol must be a string of JavaScript. Read its file with readFile(path, 'utf8').")
  if (typeof options !== 'object' || options === null)
    throw new StartError('The options must be an object, such as { runs: 500 }.')
  const planned = await planSearch(options)
  const { onProgress, seed } = options as ProtocolOptions
  const isGrading = hasTask(planned)
  const search = isGrading && seed === undefined ? withSecretSeed(planned) : planned
  const run = isGrading ? searchSubmission : searchProtocol
  return withWorkbench(async client => {
    await verifyChecks(client, search)
    return new Promise<ReportedGrade>((resolve, reject) => {
      // An exception in the caller's function rejects the call instead of ending the process.
      const report = (progress: CheckProgress): void => {
        try {
          onProgress?.(progress)
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)))
        }
      }
      const file = parseProtocolFile(text)
      run(client, file, search, report)
        .then(whole => gradeOf(client, file.source, search, whole, report))
        .then(grade => (isGrading ? asInTable(file, grade) : grade))
        .then(resolve, reject)
    })
  })
}

function asInTable(file: ProtocolFile, grade: Grade): ReportedGrade {
  const reviewed = { ...grade, review: reasonsToReview({ file, doubts: [] }, grade) }
  return { ...reviewed, ...reportedScores(reviewed, true) }
}
