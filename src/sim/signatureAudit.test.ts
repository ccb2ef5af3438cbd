/** @module-tag slow */
import { expect, it, vi } from 'vitest'
import { createNodeFast, nodeFastSign } from '../platform/crypto/nodeFast'
import { systemClock } from '../platform/systemClock'
import { runScenario } from './service/labRuns'

const RUN = { family: 'midnight', seed: 6, nodes: 7, byzantine: 2, faults: true, virtualSeconds: 60, blockIntervalMs: 2000 }
const fast = createNodeFast()
const platform = { fastVerify: fast, fastSign: nodeFastSign }
const working = async checks => checks.map(check => fast.verify(check))
const JUDGES = [
  ['works', working],
  ['fails', () => Promise.reject(new Error('verifier thread unavailable'))]
]

it.each(JUDGES)('with a verifier thread that %s, a run has the same history and verifies at least as many signatures', async (_how, judge) => {
  const end = vi.fn()
  const alone = await runScenario(RUN, platform, systemClock)
  const beside = await runScenario(RUN, { ...platform, openJudge: () => ({ judge, end }) }, systemClock)
  expect(beside.value.logHash).toBe(alone.value.logHash)
  expect(beside.value.signaturesVerified).toBeGreaterThanOrEqual(alone.value.signaturesVerified)
  expect(end).toHaveBeenCalledOnce()
})

it.each(JUDGES)('with a verifier thread that %s, a run fails if its first or last signature is invalid', async (_how, judge) => {
  let made = 0
  const run = wrong => {
    made = 0
    const fastSign = secret => {
      const sign = nodeFastSign(secret)
      return message => sign(++made === wrong ? Uint8Array.of(0) : message)
    }
    const calm = { ...RUN, byzantine: 0, faults: false, virtualSeconds: 21 }
    return runScenario(calm, { ...platform, fastSign, openJudge: () => ({ judge, end: () => undefined }) }, systemClock)
  }
  expect((await run(0)).ok).toBe(true)
  for (const wrong of [made, 1]) expect(await run(wrong)).toMatchObject({ code: 'violation', message: expect.stringMatching(/ 1 of \d+ signatures/) })
})
