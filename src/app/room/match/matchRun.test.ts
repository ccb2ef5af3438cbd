import { afterEach, expect, it, vi } from 'vitest'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import type { SeedJob, SeedResult } from '#shared/match/match'
import type { MatchApi } from '#shared/match/matchApi'
import { MatchRun } from './matchRun.svelte.ts'

const SETTINGS = { firstSeed: 1, seeds: 3, blocks: 8 }

/** Workers that play the seeds up to `lastSeed`, and never answer for a later one. */
function runWith(lastSeed: number) {
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 })
  const workers: { close: () => void; fail: (message: string) => void }[] = []
  const playSeed = ({ seed }: SeedJob, onTurn: () => void) =>
    new Promise<SeedResult>(resolve => {
      if (seed > lastSeed) return
      onTurn()
      resolve({ seed, fingerprint: '', entries: [] })
    })
  const run = new MatchRun(() => {
    const close = vi.fn<() => void>()
    return { api: { playSeed } as MatchApi, close, onFailure: fail => void workers.push({ close, fail }) }
  })
  return { run, workers }
}

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('plays on one worker for each core, keeps them for the next run, and ends them when they are idle', async () => {
  vi.useFakeTimers()
  const { run, workers } = runWith(Infinity)
  await run.start([IDLE_ENTRANT], SETTINGS)
  const results = await run.start([IDLE_ENTRANT], SETTINGS)
  expect([run.status, run.progress, results?.seeds.length, workers.length]).toEqual(['done', 1, 3, 2])
  vi.runAllTimers()
  for (const { close } of workers) expect(close).toHaveBeenCalledOnce()
})

it('keeps the seeds that have ended when it is stopped', async () => {
  const { run } = runWith(1)
  const ended = run.start([IDLE_ENTRANT], SETTINGS)
  await vi.waitFor(() => expect(run.results?.seeds).toHaveLength(1))
  run.stop()
  expect([await ended, run.status, run.progress, run.failure]).toEqual([null, 'stopped', 1 / 3, null])
  expect(run.results?.seeds).toHaveLength(1)
})

it('ends every worker and gives the cause if one fails', async () => {
  const { run, workers } = runWith(0)
  const ended = run.start([IDLE_ENTRANT], SETTINGS)
  workers[0]!.fail('its code could not be loaded')
  expect([await ended, run.status]).toEqual([null, 'failed'])
  expect(run.failure).toContain('its code could not be loaded')
  expect(workers[1]!.close).toHaveBeenCalled()
})

it('warms up its prepared worker once, and starts a run only when that has ended', async () => {
  const calls: { seed: number; end: () => void }[] = []
  const playSeed = ({ seed }: SeedJob) =>
    new Promise<SeedResult>(resolve => {
      calls.push({ seed, end: () => resolve({ seed, fingerprint: '', entries: [] }) })
    })
  const run = new MatchRun(() => ({ api: { playSeed } as unknown as MatchApi, close() {}, onFailure() {} }))
  run.prepare()
  run.warmUp([IDLE_ENTRANT], 1)
  run.warmUp([IDLE_ENTRANT], 1)
  const ended = run.start([IDLE_ENTRANT], { ...SETTINGS, seeds: 1 })
  await new Promise(resolve => setTimeout(resolve))
  expect(calls).toHaveLength(1)
  calls[0]!.end()
  await vi.waitFor(() => expect(calls).toHaveLength(2))
  calls[1]!.end()
  expect((await ended)?.seeds.map(({ seed }) => seed)).toEqual([1])
  run.stop()
})
