/**
 * A Chromium instance that opens each page in its own window, so that pages can be shown or
 * minimised as a user would.
 */
import type { Browser, CDPSession, Page } from 'playwright-core'
import { recordConsole } from '#e2e/support/page'
import { ProfileBrowser } from '#e2e/support/profile'
import { waitFor } from '#e2e/support/wait'

const OPEN_TIMEOUT_MS = 60_000
/** The window size in pixels. It leaves a viewport of 1280 × 800 below the browser's toolbars. */
const WINDOW = { width: 1280, height: 887 }

export class Windows {
  readonly profile: ProfileBrowser
  readonly browser: Browser
  /** A DevTools protocol session for the whole browser, rather than for one page. */
  readonly cdp: CDPSession
  readonly #targets: string[] = []

  private constructor(profile: ProfileBrowser, browser: Browser, cdp: CDPSession) {
    this.profile = profile
    this.browser = browser
    this.cdp = cdp
  }

  static async open(): Promise<Windows> {
    const profile = await ProfileBrowser.create()
    const browser = (await profile.start(true)).browser()!
    return new Windows(profile, browser, await browser.newBrowserCDPSession())
  }

  /**
   * Opens a URL in a new window. Each URL must be unique. Pages on different hosts also have
   * separate storage.
   */
  async openWindow(url: string): Promise<Page> {
    const { targetId } = await this.cdp.send('Target.createTarget', { url, newWindow: true, ...WINDOW })
    this.#targets.push(targetId)
    const page = await waitFor(
      `a window for ${url}`,
      async () =>
        this.browser.contexts().flatMap(context => context.pages().filter(each => each.url().startsWith(url)))[0],
      found => found !== undefined,
      OPEN_TIMEOUT_MS
    )
    recordConsole(page!)
    return page!
  }

  async setVisible(visible: boolean): Promise<void> {
    for (const targetId of this.#targets) {
      const { windowId } = await this.cdp.send('Browser.getWindowForTarget', { targetId })
      await this.cdp.send('Browser.setWindowBounds', {
        windowId,
        bounds: { windowState: visible ? 'normal' : 'minimized' }
      })
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.profile.remove()
  }
}
