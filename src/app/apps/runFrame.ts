/** Hands a file to a sandboxed frame, connects the frame to its host, and notices if it stops responding. */
import { APP_FRAME_FILE } from '#shared/apps/appSandbox'
import type { FrameFile } from '#library/frame/frameSettings'
import { StoreLink } from '#library/host/appStore'
import type { AppStore } from '#library/host/appStore'
import { FrameHost } from '#library/host/frameHost'
import type { FrameEvent, FrameHostInit } from '#library/host/frameHost'
import { LaunchChannels } from '#library/host/launchChannels'
import { findForbiddingHeader } from './frameHeaders.ts'
import { markWhileRunning } from './freezeMark.ts'

/** How often the frame is asked whether it still runs. */
const PING_MS = 1000
/** The unanswered pings after which a frame counts as frozen. A slow phone needs a few seconds to catch up. */
const MAX_MISSED_PINGS = 10
/** The same for a frame that has yet to load, over Wi-Fi that a whole class shares. */
const MAX_LOADING_PINGS = 45

/** The same after an attempt to navigate, for which Chromium replaces the document with an error page. */
const MAX_PINGS_AFTER_NAVIGATION = 3

/** A frame that has not loaded after this many pings may be forbidden, which no browser tells the page. */
const HEADER_CHECK_PINGS = 3

interface FrameRun extends Omit<FrameHostInit, 'channels'> {
  html: string
  launch: string
  store: AppStore
  /** Whether an author is trying the file. */
  isTried: boolean
  onConnected: () => void
  onStopped: (reason: 'frozen' | 'flooded' | 'navigated' | 'unloaded') => void
  /** Is called with the header that forbids the frame. */
  onForbidden: (header: string) => void
}

/** A page at another `https` address is what the class's phones will open too. */
const phonesUsePlainHttp = (): boolean =>
  location.protocol === 'http:' || /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)

/** Gives the keyboard to the application, unless the user is on one of the page's controls. */
export function focusApplication(frame: HTMLIFrameElement): void {
  if (document.activeElement?.closest('a, button, input, select, textarea, dialog')) return
  frame.focus({ preventScroll: true })
  frame.contentWindow?.postMessage('focus', '*')
}

/** @returns a function that disconnects the frame */
export function runFrame(
  frame: HTMLIFrameElement,
  { html, launch, store, isTried, onConnected, onStopped, onForbidden, ...init }: FrameRun
): () => void {
  const running = new AbortController()
  const channels = new LaunchChannels(launch)
  let host: FrameHost | null = null
  let storeLink: StoreLink | null = null
  let hasLoaded = false
  /** Whether a document has connected since the file was last handed over. */
  let hasConnected = false
  let missedPings = 0
  let navigatedAt = -Infinity
  /** The contents of the store that the frame's document starts with. */
  let handedOver = store.read()

  function onEvent(event: FrameEvent): void {
    if (event.type === 'pong') missedPings = 0
    else if (event.type === 'store') storeLink?.take(event)
    else if (event.type === 'flood') onStopped('flooded')
    else init.onEvent(event)
  }

  function onMessage({ source, data, ports: [port] }: MessageEvent<unknown>): void {
    if (source !== frame.contentWindow) return
    if (data === 'ready') {
      hasLoaded = true
      hasConnected = false
      missedPings = 0
      handedOver = store.read()
      const settings = { isTrial: isTried, hidesSecureFeatures: isTried && phonesUsePlainHttp(), stored: handedOver }
      // A sandboxed frame has no origin that the message could name.
      frame.contentWindow?.postMessage({ html, title: frame.title, ...settings } satisfies FrameFile, '*')
    } else if (data === 'navigation') {
      navigatedAt = performance.now()
      init.onEvent({ type: 'blocked', feature: 'navigation' })
    } else if (port !== undefined) connect(port)
  }

  function disconnect(): void {
    host?.close()
    storeLink?.close()
    host = storeLink = null
  }

  /** An application that reloads itself connects again. If its document has an old store, the frame starts afresh. */
  function connect(port: MessagePort): void {
    disconnect()
    const hasOldStore = hasConnected && store.read() !== handedOver
    hasConnected = true
    if (hasOldStore) frame.src = APP_FRAME_FILE
    else {
      host = new FrameHost(port, { ...init, channels, onEvent })
      storeLink = new StoreLink(store, handedOver, message => host?.showStore(message))
      onConnected()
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
    const isSilentSinceNavigation = performance.now() - navigatedAt < (missedPings + 2) * PING_MS
    if (isSilentSinceNavigation && missedPings > MAX_PINGS_AFTER_NAVIGATION) onStopped('navigated')
    else if (hasLoaded && missedPings > MAX_MISSED_PINGS) onStopped('frozen')
    else if (missedPings > MAX_LOADING_PINGS) onStopped('unloaded')
  }, PING_MS)

  markWhileRunning(launch, running.signal)
  addEventListener('message', onMessage, { signal: running.signal })
  frame.src = APP_FRAME_FILE
  return () => {
    clearInterval(timer)
    running.abort()
    disconnect()
  }
}
