/**
 * Runs each flawed rule and its sound counterpart in the simulator, and prints the results.
 *
 * Usage: `node scripts/docs/measureFlawedRules.ts [options]`
 * - `--only ID` runs a single rule.
 * - `--write` writes the results to docs/reference/flawed-rules.md.
 * - `--find` searches for the first seed that reproduces each failure. Use it when a simulator
 *   change has invalidated a stored seed. `--family` selects the family to search with.
 */
import { writeFileSync } from 'node:fs'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import type { FlawedRule } from '#sim/flawedRules/flawedRule'
import { FLAWED_RULES } from '#sim/flawedRules/index'
import { formatOutcome } from '#sim/flawedRules/report'
import { renderFlawedRulesPage } from './flawedRulesPage.ts'
import type { RuleResults } from './flawedRulesPage.ts'
import { parseFlags } from '../build/parseFlags.ts'

const { values } = parseFlags({
  options: {
    only: { type: 'string' },
    seeds: { type: 'string', default: '8' },
    write: { type: 'boolean', default: false },
    find: { type: 'boolean', default: false },
    family: { type: 'string' }
  }
})

const MAX_SEARCH_SEED = 1000

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign }
const pagePath = new URL('../../docs/reference/flawed-rules.md', import.meta.url)

function measure(entry: FlawedRule, seeds: number): RuleResults {
  const failures = (sound: boolean): number =>
    Array.from({ length: seeds }, (_, i) => entry.run(sound, i + 1, platform)).filter(({ failed }) => failed).length
  return {
    entry,
    flawed: entry.run(false, entry.storedSeed, platform),
    sound: entry.run(true, entry.storedSeed, platform),
    trials: { seeds, flawedFailed: failures(false), soundFailed: failures(true) }
  }
}

function findFailingSeed(entry: FlawedRule): void {
  const runOptions = { ...platform, ...(values.family === undefined ? {} : { family: values.family }) }
  for (let seed = 1; seed <= MAX_SEARCH_SEED; seed++) {
    if (!entry.run(false, seed, runOptions).failed || entry.run(true, seed, runOptions).failed) continue
    console.log(`${entry.id}: seed ${seed} reproduces the failure`)
    return
  }
  console.log(`${entry.id}: none of ${MAX_SEARCH_SEED} seeds reproduces the failure`)
}

const entries = FLAWED_RULES.filter(({ id }) => values.only === undefined || id === values.only)
if (entries.length === 0) {
  console.error(`Unknown flawed rule "${values.only}". Use one of: ${FLAWED_RULES.map(({ id }) => id).join(', ')}.`)
  process.exit(2)
}
const measured: RuleResults[] = []
for (const entry of entries) {
  if (values.find) {
    findFailingSeed(entry)
    continue
  }
  const each = measure(entry, Number(values.seeds))
  measured.push(each)
  const { seeds, flawedFailed, soundFailed } = each.trials
  console.log(
    `${entry.id}, seed ${entry.storedSeed}; of ${seeds} seeds, ${flawedFailed} failed with the flawed rule and ${soundFailed} with the sound rule`
  )
  for (const line of formatOutcome(entry, each.flawed)) console.log(`  flawed: ${line}`)
  for (const line of formatOutcome(entry, each.sound)) console.log(`  sound: ${line}`)
}
if (values.write && values.only === undefined) {
  writeFileSync(pagePath, renderFlawedRulesPage(measured))
}
