/**
 * `npm run model [-- NAME ...]` runs every check of the model, or the named ones. See README.md.
 */
import { ensureSpin } from '#scripts/test/installSpin'
import { BUGS, CONFIGURATIONS } from './configurations.ts'
import type { Configuration } from './configurations.ts'
import type { Trace } from './recorder.ts'
import { folderOf, checkTrace, search } from './spin.ts'
import { record, shortfallOf, TRACE_SCENARIOS } from './traces.ts'
import type { TraceScenario } from './traces.ts'

interface Check {
  name: string
  claim: string
  /** The spin options that replay the steps of this check. */
  replay: string
  run: (name: string) => { ok: boolean; detail: string }
}

function searchChecks(configuration: Configuration): Check[] {
  return [undefined, ...configuration.bugs].map(bug => ({
    name: bug === undefined ? configuration.name : `${configuration.name}.${bug}`,
    claim: bug === undefined ? 'no fork' : `forks with this bug: ${BUGS[bug]}`,
    replay: '-t -B search.pml',
    run(name) {
      const { result, detail } = search(name, configuration, bug)
      return { ok: result === (bug === undefined ? 'safe' : 'fork'), detail: `${result}: ${detail}` }
    }
  }))
}

function traceChecks(scenario: TraceScenario): Check[] {
  let recorded: Trace | undefined
  const trace = (): Trace => (recorded ??= record(scenario))
  const replay = '-B conformance.pml'
  const original: Check = {
    name: `trace-${scenario.name}`,
    claim: 'the model allows every step',
    replay,
    run(name) {
      const { result, detail } = checkTrace(name, trace())
      const shortfall = shortfallOf(scenario, trace())
      if (shortfall !== null) return { ok: false, detail: `${shortfall}; adjust its scenario in model/traces.ts` }
      return { ok: result === 'accepted', detail: `${result}: ${detail}` }
    }
  }
  const corrupted = (scenario.corruptions ?? []).map(({ name: corruption, apply, rejectedAt }): Check => ({
    name: `${original.name}.${corruption}`,
    claim: `the corrupted trace is rejected at ${rejectedAt}`,
    replay,
    run(name) {
      const { result, detail } = checkTrace(name, { ...trace(), events: apply(trace().events) })
      return { ok: result === 'rejected' && detail.includes(` ${rejectedAt}(`), detail: `${result}: ${detail}` }
    }
  }))
  return [original, ...corrupted]
}

/**
 * Runs a check and reports an exception as a failure. The simulator throws when one of its own
 * invariants is violated.
 */
function outcomeOf({ name, run }: Check): ReturnType<Check['run']> {
  try {
    return run(name)
  } catch (error) {
    return { ok: false, detail: String(error) }
  }
}

const checks = [...CONFIGURATIONS.flatMap(searchChecks), ...TRACE_SCENARIOS.flatMap(traceChecks)]
const names = checks.map(({ name }) => name)
const wanted = process.argv.slice(2)
const unknown = wanted.find(name => !names.includes(name))
if (unknown !== undefined) {
  console.error(
    `The model has no check named "${unknown}". Usage: npm run model -- [NAME ...], with these names:\n${names.join('\n')}`
  )
  process.exit(2)
}

const problem = ensureSpin()
if (problem !== null) {
  console.error(problem)
  console.log('0 passed, 1 failed')
  process.exit(1)
}

const count = { passed: 0, failed: 0 }
for (const check of checks.filter(({ name }) => wanted.length === 0 || wanted.includes(name))) {
  const { ok, detail } = outcomeOf(check)
  count[ok ? 'passed' : 'failed']++
  console.log(`${ok ? 'ok  ' : 'FAIL'}  ${check.name}: ${check.claim} (${detail})`)
  if (!ok)
    console.log(
      `      Run it again: npm run model -- ${check.name}\n      Print its steps: (cd ${folderOf(check.name)} && spin ${check.replay})`
    )
}
console.log(`${count.passed} passed, ${count.failed} failed`)
process.exitCode = count.failed === 0 ? 0 : 1
