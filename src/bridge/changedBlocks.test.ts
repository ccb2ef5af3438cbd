import { describe, expect, it } from 'vitest'
import { hearingAll, sendingChanged } from './changedBlocks'
import type { BlockView, Update } from './views'

const block = (hash: string, more: Partial<BlockView> = {}) => ({ hash, status: 'tentative', notarisedWeight: 0, ...more }) as BlockView

describe('chain delta encoding', () => {
  const crossed: Update[] = []
  const heard: Update[] = []
  const hear = hearingAll((update: Update) => void heard.push(update))
  // Messages are cloned when they cross a worker boundary.
  const send = sendingChanged(update => {
    crossed.push(update)
    return hear(structuredClone(update))
  })
  const tell = (blocks: BlockView[] | null) => {
    const slices = blocks === null ? {} : { chain: { headHash: 'x', blocks } as Update['slices']['chain'] & {} }
    void send({ version: 1, slices: structuredClone(slices), events: [], pulses: [], droppedPulses: 0 })
    expect(heard.at(-1)).toEqual({ version: 1, slices, events: [], pulses: [], droppedPulses: 0 })
  }

  it('sends only the changed blocks and rebuilds the full chain', () => {
    const sent = () => crossed.at(-1)!.slices.chain!.blocks.map(({ hash }) => hash)
    tell([block('a'), block('b')])
    expect(sent()).toEqual(['a', 'b'])
    tell([block('a'), block('c'), block('b', { notarisedWeight: 1 })])
    expect(sent()).toEqual(['c', 'b'])
    tell(null)
    tell([block('c', { voted: true }), block('b', { notarisedWeight: 1 }), block('d')])
    expect(sent()).toEqual(['c', 'd'])
    tell([block('d'), block('c'), block('b', { notarisedWeight: 1 })])
    expect(sent()).toEqual(['c'])
    tell([])
    tell([block('b')])
    expect(sent()).toEqual(['b'])
  })

  it('preserves the object identity of unchanged blocks in the page', () => {
    tell([block('a'), block('b')])
    const [a, b] = heard.at(-1)!.slices.chain!.blocks
    tell([block('b'), block('a', { status: 'final' })])
    expect(heard.at(-1)!.slices.chain!.blocks[0]).toBe(b)
    expect(heard.at(-1)!.slices.chain!.blocks[1]).not.toBe(a)
  })
})
