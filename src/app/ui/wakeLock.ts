/**
 * Keeps the screen on, because a projector or a phone that goes to sleep drops out of its class.
 * Does nothing where the API is missing (plain http) or the browser refuses (power saving).
 * @param onResult called with whether the browser keeps the screen on, after each attempt
 * @returns a function that lets the screen sleep again
 */
export function keepScreenOn(onResult: (isKeptOn: boolean) => void = () => undefined): () => void {
  const { wakeLock } = navigator as Partial<Navigator>
  if (wakeLock === undefined) {
    onResult(false)
    return () => undefined
  }
  /** The lock that is held or requested. It resolves to null if the browser refuses. */
  let current: Promise<WakeLockSentinel | null> | null = null
  const forget = (): null => (current = null)
  const acquire = (): void => {
    if (document.hidden) return
    current ??= wakeLock.request('screen').then(lock => {
      lock.addEventListener('release', forget)
      return lock
    }, forget)
    void current.then(lock => onResult(lock !== null))
  }
  // Browsers release the lock when the page is hidden, and Safari may only grant it after a tap.
  const retryEvents = ['visibilitychange', 'click']
  for (const type of retryEvents) document.addEventListener(type, acquire)
  acquire()
  return () => {
    for (const type of retryEvents) document.removeEventListener(type, acquire)
    void current?.then(lock => lock?.release())
  }
}
