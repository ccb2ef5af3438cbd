/**
 * `npm run test:windows` runs the smoke test and the quick unit tests with Windows' Node under Wine,
 * and ends with `N passed, N failed`. Without Wine 10 or micromamba, it skips them and says why.
 *
 * - File filters, and `-t NAME`, choose unit tests as in Vitest and leave out the smoke test.
 * - `--all` runs the unit tests of every folder, and `--slow` includes those tagged `slow`.
 * - `--only smoke` or `--only unit` runs one part.
 */
import { copyFileSync, existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { parseFlags } from '../build/parseFlags.ts'
import { root } from '../build/runCommand.ts'
import { printSummary } from '../test/runSuites.ts'
import { countSummary, countVitest, REPLAY_HEADING, replayCommandsFor, sumCounts } from '../test/testResults.ts'
import { installFromConda, MICROMAMBA_REMEDY } from './conda.ts'
import { findWine } from './findWine.ts'
import { copyCheckout, installPackage, WINDOWS_CHECKOUT } from './windowsFolders.ts'
import { onDriveZ, Wine } from './wine.ts'
import type { Count } from '../test/testResults.ts'

interface PartResult {
  count: Count
  replayCommands: string[]
}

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

async function runSmokeTest(wine: Wine): Promise<PartResult> {
  const project = installPackage(wine)
  const script = onDriveZ(join(root, 'scripts/smoke/smoke.ts'))
  const { ok, output } = await wine.runNode([script], { cwd: project, timeoutMs: TIMEOUT_MS })
  return { count: countSummary(output, ok), replayCommands: [`${COMMAND} --only smoke`] }
}

/** @returns the options that tell Vitest which tests to run */
function unitSelection(): string[] {
  const defaultFilters = flags.all ? [] : SYSTEM_FOLDERS
  const selection = filters.length > 0 ? [...filters] : [...defaultFilters]
  if (!flags.slow) selection.push('--tags-filter=!slow')
  if (flags.testNamePattern !== undefined) selection.push(`--testNamePattern=${flags.testNamePattern}`)
  return selection
}

async function runUnitTests(wine: Wine): Promise<PartResult> {
  const checkout = await copyCheckout(wine)
  console.log('Running the unit tests …')
  const reportName = '.cache/windows.json'
  const reporters = ['minimal', 'json', './scripts/test/progressReporter.ts'].map(name => `--reporter=${name}`)
  const vitest = ['node_modules/vitest/vitest.mjs', 'run']
  const { ok } = await wine.runNode([...vitest, ...unitSelection(), ...reporters, `--outputFile.json=${reportName}`], {
    cwd: checkout,
    timeoutMs: TIMEOUT_MS,
    env: { QUORUMBLE_TESTS: flags.slow ? 'all' : 'quick', QUORUMBLE_STAGE: 'windows', QUORUMBLE_WINE: '1' }
  })

  const reportFile = join(checkout, reportName)
  const report: unknown = existsSync(reportFile) ? JSON.parse(readFileSync(reportFile, 'utf8')) : null
  const count = countVitest(report, ok)
  if (count.passed + count.failed === 0) throw new Error('No unit test ran. Check the names, or add --slow.')

  const command = flags.slow ? `${COMMAND} --slow` : COMMAND
  const failedTests = replayCommandsFor(report, WINDOWS_CHECKOUT, command)
  const wholePart = [command, '--only unit', ...(flags.all ? ['--all'] : []), ...filters].join(' ')
  return { count, replayCommands: failedTests.length > 0 ? failedTests : [wholePart] }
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
    return { passed: 0, failed: 0 }
  }

  const results = []
  for (const runPart of parts) results.push(await runPart(prepared.wine))

  const failedParts = results.filter(({ count }) => count.failed > 0)
  const replayCommands = failedParts.flatMap(part => part.replayCommands)
  if (replayCommands.length > 0) console.log(`\n${REPLAY_HEADING}\n${replayCommands.join('\n')}`)
  console.log(`\nFinished in ${process.uptime().toFixed(0)} s.`)
  return sumCounts(results.map(({ count }) => count))
}

await printSummary(run())
