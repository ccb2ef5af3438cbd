/**
 * The verdicts of part 1's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { FERN, MOTH, OTTER } from '#app/lab/scriptedFaults'
import { checkQuestions, expectFork, inRun, inTrial } from '../testing/checkQuestions.ts'

const CLAIMS = {
  'double-spending': inRun(({ trace, at, topOf }) => {
    const { final } = trace.heights.get(1)!
    expect(final.get(FERN)).toEqual({ at, block: final.get(MOTH)!.block })
    expect(topOf(FERN)).toBe(topOf(MOTH))
  }),
  'own-block': inTrial(scene => {
    expectFork(scene)
    expect(Math.max(...scene.voteCounts)).toBeLessThan(scene.trace.room.quorum)
  }),
  validity: inRun(({ states, nodesWhere, trace, height, inFlight }) => {
    expect(states[MOTH]!.votes).toEqual([MOTH, OTTER])
    expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([FERN, OTTER])
    expect(inFlight).toEqual([])
    const { final } = trace.heights.get(height)!
    expect(final.get(MOTH)!.block).toBe(final.get(FERN)!.block)
  })
}

checkQuestions('agreement', CLAIMS)
