/**
 * Checks whether Web Locks are usable. Insecure origins lack them, and browsers that block site
 * data deny them.
 */

export async function hasWebLocks(): Promise<boolean> {
  try {
    await navigator.locks.query()
    return true
  } catch {
    return false
  }
}

/** @returns a function that releases the lock, or null if the lock is held elsewhere */
export function tryLock(name: string): Promise<(() => Promise<void>) | null> {
  return new Promise((resolve, reject) => {
    const request = navigator.locks.request(name, { ifAvailable: true }, lock => {
      if (lock === null) return resolve(null)
      return new Promise<void>(release =>
        resolve(async () => {
          release()
          await request
        })
      )
    })
    request.catch(reject)
  })
}
