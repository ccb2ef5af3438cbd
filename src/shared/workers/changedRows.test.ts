import { describe, expect, it } from 'vitest'
import { decodeRowDeltas, encodeRowDeltas } from './changedRows.ts'
import type { AgentView } from '../views/agents.ts'
import type { BlockView } from '../views/chain.ts'
import type { Update } from '../views/update.ts'

const block = (hash: string, more: Partial<BlockView> = {}) =>
  ({ hash, status: 'tentative', notarisedWeight: 0, ...more }) as BlockView

describe('sending only the changed rows from a worker to the page', () => {
  const transferred: Update[] = []
  const received: Update[] = []
  const receive = decodeRowDeltas((update: Update) => void received.push(update))
  // Messages are cloned when they cross a worker boundary.
  const send = encodeRowDeltas(update => {
    transferred.push(update)
    return receive(structuredClone(update))
  })
  const publish = (blocks: BlockView[] | null) => {
    const slices = blocks === null ? {} : { chain: { headHash: 'x', blocks } as Update['slices']['chain'] & {} }
    void send({ version: 1, slices: structuredClone(slices), events: [], pulses: [], droppedPulses: 0 })
    expect(received.at(-1)).toEqual({ version: 1, slices, events: [], pulses: [], droppedPulses: 0 })
  }

  it('sends only the changed blocks and rebuilds the full chain', () => {
    const sent = () => transferred.at(-1)!.slices.chain!.blocks.map(({ hash }) => hash)
    publish([block('a'), block('b')])
    expect(sent()).toEqual(['a', 'b'])
    publish([block('a'), block('c'), block('b', { notarisedWeight: 1 })])
    expect(sent()).toEqual(['c', 'b'])
    publish(null)
    publish([block('c', { voted: true }), block('b', { notarisedWeight: 1 }), block('d')])
    expect(sent()).toEqual(['c', 'd'])
    publish([block('d'), block('c'), block('b', { notarisedWeight: 1 })])
    expect(sent()).toEqual(['c'])
    publish([])
    publish([block('b')])
    expect(sent()).toEqual(['b'])
  })

  it('sends only the changed agents of a hall, and rebuilds their list', () => {
    const hall = Array.from({ length: 1300 }, (_, i) => ({ publicKey: `${i}`, lightNodeSeenAt: 3 }) as AgentView)
    const changed = [{ publicKey: '7' }, { publicKey: 'new' }] as AgentView[]
    for (const agents of [hall, [...hall.with(7, changed[0]!), changed[1]!]]) {
      void send({ version: 1, slices: { agents }, events: [], pulses: [], droppedPulses: 0 })
      expect(received.at(-1)).toEqual({ version: 1, slices: { agents }, events: [], pulses: [], droppedPulses: 0 })
    }
    expect(transferred.at(-1)!.slices.agents).toEqual(changed)
  })

  it('gives the page the same object again for a block that has not changed', () => {
    publish([block('a'), block('b')])
    const [a, b] = received.at(-1)!.slices.chain!.blocks
    publish([block('b'), block('a', { status: 'final' })])
    expect(received.at(-1)!.slices.chain!.blocks[0]).toBe(b)
    expect(received.at(-1)!.slices.chain!.blocks[1]).not.toBe(a)
  })
})
