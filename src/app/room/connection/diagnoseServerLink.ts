/** Explains why a node cannot reach its relay, by comparing a WebSocket with a plain request. */
import type { WebSocketBlock } from '#shared/classroom/classroom'
import { probePage, type PageOutcome, type PageProbe, type RoomRefusal } from './probePage.ts'
import { probeWebSocket, webSocketUrlOf, type WebSocketOutcome } from './probeWebSocket.ts'

/**
 * `relay-silent` concerns a relay on another host than the page. The page may not send requests
 * there, so it cannot tell a stopped server from a blocked WebSocket.
 */
export type LinkProblem =
  | WebSocketBlock
  | RoomRefusal
  | 'portal'
  | 'server-down'
  | 'unreachable'
  | 'insecure'
  | 'relay-silent'

export interface LinkDiagnosis {
  /** Null if the WebSocket works. */
  problem: LinkProblem | null
  host: string
  elapsedMs: number
  /** The WebSocket's round trip if it is so long that connecting takes a while. */
  slowRoundTripMs?: number
}

/** The maximum number of relays probed at once. A node uses no more than this. */
const MAX_PROBED_RELAYS = 4
/** From this round trip on, a node needs more than ten seconds to connect. */
const SLOW_ROUND_TRIP_MS = 1000
/**
 * An overdue WebSocket gets this many times as long as a plain request takes. It needs up to five round
 * trips, and a browser opens it only after the node's own, which needs up to four.
 */
const WEBSOCKET_ROUND_TRIPS = 8
/** The limit of that extra time, which suffices on Wi-Fi that delays each packet by 1.5 s. */
const MAX_EXTRA_TIME_MS = 24_000

const extraTimeAfter = ({ outcome, elapsedMs }: PageProbe): number =>
  outcome === 'unreachable' ? 0 : Math.min(MAX_EXTRA_TIME_MS, WEBSOCKET_ROUND_TRIPS * elapsedMs)

/** @param page what answers plain requests at the relay's host, or null if that is not known */
export function problemOf(socket: WebSocketOutcome, page: PageOutcome | null): LinkProblem | null {
  if (socket === 'open') return null
  if (socket === 'insecure' || page === 'server') return socket
  if (page === null || page === 'static') return socket === 'cut' ? socket : 'relay-silent'
  return page
}

/**
 * Reports on a relay that works, or else on the page's own server, or else on the first relay.
 * @param base the folder of the server that this page belongs to
 * @returns null if no relay has a WebSocket address
 */
export async function diagnoseServerLink(relays: readonly string[], base: string): Promise<LinkDiagnosis | null> {
  const urls = relays.slice(0, MAX_PROBED_RELAYS).flatMap(relay => webSocketUrlOf(relay) ?? [])
  let pageProbe: Promise<PageProbe> | undefined
  const askPage = (): Promise<PageProbe> => (pageProbe ??= probePage(base, true))
  const extraTimeMs = (): Promise<number> => askPage().then(extraTimeAfter)
  const probes = await Promise.all(
    urls.map(async url => ({ host: url.host, ...(await probeWebSocket(url, extraTimeMs)) }))
  )
  const own = probes.find(({ host }) => host === new URL(base).host)
  const probe = probes.find(({ outcome }) => outcome === 'open') ?? own ?? probes[0]
  if (probe === undefined) return null
  const page = probe === own && probe.outcome !== 'open' ? await askPage() : null
  const { outcome, host, elapsedMs, roundTripMs } = probe
  const isSlow = roundTripMs !== null && roundTripMs >= SLOW_ROUND_TRIP_MS
  const problem = page?.refusal ?? problemOf(outcome, page?.outcome ?? null)
  return { problem, host, elapsedMs, ...(isSlow && { slowRoundTripMs: roundTripMs }) }
}
