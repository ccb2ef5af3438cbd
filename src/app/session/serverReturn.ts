/** Tells the parts of the page that have failed to load when to try again. */
import { diagnoseLoadFailure } from './loadFailure.ts'

/** The time between two checks whether the page's server responds again. */
const CHECK_MS = 5000

/** Is dispatched on the window for each failed module that is being loaded again, or is no longer needed. */
export const LOAD_RETRY_EVENT = 'quorumble:loadRetry'

const waiting = new Set<() => void>()
let timer: ReturnType<typeof setTimeout> | undefined

/** @returns whether anything was waiting */
export function retryFailedLoads(): boolean {
  const retries = [...waiting]
  waiting.clear()
  for (const retry of retries) retry()
  return retries.length > 0
}

async function check(): Promise<void> {
  if (waiting.size > 0 && (await diagnoseLoadFailure()) === 'gap') retryFailedLoads()
  timer = waiting.size > 0 ? setTimeout(() => void check(), CHECK_MS) : undefined
}

/**
 * Calls `retry` once, when the server responds again or the user asks for it.
 * @returns a function that cancels this
 */
export function whenServerReturns(retry: () => void): () => void {
  waiting.add(retry)
  timer ??= setTimeout(() => void check(), CHECK_MS)
  return () => void waiting.delete(retry)
}
