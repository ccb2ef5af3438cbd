/** The results of the latest `npm run sim:long`, which `--status`, `--again` and `--verify` read. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Batch } from './longRunPlan.ts'

export interface SeedOutcome {
  /** A batch that consists of this seed alone. */
  batch: Batch
  /** Null if the seed failed. */
  logHash: string | null
  /** The cause of a failure and the command that replays it. */
  failure: string | null
}

/** The outcomes by seed. A run never uses a seed for two scenarios. */
export type RunRecord = Map<number, SeedOutcome>

export function loadRecord(file: string): RunRecord {
  const outcomes = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as SeedOutcome[]) : []
  return new Map(outcomes.map(outcome => [outcome.batch.firstSeed, outcome]))
}

export function saveRecord(file: string, record: RunRecord): void {
  const draft = `${file}.${process.pid}`
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(draft, JSON.stringify([...record.values()]))
  renameSync(draft, file)
}

export const failedSeeds = (record: RunRecord): Batch[] =>
  [...record.values()].filter(({ failure }) => failure !== null).map(({ batch }) => batch)

/** Returns one passed seed of each scenario. */
export function sampleSeeds(record: RunRecord): Batch[] {
  const passed = [...record.values()].filter(({ failure }) => failure === null)
  return [...new Map(passed.map(({ batch }) => [batch.scenario, batch])).values()]
}

export function describeRecord(record: RunRecord): string {
  if (record.size === 0) return 'Nothing has been run yet. Start with: npm run sim:long'
  const failures = [...record.values()].flatMap(({ failure }) => failure ?? [])
  return [...failures, `${record.size - failures.length} passed, ${failures.length} failed`].join('\n')
}
