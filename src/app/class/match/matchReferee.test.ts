import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { fail, ok } from '#core/result'
import { MatchReferee } from './matchReferee.svelte.ts'

const workers = vi.hoisted(() => ({ starts: 0, failures: 0, level: 0 }))
vi.mock('#app/room/match/matchRun.svelte.js', () => ({
  MatchRun: class {
    failure: string | null = null
    progress = 0
    stop = () => undefined
    async start(entrants, settings) {
      workers.level = settings.level
      this.failure = ++workers.starts <= workers.failures ? 'The worker failed.' : null
      return this.failure === null ? { settings, entrants, refused: [], seeds: [] } : null
    }
  }
}))

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Starts a referee whose host waits for a round of six entries, and loses the first deliveries. */
function referee(failures: number, lostDeliveries = 0) {
  Object.assign(workers, { starts: 0, failures })
  const field = [1, 2, 3, 4, 5, 6].map(entry => ({ entry, name: `Entry ${entry}` }))
  const programs = field.map(({ entry }) => ({ entry, program: { toml: '', script: null } }))
  const host = { draw: { firstSeed: 7, field } as object | null, deliveries: 0 }
  const line = {
    ask: async ({ kind }) => ok(kind === 'list' ? { entries: [], level: 2, draw: host.draw, rounds: 0 } : programs),
    send: async () => (++host.deliveries <= lostDeliveries ? fail('lost', '') : ok((host.draw = null)))
  }
  const started = new MatchReferee(line as never, () => ({}) as never)
  onTestFinished(() => started.stop())
  return { host, started }
}

it('delivers lost results again without playing the round again', async () => {
  const { host } = referee(0, 2)
  await vi.advanceTimersByTimeAsync(10_000)
  expect([host, workers.starts]).toEqual([{ draw: null, deliveries: 3 }, 1])
})

it('plays on the level that the host lists', async () => {
  referee(0)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(workers.level).toBe(2)
})

it('replaces failed workers twice, and then waits for the teacher', async () => {
  const { host, started } = referee(4)
  await vi.advanceTimersByTimeAsync(10_000)
  expect([started.failure, workers.starts]).toEqual(['The worker failed.', 3])
  started.retry()
  await vi.advanceTimersByTimeAsync(10_000)
  expect([started.failure, workers.starts, host.draw]).toEqual(['', 5, null])
})
