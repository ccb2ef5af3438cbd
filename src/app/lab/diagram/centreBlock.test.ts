import { describe, expect, it } from 'vitest'
import type { HeightTimeline } from '../trace.ts'
import { centreBlockOf } from './centreBlock.ts'

/** Block 0 has the most votes, but one node finalises block 1 and another then finalises block 2. */
const timeline: HeightTimeline = {
  height: 1,
  proposedAt: 0,
  firstMessage: 0,
  blocks: [0, 1, 2],
  notarised: new Map(),
  final: new Map([
    [0, { at: 100, block: 1 }],
    [1, { at: 200, block: 2 }]
  ])
}
const centreAt = (at: number) =>
  centreBlockOf({ at, timeline, leadingBlock: 0, nodeStates: [], inFlight: [], partition: null })

describe('the centre of the ring', () => {
  it('shows the leading block until a block is final', () => {
    expect(centreAt(99)).toEqual({ block: 0, status: 'voting' })
  })

  it('shows the final block even if another has more votes', () => {
    expect(centreAt(100)).toEqual({ block: 1, status: 'final' })
  })

  it('shows no block at a fork', () => {
    expect(centreAt(200)).toBeNull()
  })
})
