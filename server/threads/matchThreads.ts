/** Opens one lane of a match for each core. */
import { on } from 'node:events'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import { MATCH_TIME_LIMIT_MS } from '#shared/match/rules'
import type { Lane } from '#shared/match/runMatch'
import { playSeed } from '#sim/match/match'
import type { MatchNote } from './matchService.ts'
import { openScripts } from './scriptThread.ts'

export interface MatchThreads extends AsyncDisposable {
  readonly lanes: readonly Lane[]
}

/** @param onTurn is called after each turn of any lane */
export function openMatchThreads(seeds: number, onTurn: () => void): MatchThreads {
  // This thread plays too, because it has already loaded the code.
  const scripts = openScripts(MATCH_TIME_LIMIT_MS)
  const workers = Array.from(
    { length: Math.min(seeds, availableParallelism()) - 1 },
    () => new Worker(new URL('./matchService.ts', import.meta.url), { execArgv: [] })
  )
  const laneOf =
    (worker: Worker): Lane =>
    async job => {
      worker.postMessage(job)
      for await (const [note] of on(worker, 'message', { close: ['exit'] }) as AsyncIterable<[MatchNote]>) {
        if (note.type === 'done') return note.result
        onTurn()
      }
      throw new Error(`The thread that played seed ${job.seed} has ended.`)
    }
  return {
    lanes: [job => playSeed(job, scripts, onTurn), ...workers.map(laneOf)],
    async [Symbol.asyncDispose]() {
      scripts.stop()
      await Promise.all(workers.map(worker => worker.terminate()))
    }
  }
}
