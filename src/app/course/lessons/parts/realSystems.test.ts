/**
 * The verdicts of part 6's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { ProofChecker } from '#tab/proofChecker'
import { parseRoute } from '#app/session/navigation/routes'
import exampleProof from '../../../room/proofs/exampleProof.json?raw'
import { flipByte } from '#app/room/proofs/proofSteps'
import { FAULT_MS, FERN, MOTH, OTTER } from '#app/lab/scriptedFaults'
import { valueOf } from '../experiments.ts'
import { checkQuestions, inRun } from '../testing/checkQuestions.ts'

async function checkExampleProof(href: string, file: string) {
  expect(parseRoute(href)).toMatchObject({ screen: 'proof', subject: 'example' })
  return valueOf(await new ProofChecker(Promise.resolve(null)).check(file))
}

const CLAIMS = {
  async 'light-clients'(href) {
    expect((await checkExampleProof(href, flipByte(exampleProof, '/claim/value', 40))).ok).toBe(false)
  },
  'forced-recovery': inRun(({ trace, at, partition, topOf, final }) => {
    expect([partition, trace.broken]).toEqual([null, null])
    expect([topOf(MOTH), topOf(FERN)]).toEqual([topOf(OTTER), topOf(OTTER)])
    const missed = final.find(({ finalAt }) => finalAt > FAULT_MS)!
    expect(missed.lastFinalAt).toBe(at)
  }),
  'real-protocols': inRun(({ trace, at, final }) => {
    const tentative = trace.timelines.filter(({ proposedAt }) => proposedAt > FAULT_MS && proposedAt <= at)
    expect(tentative.length).toBeGreaterThanOrEqual(4)
    expect(final.at(-1)!.finalAt).toBeLessThan(FAULT_MS)
  })
}

checkQuestions('realSystems', CLAIMS)
