/**
 * Opens one lane of a match for each core. This thread plays too, because it has already loaded the code, and it plays a
 * short match alone. A seed has the same result on any thread, so one whose thread fails is played again on another.
 */
import { on } from 'node:events'
import { availableParallelism } from 'node:os'
import { setImmediate } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import type { SeedJob, SeedResult } from '#shared/match/match'
import { turnsIn } from '#shared/match/rules'
import type { Lane } from '#shared/match/runMatch'
import { compileInterpreter } from '#platform/sandbox/interpreter'
import { openLocalScripts } from '#platform/sandbox/localScripts'
import { playSeed } from '#sim/match/match'
import { StartError } from '../startError.ts'
import type { MatchNote } from './matchService.ts'

/** The most that starting a thread is taken to cost. This one may also have read a large archive before the match. */
const MAX_START_MS = 1000
/** After the time of this many starts, the turns so far show the match's pace, and no longer the warming up of the code. */
const STARTS_TO_WARM_UP = 3
/** Further threads start only if the work that is left takes as long as this many starts. */
const STARTS_WORTH_THREADS = 15

export interface MatchThreads extends AsyncDisposable {
  readonly lanes: readonly Lane[]
}

interface WaitingSeed extends PromiseWithResolvers<SeedResult> {
  readonly job: SeedJob
}

/** @param onTurn is called after each turn of any lane */
export function openMatchThreads(seeds: number, onTurn: () => void): MatchThreads {
  const laneCount = Math.min(seeds, availableParallelism())
  const startMs = Math.min(processorMs(), MAX_START_MS)
  const scripts = openLocalScripts(setImmediate)
  const waiting: WaitingSeed[] = []
  const workers: Worker[] = []
  let pace = { turns: 0, startedAt: 0 }
  let hasAskedForWorkers = false
  let isClosed = false

  const playHere: Lane = job =>
    playSeed(job, scripts, () => {
      onTurn()
      const spentMs = processorMs() - pace.startedAt
      const turnsLeft = seeds * turnsIn(job.blocks) - ++pace.turns
      const leftMs = (spentMs / pace.turns) * turnsLeft
      const isLong = spentMs > STARTS_TO_WARM_UP * startMs && leftMs > STARTS_WORTH_THREADS * startMs
      if (isLong) addWorkers()
    })
  const idle = [playHere]

  function addWorkers(): void {
    // If the system refuses a thread, the others play on.
    if (!hasAskedForWorkers) startWorkers().catch(assign)
    hasAskedForWorkers = true
  }

  async function startWorkers(): Promise<void> {
    const workerData = await compileInterpreter()
    while (!isClosed && workers.length < laneCount - 1) {
      const worker = new Worker(new URL('./matchService.ts', import.meta.url), { execArgv: [], workerData })
      const lane = laneOf(worker, onTurn)
      // A thread that ends is left out. Its lane rejects if it had a seed.
      worker.on('error', () => undefined).on('exit', () => idle.includes(lane) && idle.splice(idle.indexOf(lane), 1))
      workers.push(worker)
      idle.push(lane)
    }
    assign()
  }

  function assign(): void {
    while (!isClosed && idle.length > 0 && waiting.length > 0) void play(idle.shift()!, waiting.shift()!)
  }

  async function play(lane: Lane, seed: WaitingSeed): Promise<void> {
    try {
      seed.resolve(await lane(seed.job))
    } catch (error) {
      if (lane !== playHere) {
        waiting.unshift(seed)
        return assign()
      }
      const reason = error instanceof Error ? error.message : String(error)
      seed.reject(new StartError(`Seed ${seed.job.seed} could not be played, so there is no ranking. ${reason}`))
    }
    idle.push(lane)
    assign()
  }

  const enqueue: Lane = job => {
    // A match starts with its first seed, the only one that is recorded.
    if (job.records) {
      // An author who plays a second match will play more.
      if (pace.turns > 0) addWorkers()
      pace = { turns: 0, startedAt: processorMs() }
    }
    const seed = { job, ...Promise.withResolvers<SeedResult>() }
    waiting.push(seed)
    assign()
    return seed.promise
  }

  return {
    lanes: Array.from({ length: laneCount }, () => enqueue),
    async [Symbol.asyncDispose]() {
      isClosed = true
      await Promise.all(workers.map(worker => worker.terminate()))
    }
  }
}

// oxlint-disable-next-line no-restricted-globals -- A match is played by a command, and never by a room.
const processorMs = (): number => process.threadCpuUsage().user / 1000

const laneOf =
  (worker: Worker, onTurn: () => void): Lane =>
  async job => {
    worker.postMessage(job)
    for await (const [note] of on(worker, 'message', { close: ['exit'] }) as AsyncIterable<[MatchNote]>) {
      if (note.type === 'done') return note.result
      onTurn()
    }
    throw new Error('Its thread has ended.')
  }
