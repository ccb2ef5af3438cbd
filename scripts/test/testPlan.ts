/** Decides what `npm test`, `npm run test:all` and one shard of it run. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { COSTLY_TESTS } from './costlyTests.ts'
import { CHECK_NAMES } from './staticChecks.ts'
import { root } from '../build/runCommand.ts'

/** `index` counts from 1. */
export type Shard = { index: number; count: number }

export type Simulation = { name: string; script: 'sim' | 'sim:long'; options: string }

export type Plan = {
  /** The value of QUORUMBLE_TESTS (see tier.ts). */
  tier: 'quick' | 'all'
  /** The names of the static checks to run. */
  checks: string[]
  /** Vitest options for the unit tests. */
  unit: string[]
  /** Vitest options for the browser specs, or null to run none. */
  e2e: string[] | null
  simulations: Simulation[]
  /** Whether to add the cross-browser and network suites, and run stages that wait beside stages that compute. */
  overlaps: boolean
  /** Whether to run `npm run model`. */
  model: boolean
}

/** The number of shards that the GitHub workflow runs. CONTRIBUTING gives the time of one. */
export const SHARD_COUNT = 8

/** A simulation allocates mostly short-lived objects, so a large young generation is faster. */
export const SIMULATOR_GC_FLAGS = ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=32']

/**
 * The folders whose unit tests only compute. No test in them may wait for real time, because `npm
 * run test:all` runs them at low priority.
 */
const COMPUTE_FOLDERS = ['src/sim/', 'src/core/', 'src/app/lab/', 'src/app/course/lessons/']
/**
 * The unit tests that need a core to themselves. This one runs both ends of 512 connections in one
 * process, and on a shared core their pings delay a handshake past the relay's own timeout.
 */
const CAPACITY_TESTS = ['server/http/relayCapacity.test.ts']
/** The Vitest options that select each of those groups, and all other unit tests. */
export const UNIT_FILTERS = {
  compute: COMPUTE_FOLDERS,
  capacity: CAPACITY_TESTS,
  realTime: [...COMPUTE_FOLDERS.map(folder => `${folder}**`), ...CAPACITY_TESTS].map(glob => `--exclude=${glob}`)
}

/**
 * Lists the test files in which `npm test` runs nothing, because Vitest would import each of them
 * only to skip its tests. Any other run skips no file.
 * @returns paths relative to the root
 */
export function skippedFiles(kind: 'unit' | 'e2e'): string[] {
  if (process.env.QUORUMBLE_TESTS !== 'quick') return []
  const isUnit = kind === 'unit'
  return (isUnit ? ['src', 'server', 'scripts'] : ['e2e'])
    .flatMap(folder =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        path => `${folder}/${path.replaceAll('\\', '/')}`
      )
    )
    .filter(path => path.endsWith(isUnit ? '.test.ts' : '.spec.ts'))
    .filter(path => {
      const text = readFileSync(join(root, path), 'utf8')
      return isUnit ? /@module-tag\s+slow\b/.test(text) : !/'quick'|@module-tag\s+quick\b/.test(text)
    })
}

const FAMILIES = ['chaos', 'midnight', 'spacetime', 'vision']
const OTHER_MODES = [
  'midnight --mode vrf',
  'midnight --mode firstToQuorum',
  'midnight --mode leader',
  'midnight --mode backed',
  'vision --mode adaptive'
]

/** Describes a run with a fixed validator set, one Byzantine node and ten virtual minutes per seed. */
const fixedMixRun = (name: string, options: string, seeds: number): Simulation => ({
  name,
  script: 'sim',
  options: `--mix fixed ${options} --byzantine 1 --seeds ${seeds} --seed-start 1`
})

const eachFamily = (seeds: number) => FAMILIES.map(family => fixedMixRun(family, `--family ${family} --nodes 4`, seeds))

/** Runs one seed of the room mix twice, in separate processes, and compares the logs. */
const DETERMINISM: Simulation = { name: 'one seed twice', script: 'sim:long', options: '--seeds 1 --seed-start 1' }

