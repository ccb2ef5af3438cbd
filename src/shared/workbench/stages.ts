/** Scores a protocol by the stages of an assignment, for the page, the command and the library alike. */
import type { Attack, CheckResult } from './workbench.ts'
import { fitsProtocol } from './workbenchScenario.ts'

export interface Stage {
  name: string
  points: number
  /** Some of the assignment's attacks. The default is all of them. */
  attacks?: readonly Attack[] | undefined
}

/** Without stages, a protocol gets all or nothing, as a percentage. */
export const SINGLE_STAGE: readonly Stage[] = [{ name: 'All attacks', points: 100 }]

export interface StageResult {
  name: string
  points: number
  /** The search that cost the protocol this stage, or null if it earned the points. */
  failure: CheckResult | null
}

export interface Score {
  score: number
  maxScore: number
  stages: StageResult[]
}

/** Rounds away the error of adding fractions such as 0.1. */
export const sumOfPoints = (stages: readonly Stage[]): number =>
  Math.round(1e6 * stages.reduce((sum, { points }) => sum + points, 0)) / 1e6

export const hasFailed = ({ violation, error }: CheckResult): boolean => violation !== null || error !== null

/**
 * Searches only the stages that no earlier search has settled, so a protocol that passes needs no further one.
 * @param whole the result of the search with every attack
 * @param search makes the same search with fewer attacks
 */
export async function scoreStages(
  stages: readonly Stage[],
  whole: CheckResult,
  search: (attacks: Attack[]) => Promise<CheckResult>
): Promise<Score> {
  const known = [{ attacks: whole.attacks, result: whole }]
  const results: StageResult[] = []
  for (const { name, points, attacks: allowed = whole.attacks } of stages) {
    const attacks = whole.attacks.filter(attack => allowed.includes(attack))
    let result = known.find(each => settles(each.result, each.attacks, attacks))?.result
    if (result === undefined) {
      result = await search(attacks)
      known.push({ attacks, result })
    }
    results.push({ name, points, failure: hasFailed(result) ? result : null })
  }
  const earned = results.filter(({ failure }) => failure === null)
  return { score: sumOfPoints(earned), maxScore: sumOfPoints(stages), stages: results }
}

/** Whether the result of a search with the attacks `used` also holds for a stage with the attacks `wanted`. */
function settles(result: CheckResult, used: readonly Attack[], wanted: readonly Attack[]): boolean {
  const { scenario, settings, error } = result
  // A protocol that passes also passes with fewer attacks, and one that fails also fails with more.
  if (!hasFailed(result)) return wanted.every(attack => used.includes(attack))
  if (used.every(attack => wanted.includes(attack))) return true
  // Without a counterexample, the file either could not be loaded or was too expensive for these attacks.
  if (scenario === null || settings === null) return error?.code !== 'timeout'
  // The counterexample may happen to need only the stage's attacks.
  return fitsProtocol(scenario, settings, wanted)
}
