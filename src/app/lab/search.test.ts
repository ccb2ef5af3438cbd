/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { SimApi } from '../../bridge/api'
import type { LabScript } from '../../bridge/lab'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { LabRuns } from '../../sim/lab/labRuns'
import { MODEL_VRF } from '../../sim/modelVrf'
import { Random } from '../../sim/random'
import { Hunt } from './hunt.svelte'
import { Search } from './search'

const runs = new LabRuns(async () => ({ fastVerify: null, trustOwn: true, vrf: MODEL_VRF, cache: new VerificationCache() }))
const api = {
  openLab: async (script: LabScript) => runs.open(script),
  playLab: async (id: number, until: number) => runs.play(id, until),
  closeLab: async (id: number) => runs.close(id)
} as unknown as SimApi
const ROOM: LabScript = { family: 'midnight', mode: 'lowestHash', seed: 1, nodes: 4, acts: [] }

function search(cheats: number, seed: number): Search {
  const random = new Random(seed)
  return new Search(api, ROOM, cheats, below => random.below(below))
}

describe('fault search', () => {
  it('finds a fork when half of the nodes are Byzantine, and shrinks the set of faults', async () => {
    const found = (await search(2, 4).run(() => undefined))!
    expect(found.what).toBe('fork')
    expect(found.script.acts.length).toBeLessThanOrEqual(5)
    expect(found.script.acts.some(act => act.do === 'lie')).toBe(true)
  }, 120_000)

  it('finds no failure when fewer than a third of the nodes are Byzantine', async () => {
    for (const cheats of [0, 1]) {
      const looking = search(cheats, 5 + cheats)
      expect(await looking.run(tried => (looking.isOn = tried < 12)), `${cheats} Byzantine nodes`).toBeNull()
    }
  }, 120_000)

  it('runs in a background worker, which it closes on completion or failure', async () => {
    const random = new Random(4)
    let isOpen = false
    let die: (message: string) => void = () => undefined
    const open = () => {
      isOpen = true
      return { api, onFailure: (handler: typeof die) => (die = handler), close: () => (isOpen = false) }
    }
    const hunt = new Hunt(open, below => random.below(below))
    const begun = hunt.begin({ ...ROOM, pace: 60_000 }, 2)
    expect([hunt.isOn, isOpen]).toEqual([true, true])
    await begun
    expect([hunt.isOn, isOpen, hunt.found?.what, hunt.found?.script.pace]).toEqual([false, false, 'fork', undefined])
    const again = hunt.begin(ROOM, 0)
    die('The worker has ended.')
    await again
    expect([hunt.isOn, isOpen, hunt.found, hunt.failure]).toEqual([false, false, null, 'The worker has ended.'])
  }, 120_000)
})
