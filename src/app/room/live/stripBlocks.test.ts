import { expect, it } from 'vitest'
import { newestBlocks } from './stripBlocks.ts'

/**
 * In `blocks`, `2b<1a` is the second-ranked block at height 2, whose parent is the first-ranked
 * block at height 1.
 */
const shown = (blocks, headHash, below = Infinity, count = 8) => {
  const views = blocks.split(' ').map(text => {
    const [hash, parent, status = 'final'] = text.split(/[<:]/)
    return { hash, parent, status, height: Number(hash[0]), rank: 'abc'.indexOf(hash[1]) }
  })
  return newestBlocks({ blocks: views, headHash }, below, count).map(({ hash }) => hash)
}

it('shows the head block and its ancestors regardless of proposer rank, but omits the genesis and the undecided height', () => {
  const blocks = '0a< 1a<0a 1b<0a 2a<1a 2c<1b 3a<2c'
  expect(shown(blocks, '2c', 3)).toEqual(['2c', '1b'])
  expect(shown(blocks, '3a', 3, 1)).toEqual(['2c'])
})

it('fills the lower heights with blocks that are not stale when an ancestor of the head block is unknown', () => {
  expect(shown('2a<1a:stale 2b<1a 7a<6a', '7a')).toEqual(['7a', '2b'])
})
