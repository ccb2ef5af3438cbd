/**
 * Wraps a reload so that its runs never overlap. Calls during a run lead to one more run after it, so
 * requests do not pile up on a slow link, and an old answer cannot replace a newer one.
 */
export function oneAtATime(reload: () => Promise<void>): () => Promise<void> {
  let isRunning = false
  let isDue = false
  return async () => {
    isDue = true
    if (isRunning) return
    isRunning = true
    try {
      while (isDue) {
        isDue = false
        await reload()
      }
    } finally {
      isRunning = false
    }
  }
}
