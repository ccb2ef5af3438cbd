import { fail } from '#core/result'

/** A light node has no proof of its account yet. Programs know this code as the one to retry, so only the message differs. */
export const ACCOUNT_UNPROVED = fail(
  'unknown-sender',
  'This node has just started, and no peer has proved its account yet. Try again in a few seconds.'
)
