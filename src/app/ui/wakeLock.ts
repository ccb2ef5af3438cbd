import { playAwakeVideo } from './awakeVideo.ts'

/** The Wake Lock API is missing on plain http. */
export const hasWakeLock = (): boolean => 'wakeLock' in navigator

/**
 * Keeps the screen on, because a projector or a phone that goes to sleep drops out of its class.
 * Does nothing if the browser refuses (power saving).
 * @param onResult called after each attempt with whether the browser has confirmed that it keeps the
 *   screen on. It never confirms the video that replaces a missing API.
 * @returns a function that lets the screen sleep again
 */
export function keepScreenOn(onResult: (isKeptOn: boolean) => void = () => undefined): () => void {
  if (!hasWakeLock()) {
    onResult(false)
    return playAwakeVideo()
  }
  /** The lock that is held or requested. It resolves to null if the browser refuses. */
  let current: Promise<WakeLockSentinel | null> | null = null
  const forget = (): null => (current = null)
  const acquire = (): void => {
    if (document.hidden) return
    current ??= navigator.wakeLock.request('screen').then(lock => {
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
