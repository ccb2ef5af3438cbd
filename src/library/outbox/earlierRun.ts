/**
 * Guards a node that was given a key but has no record of what that key has signed. A transaction of an
 * earlier run may still be pending. A new one would get the same nonce, so one of the two would be dropped.
 */
import type { ApiFailure } from '#shared/apiResult'
import type { Status } from '#shared/views/status'
import type { SendingNode } from '../nodeSource.ts'

/** The final blocks within which a pending transaction gets into the chain, including those already proposed. */
const SETTLING_BLOCKS = 3
/** The block intervals without a final block after which the node asks its servers instead of waiting on. */
const PAUSED_INTERVALS = 3
/** How long a submission waits, in block intervals and in addition to the time to connect. */
const MAX_INTERVALS = 10
/** The time allowed for connecting. */
const CONNECT_MS = 15_000
/** The most pending transactions that a server's mempool holds for one sender. A larger claim is false. */
const MAX_CLAIMED_PENDING = 64

export const NONCE_UNKNOWN: ApiFailure = {
  ok: false,
  code: 'nonce-unknown',
  message:
    'Nothing was sent, because no server has said whether an earlier run with this key has a transaction pending. Try again, or give the node a data folder.'
}

/** Resolves to the nonce after the key's transactions in the servers' mempools, or to null if none answers. */
export type AskNextNonce = (publicKey: string) => Promise<number | null>

export class EarlierRun {
  private readonly askNextNonce: AskNextNonce
  #startHeight: number | null = null
  #lastBlock = { height: -1, seenAt: 0 }
  #lowestNonce: number | null = null
  #isChecking = false

  constructor(askNextNonce: AskNextNonce) {
    this.askNextNonce = askNextNonce
  }

  /** No transaction of an earlier run has this nonce or a higher one. It is null until the node knows one. */
  get lowestNonce(): number | null {
    return this.#lowestNonce
  }

  static timeoutMs({ room }: Status): number {
    return CONNECT_MS + MAX_INTERVALS * room.blockIntervalMs
  }

  /** Call this after each update of the node, until `lowestNonce` is known. */
  async check(run: SendingNode, onKnown: () => void): Promise<void> {
    if (this.#isChecking || this.#lowestNonce !== null) return
    this.#isChecking = true
    try {
      this.#lowestNonce = await this.#findLowestNonce(run)
    } finally {
      this.#isChecking = false
    }
    if (this.#lowestNonce !== null) onKnown()
  }

  async #findLowestNonce(run: SendingNode): Promise<number | null> {
    const { finalHeight, isCurrent, publicKey, registration, room } = run.status()
    if (isCurrent) this.#startHeight ??= finalHeight
    if (this.#startHeight === null) return null
    // A key that was not registered at the start cannot have sent anything.
    if ((registration.registeredAt ?? 0) > this.#startHeight) return 0

    if (finalHeight > this.#lastBlock.height) this.#lastBlock = { height: finalHeight, seenAt: Date.now() }
    const isPaused = Date.now() - this.#lastBlock.seenAt >= PAUSED_INTERVALS * room.blockIntervalMs
    const settledHeight = this.#startHeight + SETTLING_BLOCKS
    if (finalHeight < settledHeight && !isPaused) return null

    const own = await run.account(publicKey)
    if (!own.ok) return own.code === 'unknown-agent' ? 0 : null
    const { height, nonce } = own.value
    if (height >= settledHeight) return nonce
    // The answer has no proof. One that is too high only delays this node, which then fills the gap.
    const claimed = isPaused ? await this.askNextNonce(publicKey) : null
    return claimed === null ? null : Math.min(claimed, nonce + MAX_CLAIMED_PENDING)
  }
}
