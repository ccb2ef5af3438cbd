import { StoreError } from '#node/ports'
import { AGENT_IN_USE } from '#shared/api'
import type { ApiFailure } from '#shared/apiResult'
import { messageOf } from '#shared/text/errorMessage'

/** An error that aborts the node's start. The message gives the cause and what the user can do. */
export class StartFailure extends Error {
  readonly code: string

  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

/**
 * The start failed because the stored key is protected by a passphrase and could not be unlocked.
 */
export class LockedKeyError extends StartFailure {
  readonly agent: { publicKey: string; name: string }

  constructor(code: string, message: string, agent: { publicKey: string; name: string }) {
    super(code, message)
    this.agent = agent
  }
}

/** The start was to resume an agent that another tab runs. */
export class AgentInUseError extends StartFailure {
  readonly nextName: string | null

  constructor(nextName: string | null) {
    super(AGENT_IN_USE, 'Another tab runs this agent.')
    this.nextName = nextName
  }
}

/**
 * A reload updates a page that comes from the room's server or from the offline copy. A static site
 * stays outdated until its owner replaces it.
 * @param cause a clause
 */
export const outdatedPage = (cause: string): StartFailure =>
  new StartFailure(
    'outdated',
    `This room needs a newer version of this page: ${cause}. ` +
      'Reload while you are online. Your key, your chain and your drafts are kept. ' +
      'If this message returns, open the address of the room’s own server, or ask the owner of this site to update it.'
  )

/**
 * Converts a thrown value into a failure result. Expected errors keep their code, and all others
 * get 'unexpected'.
 */
export function failureOf(error: unknown): ApiFailure {
  const code = error instanceof StartFailure || error instanceof StoreError ? error.code : 'unexpected'
  return { ok: false, code, message: messageOf(error) }
}

/** Like `failureOf`, and assures the user that a storage failure has not cost them their agent. */
export function startFailureOf(error: unknown): ApiFailure {
  const failure = failureOf(error)
  if (!(error instanceof StoreError) || error.code === 'damaged') return failure
  return { ...failure, message: `${failure.message} If you had an agent in this browser, it has not been changed.` }
}
