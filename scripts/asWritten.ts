/**
 * Runs each flawed rule and its sound counterpart in the simulator, and prints the results.
 *
 * Usage: `node --import tsx scripts/docs/measureFlawedRules.ts [options]`
 * - `--only ID` runs a single rule.
 * - `--write` writes the results to docs/ASWRITTEN.md, below the introduction.
 * - `--find` searches for the first seed that reproduces each failure. Use it when a simulator
 *   change has invalidated a stored seed. `--family` selects the family to search with.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { createNodeFast, nodeFastSign } from '../src/platform/crypto/nodeFast'
import type { AsWritten } from '../src/sim/asWritten/asWritten'
import { AS_WRITTEN } from '../src/sim/asWritten/index'
import { figuresOf, linesOf } from '../src/sim/asWritten/report'
import type { Measured } from '../src/sim/asWritten/report'

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    seeds: { type: 'string', default: '8' },
    write: { type: 'boolean', default: false },
    find: { type: 'boolean', default: false },
    family: { type: 'string' }
  }
})

const MAX_FOUND_SEED = 1000

const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign }
const page = fileURLToPath(new URL('../docs/ASWRITTEN.md', import.meta.url))
/**
 * The generated part of the page starts at this table header. The text before it is handwritten.
 */
const FIGURES = '| switch |'
const [introduction = ''] = readFileSync(page, 'utf8').split(FIGURES, 1)

function measure(entry: AsWritten, seeds: number): Measured {
  const failures = (sound: boolean): number => Array.from({ length: seeds }, (_, i) => entry.run(sound, i + 1, platform)).filter(({ failed }) => failed).length
  return {
    entry,
    written: entry.run(false, entry.storedSeed, platform),
    sound: entry.run(true, entry.storedSeed, platform),
    trials: { seeds, writtenFailed: failures(false), soundFailed: failures(true) }
  }
}

function find(entry: AsWritten): void {
  const stage = { ...platform, ...(values.family === undefined ? {} : { family: values.family }) }
  for (let seed = 1; seed <= MAX_FOUND_SEED; seed++) {
    if (!entry.run(false, seed, stage).failed || entry.run(true, seed, stage).failed) continue
    console.log(`${entry.id}: seed ${seed} reproduces the failure`)
    return
  }
  console.log(`${entry.id}: none of ${MAX_FOUND_SEED} seeds reproduces the failure`)
}

const entries = AS_WRITTEN.filter(({ id }) => values.only === undefined || id === values.only)
if (entries.length === 0) {
  console.error(`Unknown flawed rule "${values.only}". Use one of: ${AS_WRITTEN.map(({ id }) => id).join(', ')}.`)
  process.exit(2)
}
const measured: Measured[] = []
for (const entry of entries) {
  if (values.find) {
    find(entry)
    continue
  }
  const each = measure(entry, Number(values.seeds))
  measured.push(each)
  const { seeds, writtenFailed, soundFailed } = each.trials
  console.log(`${entry.id}, seed ${entry.storedSeed}; of ${seeds} seeds, ${writtenFailed} failed with the flawed rule and ${soundFailed} with the sound rule`)
  for (const line of linesOf(entry, each.written)) console.log(`  flawed: ${line}`)
  for (const line of linesOf(entry, each.sound)) console.log(`  sound: ${line}`)
}
if (values.write && values.only === undefined) {
  writeFileSync(page, introduction + figuresOf(measured))
}
