import type { ApiFailure } from '#shared/apiResult'

/**
 * An error caused by the operator's input or the environment. It is printed as one line without a
 * stack trace, and the process exits with code 1.
 */
export class StartError extends Error {}

/** A room's stored data is missing or cannot be read. No option is at fault, so the server's other rooms can run. */
export class DamageError extends StartError {}

/** A passphrase is needed, or the given one is wrong. */
export class PassphraseError extends StartError {}

/** Keeps a failure's code, for the programs that start a node through the library. */
export const startErrorOf = ({ code, message }: Omit<ApiFailure, 'ok'>): StartError =>
  Object.assign(new StartError(message), { code })
