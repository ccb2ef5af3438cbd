/** One browser of any engine, with a fresh profile that its tabs share. */
import { launchChromium } from './chromium.ts'
import type { BrowserDriver, Engine, LaunchOptions } from './driver.ts'
import { launchFirefox } from './firefox.ts'
import { INIT_SCRIPT } from './pageScripts.ts'
import { Tab } from './tab.ts'
import { launchWebKit } from './webkit.ts'

const LAUNCHERS = { Chromium: launchChromium, Firefox: launchFirefox, WebKit: launchWebKit }

export type BrowserOptions = Partial<Omit<LaunchOptions, 'proxyPort' | 'initScript'>>

export class Browser {
  readonly engine: Engine
  private readonly driver: BrowserDriver

  private constructor(engine: Engine, driver: BrowserDriver) {
    this.engine = engine
    this.driver = driver
  }

  /** The default is a laptop with its profile on disk, and reduced motion. */
  static async launch(engine: Engine, proxyPort: number, options: BrowserOptions = {}): Promise<Browser> {
    const defaults = {
      proxyPort,
      device: 'laptop',
      isPrivate: false,
      reducesMotion: true,
      initScript: INIT_SCRIPT
    } as const
    return new Browser(engine, await LAUNCHERS[engine]({ ...defaults, ...options }))
  }

  get version(): string {
    return this.driver.version
  }

  /** Opens a tab in front, which hides the others. */
  async newTab(): Promise<Tab> {
    return new Tab(this.engine, await this.driver.newTab())
  }

  /** Hides the tab behind a blank one while `meanwhile` runs. */
  async whileHidden(tab: Tab, meanwhile: () => Promise<unknown>): Promise<void> {
    const cover = await this.newTab()
    await tab.until('a hidden page', () => document.hidden)
    await meanwhile()
    await tab.bringToFront()
    await cover.driver.close()
  }

  /** Ends the limit of the option `quota` in Chromium, which frees the space of deleted data only much later. */
  async liftQuota(): Promise<void> {
    await this.driver.liftQuota?.()
  }

  close(): Promise<void> {
    return this.driver.close()
  }
}
