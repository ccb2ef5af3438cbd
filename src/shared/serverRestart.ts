/** Waits out a server restart, during which a reverse proxy answers every request with an error. */
import { isTemporaryStatus } from './serverUrl.ts'

/** Fired on the window before each pause, so that the page can show what it is waiting for. */
export const SERVER_WAIT_EVENT = 'quorumble:serverWait'
/** The pause between two requests to a server that is restarting. */
export const RESTART_POLL_MS = 2000
/** Timeout for one request for the page's headers. It allows for a new connection on slow Wi-Fi. */
const PROBE_TIMEOUT_MS = 15_000
/** A server that is up may have returned only just now, so a worker gets this many attempts. */
const MAX_LOAD_FAILURES = 3
/** The pause between those attempts. */
const RELOAD_DELAY_MS = 500

export function pauseForRestart(): Promise<void> {
  dispatchEvent(new Event(SERVER_WAIT_EVENT))
  return new Promise(resolve => setTimeout(resolve, RESTART_POLL_MS))
}

/**
 * Creates the function that decides whether to load a worker again. A worker's error has no HTTP
 * status, so that function asks for the page instead, and pauses if the server is restarting.
 */
export function createLoadRetry(): () => Promise<boolean> {
  let failures = 0
  return async () => {
    try {
      const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS)
      const { status } = await fetch(location.href, { method: 'HEAD', cache: 'no-store', signal })
      if (isTemporaryStatus(status)) await pauseForRestart()
      else if (++failures >= MAX_LOAD_FAILURES) return false
      else await new Promise(resolve => setTimeout(resolve, RELOAD_DELAY_MS))
      return true
    } catch {
      return false
    }
  }
}
