/**
 * Collects the uncaught errors and policy violations of every page that a test opens, in any engine.
 * failOnPageErrors.ts turns them into failures.
 */

/** Starts each line in which a page reports an error. */
const MARK = 'page error: '
/** The most errors that one failure quotes. */
const MAX_ERRORS = 20

/**
 * Runs in every document and worker, so it cannot use anything from this module's scope. It reports through the
 * console, or to WebKit's window, because a list in the page would be lost with the page.
 */
function watchErrors(mark: string): void {
  /** WebKit and Firefox fail a page's requests when a navigation starts, which is some time before `pagehide`. */
  const LEAVING_MS = 3000
  const FAILED_REQUEST = /^(AbortError|TypeError: (Load failed|NetworkError))/
  // A test may replace the page's timers later.
  const later = setTimeout.bind(globalThis)
  const webKitWindow = Reflect.get(globalThis, 'webkit')?.messageHandlers?.pageError
  let isLeaving = false

  function send(what: string): void {
    if (isLeaving) return
    const line = `${mark}${what}\n  in ${location.href}`
    if (webKitWindow) webKitWindow.postMessage(line)
    else console.debug(line)
  }

  function describe(error: unknown): string {
    if (!(error instanceof Error)) return JSON.stringify(error) ?? typeof error
    const { stack = '', cause } = error
    // Only Chromium's stack starts with the message.
    const text = stack.startsWith(String(error)) ? stack : `${String(error)}\n${stack}`
    return cause === undefined ? text : `${text}\nCaused by ${describe(cause)}`
  }

  if ('document' in globalThis) {
    // An application runs in a `srcdoc` frame within app-frame.html. Its errors and violations are its author's.
    if (!location.protocol.startsWith('http') || location.pathname.endsWith('/app-frame.html')) return
    // The browser's viewers for text and JSON violate strict policies by themselves.
    if (document.contentType !== 'text/html') return
    addEventListener('pagehide', () => (isLeaving = true))
    addEventListener('pageshow', () => (isLeaving = false))
    addEventListener('error', ({ error, message, filename, lineno, colno }) => {
      // This harmless notice means that a size change is reported one frame late. Virtual lists cause it.
      if (message.startsWith('ResizeObserver loop')) return
      send(`Uncaught error: ${error ? describe(error) : `${message}\n    at ${filename}:${lineno}:${colno}`}`)
    })
    addEventListener('unhandledrejection', event => {
      const text = describe(event.reason)
      // The page's listener runs after this one, and handles the parts that have failed to load.
      const sendUnlessHandled = () => event.defaultPrevented || send(`Unhandled rejection: ${text}`)
      later(sendUnlessHandled, FAILED_REQUEST.test(text) ? LEAVING_MS : 0)
    })
  }
  addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI, sample, sourceFile, lineNumber }) =>
    send(`Policy violation: ${effectiveDirective} blocked ${blockedURI} ${sample}\n    at ${sourceFile}:${lineNumber}`)
  )
}

export const WATCH_ERRORS_SCRIPT = `(${String(watchErrors)})(${JSON.stringify(MARK)})`

const errors = new Set<string>()
let allowed: RegExp[] = []

export function recordPageError(text: string): void {
  if (errors.size < MAX_ERRORS && !allowed.some(pattern => pattern.test(text))) errors.add(text)
}

/** Records the line if `WATCH_ERRORS_SCRIPT` has written it. */
export function readConsoleLine(line: string): void {
  if (line.startsWith(MARK)) recordPageError(line.slice(MARK.length))
}

/** Declares that the rest of the current test provokes the errors or violations whose text matches. */
export function allowPageError(pattern: RegExp): void {
  allowed.push(pattern)
}

export function forgetAllowedErrors(): void {
  allowed = []
}

/**
 * Empties the record of errors.
 * @throws if a page has reported an error that was not allowed
 */
export function checkPageErrors(): void {
  const found = [...errors]
  errors.clear()
  if (found.length === 0) return
  const advice = 'If the test provokes this on purpose, call allowPageError from e2e/support/pageErrors.ts.'
  throw new Error(['A page had an uncaught error or violated its policy.', ...found, advice].join('\n\n'))
}

/** Returns the errors that have been recorded since the last check. */
export const pageErrors = (): string[] => [...errors]
