/** Plays seeds of a match in a worker thread. Its `workerData` is the compiled interpreter. */
import { setImmediate } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import type { SeedJob, SeedResult } from '#shared/match/match'
import { openLocalScripts } from '#platform/sandbox/localScripts'
import type { WasmModule } from '#platform/sandbox/webAssembly'
import { playSeed } from '#sim/match/match'

export type MatchNote = { type: 'turn' } | { type: 'done'; result: SeedResult }

const scripts = openLocalScripts(setImmediate, workerData as WasmModule)
const post = (note: MatchNote): void => parentPort?.postMessage(note)

// A rejection ends the thread, and reaches its owner as an error.
parentPort?.on('message', (job: SeedJob) => {
  void playSeed(job, scripts, () => post({ type: 'turn' })).then(result => post({ type: 'done', result }))
})
