/** `quorumble try --family chaos`, in which each agent plays the same chaos rooms against the bots. */
import { setImmediate } from 'node:timers/promises'
import { contestProgress, DEFAULT_CONTEST, IDLE_ENTRANT, runContest } from '#shared/contest/contest'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { playContestRoom } from '#sim/workloads/contestRoom'
import { openScripts } from '../../threads/scriptThread.ts'
import { showStatus } from '../terminal/statusLine.ts'
import { printContest } from './chaosOutput.ts'
import { readHandIns } from './handIns.ts'
import { presetField } from './shippedAgents.ts'
import type { TryOptions } from './tryOptions.ts'
import { showProgress } from './tryOutput.ts'

export async function tryChaos(options: TryOptions): Promise<boolean> {
  const { entrants, passedOver } = await readHandIns(options.paths, options.layout)
  const settings = { ...DEFAULT_CONTEST, ...options.settings }
  const scripts = openScripts()
  const platform = { fastVerify: createNodeFastVerifier(), scripts, nextTask: () => setImmediate() }
  try {
    const results = await runContest(
      [...entrants, ...presetField(), IDLE_ENTRANT],
      settings,
      (...room) => playContestRoom(...room, platform),
      soFar => showProgress(contestProgress(soFar, settings.seeds))
    )
    showStatus('')
    printContest(results, settings, passedOver, options)
    return results.every(({ problem }) => problem === null)
  } finally {
    scripts.stop()
  }
}
