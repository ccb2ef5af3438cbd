/**
 * Runs the model checker, which explores every ordering of events in a small scenario.
 * Usage: `node --import tsx scripts/test/explore.ts --heights 2 --slots 2 --deviations 4`
 * Without `--deviations`, the search is exhaustive. `--mutant NAME` injects a deliberate bug and
 * prints the order of events that exposes the bug.
 */
import { explore, formatExploreReport } from '../../src/sim/modelChecker/explore'
import type { ExploreOptions } from '../../src/sim/modelChecker/explore'
import { EXPLORE_MUTANTS, ONE_HEIGHT } from '../../src/sim/modelChecker/exploreCases'
import { parseFlags } from '../build/parseFlags.mjs'

const { values } = parseFlags({
  options: {
    heights: { type: 'string', default: '1' },
    slots: { type: 'string', default: '1' },
    crashes: { type: 'string', default: '0' },
    deviations: { type: 'string' },
    progress: { type: 'string' },
    mutant: { type: 'string' },
    'max-seconds': { type: 'string', default: '600' },
    help: { type: 'boolean', default: false }
  }
})

function exitWithError(message: string): never {
  console.error(message)
  process.exit(2)
}

function parseInteger(name: string, text: string): number {
  const value = Number(text)
  return Number.isInteger(value) && value >= 0
    ? value
    : exitWithError(`--${name} must be a non-negative integer (got "${text}").`)
}

function readExploreOptions(): ExploreOptions {
  const { mutant } = values
  if (mutant !== undefined)
    return (
      EXPLORE_MUTANTS.find(({ name }) => name === mutant)?.options ??
      exitWithError(`Unknown mutant "${mutant}". Run with --help for a list.`)
    )
  const deviations = values.deviations === undefined ? null : parseInteger('deviations', values.deviations)
  const progress = values.progress ?? (deviations === null ? 'every' : 'drained')
  if (progress !== 'every' && progress !== 'drained' && progress !== 'none')
    exitWithError('--progress must be every, drained or none.')
  return {
    ...ONE_HEIGHT,
    heights: parseInteger('heights', values.heights),
    slots: parseInteger('slots', values.slots),
    crashes: parseInteger('crashes', values.crashes),
    deviations,
    progress
  }
}

if (values.help) {
  console.log(
    'node --import tsx scripts/test/explore.ts [--heights 1] [--slots 1] [--crashes 0] [--deviations N] [--progress every|drained|none] [--max-seconds 600]'
  )
  console.log(`  or --mutant NAME: ${EXPLORE_MUTANTS.map(({ name }) => name).join(' | ')}`)
  process.exit(0)
}

const options = readExploreOptions()
const maxMs = 1000 * parseInteger('max-seconds', values['max-seconds'])
const started = performance.now()
const report = explore({ ...options, stop: () => performance.now() - started > maxMs })
for (const line of formatExploreReport(report, (performance.now() - started) / 1000)) console.log(line)
process.exitCode = report.violation === null ? 0 : 1
