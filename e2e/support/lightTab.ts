/**
 * Measures how long a light node takes to verify a room's final head, and how much it downloads.
 * All times start at the page's navigation.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import type { BrowserContext, Page } from 'playwright-core'
import { launchOptions, sharedBrowser, withoutServiceWorkers } from './chromium.ts'
import { SETTLED_SCRIPT } from './database.ts'
import { consoleOf, recordConsole } from './page.ts'
import { waitFor } from './wait.ts'
import type { WireMeter } from './wireMeter.ts'

export interface LightSyncStats {
  /** The time until the page was ready to join. A real user's reaction time is not included. */
  pageMs: number
  /** The time until the page had verified a head at or above the target height. */
  headMs: number
  /**
   * The time until a peer had confirmed that the tab's verified block was the newest final block.
   */
  newestMs: number
  /** The size of the peers' replies, as counted by the node. */
  answerBytes: number
  /** All bytes received over WebSockets. */
  wireBytes: number
  /**
   * The number of signatures verified on the node's thread (`here`) and on its helper thread
   * (`elsewhere`).
   */
  here: number
  elsewhere: number
  hash: string
}

/** The measurements that the page records with its own clock. */
interface Measurements {
  pageMs?: number
  headMs?: number
  newestMs?: number
  answerBytes?: number
  signatures?: { here: number; elsewhere: number }
  hash?: string
}

const TIMEOUT_MS = 60_000
const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  reducedMotion: 'reduce'
} as const

/**
 * Returns a script that runs before the page's own scripts. It joins as soon as the console API
 * exists and records the node's progress. The code is a string so that the test runner does not
 * transform it.
 */
const measuringScript = (height: number): string => `{
  const notes = (window.lightNotes = {})
  const press = () => {
    const api = window.quorumble
    if (api === undefined) return setTimeout(press, 1)
    notes.pageMs = performance.now()
    api.subscribe(({ slices: { status, info } }) => {
      if (status !== undefined && status.finalHeight >= ${height}) {
        notes.headMs ??= performance.now()
        notes.hash = status.finalHash
      }
      // Later requests, such as those for names and the node's balance, are not counted.
      if (!info?.light || notes.newestMs !== undefined) return
      notes.answerBytes = info.light.bytesRead
      notes.signatures = info.signatures
      if (info.light.newestHeadMs !== null) notes.newestMs = performance.now()
    })
    api.join()
  }
  press()
}`

/** An emulated phone that starts with empty storage. */
export class LightTab {
  readonly page: Page
  private readonly meter: WireMeter
  private readonly height: number
  /** Closes the tab and deletes its stored data. */
  readonly close: () => Promise<void>

  private constructor(page: Page, meter: WireMeter, height: number, close: () => Promise<void>) {
    this.page = page
    this.meter = meter
    this.height = height
    this.close = close
  }

  /**
   * Opens the tab in its own browser with an on-disk profile, like a real phone.
   * @param height the height of the head to wait for
   */
  static async open(meter: WireMeter, height: number): Promise<LightTab> {
    const folder = await mkdtemp(join(tmpdir(), 'quorumble-phone-'))
    const context = await chromium.launchPersistentContext(folder, { ...(await launchOptions([])), ...PHONE })
    await withoutServiceWorkers(context)
    return LightTab.#in(context, context.pages()[0]!, meter, height, async () => {
      await context.close()
      await rm(folder, { recursive: true, force: true, maxRetries: 5 })
    })
  }

  /**
   * Opens the tab in the browser that all tests share. The results differ from those of `open` only
   * in their timings.
   */
  static async openShared(meter: WireMeter, height: number): Promise<LightTab> {
    const context = await (await sharedBrowser()).newContext(PHONE)
    return LightTab.#in(context, await context.newPage(), meter, height, () => context.close())
  }

  static async #in(
    context: BrowserContext,
    page: Page,
    meter: WireMeter,
    height: number,
    close: () => Promise<void>
  ): Promise<LightTab> {
    recordConsole(page)
    await context.addInitScript({ content: measuringScript(height) })
    return new LightTab(page, meter, height, close)
  }

  /** Loads the page and measures the sync. A visit after `leave` reuses the same profile. */
  async visit(): Promise<LightSyncStats> {
    this.meter.reset()
    await this.page.goto(this.meter.url)
    const read = (): Promise<Measurements> =>
      this.page.evaluate(() => (window as unknown as { lightNotes: Measurements }).lightNotes)
    try {
      await this.page.waitForFunction(
        () => {
          const { headMs, newestMs } = (window as unknown as { lightNotes: Measurements }).lightNotes
          return headMs !== undefined && newestMs !== undefined
        },
        undefined,
        { timeout: TIMEOUT_MS, polling: 50 }
      )
    } catch (error) {
      throw new Error(
        `The light node did not verify a head. Measurements: ${JSON.stringify(await read())}. Console:\n${consoleOf(this.page).join('\n')}`,
        { cause: error }
      )
    }
    const { pageMs, headMs, newestMs, answerBytes, signatures, hash } = await read()
    const { here = 0, elsewhere = 0 } = signatures ?? {}
    return {
      pageMs: pageMs!,
      headMs: headMs!,
      newestMs: newestMs!,
      answerBytes: answerBytes!,
      wireBytes: this.meter.bytes(),
      here,
      elsewhere,
      hash: hash!
    }
  }

  /**
   * Waits until the verified headers are stored, and then navigates to a blank page. A real user
   * would not return before the write has finished.
   */
  async leave(): Promise<void> {
    await this.page.evaluate(SETTLED_SCRIPT)
    await waitFor(
      'a stored state header',
      () =>
        this.page.evaluate(async () => {
          const [found] = (await indexedDB.databases()).filter(({ name }) => /^quorumble\/.*\/0$/.test(name ?? ''))
          const db = await window.settled!(indexedDB.open(found!.name!))
          const heights = await window.settled!(db.transaction('stateHeaders').objectStore('stateHeaders').getAllKeys())
          db.close()
          return Math.max(0, ...(heights as number[]))
        }),
      newest => newest >= this.height,
      TIMEOUT_MS
    )
    await this.page.goto('about:blank')
  }
}
