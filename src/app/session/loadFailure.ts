/**
 * Works out why a lazily loaded module failed to load. Each build gives its files new names, so
 * after a deployment an open tab requests files that no longer exist. Alternatively, the server may
 * be down.
 */
import { SERVER_META_NAME } from '#shared/serverUrl'

/** Timeout for fetching the HTML page, which is small. It allows for a new connection on slow Wi-Fi. */
const PAGE_TIMEOUT_MS = 15_000

/**
 * The cause of a load failure:
 * - `away`: the server is not serving the page.
 * - `build`: a different build has been deployed.
 * - `portal`: something else answers in the server's place, such as a network's sign-in page.
 * - `gap`: the build is unchanged, so the connection must have dropped briefly.
 */
export type LoadFailureCause = 'away' | 'build' | 'portal' | 'gap'

/**
 * @param page the URL of the HTML page
 * @param entry the path of this tab's entry script, as it appears in the HTML
 */
export async function diagnoseLoadFailure(
  page = location.pathname,
  entry = document.querySelector('script[type=module][src]')!.getAttribute('src')!
): Promise<LoadFailureCause> {
  try {
    const response = await fetch(page, { cache: 'no-cache', signal: AbortSignal.timeout(PAGE_TIMEOUT_MS) })
    if (!response.ok) return 'away'
    const html = await response.text()
    if (html.includes(entry)) return 'gap'
    return html.includes(`name="${SERVER_META_NAME}"`) ? 'build' : 'portal'
  } catch {
    return 'away'
  }
}
