/**
 * `npm run test:windows` runs the smoke test and the quick unit tests with Windows' Node under Wine,
 * and ends with `N passed, N failed`. Without Wine 10 or micromamba, it skips them and says why.
 *
 * - File filters, and `-t NAME`, choose unit tests as in Vitest and leave out the smoke test.
 * - `--all` runs the unit tests of every folder, and `--slow` includes those tagged `slow`.
 * - `--only smoke` or `--only unit` runs one part.
 */
import { copyFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { parseFlags } from '../build/parseFlags.ts'
import { root } from '../build/runCommand.ts'
import { printTotal, summaryOf } from '../test/summary.ts'
import type { Summary } from '../test/summary.ts'
import { installFromConda, MICROMAMBA_REMEDY } from './conda.ts'
import { findWine } from './findWine.ts'
import { copyCheckout, installPackage } from './windowsFolders.ts'
import { onDriveZ, Wine } from './wine.ts'

const COMMAND = 'npm run test:windows --'
const NODE_VERSION = '26'
/** The folders whose code uses files, sockets or processes. The others only compute. */
const SYSTEM_FOLDERS = ['server/', 'scripts/', 'src/platform/']
/** The timeout of each part, which is several times what it needs. */
const TIMEOUT_MS = 90 * 60_000
/** The prefix links to the whole file system, so it must lie where no tool of the repository searches. */
const PREFIX = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'quorumble', 'wine')

const { values: flags, positionals: filters } = parseFlags({
  options: {
    all: { type: 'boolean' },
    slow: { type: 'boolean' },
    only: { type: 'string' },
    testNamePattern: { type: 'string', short: 't' }
  },
  allowPositionals: true
})

/**
 * Windows includes libarchive's bsdtar as `tar.exe`, which tests use and Wine lacks.
 * @returns the folder of `tar.exe`, or null without micromamba
 */
function installTar(): string | null {
  const installation = installFromConda('libarchive', '3', 'win-64')
  if (installation === null) return null
  const folder = join(installation, 'Library', 'bin')
  copyFileSync(join(folder, 'bsdtar.exe'), join(folder, 'tar.exe'))
  return folder
}

function prepareWine(): { wine: Wine } | { problem: string } {
  if (process.platform === 'win32') return { problem: 'This is Windows, so run "npm test" instead.' }
  const found = findWine()
  if ('problem' in found) return found

  const node = installFromConda('nodejs', NODE_VERSION, 'win-64')
  const tools = installTar()
  if (node === null || tools === null)
    return { problem: `Windows' Node is installed with micromamba, which is missing. ${MICROMAMBA_REMEDY}` }

  console.log(`Wine: ${found.program}, with its files in ${PREFIX}`)
  const wine = new Wine(found.program, PREFIX, { node, tools })
  wine.boot()
  return { wine }
}

async function runSmokeTest(wine: Wine): Promise<Summary> {
  const project = installPackage(wine)
  const script = onDriveZ(join(root, 'scripts/smoke/smoke.ts'))
  return summaryOf(await wine.runNode([script], { cwd: project, timeoutMs: TIMEOUT_MS }), `${COMMAND} --only smoke`)
}

/** @returns the options that tell Vitest which tests to run */
function unitSelection(): string[] {
  const defaultFilters = flags.all ? [] : SYSTEM_FOLDERS
  const selection = filters.length > 0 ? [...filters] : [...defaultFilters]
  if (!flags.slow) selection.push('--tags-filter=!slow')
  if (flags.testNamePattern !== undefined) selection.push(`--testNamePattern=${flags.testNamePattern}`)
  return selection
}

async function runUnitTests(wine: Wine): Promise<Summary> {
  const checkout = await copyCheckout(wine)
  console.log('Running the unit tests …')
  const result = await wine.runNode(['node_modules/vitest/vitest.mjs', 'run', '--project=!e2e', ...unitSelection()], {
    cwd: checkout,
    timeoutMs: TIMEOUT_MS,
    env: { QUORUMBLE_WINE: '1' }
  })
  return summaryOf(result, [COMMAND, ...process.argv.slice(2)].join(' '))
}

function chosenParts() {
  if (flags.only === 'smoke') return [runSmokeTest]
  if (flags.only === 'unit') return [runUnitTests]
  if (flags.only !== undefined) throw new Error(`--only must be smoke or unit (got "${flags.only}").`)
  const namesUnitTests = filters.length > 0 || flags.testNamePattern !== undefined
  return namesUnitTests ? [runUnitTests] : [runSmokeTest, runUnitTests]
}

async function run() {
  const parts = chosenParts()
  const prepared = prepareWine()
  if ('problem' in prepared) {
    console.log(`Skipped all Windows tests. ${prepared.problem}`)
    return []
  }

  const results = []
  for (const runPart of parts) results.push(await runPart(prepared.wine))
  return results
}

await printTotal(run())
