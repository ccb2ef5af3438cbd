/**
 * Drains IndexedDB transactions while the page is about to unload. If a worker is terminated in the
 * middle of a transaction, WebKit can leave that transaction open. It then blocks the database for
 * every later page of the same browser process.
 */

/** Long enough for most navigations, and short enough that a cancelled one delays few votes. */
export const HOLD_MS = 3_000

let hold: Promise<void> | null = null
const running = new Set<Promise<unknown>>()

/** Delays new transactions for `HOLD_MS`, and resolves when the running ones have finished. */
export async function holdTransactions(): Promise<void> {
  hold ??= new Promise(resolve => {
    setTimeout(() => {
      hold = null
      resolve()
    }, HOLD_MS)
  })
  await Promise.allSettled(running)
}

/** Runs a transaction, after the current hold if there is one. */
export async function runUnlessHeld<T>(transaction: () => Promise<T>): Promise<T> {
  if (hold !== null) await hold
  const result = transaction()
  running.add(result)
  try {
    return await result
  } finally {
    running.delete(result)
  }
}
