import { describe, expect, it } from 'vitest'
import { decode } from '#core/encoding/codec'
import { StateHeader } from '#core/light/schema'
import { genesisTrust } from '#core/light/stateHeader'
import { createLightChain } from '#core/testing/lightChain'
import { MemoryStore } from '#platform/memoryStore'
import { EMPTY_BATCH } from '../ports.ts'
import { MAX_RETAINED_HEADERS } from './store/stateHeaders.ts'
import { loadChain } from './storedChain.ts'
import { readStoredHeaders, toStoredHeaders } from './storedHeaders.ts'
import { HeaderChain } from '../light/headerChain.ts'

const CHANGES = 10

describe('the stored header chain', () => {
  it.each([
    ['after every header', () => true],
    ['only after the first and last headers', (i: number) => i === 0 || i === CHANGES]
  ])('restores the newest header after ten validator set changes when the chain is saved %s', async (_, isWritten) => {
    const chain = createLightChain({ founders: 30, blocks: 1001, changes: CHANGES, replaced: 3 })
    const store = new MemoryStore()
    const headerChain = new HeaderChain(chain.network, genesisTrust(chain.genesis))
    for (const [i, header] of chain.headers.entries()) {
      expect(headerChain.take(header)).toEqual({ ok: true, value: true })
      if (isWritten(i)) await store.commit({ ...EMPTY_BATCH, stateHeaders: toStoredHeaders(headerChain.steps) })
    }
    const restored = new HeaderChain(chain.network, genesisTrust(chain.genesis))
    for (const bytes of await readStoredHeaders(store)) {
      const decoded = decode(StateHeader, bytes)
      if (decoded.ok) restored.take(decoded.value)
    }
    expect(restored.head.height).toBe(headerChain.head.height)
    expect((await readStoredHeaders(store)).length).toBeLessThanOrEqual(2 * chain.headers.length)
  })
})

it(
  'starts a full node with the newest headers of an old room, and a light node with all',
  { tags: 'slow' },
  async () => {
    const store = new MemoryStore()
    const stateHeaders = Array.from({ length: MAX_RETAINED_HEADERS + 2 }, (_, i) => ({
      height: i + 1,
      epoch: i + 1,
      bytes: Uint8Array.of(i >> 8, i & 0xff)
    }))
    await store.commit({ ...EMPTY_BATCH, stateHeaders })
    const all = stateHeaders.map(({ bytes }) => bytes)
    const warn = (text: string) => expect.fail(text)
    expect((await loadChain(store, warn)).stateHeaders).toEqual(all.slice(2))
    expect((await loadChain(store, warn, 'all')).stateHeaders).toEqual(all)
    expect(await readStoredHeaders(store)).toEqual(all)
  }
)
