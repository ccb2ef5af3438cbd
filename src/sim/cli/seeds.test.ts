/**
 * Runs a few fixed seeds of each configuration. The nightly `npm run sim:long` runs fresh ones in bulk.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { FAMILIES } from '#core/families/registry'
import { runCommand } from '#scripts/build/runCommand'
import { programFile } from '#scripts/build/testPrograms'
import { SIMULATOR_GC_FLAGS } from '#scripts/test/longRunPlan'
import { scaledTimeout } from '#scripts/test/timeouts'

const TIMEOUT_MS = scaledTimeout(240_000)
const families = FAMILIES.map(({ name }) => name)
const OTHER_MODES = [
  'midnight --mode vrf',
  'midnight --mode firstToQuorum',
  'midnight --mode leader',
  'midnight --mode backed',
  'vision --mode adaptive'
]

/** A fixed validator set with one Byzantine node, for ten virtual minutes per seed. */
const fixedMix = (options: string, seeds: number) =>
  `--mix fixed ${options} --byzantine 1 --seeds ${seeds} --seed-start 1`

async function expectToPass(...args: string[]) {
  const { ok, output } = await runCommand([process.execPath, ...args], { timeoutMs: TIMEOUT_MS })
  expect(ok, output).toBe(true)
}

it.each([
  '--mix room --minutes 4 --seeds 3 --seed-start 2',
  '--mix room --nodes 9 --minutes 2 --seeds 2 --seed-start 1',
  '--mix room --channels --minutes 4 --seeds 3 --seed-start 1',
  '--mix hall --nodes 10 --committee 4 --minutes 2 --seeds 1 --seed-start 2',
  `--mix hall --family ${families.join(',')} --minutes 3 --seeds 2 --seed-start 4`,
  '--mix hall --weights stake --minutes 3 --seeds 3 --seed-start 1',
  '--mix hall --weights space --minutes 6 --seeds 1 --seed-start 1',
  '--mix lecture --minutes 7 --seeds 3 --seed-start 1',
  '--mix wifi --minutes 5 --seeds 3 --seed-start 1',
  '--mix hall --mode backed --byzantine 1 --adversaries lender --minutes 4 --seeds 3 --seed-start 1',
  ...families.flatMap(family => [
    fixedMix(`--family ${family} --nodes 4`, 2),
    fixedMix(`--family ${family} --nodes 4 --interval 10`, 2),
    // With seven nodes, the run can also tolerate an honest node that loses its storage.
    fixedMix(`--family ${family} --nodes 7`, 1)
  ]),
  ...OTHER_MODES.map(mode => fixedMix(`--family ${mode} --nodes 4`, 2))
])('npm run sim -- %s --trust-own', async options =>
  expectToPass(...SIMULATOR_GC_FLAGS, await programFile('simulator'), '--trust-own', ...options.split(' '))
)

it('one seed gives the same log in two processes', () =>
  expectToPass('scripts/test/longRun.ts', '--seeds', '1', '--seed-start', '1'))
