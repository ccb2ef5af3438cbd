import { NewerRulesError } from '#node/storage/restoreTree'
import { startErrorOf } from '../startError.ts'

/** Turns the error of a stored chain that needs a later release into a `StartError`, and returns any other unchanged. */
export const explainNewerRules = (error: unknown): unknown =>
  error instanceof NewerRulesError ? startErrorOf({ code: 'newer-room', message: error.message }) : error
