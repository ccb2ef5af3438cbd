/**
 * The verdicts of part 4's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { powerShares } from '#app/lab/longestChain/chainStats'
import { FERN, MOTH, OTTER, QUARTZ, firstNodes } from '#app/lab/scriptedFaults'
import {
  checkQuestions,
  expectHalt,
  inChain,
  inRun,
  inTrial,
  type Claim,
  type Scene
} from '../testing/checkQuestions.ts'

/** Asserts that the node has just won a block, and nearly all of at least ten before it. */
function expectStreak({ final, at }: Scene, node: number): void {
  expect(final.at(-1)).toMatchObject({ proposer: node, finalAt: at })
  expect(final.filter(({ proposer }) => proposer === node).length).toBeGreaterThanOrEqual(
    Math.max(10, 0.9 * final.length)
  )
}

const halfOfTheChain: Claim = inChain(({ trace, moment }) => {
  expect(powerShares(trace!.script)[QUARTZ]).toBe(1 / 2)
  const chain = trace!.blocks.filter(({ id, height }) => height > 0 && moment!.status[id] === 'main')
  expect([chain.filter(({ miner }) => miner === QUARTZ).length, chain.length]).toEqual([10, 20])
})

const CLAIMS = {
  'same-leader': inRun(({ partition, height, proposals }) => {
    expect([partition, height]).toEqual([[MOTH, FERN], 3])
    expect(proposals.map(({ proposer }) => proposer).toSorted()).toEqual(firstNodes(5))
    expect(proposals.map(({ rank }) => rank).toSorted()).toEqual(firstNodes(5))
  }),
  grinding: inTrial(scene => expectStreak(scene, MOTH)),
  fairness: inRun(({ proposals, final, at, height, inFlight }) => {
    expect(proposals.find(({ rank }) => rank === 0)!.proposer).toBe(OTTER)
    expect(final.at(-1)).toMatchObject({ height, rank: 1, finalAt: at })
    expect(inFlight.filter(({ kind, from }) => kind === 'block' && from === OTTER)).toHaveLength(4)
  }),
  sybil: halfOfTheChain,
  'proof-of-space': inTrial(scene => {
    expectHalt(scene, scene.height + 1)
    expect([scene.trace.heights.has(scene.height + 1), scene.script.acts]).toEqual([false, []])
  })
}

checkQuestions('proposers', CLAIMS)
