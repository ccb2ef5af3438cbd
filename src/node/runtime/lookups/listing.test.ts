import { describe, expect, it } from 'vitest'
import { Room } from '#core/testing/room'
import { listing } from './listing.ts'

type Sources = Parameters<typeof listing>[2]

/**
 * Returns the listing's data sources for a node that has `count` peers. The peers are in shuffled
 * order.
 */
const linkedTo = (count: number): Sources => {
  const peers = Array.from({ length: count }, (_, i) => ({
    peerId: `peer${String((i * 37) % count).padStart(3, '0')}`,
    transport: 'webrtc'
  }))
  return { slices: () => ({ peers }) } as unknown as Sources
}

describe('listing', () => {
  it('returns every item exactly once across pages', async () => {
    const seen: unknown[] = []
    let [after, pages] = [null as string | null, 0]
    do {
      const page = await listing('peers', after, linkedTo(250))
      if (!page.ok) throw new Error(page.message)
      expect(page.value.total).toBe(250)
      seen.push(...page.value.items.map(item => (item as { peerId: string }).peerId))
      after = page.value.next
      pages++
    } while (after !== null)
    expect(pages).toBe(3)
    expect(seen).toEqual(Array.from({ length: 250 }, (_, i) => `peer${String(i).padStart(3, '0')}`))
  })

  it('continues after a cursor whose item has been removed', async () => {
    const page = await listing('peers', 'peer001x', linkedTo(4))
    expect(page.ok && page.value.items.map(item => (item as { peerId: string }).peerId)).toEqual(['peer002', 'peer003'])
    expect(page.ok && page.value.next).toBeNull()
  })

  it('lists every alliance offer of the state, however many are open', { tags: 'slow' }, async () => {
    const room = new Room(15)
    for (let offset = 1; offset <= 7; offset++) {
      for (let agent = 0; agent < 15; agent++) room.submit(room.alliance(agent, [agent, (agent + offset) % 15]))
      room.mine()
    }
    const core = { publicKey: room.key(0), head: () => room.tip, agent: (key: Uint8Array) => room.state.agent(key) }
    const pageAfter = async (after: string | null) => {
      const page = await listing('alliances', after, { core } as unknown as Sources)
      if (!page.ok) throw new Error(page.message)
      return page.value
    }
    const first = await pageAfter(null)
    const second = await pageAfter(first.next)
    const ids = [...first.items, ...second.items].map(item => (item as { id: string }).id)
    expect([new Set(ids).size, first.total, second.next]).toEqual([105, 105, null])
  })

  it('rejects a meme cursor that is not a number', async () => {
    expect(await listing('memes', 'newest', linkedTo(0))).toMatchObject({ ok: false, code: 'bad-place' })
  })
})
