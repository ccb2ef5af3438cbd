/** Why the server does not serve a request about a room. */
import type { ApiFailure } from '#shared/apiResult'
import { NO_SUCH_ROOM } from '#shared/rooms/roomsApi'
import type { Result } from '#core/result'
import { StartError } from '../startError.ts'

export interface Refusal extends ApiFailure {
  status: number
  /** Whether another server behind the same proxy might serve the request. */
  mayBeElsewhere?: true
}

export type Outcome<T> = Result<T, Refusal>

/** Carries a refusal out of work that cannot return one. */
export class RefusalError extends StartError {
  readonly refusal: Refusal

  constructor(refused: Refusal) {
    super(refused.message)
    this.refusal = refused
  }
}

export const done = <T>(value: T): Outcome<T> => ({ ok: true, value })

export const refusal = (status: number, code: string, message: string): Refusal => ({
  ok: false,
  status,
  code,
  message
})

export const notHere = (status: number, code: string, message: string): Refusal => ({
  ...refusal(status, code, message),
  mayBeElsewhere: true
})

export const UNKNOWN_ROOM = notHere(
  404,
  NO_SUCH_ROOM,
  'There is no room at this address. It may have been deleted or have expired. Check the address, which has no capitals, or ask its owner for a new link.'
)
