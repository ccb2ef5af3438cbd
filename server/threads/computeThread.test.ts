import { availableParallelism } from 'node:os'
import { afterEach, describe, expect, it } from 'vitest'
import { packChecks, packVerdicts, unpackChecks } from '#core/crypto/checkBatch'
import { createComputeThread } from '#core/crypto/computeThread'
import type { ComputeThread, ThreadEvents } from '#core/crypto/computeThread'
import { createSigner } from '#core/crypto/ed25519'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createOffloadingVerifier } from '#core/crypto/verifier'
import type { AsyncVerifier, BatchVerifier } from '#core/crypto/verifier'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { workerThreadStarter } from '#platform/server/workerThread'

const signers = [1, 2, 3].map(number => createSigner(new Uint8Array(32).fill(number)))

/** Creates signature checks for messages of different lengths. Every third signature is invalid. */
function checks(count: number): { checks: SignatureCheck[]; verdicts: boolean[] } {
  const cases = Array.from({ length: count }, (_, i) => {
    const { publicKey, sign } = signers[i % signers.length]!
    const message = new Uint8Array(i).fill(i)
    const forged = i % 3 === 2
    return {
      check: { publicKey, message, signature: sign(forged ? Uint8Array.of(1, ...message) : message) },
      verdict: !forged
    }
  })
  return { checks: cases.map(({ check }) => check), verdicts: cases.map(({ verdict }) => verdict) }
}

/** Creates a verifier that runs on this thread and counts the signatures that it is given. */
function countingVerifier(cache: VerificationCache): { verifier: AsyncVerifier; asked: () => number } {
  const fast = createNodeFastVerifier()
  const verifier = createAsyncVerifier({ cache, fast: { verify: async check => fast.verify(check) } })
  let asked = 0
  return {
    verifier: {
      verifyAll(list) {
        asked += list.length
        return verifier.verifyAll(list)
      }
    },
    asked: () => asked
  }
}

describe('packChecks and unpackChecks', () => {
  it('round-trip a list of signature checks', () => {
    const { checks: list } = checks(40)
    expect(unpackChecks(packChecks(list))).toEqual(list)
    expect(unpackChecks(packChecks([]))).toEqual([])
  })
})

describe('server compute thread', () => {
  let thread: ComputeThread | null = null
  afterEach(() => thread?.end())

  it(
    'reports which signatures are valid for each batch in order, and caches the results',
    { tags: 'slow' },
    async () => {
      thread =
        availableParallelism() < 2
          ? null
          : createComputeThread(workerThreadStarter(new URL('./computeService.ts', import.meta.url)), true)
      const elsewhere = thread ?? {
        verifyBatch: () => Promise.reject(new Error('no compute thread on a single-core machine'))
      }
      const cache = new VerificationCache()
      const { verifier: here, asked } = countingVerifier(cache)
      const verifier = createOffloadingVerifier({ cache, here, elsewhere })
      const first = checks(30)
      const second = { checks: [...first.checks].reverse(), verdicts: [...first.verdicts].reverse() }
      const malformed = { publicKey: new Uint8Array(3), message: new Uint8Array(0), signature: new Uint8Array(64) }
      const answers = await Promise.all([
        verifier.verifyAll([malformed, ...first.checks]),
        verifier.verifyAll(second.checks)
      ])
      expect(answers).toEqual([[false, ...first.verdicts], second.verdicts])
      if (thread !== null) expect(asked()).toBe(0)
      expect(await verifier.verifyAll(first.checks)).toEqual(first.verdicts)
      expect(cache.stats().entries).toBe(30)
    }
  )
})

describe('the signature verifier that offloads to a worker thread', () => {
  const idleThread = { post: () => undefined, end: () => undefined }

  it('verifies a small batch on the calling thread', async () => {
    const cache = new VerificationCache()
    const elsewhere: BatchVerifier = {
      verifyBatch: () => Promise.reject(new Error('a small batch must not be offloaded'))
    }
    const { verifier: here, asked } = countingVerifier(cache)
    const few = checks(5)
    expect(await createOffloadingVerifier({ cache, here, elsewhere }).verifyAll(few.checks)).toEqual(few.verdicts)
    expect(asked()).toBe(5)
  })

  it('verifies on the calling thread while the worker thread starts, and on the worker once it is ready', async () => {
    let signalReady = (): void => undefined
    const elsewhere = createComputeThread(events => {
      signalReady = () => events.answered(new Uint8Array())
      return { ...idleThread, post: bytes => events.answered(packVerdicts(unpackChecks(bytes).map(() => true))) }
    }, false)
    const cache = new VerificationCache()
    const { verifier: here, asked } = countingVerifier(cache)
    const verifier = createOffloadingVerifier({ cache, here, elsewhere })
    const before = checks(20)
    expect(await verifier.verifyAll(before.checks)).toEqual(before.verdicts)
    expect([asked(), elsewhere.verifiedCount]).toEqual([20, 0])
    signalReady()
    await verifier.verifyAll(checks(40).checks)
    expect([asked(), elsewhere.verifiedCount]).toEqual([20, 20])
  })

  it.each([
    ['exits before it replies', (events: ThreadEvents) => ({ ...idleThread, post: () => events.failed() })],
    [
      'sends an unexpected reply',
      (events: ThreadEvents) => ({ ...idleThread, post: () => events.answered(new Uint8Array(1)) })
    ],
    [
      'fails to start',
      () => {
        throw new Error('nested workers are not supported')
      }
    ]
  ])('switches to the calling thread permanently when the worker thread %s', async (_, start) => {
    let starts = 0
    const elsewhere = createComputeThread(events => {
      starts++
      return start(events)
    }, true)
    for (const count of [20, 25]) {
      const cache = new VerificationCache()
      const { verifier: here, asked } = countingVerifier(cache)
      const many = checks(count)
      expect(await createOffloadingVerifier({ cache, here, elsewhere }).verifyAll(many.checks)).toEqual(many.verdicts)
      expect(asked()).toBe(count)
    }
    expect(starts).toBe(1)
  })
})
