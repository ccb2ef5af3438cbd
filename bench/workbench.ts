/**
 * Attacks the workbench's reference protocols, and measures how reliably the search finds their
 * planted bugs. The protocols run in V8, which gives the same results as the sandbox in less time.
 * Every figure is a count, so it is the same on every machine. A reference that fails makes the
 * process exit with code 1.
 */
import { readFileSync } from 'node:fs'
import { plantBug, REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import { DEFAULT_RUNS, type PlantedBug } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { check } from '#workbench/check'
import { median } from './measure.ts'
import type { Report, Row } from './report.ts'

/** The runs of each unchanged protocol, ten times as many as a search makes by default. */
const REFERENCE_RUNS = 20_000
/** Each bug is searched for from the seeds 1 to this number. */
const SEEDS = 10

/**
 * @param protocol the id of the only protocol to measure
 * @param seed the seed of the search of the unchanged protocols
 */
export function workbench({ protocol, seed = '1' }: { protocol?: string; seed?: string }): Report {
  if (!/^\d{1,9}$/.test(seed)) {
    console.error(`--seed must be a whole number of at most nine digits (got "${seed}").`)
    process.exit(2)
  }
  const chosen = REFERENCE_PROTOCOLS.filter(({ id }) => protocol === undefined || id === protocol)
  if (chosen.length === 0) {
    const ids = REFERENCE_PROTOCOLS.map(({ id }) => id).join(', ')
    console.error(`Unknown protocol "${protocol}". Choose one of: ${ids}.`)
    process.exit(2)
  }
  const rows = chosen.flatMap(({ id, bugs }) => {
    console.error(`Attacking ${id} and its ${bugs.length} planted bugs…`)
    const source = readFileSync(new URL(`../public/protocols/${id}.js`, import.meta.url), 'utf8')
    const { summary, violation, error } = check(nativeInterpreter(), source, {
      runs: REFERENCE_RUNS,
      seed: Number(seed)
    })
    if (violation !== null || error !== null) {
      process.exitCode = 1
      console.error(
        `The reference ${id} failed. ${summary}\nTo replay: npm start -- check public/protocols/${id}.js --runs ${REFERENCE_RUNS} --seed ${seed}`
      )
    }
    return [{ what: id, absolute: summary, ratio: '' }, ...bugs.map(bug => measureBug(source, bug))]
  })
  return { title: 'Workbench: references and planted bugs', ratioOf: `found within ${DEFAULT_RUNS} runs`, rows }
}

function measureBug(source: string, bug: PlantedBug): Row {
  const results = Array.from({ length: SEEDS }, (_, index) =>
    check(nativeInterpreter(), plantBug(source, bug), { runs: DEFAULT_RUNS, seed: index + 1 })
  )
  const found = results.filter(({ violation }) => violation === bug.violation)
  const otherFailures = results.filter(({ scenario, error }) => scenario ?? error).length - found.length
  // A seed that missed the bug counts as the slowest, so that misses cannot improve the median.
  const runs = median(results.map(result => (found.includes(result) ? result.runs : Infinity)))
  const faults = found.map(result => result.faults.length)
  const figures = [`median ${Number.isFinite(runs) ? runs : `over ${DEFAULT_RUNS}`} runs`]
  if (found.length > 0) figures.push(`${Math.min(...faults)} to ${Math.max(...faults)} faults after shrinking`)
  if (otherFailures > 0) figures.push(`${otherFailures} failed in another way`)
  return { what: `  ${bug.id}`, absolute: figures.join(', '), ratio: `${found.length} of ${SEEDS} seeds` }
}
