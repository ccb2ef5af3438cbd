/** Plays the fields of the match benchmark, and reads their scores. */
import { readFileSync } from 'node:fs'
import type { MatchLevel } from '#agent/script/tasteMap'
import type { Entrant } from '#shared/contest/contest'
import { estimate } from '#shared/contest/contestRanking'
import type { MatchResults, SeedJob, SeedResult } from '#shared/match/match'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { houseEntrant, runMatch } from '#shared/match/runMatch'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { nativeScripts } from '#platform/sandbox/testing/nativeScripts'
import { playSeed } from '#sim/match/match'

/** Every field plays the same seeds, and an entry's seat and random numbers follow from its index in the field. */
export type Play = (field: readonly Entrant[], level: MatchLevel, seeds: number) => Promise<MatchResults>

export const sourceOf = (name: string): string =>
  readFileSync(new URL(`../../public/agents/${name}.js`, import.meta.url), 'utf8')

export const copies = (count: number, name: string, script = sourceOf(name)): Entrant[] =>
  Array.from({ length: count }, () => houseEntrant(name, script))

interface Options {
  readonly firstSeed: number
  /** Replaces each field's own number of seeds. */
  readonly seeds: number | null
  /** Otherwise the scripts run in Node, and each field's first seed must give the same game in the sandbox. */
  readonly sandbox: boolean
}

export async function openGames({ firstSeed, seeds, sandbox }: Options): Promise<Play> {
  const sandboxed = await openScriptsInProcess()

  async function lane(job: SeedJob): Promise<SeedResult> {
    const result = await playSeed(job, sandbox || job.seed === firstSeed ? sandboxed : nativeScripts)
    const problem = result.entries.find(entry => entry.problem !== null)?.problem
    if (problem) throw new Error(`A script failed in seed ${problem.seed}: ${problem.message}`)
    if (sandbox || job.seed !== firstSeed) return result
    const native = await playSeed(job, nativeScripts)
    if (native.fingerprint === result.fingerprint) return result
    throw new Error(`Node and the sandbox played seed ${job.seed} differently. Add --sandbox.`)
  }

  return (field, level, usualSeeds) =>
    runMatch(field, { ...DEFAULT_MATCH, firstSeed, level, seeds: seeds ?? usualSeeds }, [lane])
}

/** Returns, for each seed, the mean score of the entries with this name, or of the first `count` of them. */
export const scoresOf = ({ entrants, seeds }: MatchResults, name: string, count?: number): number[] =>
  seeds.map(({ entries }) => {
    const named = entries.filter((_, index) => entrants[index]!.name === name).slice(0, count)
    return estimate(named.map(({ score }) => score)).mean
  })

/** Subtracts seed by seed, which removes the luck that both have shared. */
export const differences = (scores: readonly number[], base: readonly number[]): number[] =>
  scores.map((score, index) => score - base[index]!)

export function formatMean(values: readonly number[]): string {
  const { mean, margin } = estimate(values)
  return `${mean.toFixed(3)} ± ${margin!.toFixed(3)}`
}
