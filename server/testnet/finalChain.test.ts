import { describe, expect, it } from 'vitest'
import type { BlockEntry } from '#core/chain/blockTree'
import { FinalChain } from './finalChain.ts'

/** Returns a tree whose final chain has these hashes, from height 0. */
function treeOf(...hashes: string[]) {
  const entries = hashes.map((hash, height) => ({ hash, height, parent: hashes[height - 1] ?? '' }) as BlockEntry)
  return { final: entries.at(-1)!, get: (hash: string) => entries.find(entry => entry.hash === hash) }
}

describe('FinalChain', () => {
  it('reports each final block once, whichever node has it first', () => {
    const chain = new FinalChain()
    const observe = (node: number, ...hashes: string[]) =>
      chain.observe(node, treeOf(...hashes)).map(({ hash }) => hash)
    observe(0, 'g')
    expect([observe(1, 'g', 'a', 'b'), observe(0, 'g', 'a'), observe(0, 'g', 'a', 'b', 'c')]).toEqual([
      ['a', 'b'],
      [],
      ['c']
    ])
    expect([chain.tip.hash, chain.conflict]).toEqual(['c', null])
  })

  it.each([[['g', 'x']], [['g', 'x', 'y']]])('detects the conflicting final chain %j', hashes => {
    const chain = new FinalChain()
    chain.observe(0, treeOf('g', 'a'))
    chain.observe(1, treeOf(...hashes))
    expect(chain.conflict?.message).toBe('At height 1, node 0 finalised block a and node 1 finalised block x.')
  })
})
