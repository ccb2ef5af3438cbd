/** Runs the built command. Each time includes the start of its process. */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { zipSync } from 'fflate'
import { TEST_ENVIRONMENT } from '#scripts/test/testEnvironment'
import { parseMatchFile } from '#shared/match/matchFile'
import { PROGRAM, publicFile, scriptOf, withPastClasses } from './inputs.ts'
import { listOf, timed, withFolder } from './job.ts'
import type { Job } from './job.ts'

const SEEDS = 2
const RUNS = 20

/** Rejects unless the exit code is 0. */
export function quorumble(cwd: string, ...args: string[]) {
  const env = { ...process.env, ...TEST_ENVIRONMENT }
  return timed(() => promisify(execFile)(process.execPath, [PROGRAM, ...args], { cwd, env }))
}

interface PlayedMatch {
  ms: number
  /** The text of the saved match. */
  saved: string
}

const playedMatches = new Map<number, PlayedMatch>()

/** Plays each size only once, because the page opens the same matches. */
export async function playedMatch(entries: number): Promise<PlayedMatch> {
  const played = playedMatches.get(entries) ?? (await withFolder(folder => playMatch(folder, entries)))
  playedMatches.set(entries, played)
  return played
}

async function playMatch(folder: string, entries: number): Promise<PlayedMatch> {
  await mkdir(join(folder, 'class'))
  for (let i = 0; i < entries; i++) await writeFile(join(folder, 'class', `student${i}.js`), scriptOf(i))
  const [ms] = await quorumble(folder, 'try', 'class', '--seeds', String(SEEDS), '--save', 'match.json')
  const saved = await readFile(join(folder, 'match.json'), 'utf8')
  const match = parseMatchFile(saved)
  assert(match.ok)
  assert.deepEqual(
    match.value.seeds.map(seed => seed.entries.filter(({ failedTurns }) => failedTurns === 0).length),
    listOf(SEEDS, () => entries)
  )
  return { ms, saved }
}

async function grade(folder: string, handIns: number): Promise<number> {
  const solution = publicFile('protocols/exercises/majority.solution.js')
  const files = listOf(handIns, (i): [string, Uint8Array] => [
    `Student ${i}_${i}_assignsubmission_file/protocol.js`,
    Buffer.from(solution.replace(/ROUND_MS = \d+/, `ROUND_MS = ${300 + i}`))
  ])
  await writeFile(join(folder, 'class.zip'), zipSync(Object.fromEntries(files)))
  const [ms, { stderr }] = await quorumble(folder, 'check', 'class.zip', '--exercise', 'majority', '--runs', `${RUNS}`)
  assert.match(stderr, new RegExp(`Checked ${handIns}: ${handIns} without a violation`))
  return ms
}

async function backUp(folder: string, dataDir: string) {
  const restored = join(folder, 'restored')
  const [exportMs] = await quorumble(folder, '--data', dataDir, '--export', 'backup.node', '--with-key')
  const [importMs] = await quorumble(folder, '--data', restored, '--import', 'backup.node')
  const resultsIn = (data: string) => readFile(join(data, 'results.json'), 'utf8')
  assert.equal(await resultsIn(restored), await resultsIn(dataDir))
  return { '--export --with-key': exportMs, '--import': importMs }
}

export const COMMAND_JOBS: Record<string, Job> = {
  try: {
    usual: [10, 'entries'],
    measure: async entries => ({ [`try, ${SEEDS} seeds`]: (await playedMatch(entries)).ms })
  },
  check: {
    usual: [10, 'hand-ins'],
    measure: async handIns => ({ [`check, ${RUNS} runs`]: await withFolder(folder => grade(folder, handIns)) })
  },
  backup: {
    usual: [10, 'past classes'],
    measure: classes => withPastClasses(classes, dataDir => withFolder(folder => backUp(folder, dataDir)))
  }
}
