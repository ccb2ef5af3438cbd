/**
 * Helpers that open tabs, switch them between visible and hidden, and record their console output.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { scaleTimeout } from './wait.ts'

/** The maximum number of console lines retained per page. */
const CONSOLE_LINES = 500
/** The default timeout for an element to appear, which covers several blocks. */
export const APPEAR_MS = 60_000

/** Whether a tab is in the foreground (`seen`) or in the background (`unseen`). */
export type TabVisibility = 'seen' | 'unseen'

/**
 * Runs in an `unseen` tab before its own scripts and emulates a background tab: the document
 * reports that it is hidden, gets no animation frames and renders nothing. The code is a string so
 * that the test runner does not transform it.
 */
const HIDE_TAB_SCRIPT = `if (window === top) {
  const frames = new Map()
  const ask = requestAnimationFrame.bind(window)
  const drop = cancelAnimationFrame.bind(window)
  const nothing = new CSSStyleSheet()
  nothing.replaceSync('html { display: none !important }')
  let hidden = false
  let drawn = true
  let asked = 0
  Object.defineProperties(document, { hidden: { get: () => hidden }, visibilityState: { get: () => (hidden ? 'hidden' : 'visible') } })
  window.requestAnimationFrame = callback => (drawn ? ask(callback) : (frames.set(--asked, callback), asked))
  window.cancelAnimationFrame = id => void (frames.delete(id) || drop(id))
  window.setDrawn = isDrawn => {
    drawn = isDrawn
    document.adoptedStyleSheets = [...document.adoptedStyleSheets.filter(sheet => sheet !== nothing), ...(drawn ? [] : [nothing])]
    if (!drawn) return
    // A held frame stays in the map until it runs, so that the page can still cancel it.
    for (const [id, callback] of frames) ask(now => frames.delete(id) && callback(now))
  }
  window.setSeen = seen => {
    hidden = !seen
    window.setDrawn(seen)
    document.dispatchEvent(new Event('visibilitychange'))
  }
  window.setSeen(false)
}`

declare global {
  interface Window {
    /** Shows or hides the tab. Defined only in tabs opened as `unseen`. */
    setSeen?: (seen: boolean) => void
    setDrawn?: (isDrawn: boolean) => void
  }
}

/**
 * Opens a URL in a new tab and records its console from the start. This does not make the tab a
 * node.
 * @param visibility `unseen` opens a background tab, like most tabs in a class. Its node works as
 *   usual, but the tab uses much less CPU. See `showTab`.
 */
export async function openPage(
  context: BrowserContext,
  url: string,
  visibility: TabVisibility = 'seen'
): Promise<Page> {
  const page = await context.newPage()
  page.setDefaultTimeout(scaleTimeout(APPEAR_MS))
  recordConsole(page)
  if (visibility === 'unseen') await page.addInitScript({ content: HIDE_TAB_SCRIPT })
  await page.goto(url)
  return page
}

/**
 * Makes a tab that was opened as `unseen` visible, until `hideTab` is called or the tab reloads.
 */
export const showTab = (page: Page): Promise<void> => page.evaluate(() => window.setSeen!(true))

export const hideTab = (page: Page): Promise<void> => page.evaluate(() => window.setSeen!(false))

/**
 * Saves the CPU time of drawing until `showTab` is called. Unlike with `hideTab`, the page still takes
 * itself to be visible, so a phone keeps voting.
 */
export const stopDrawing = (page: Page): Promise<void> => page.evaluate(() => window.setDrawn!(false))

const consoleLines = new WeakMap<Page, string[]>()

/**
 * Returns the page's console output and uncaught errors, oldest first, up to `CONSOLE_LINES` lines.
 */
export const consoleOf = (page: Page): readonly string[] => consoleLines.get(page) ?? []

/** Starts recording the page's console output for `consoleOf`. */
export function recordConsole(page: Page): void {
  const lines: string[] = []
  const add = (line: string) => {
    lines.push(line)
    if (lines.length > CONSOLE_LINES) lines.shift()
  }
  consoleLines.set(page, lines)
  page.on('console', message => add(`${message.type()}: ${message.text()} (${message.location().url})`))
  page.on('pageerror', error => add(`uncaught: ${error.stack ?? error.message}`))
  page.on('crash', () => add('the tab crashed'))
}

/** Navigates to a screen by changing the URL hash, without a reload, as the app's own links do. */
export const showScreen = (page: Page, hash: string): Promise<void> =>
  page.evaluate(to => void (location.hash = to), hash)

/** Appends the URL of every HTTP request to another origin to `foreignRequests`. */
export function watchRequests(context: BrowserContext, origin: string, foreignRequests: string[]): void {
  context.on('request', request => {
    const url = new URL(request.url())
    if (url.protocol.startsWith('http') && url.origin !== origin) foreignRequests.push(request.url())
  })
}
