/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { SimApi } from '#shared/api'
import type { LabScript } from '#shared/lab/lab'
import { VerificationCache } from '#core/crypto/verificationCache'
import { LabRunManager } from '#sim/lab/labRunManager'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { Random } from '#sim/engine/random'
import { BackgroundSearch } from './backgroundSearch.svelte.ts'
import { FaultSearch } from './faultSearch.ts'

const runs = new LabRunManager(async () => ({
  fastVerify: null,
  trustOwn: true,
  vrf: MODEL_VRF,
  cache: new VerificationCache()
}))
const api = {
  openLab: async (script: LabScript) => runs.open(script),
  playLab: async (id: number, until: number) => runs.play(id, until),
  closeLab: async (id: number) => runs.close(id)
} as unknown as SimApi
const ROOM: LabScript = { family: 'midnight', mode: 'lowestHash', seed: 1, nodes: 4, acts: [] }

function search(byzantineCount: number, seed: number): FaultSearch {
  const random = new Random(seed)
  return new FaultSearch(api, ROOM, byzantineCount, below => random.below(below))
}

describe('fault search', () => {
  it('finds a fork when half of the nodes are Byzantine, and keeps only the faults needed to reproduce the fork', async () => {
    const found = (await search(2, 4).run(() => undefined))!
    expect(found.what).toBe('fork')
    expect(found.script.acts.length).toBeLessThanOrEqual(5)
    expect(found.script.acts.some(act => act.do === 'lie')).toBe(true)
  })

  it('finds no failure when fewer than a third of the nodes are Byzantine', async () => {
    for (const byzantineCount of [0, 1]) {
      const faultSearch = search(byzantineCount, 5 + byzantineCount)
      expect(
        await faultSearch.run(tried => (faultSearch.isRunning = tried < 12)),
        `${byzantineCount} Byzantine nodes`
      ).toBeNull()
    }
  })

  it('runs the search in a background worker and closes the worker on completion or failure', async () => {
    const random = new Random(4)
    let isOpen = false
    let crashWorker: (message: string) => void = () => undefined
    const open = () => {
      isOpen = true
      return { api, onFailure: (handler: typeof crashWorker) => (crashWorker = handler), close: () => (isOpen = false) }
    }
    const background = new BackgroundSearch(open, below => random.below(below))
    const firstSearch = background.start({ ...ROOM, pace: 60_000 }, 2)
    expect([background.isRunning, isOpen]).toEqual([true, true])
    await firstSearch
    expect([background.isRunning, isOpen, background.found?.what, background.found?.script.pace]).toEqual([
      false,
      false,
      'fork',
      undefined
    ])
    const secondSearch = background.start(ROOM, 0)
    crashWorker('The worker has ended.')
    await secondSearch
    expect([background.isRunning, isOpen, background.found, background.failure]).toEqual([
      false,
      false,
      null,
      'The worker has ended.'
    ])
  })
})
