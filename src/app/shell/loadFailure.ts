/**
 * Works out why a lazily loaded module failed to load. Each build gives its files new names, so
 * after a deployment an open tab requests files that no longer exist. Alternatively, the server may
 * be down.
 */

/** Timeout for fetching the HTML page, which is only a few hundred bytes. */
const PAGE_TIMEOUT_MS = 5000

/**
 * The cause of a load failure:
 * - `away`: the server is not serving the page.
 * - `build`: a different build has been deployed.
 * - `gap`: the build is unchanged, so the connection must have dropped briefly.
 */
export type LoadFailureCause = 'away' | 'build' | 'gap'

/**
 * @param page the URL of the HTML page
 * @param entry the path of this tab's entry script, as it appears in the HTML
 */
export async function diagnoseLoadFailure(page: string, entry: string): Promise<LoadFailureCause> {
  try {
    const response = await fetch(page, { cache: 'no-cache', signal: AbortSignal.timeout(PAGE_TIMEOUT_MS) })
    if (!response.ok) return 'away'
    return (await response.text()).includes(entry) ? 'gap' : 'build'
  } catch {
    return 'away'
  }
}
