/** What became of one of a node's own transactions. The journal stores these values. */
import type { Failure } from '#core/result'

export type Reason = Pick<Failure, 'code' | 'detail'>

/** The end of a transaction's life cycle. Only a forced restart that discards its block changes it. */
export type Outcome =
  | { status: 'final'; height: number; blockHash: string; index: number }
  /** `replacedBy` is the final transaction that took its nonce, if there is one. */
  | { status: 'failed'; reason: Reason; replacedBy: string | null }
