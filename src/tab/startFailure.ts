import { StoreError } from '../node/ports'
import type { Failure } from '../bridge/api'
import { messageOf } from '../bridge/failure'

/** A start that cannot go on, with cause and action. */
export class StartFailure extends Error {
  constructor(
    readonly code: string,
    message: string
  ) {
    super(message)
  }
}

/** The room has rules that this program does not know: nothing but a newer one helps. */
export const outdated = (): StartFailure =>
  new StartFailure('outdated', 'This page is older than the rules of the room. Reload it to get the newest one; your key, your chain and your drafts stay.')

/** A start that met a key under a passphrase and could not open it. */
export class LockedKey extends StartFailure {
  constructor(
    code: string,
    message: string,
    readonly agent: { publicKey: string; name: string }
  ) {
    super(code, message)
  }
}

/** What was thrown as an answer: with its code where it was expected. */
export function failureOf(error: unknown): Failure {
  const code = error instanceof StartFailure || error instanceof StoreError ? error.code : 'unexpected'
  return { ok: false, code, message: messageOf(error) }
}

/** Like `failureOf`, and assures the user that a storage failure has not cost them their agent. */
export function startFailureOf(error: unknown): Failure {
  const failure = failureOf(error)
  if (!(error instanceof StoreError) || error.code === 'damaged') return failure
  return { ...failure, message: `${failure.message} If you had an agent in this browser, it has not been changed.` }
}
