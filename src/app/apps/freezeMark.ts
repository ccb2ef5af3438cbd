/**
 * Lets a reload escape from an application that has frozen the whole page, as an endless loop does where frames
 * share its process. The mark is set while the application runs, and a frozen page never gets to remove it.
 */
import { browserStorage, loadJson, saveJson } from '../session/browserStorage.ts'

const STORAGE_KEY = 'quorumble.runningApp'

const mark = (launch: string | null): void => void saveJson(browserStorage('sessionStorage'), STORAGE_KEY, launch)

/** Read once, because a later mark is this page's own. */
let frozenLaunch = loadJson(browserStorage('sessionStorage'), STORAGE_KEY)

export const hasFrozenPage = (launch: string): boolean => frozenLaunch === launch

/** Marks the launch as running until the signal aborts. */
export function markWhileRunning(launch: string, signal: AbortSignal): void {
  if (hasFrozenPage(launch)) frozenLaunch = null
  // A phone discards a hidden page without notice, which is not the application's fault.
  const markIfVisible = (): void => mark(document.hidden ? null : launch)
  markIfVisible()
  document.addEventListener('visibilitychange', markIfVisible, { signal })
  addEventListener('pagehide', () => mark(null), { signal })
  signal.addEventListener('abort', () => mark(null))
}
