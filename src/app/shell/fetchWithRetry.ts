import { pageLoadText } from '../i18n/pageLoad'

/** How long the first attempt may take before another one starts. Each retry gets twice as long. */
const FIRST_TIMEOUT_MS = 15_000
/**
 * Delay after a failure, multiplied by the attempt number, so that a server or connection has time
 * to recover.
 */
const RETRY_DELAY_MS = 1000
/** After this many attempts the page asks the user to reload. */
const MAX_ATTEMPTS = 4

type Outcome = 'cached' | 'missing' | 'retry'

const retryAfter = (ms: number): Promise<Outcome> => new Promise(resolve => setTimeout(resolve, ms, 'retry'))

async function download(url: string): Promise<Outcome> {
  const response = await fetch(url, { cache: 'force-cache' })
  // A 5xx status is worth retrying, because a proxy sends it while the server restarts. Any other
  // error status means that a new build has replaced the file.
  if (response.status >= 500) throw new Error(`HTTP ${response.status}`)
  if (!response.ok) return 'missing'
  await response.arrayBuffer()
  return 'cached'
}

/** Downloads one of the app's files into the HTTP cache, retrying requests that fail or hang. */
export async function fetchWithRetry(url: string): Promise<void> {
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const timeout = retryAfter(FIRST_TIMEOUT_MS * 2 ** (attempt - 1))
    const outcome = await Promise.race([download(url), timeout]).catch(() => retryAfter(attempt * RETRY_DELAY_MS))
    if (outcome === 'cached') return
    if (outcome === 'missing') break
  }
  throw new Error(pageLoadText.failed)
}
