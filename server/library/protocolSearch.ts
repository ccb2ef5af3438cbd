/** Runs one search within its time limit. */
import type { ProtocolFile } from '../../src/bridge/protocolFile'
import type { CheckProgress, CheckResult } from '../../src/bridge/workbench'
import type { WorkbenchClient } from '../../src/bridge/workbenchClient'
import { failedCheck } from '../../src/bridge/workbenchScenario'
import type { Search } from './protocolOptions'

/** Replays the scenario that was saved in the file first, unless the options give another. */
export async function searchProtocol(
  client: WorkbenchClient,
  { source, scenario }: ProtocolFile,
  search: Search,
  onProgress?: (progress: CheckProgress) => void
): Promise<CheckResult> {
  let latest = { phase: 'search', runs: 0 }
  const timer = setTimeout(() => client.stop(), 1000 * search.timeLimit)
  const options = scenario === null ? search.options : { replay: scenario, ...search.options }
  const result = await client.check(source, options, progress => {
    latest = progress
    onProgress?.(progress)
  })
  clearTimeout(timer)
  if (result !== null) return result
  const moment =
    latest.phase === 'shrink'
      ? 'while it was shrinking a failed run'
      : `after ${latest.runs} of ${search.options.runs} runs`
  const message = `The check reached its time limit of ${search.timeLimit} s ${moment}. Make the protocol do less work, or raise the time limit.`
  return { ...failedCheck({ code: 'timeout', message, line: null, step: null }, options), runs: latest.runs }
}
