/**
 * Verifies signatures on a separate thread, which is a web worker in a tab and a worker thread on
 * the server. The thread starts on first use. A thread that fails is never used again; its pending
 * batches are rejected, and the callers verify them locally.
 */
import { packChecks, unpackVerdicts } from './checkBatch.ts'
import type { BatchVerifier } from './verifier.ts'

/**
 * The maximum number of signature batches that may wait for the thread. Each block is one batch.
 * Further batches are rejected instead of queued, and the caller verifies them on its own thread.
 */
const MAX_BATCHES = 64

/**
 * The verification thread, with the same protocol on both platforms. It receives packed checks and
 * replies in request order with one byte per verdict. Its first message is empty and signals that
 * it is ready.
 */
export interface Thread {
  post(bytes: Uint8Array<ArrayBuffer>): void
  end(): void
}

/**
 * Callbacks for the thread's output. `failed` is called if the thread ends or sends an invalid
 * reply.
 */
export interface ThreadEvents {
  answered(verdicts: Uint8Array): void
  failed(): void
}

interface PendingBatch {
  count: number
  resolve: (verdicts: boolean[]) => void
  reject: (error: Error) => void
}

export interface ComputeThread extends BatchVerifier {
  /** The number of signatures that the thread has checked since it started. */
  readonly verifiedCount: number
  end(): void
}

/**
 * @param start starts the thread
 * @param waitsForStartup whether batches wait until the thread is ready, which can take seconds on
 *   a busy machine. A light node waits, because it has only one certificate to verify. A full node
 *   must not stall, so it verifies locally until the thread is ready.
 */
export function createComputeThread(start: (events: ThreadEvents) => Thread, waitsForStartup: boolean): ComputeThread {
  let thread: Thread | null = null
  let isReady = false
  let hasFailed = false
  let pending: PendingBatch[] = []
  let verifiedCount = 0

  const fail = (): void => {
    hasFailed = true
    thread?.end()
    thread = null
    const abandoned = pending
    pending = []
    for (const { reject } of abandoned) reject(new Error('The verification thread has ended.'))
  }

  const answered = (verdicts: Uint8Array): void => {
    if (!isReady && verdicts.length === 0) {
      isReady = true
      return
    }
    const first = pending.shift()
    if (first?.count === verdicts.length) {
      verifiedCount += first.count
      return first.resolve(unpackVerdicts(verdicts))
    }
    if (first !== undefined) pending.unshift(first)
    fail()
  }

  const ensureStarted = (): Thread | null => {
    try {
      return (thread ??= start({ answered, failed: fail }))
    } catch {
      fail()
      return null
    }
  }

  return {
    get verifiedCount() {
      return verifiedCount
    },
    verifyBatch(checks) {
      const started = hasFailed ? null : ensureStarted()
      if (started === null || pending.length >= MAX_BATCHES)
        return Promise.reject(new Error('The verification thread is unavailable or busy.'))
      if (!isReady && !waitsForStartup) return Promise.reject(new Error('The verification thread is not ready yet.'))
      return new Promise((resolve, reject) => {
        pending.push({ count: checks.length, resolve, reject })
        // If posting fails, the batch must not stay pending. Replies are matched to batches by
        // order, so it would receive the next batch's verdicts.
        try {
          started.post(packChecks(checks))
        } catch {
          fail()
        }
      })
    },
    end: fail
  }
}
