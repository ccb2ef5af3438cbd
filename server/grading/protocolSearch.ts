/** Runs one search within its limits. Only a time limit that the user gave depends on the wall clock. */
import type { ProtocolFile } from '#shared/workbench/protocolFile'
import type { CheckProgress, CheckResult } from '#shared/workbench/workbench'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import { failedCheck } from '#shared/workbench/workbenchScenario'
import { StartError } from '../startError.ts'
import { MIN_STEP_LIMIT } from './protocolOptions.ts'
import type { Search } from './protocolOptions.ts'

/** The processor time that `quorumble check` allows one run. It stops many calls of slow built-ins, which each fit their fuel. */
const RUN_CPU_SECONDS = 120
/** A search may take a second of processor time for this many steps of its limit, four times the usual. */
const STEPS_PER_CPU_SECOND = 5000

/** The searches in progress. Node measures processor time only for the whole process, so they share it. */
let searches = 0

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/** Replays the scenario that was saved in the file first, unless the options give another. */
export async function searchProtocol(
  client: WorkbenchClient,
  { source, scenario }: Pick<ProtocolFile, 'source' | 'scenario'>,
  { options: given, timeLimit }: Pick<Search, 'options' | 'timeLimit'>,
  onProgress?: (progress: CheckProgress) => void
): Promise<CheckResult> {
  const options = scenario === null ? given : { replay: scenario, ...given }
  const cpuLimit = Math.max(given.stepLimit ?? Infinity, MIN_STEP_LIMIT) / STEPS_PER_CPU_SECOND
  const cpu = { measured: cpuSeconds(), spent: 0, atProgress: 0, isExhausted: false }
  let latest = { phase: 'search', runs: 0 }
  const timer = timeLimit === undefined ? undefined : setTimeout(() => client.stop(), 1000 * timeLimit)
  const backstop = setInterval(() => {
    const now = cpuSeconds()
    cpu.spent += (now - cpu.measured) / searches
    cpu.measured = now
    cpu.isExhausted = cpu.spent > Math.min(cpuLimit, cpu.atProgress + RUN_CPU_SECONDS)
    if (cpu.isExhausted) client.stop()
  }, 1000)
  searches++
  const result = await client.check(source, options, progress => {
    latest = progress
    cpu.atProgress = cpu.spent
    onProgress?.(progress)
  })
  searches--
  clearTimeout(timer)
  clearInterval(backstop)
  if (result !== null) return result
  const stopped = (message: string) => failedCheck({ code: 'timeout', message, line: null, step: null }, options)
  if (cpu.isExhausted)
    return stopped(
      'The protocol was not graded, because it took far more processor time than its steps explain. Look for a slow regular expression, or huge strings or numbers.'
    )
  const moment =
    latest.phase === 'shrink' ? 'while it was shrinking a failed run' : `after ${latest.runs} of ${given.runs} runs`
  const message = `The check reached its time limit of ${timeLimit} s ${moment}. Make the protocol do less work, or raise the time limit.`
  return { ...stopped(message), runs: latest.runs }
}

/** Makes the same search for every submission. A scenario in the file can only turn a pass into a failure. */
export async function searchSubmission(...[client, file, search, onProgress]: Parameters<typeof searchProtocol>) {
  const result = await searchProtocol(client, { ...file, scenario: null }, search, onProgress)
  if (file.scenario === null || result.violation !== null || result.error !== null) return result
  const replay = await searchProtocol(client, file, { ...search, options: { ...search.options, runs: 1 } })
  return replay.replayed === 'failed' ? replay : { ...result, replayed: replay.replayed }
}

/** @throws StartError if an assignment's checks cannot be loaded, which would fail every submission */
export async function verifyChecks(client: WorkbenchClient, search: Search): Promise<void> {
  if (search.options.checks === undefined) return
  // Throwing at once keeps the checks from reading a state that only a real protocol has.
  const source = `export const model = 'crash', nodes = ${search.options.require?.nodes}, goal = 'value'
    export function start() { throw new Error() }
    export function receive() {}`
  const options = { runs: 1, seed: 1, checks: search.options.checks }
  const { error } = await searchProtocol(client, { source, scenario: null }, { options })
  if (error !== null && (error.code !== 'exception' || error.step === null)) throw new StartError(error.message)
}
