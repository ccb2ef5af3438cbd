import { pauseForRestart } from '#shared/serverRestart'
import { isTemporaryStatus } from '#shared/serverUrl'
import { pageLoadText } from '../i18n/shell/pageLoad.ts'

/** How long the first attempt may take before another one starts. Each retry gets twice as long. */
const FIRST_TIMEOUT_MS = 15_000
/**
 * Delay after a failure, multiplied by the attempt number, so that a server or connection has time
 * to recover.
 */
const RETRY_DELAY_MS = 1000
/**
 * After this many failed attempts the page asks the user to reload. A proxy's answer that the
 * server is restarting does not count, since a reload would only show the proxy's error page.
 */
const MAX_ATTEMPTS = 4

type Outcome = 'cached' | 'missing' | 'restarting' | 'retry'

const retryAfter = (ms: number): Promise<Outcome> => new Promise(resolve => setTimeout(resolve, ms, 'retry'))

async function download(url: string, cache: RequestCache): Promise<Outcome> {
  const response = await fetch(url, { cache })
  if (isTemporaryStatus(response.status)) return 'restarting'
  if (response.status >= 500) throw new Error(`HTTP ${response.status}`)
  // Any other error status means that a new build has replaced the file.
  if (!response.ok) return 'missing'
  // A sign-in portal answers every request with its page. The browser would never import that module again.
  if (response.headers.get('content-type')?.startsWith('text/html') === true) throw new Error('The file is a web page.')
  await response.arrayBuffer()
  return 'cached'
}

/** Downloads one of the app's files into the HTTP cache, retrying requests that fail or hang. */
export async function fetchWithRetry(url: string): Promise<void> {
  // A retry bypasses the cache, which may now hold the error response.
  for (let attempt = 1, cache: RequestCache = 'force-cache'; attempt <= MAX_ATTEMPTS; cache = 'reload') {
    const timeout = retryAfter(FIRST_TIMEOUT_MS * 2 ** (attempt - 1))
    const delayMs = attempt * RETRY_DELAY_MS
    const outcome = await Promise.race([download(url, cache), timeout]).catch(() => retryAfter(delayMs))
    if (outcome === 'cached') return
    if (outcome === 'missing') break
    if (outcome === 'restarting') await pauseForRestart()
    else attempt++
  }
  throw new Error(pageLoadText.failed)
}
