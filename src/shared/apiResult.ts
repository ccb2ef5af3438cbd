/** The result of a call whose failure reaches a user or a program. */
import type { Result } from '#core/result'
import type { FailureCode } from './failureCodes.ts'

/** An expected failure. */
export interface ApiFailure {
  ok: false
  /** Stays the same in every release. */
  code: FailureCode
  /** Gives the user the cause and the remedy. */
  message: string
}

export type ApiResult<T> = Result<T, ApiFailure>
