import { expect, it, vi } from 'vitest'
import type { AgentProgram } from '#agent/config/config'
import type { SimApi } from '#shared/api'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { ContestRun } from './contestRun.svelte.ts'

const SETTINGS = { firstSeed: 1, seeds: 2, blocks: 8 }
const own = (script: string): Entrant => ({ kind: 'own', name: 'agent', program: { toml: '', script } })

/** A worker that answers a number of calls and then none. */
function worker(answers = Infinity) {
  const played: string[] = []
  const playContestRoom = ({ script }: AgentProgram, seed: number) =>
    new Promise(resolve => {
      if (played.push(`${script ?? 'idle'} ${seed}`) <= answers) resolve({ ok: true, score: { seed } })
    })
  return { played, api: { playContestRoom } as SimApi, close: vi.fn(), onFailure: vi.fn() }
}

it('keeps its results when stopped, and later plays only the rooms that are missing', async () => {
  const run = new ContestRun()
  const [first, second, third] = [worker(3), worker(), worker()]
  void run.start(first, [own('a'), IDLE_ENTRANT], SETTINGS)
  await vi.waitFor(() => expect(first.played).toHaveLength(4))
  run.stop()
  expect([run.status, first.close.mock.calls.length]).toEqual(['stopped', 1])
  await run.start(second, [own('a'), IDLE_ENTRANT], SETTINGS)
  expect([run.status, second.played]).toEqual(['done', ['idle 2']])
  await run.start(third, [own('b'), IDLE_ENTRANT], SETTINGS)
  expect(third.played).toEqual(['b 1', 'b 2'])
})

it('plays every room again if the rooms are longer', async () => {
  const run = new ContestRun()
  const longer = worker()
  await run.start(worker(), [IDLE_ENTRANT], SETTINGS)
  await run.start(longer, [IDLE_ENTRANT], { ...SETTINGS, blocks: 16 })
  expect(longer.played).toEqual(['idle 1', 'idle 2'])
})

it('stops with the reason if its worker fails', () => {
  const run = new ContestRun()
  const broken = worker(0)
  void run.start(broken, [IDLE_ENTRANT], SETTINGS)
  broken.onFailure.mock.calls[0]![0]('its code could not be loaded')
  expect([run.status, run.failure]).toEqual(['stopped', 'its code could not be loaded'])
})
