/**
 * Measures what skill and friends are worth in a match. The seeds are drawn, so that no script can be tuned to them, and
 * `--seed` repeats a run. `--job` selects one part, and `--seeds` replaces its number of seeds.
 */
import { randomInt } from 'node:crypto'
import { friendsAmongBrokers, friendsAmongHouse } from './match/friends.ts'
import { openGames } from './match/games.ts'
import type { Play } from './match/games.ts'
import { levelOne } from './match/levelOne.ts'
import { ideas, ideasAmongBrokers, ladder } from './match/slowMemes.ts'
import type { Report, Row } from './report.ts'

const JOBS: Record<string, (play: Play) => Promise<Row[]>> = {
  'level-1': levelOne,
  ladder,
  ideas,
  'ideas-among-brokers': ideasAmongBrokers,
  friends: friendsAmongHouse,
  'friends-among-brokers': friendsAmongBrokers
}

/** Fewer seeds give no confidence interval. */
const MIN_SEEDS = 5

interface Flags {
  job?: string | undefined
  seed?: string | undefined
  seeds?: string | undefined
  sandbox?: boolean | undefined
}

export async function match({ job, seed, seeds, sandbox = false }: Flags): Promise<Report> {
  if (job !== undefined && !Object.hasOwn(JOBS, job))
    throw new Error(`Unknown job "${job}". Choose one of: ${Object.keys(JOBS).join(', ')}.`)
  const firstSeed = seed === undefined ? randomInt(1000, 1e9) : wholeNumber('--seed', seed, 0)
  const count = seeds === undefined ? null : wholeNumber('--seeds', seeds, MIN_SEEDS)
  const play = await openGames({ firstSeed, seeds: count, sandbox })
  const rows: Row[] = []
  for (const name of job === undefined ? Object.keys(JOBS) : [job]) {
    console.error(`Measuring: ${name} …`)
    rows.push(...(await JOBS[name]!(play)))
  }
  return { title: `Scores in a match, from seed ${firstSeed}, with 95 % intervals`, ratioOf: 'compared', rows }
}

function wholeNumber(flag: string, text: string, least: number): number {
  if (/^\d+$/.test(text) && Number(text) >= least) return Number(text)
  throw new Error(`${flag} is "${text}". Give a whole number of at least ${least}.`)
}
