/** Plays seeds of a match in a worker thread. The scripts run on a further thread, which can be ended. */
import { parentPort } from 'node:worker_threads'
import type { SeedJob, SeedResult } from '#shared/match/match'
import { MATCH_TIME_LIMIT_MS } from '#shared/match/rules'
import { playSeed } from '#sim/match/match'
import { openScripts } from './scriptThread.ts'

export type MatchNote = { type: 'turn' } | { type: 'done'; result: SeedResult }

const scripts = openScripts(MATCH_TIME_LIMIT_MS)
const post = (note: MatchNote): void => parentPort?.postMessage(note)

// A rejection ends the thread, and reaches its owner as an error.
parentPort?.on('message', (job: SeedJob) => {
  void playSeed(job, scripts, () => post({ type: 'turn' })).then(result => post({ type: 'done', result }))
})
