/** Finds out over plain HTTP what answers at the address of this page. */

/**
 * - `server`: a Quorumble server.
 * - `static`: a host that has only the page's files.
 * - `server-down`: a proxy or a starting server, which reports an error.
 * - `portal`: some other page, such as a Wi-Fi's sign-in page or a filter's notice.
 * - `unreachable`: nothing.
 */
export type PageOutcome = 'server' | 'static' | 'server-down' | 'portal' | 'unreachable'

/** Why a server refuses further WebSockets to a room. */
export type RoomRefusal = 'room-full' | 'no-space'

export interface PageProbe {
  outcome: PageOutcome
  refusal?: RoomRefusal
  elapsedMs: number
  /** This device's clock minus the host's, accurate to seconds, or null if it is not known. */
  clockAheadMs: number | null
}

/**
 * A host that takes longer than this to answer a small request counts as unreachable. A new TLS
 * connection and its request take 9 to 12 s on Wi-Fi that delays each packet by 1.5 s.
 */
const PAGE_TIMEOUT_MS = 15_000
/** The status with which a captive portal asks for a sign-in (RFC 6585). */
const NETWORK_AUTHENTICATION_REQUIRED = 511
/** Part of index.html that no other page contains. */
const PAGE_MARKER = 'id="unstarted"'

const request = (url: URL): Promise<Response> =>
  fetch(url, { cache: 'no-store', redirect: 'manual', signal: AbortSignal.timeout(PAGE_TIMEOUT_MS) })

const isServerError = ({ status }: Response): boolean => status >= 500 && status !== NETWORK_AUTHENTICATION_REQUIRED

/**
 * Never rejects.
 * @param base the URL of the page
 * @param hasServer whether a server is known to be at this address
 */
export async function probePage(base: string, hasServer: boolean): Promise<PageProbe> {
  const startedAt = performance.now()
  const elapsed = (): number => Math.round(performance.now() - startedAt)
  try {
    const response = await request(new URL('api/bootstrap', base))
    const elapsedMs = elapsed()
    const clockAheadMs = clockAheadOf(response)
    const outcome = await classify(response, base, hasServer)
    const refusal = outcome === 'server' ? await refusalIn(response) : null
    return { outcome, elapsedMs, clockAheadMs: outcome === 'portal' ? null : clockAheadMs, ...(refusal && { refusal }) }
  } catch {
    return { outcome: 'unreachable', elapsedMs: elapsed(), clockAheadMs: null }
  }
}

async function classify(bootstrap: Response, base: string, hasServer: boolean): Promise<PageOutcome> {
  if (isServerError(bootstrap)) return 'server-down'
  if (bootstrap.ok && bootstrap.headers.get('content-type')?.startsWith('application/json') === true) return 'server'
  // A proxy may answer 404 for a server that has gone.
  if (hasServer) return bootstrap.status === 404 ? 'server-down' : 'portal'
  // A static host may answer an unknown path with anything, so ask for a file that it must have.
  const page = await request(new URL('?check', base))
  return (await page.text()).includes(PAGE_MARKER) ? 'static' : 'portal'
}

async function refusalIn(bootstrap: Response): Promise<RoomRefusal | null> {
  const answer = (await bootstrap.json().catch(() => null)) as { refusal?: { code?: unknown } } | null
  const code = answer?.refusal?.code
  if (code === undefined) return null
  return code === 'room-full' ? code : 'no-space'
}

function clockAheadOf({ headers }: Response): number | null {
  // A cache keeps the original date, and states how many seconds ago that was.
  const hostTime = Date.parse(headers.get('date') ?? '') + 1000 * Number(headers.get('age') ?? 0)
  return Number.isNaN(hostTime) ? null : Date.now() - hostTime
}
