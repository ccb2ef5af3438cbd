/** Opens a WebSocket to a relay, as a node would, and reports how far the connection gets. */

/**
 * - `open`: the relay answered and the connection stayed open.
 * - `refused`: the handshake failed. Browsers hide whether it was rejected, redirected or answered
 *   as a plain request.
 * - `dropped`: the handshake or the first message got no answer.
 * - `cut`: the connection opened and was then closed.
 * - `insecure`: the browser forbids an unencrypted WebSocket from a page on https.
 */
export type WebSocketOutcome = 'open' | 'refused' | 'dropped' | 'cut' | 'insecure'

export interface WebSocketProbe {
  outcome: WebSocketOutcome
  /** The time until the relay's answer or the failure. */
  elapsedMs: number
  /** The time from the first message until its answer, or null if there was none. */
  roundTripMs: number | null
}

/** Time allowed for an answer. After repeated failures, browsers delay a handshake by up to 5 s. */
const ANSWER_TIMEOUT_MS = 8000
/** How long the connection must stay open after the answer, because some filters close it late. */
const HOLD_MS = 2000
/** The first message of every libp2p connection, which the other side echoes. */
const MULTISTREAM_HEADER = '\u0013/multistream/1.0.0\n'
const WEBSOCKET_MULTIADDR =
  /^\/(ip4|ip6|dns[46]?)\/([^/]+)\/tcp\/(\d+)\/(ws|wss|tls\/(?:sni\/[^/]+\/)?ws)(?:\/http-path\/([^/]+))?(?:\/p2p\/\w+)?$/

/** Converts a relay's multiaddr to the URL that libp2p dials, or to null if it is no WebSocket. */
export function webSocketUrlOf(relay: string): URL | null {
  const [, family, host, port, protocol, path = ''] = WEBSOCKET_MULTIADDR.exec(relay) ?? []
  if (host === undefined) return null
  try {
    const url = new URL(`${protocol === 'ws' ? 'ws' : 'wss'}://${family === 'ip6' ? `[${host}]` : host}:${port}`)
    url.pathname = decodeURIComponent(path)
    return url
  } catch {
    return null
  }
}

/**
 * Never rejects, and leaves no socket open.
 * @param extraTimeMs called when the answer is overdue, to learn how much longer the link may need
 */
export function probeWebSocket(url: URL, extraTimeMs: () => Promise<number>): Promise<WebSocketProbe> {
  const startedAt = performance.now()
  const elapsed = (): number => Math.round(performance.now() - startedAt)
  let socket: WebSocket
  try {
    socket = new WebSocket(url)
  } catch {
    return Promise.resolve({ outcome: 'insecure', elapsedMs: 0, roundTripMs: null })
  }
  return new Promise(resolve => {
    let openedMs: number | null = null
    let roundTripMs: number | null = null
    let isWaiting = true
    let timer = setTimeout(() => void waitLonger(), ANSWER_TIMEOUT_MS)
    async function waitLonger(): Promise<void> {
      const extraMs = await extraTimeMs()
      if (isWaiting) timer = setTimeout(() => finish('dropped', elapsed()), extraMs)
    }
    function finish(outcome: WebSocketOutcome, elapsedMs: number): void {
      isWaiting = false
      clearTimeout(timer)
      socket.onmessage = socket.onerror = socket.onclose = null
      socket.close()
      resolve({ outcome, elapsedMs, roundTripMs })
    }
    socket.onopen = () => {
      openedMs = elapsed()
      socket.send(new TextEncoder().encode(MULTISTREAM_HEADER))
    }
    socket.onmessage = () => {
      const answeredMs = elapsed()
      roundTripMs = answeredMs - openedMs!
      isWaiting = false
      socket.onmessage = null
      clearTimeout(timer)
      timer = setTimeout(() => finish('open', answeredMs), HOLD_MS)
    }
    socket.onerror = socket.onclose = () => finish(openedMs === null ? 'refused' : 'cut', elapsed())
  })
}
