/**
 * Carries a student's counterexamples from upload to upload. Each upload is searched with another seed, so a student
 * could otherwise change a comment until a search misses a rare bug.
 */
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as v from 'valibot'
import type { CheckResult, Scenario } from '#shared/workbench/workbench'
import { parseScenario } from '#shared/workbench/workbenchScenario'
import { printLine } from '#platform/server/output'

/** The most counterexamples that are kept. An upload adds one only if it passes all the earlier ones. */
const MAX_COUNTEREXAMPLES = 100

const Metadata = v.object({ previous_submissions: v.optional(v.array(v.unknown()), []) })
/** An upload has no such results if its autograder failed, or was of an older release. */
const GradedUpload = v.object({
  results: v.object({ extra_data: v.object({ counterexamples: v.array(v.unknown()) }) })
})

/** Keeps the newest if there are too many. */
function distinct(scenarios: readonly unknown[]): Scenario[] {
  const valid = scenarios.flatMap(scenario => parseScenario(scenario) ?? [])
  const byText = new Map(valid.map(scenario => [JSON.stringify(scenario), scenario]))
  return [...byText.values()].slice(-MAX_COUNTEREXAMPLES)
}

export const withCounterexamplesOf = (earlier: readonly Scenario[], results: readonly CheckResult[]): Scenario[] =>
  distinct([...earlier, ...results.map(({ scenario }) => scenario)])

/** @param out the path of results.json. Gradescope puts the metadata beside its folder. */
export async function readEarlierCounterexamples(out: string): Promise<Scenario[]> {
  const path = join(dirname(out), '..', 'submission_metadata.json')
  try {
    const uploads = v.parse(Metadata, JSON.parse(await readFile(path, 'utf8'))).previous_submissions
    const graded = uploads.filter(upload => v.is(GradedUpload, upload))
    return distinct(graded.flatMap(({ results }) => results.extra_data.counterexamples))
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code !== 'ENOENT') printLine(`The counterexamples of earlier uploads were not read from ${path}: ${message}`)
    return []
  }
}
