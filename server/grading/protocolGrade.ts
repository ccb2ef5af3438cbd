/** Adds the score, and the reasons to read a protocol, to the result of its search. */
import { scoreStages } from '#shared/workbench/stages'
import type { Score } from '#shared/workbench/stages'
import { CHECKS_FAILED } from '#shared/workbench/workbench'
import type { Attack, CheckProgress, CheckResult } from '#shared/workbench/workbench'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import type { Search } from './protocolOptions.ts'
import { searchProtocol } from './protocolSearch.ts'

export interface Grade extends CheckResult, Score {
  /** Reasons for a teacher to read the protocol, each a sentence. The score is sure only if there are none. */
  review: string[]
}

/** What `checkProtocol` resolves with. */
export interface ReportedGrade extends Omit<Grade, 'score'> {
  /** Null if the protocol was graded against a task, and `review` has a reason to doubt the score. */
  score: number | null
  /** The points that are in doubt, or null if there is a `score`. It is absent without a task. */
  provisionalScore?: number | null
}

/** The results of searches with some of the attacks, by their names in order, joined with commas. */
export type FinishedSearches = ReadonlyMap<string, CheckResult>

/** Makes the search of a stage, which has only some of the attacks. */
export function searchStage(
  client: WorkbenchClient,
  source: string,
  search: Search,
  attacks: readonly Attack[],
  onProgress?: (progress: CheckProgress) => void
): Promise<CheckResult> {
  const options = { ...search.options, attacks, replay: undefined }
  return searchProtocol(client, { source, scenario: null }, { ...search, options }, onProgress)
}

/**
 * @param whole the result of the search with every attack
 * @param finished searches that need not be made again
 */
export async function gradeOf(
  client: WorkbenchClient,
  source: string,
  search: Search,
  whole: CheckResult,
  onProgress?: (progress: CheckProgress) => void,
  finished?: FinishedSearches
): Promise<Grade> {
  const results = [whole]
  const score = await scoreStages(search.stages, whole, async attacks => {
    const result = finished?.get(attacks.join()) ?? (await searchStage(client, source, search, attacks, onProgress))
    results.push(result)
    return result
  })
  const reasons = [search.findCopy(source) ?? [], ...results.map(doubtsAbout)].flat()
  return { ...whole, ...score, review: [...new Set(reasons)] }
}

function doubtsAbout({ error, suspicions = [] }: CheckResult): string[] {
  const isUnfinished =
    error?.code === 'timeout' ||
    error?.code === 'unavailable' ||
    (error?.code === 'invalid' && error.message.startsWith(CHECKS_FAILED))
  return isUnfinished ? [...suspicions, 'A search could not be finished, so the score may be too low.'] : suspicions
}