/** Ten members share four seats, and one of them is Byzantine. */
const SMALL_HALL: Simulation = {
  name: 'small hall',
  script: 'sim',
  options: '--mix hall --nodes 10 --committee 4 --minutes 2 --seeds 1 --seed-start 2'
}

/** A few fixed seeds of each configuration. The nightly `npm run sim:long` runs them in bulk. */
const ALL_SIMULATIONS: Simulation[] = [
  { name: 'room mix', script: 'sim', options: '--mix room --minutes 4 --seeds 3 --seed-start 2' },
  { name: 'room mix, nine nodes', script: 'sim', options: '--mix room --nodes 9 --minutes 2 --seeds 2 --seed-start 1' },
  { name: 'channels', script: 'sim', options: '--mix room --channels --minutes 4 --seeds 3 --seed-start 1' },
  SMALL_HALL,
  {
    name: 'halls',
    script: 'sim',
    options: `--mix hall --family ${FAMILIES.join(',')} --minutes 3 --seeds 2 --seed-start 4`
  },
  { name: 'stake halls', script: 'sim', options: '--mix hall --weights stake --minutes 3 --seeds 3 --seed-start 1' },
  { name: 'space hall', script: 'sim', options: '--mix hall --weights space --minutes 6 --seeds 1 --seed-start 1' },
  { name: 'lectures', script: 'sim', options: '--mix lecture --minutes 7 --seeds 3 --seed-start 1' },
  { name: 'slow classes', script: 'sim', options: '--mix wifi --minutes 5 --seeds 3 --seed-start 1' },
  {
    name: 'Byzantine lenders in a hall',
    script: 'sim',
    options: '--mix hall --mode backed --byzantine 1 --adversaries lender --minutes 4 --seeds 3 --seed-start 1'
  },
  DETERMINISM,
  ...eachFamily(2),
  ...FAMILIES.map(family => fixedMixRun(`${family}, 10 s blocks`, `--family ${family} --nodes 4 --interval 10`, 2)),
  // With seven nodes, the run can also tolerate an honest node that loses its storage.
  ...FAMILIES.map(family => fixedMixRun(`${family}, seven nodes`, `--family ${family} --nodes 7`, 1)),
  ...OTHER_MODES.map(mode => fixedMixRun(mode.replace(' --mode ', ':'), `--family ${mode} --nodes 4`, 2))
]

/**
 * @param text such as "3/8"
 * @throws Error if the text names no shard
 */
export function parseShard(text: string): Shard {
  const [index = 0, count = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : []
  if (index < 1 || index > count)
    throw new Error(`--shard must be INDEX/COUNT with an index from 1 to COUNT, such as 3/8 (got "${text}").`)
  return { index, count }
}

/** Everything that is not tagged slow. */
export const THOROUGH_PLAN: Plan = {
  tier: 'quick',
  checks: CHECK_NAMES,
  unit: ['--tags-filter=!slow'],
  e2e: ['--tags-filter=quick'],
  simulations: [...eachFamily(1), SMALL_HALL],
  overlaps: false,
  model: false
}

/** What a newcomer waits for. It builds the product, uses it in a browser and tests every folder. */
export const QUICK_PLAN: Plan = {
  ...THOROUGH_PLAN,
  checks: [],
  unit: ['--tags-filter=!slow && !costly', ...COSTLY_TESTS.map(path => `--exclude=${path}`)],
  simulations: []
}

export const FULL_PLAN: Plan = {
  tier: 'all',
  checks: CHECK_NAMES,
  unit: [],
  e2e: [],
  simulations: ALL_SIMULATIONS,
  overlaps: true,
  model: true
}

/**
 * Returns the test plan for one shard. A shard runs whole test files, including the tests that `npm
 * test` also runs. It omits the static checks and the cross-browser suite, because CI runs those on
 * every commit. The last shard also runs the model checker.
 */
export function shardPlan({ index, count }: Shard): Plan {
  // With more shards than files, some shards have no file.
  const options = [`--shard=${index}/${count}`, '--passWithNoTests']
  const simulations = ALL_SIMULATIONS.filter((_, position) => position % count === index - 1)
  return {
    tier: 'all',
    checks: [],
    unit: options,
    e2e: options,
    simulations,
    overlaps: false,
    model: index === count
  }
}
