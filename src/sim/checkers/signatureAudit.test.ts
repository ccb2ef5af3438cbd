/** @module-tag slow */
import { expect, it, vi } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { systemClock } from '#platform/systemClock'
import { runScenario } from '../service/batchRuns.ts'

const RUN = {
  family: 'midnight',
  seed: 6,
  nodes: 7,
  byzantine: 2,
  faults: true,
  virtualSeconds: 60,
  blockIntervalMs: 2000
}
const fast = createNodeFastVerifier()
const platform = { fastVerify: fast, fastSign: nodeFastSign }
const working = async checks => checks.map(check => fast.verify(check))
const VERIFIER_THREADS = [
  ['works', working],
  ['fails', () => Promise.reject(new Error('verifier thread unavailable'))]
]

let inlineRun

it.each(VERIFIER_THREADS)(
  'a run has the same history and skips no signature check when it uses a separate verifier thread that %s',
  async (_how, verifyBatch) => {
    const end = vi.fn()
    const inline = await (inlineRun ??= runScenario(RUN, platform, systemClock))
    const audited = await runScenario(
      RUN,
      { ...platform, openVerifierThread: () => ({ verifyBatch, end }) },
      systemClock
    )
    expect(audited.value.logHash).toBe(inline.value.logHash)
    expect(audited.value.signaturesVerified).toBeGreaterThanOrEqual(inline.value.signaturesVerified)
    expect(end).toHaveBeenCalledOnce()
  }
)

it.each(VERIFIER_THREADS)(
  'a run reports an invalid first or last signature when it uses a separate verifier thread that %s',
  async (_how, verifyBatch) => {
    let signatureCount = 0
    const run = wrong => {
      signatureCount = 0
      const fastSign = secret => {
        const sign = nodeFastSign(secret)
        return message => sign(++signatureCount === wrong ? Uint8Array.of(0) : message)
      }
      const faultFree = { ...RUN, byzantine: 0, faults: false, virtualSeconds: 21 }
      return runScenario(
        faultFree,
        { ...platform, fastSign, openVerifierThread: () => ({ verifyBatch, end: () => undefined }) },
        systemClock
      )
    }
    expect((await run(0)).ok).toBe(true)
    for (const wrong of [signatureCount, 1])
      expect(await run(wrong)).toMatchObject({
        code: 'violation',
        message: expect.stringMatching(/ 1 of \d+ signatures/)
      })
  }
)
