import { describe, expect, it } from 'vitest'
import { decode } from '../../core/codec'
import { StateHeader } from '../../core/light/schema'
import { genesisTrust } from '../../core/light/stateHeader'
import { createLightChain } from '../../core/testing/lightChain'
import { MemoryStore } from '../../platform/memoryStore'
import { EMPTY_BATCH } from '../ports'
import { keptHeaders, storedSteps } from './keptHeaders'
import { Trail } from './trail'

const CHANGES = 10

describe('the stored header chain', () => {
  it.each([
    ['after every header', () => true],
    ['only after the first and last headers', (i: number) => i === 0 || i === CHANGES]
  ])('restores the newest head across ten validator set changes when written %s', async (_, isWritten) => {
    const chain = createLightChain({ founders: 30, blocks: 1001, changes: CHANGES, replaced: 3 })
    const store = new MemoryStore()
    const trail = new Trail(chain.network, genesisTrust(chain.genesis))
    for (const [i, header] of chain.headers.entries()) {
      expect(trail.take(header)).toEqual({ ok: true, value: true })
      if (isWritten(i)) await store.commit({ ...EMPTY_BATCH, stateHeaders: storedSteps(trail.steps) })
    }
    const again = new Trail(chain.network, genesisTrust(chain.genesis))
    for (const bytes of await keptHeaders(store)) {
      const kept = decode(StateHeader, bytes)
      if (kept.ok) again.take(kept.value)
    }
    expect(again.head.height).toBe(trail.head.height)
    expect((await keptHeaders(store)).length).toBeLessThanOrEqual(2 * chain.headers.length)
  })
})
