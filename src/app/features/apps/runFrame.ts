/** Hands a file to a sandboxed frame, connects the frame to its host, and notices if it stops responding. */
import { APP_FRAME_FILE } from '#bridge/apps/appSandbox'
import { FrameHost } from '#library/host/frameHost'
import type { FrameEvent, FrameHostInit } from '#library/host/frameHost'
import { LaunchChannels } from '#library/host/launchChannels'
import { findForbiddingHeader } from './frameHeaders'
import { markWhileRunning } from './freezeMark'

/** How often the frame is asked whether it still runs. */
const PING_MS = 1000
/** The unanswered pings after which a frame counts as frozen. A slow phone needs a few seconds to catch up. */
const MAX_MISSED_PINGS = 10
/** The same for a frame that has yet to load, over Wi-Fi that a whole class shares. */
const MAX_LOADING_PINGS = 45

/** A frame that has not loaded after this many pings may be forbidden, which no browser tells the page. */
const HEADER_CHECK_PINGS = 3

interface FrameRun extends Omit<FrameHostInit, 'channels'> {
  html: string
  launch: string
  onStopped: (reason: 'frozen' | 'unloaded') => void
  /** Is called with the header that forbids the frame. */
  onForbidden: (header: string) => void
}

/** @returns a function that disconnects the frame */
export function runFrame(
  frame: HTMLIFrameElement,
  { html, launch, onStopped, onForbidden, ...init }: FrameRun
): () => void {
  const running = new AbortController()
  const channels = new LaunchChannels(launch)
  let host: FrameHost | null = null
  let hasLoaded = false
  let missedPings = 0

  function onEvent(event: FrameEvent): void {
    if (event.type === 'pong') missedPings = 0
    else init.onEvent(event)
  }

  function onMessage({ source, data, ports: [port] }: MessageEvent<unknown>): void {
    if (source !== frame.contentWindow) return
    if (data === 'ready') {
      hasLoaded = true
      missedPings = 0
      // A sandboxed frame has no origin that the message could name.
      frame.contentWindow?.postMessage({ html, title: frame.title }, '*')
    } else if (port !== undefined) {
      // An application that reloads itself connects again.
      host?.close()
      host = new FrameHost(port, { ...init, channels, onEvent })
    }
  }

  async function checkHeaders(): Promise<void> {
    const header = await findForbiddingHeader()
    if (header !== null && !hasLoaded && !running.signal.aborted) onForbidden(header)
  }

  const timer = setInterval(() => {
    if (document.hidden) return
    missedPings++
    host?.ping()
    if (!hasLoaded && missedPings === HEADER_CHECK_PINGS) void checkHeaders()
    if (hasLoaded && missedPings > MAX_MISSED_PINGS) onStopped('frozen')
    else if (missedPings > MAX_LOADING_PINGS) onStopped('unloaded')
  }, PING_MS)

  markWhileRunning(launch, running.signal)
  addEventListener('message', onMessage, { signal: running.signal })
  frame.src = APP_FRAME_FILE
  return () => {
    clearInterval(timer)
    running.abort()
    host?.close()
  }
}
