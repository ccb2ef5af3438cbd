/** Drives the Chromium of the other end-to-end tests, with their flags. */
import { launch } from 'puppeteer-core'
import { launchOptions } from '../../support/chromium.ts'
import { scaleTimeout } from '../../support/wait.ts'
import { COMMAND_MS, type BrowserDriver, type LaunchOptions } from './driver.ts'
import { puppeteerTab } from './puppeteerTab.ts'

const ANDROID =
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/156.0.0.0 Mobile Safari/537.36'

/** Puppeteer's flags that would keep a hidden tab as busy as a visible one. */
const KEEP_HIDDEN_TABS_BUSY = [
  '--disable-background-timer-throttling',
  '--disable-backgrounding-occluded-windows',
  '--disable-renderer-backgrounding'
]

export async function launchChromium(options: LaunchOptions): Promise<BrowserDriver> {
  const isPhone = options.device === 'phone'
  const { executablePath, env, args } = await launchOptions([
    `--proxy-server=socks5://127.0.0.1:${options.proxyPort}`,
    // Hiding WebRTC addresses behind mDNS names would send multicast to the local network. Puppeteer
    // merges this flag with the others of its name.
    '--disable-features=WebRtcHideLocalIpsWithMdns',
    ...(options.reducesMotion ? ['--force-prefers-reduced-motion'] : []),
    ...(isPhone ? [`--user-agent=${ANDROID}`] : [])
  ])
  const browser = await launch({
    executablePath,
    env,
    args,
    ignoreDefaultArgs: KEEP_HIDDEN_TABS_BUSY,
    timeout: scaleTimeout(COMMAND_MS),
    defaultViewport: null,
    // Reporting every request costs CPU time, and no test reads it.
    networkEnabled: false
  })
  const context = options.isPrivate ? await browser.createBrowserContext() : browser.defaultBrowserContext()
  const { quota } = options
  // The limit lasts as long as this session.
  const session = quota && (await (await context.newPage()).createCDPSession())
  const setQuota = async (quotaSize?: number) =>
    quota && session?.send('Storage.overrideQuotaForOrigin', { origin: quota.origin, quotaSize })
  await setQuota(quota?.bytes)
  return {
    version: (await browser.version()).replace(/^.*\//, ''),
    newTab: async () => puppeteerTab(await context.newPage(), options, isPhone),
    liftQuota: () => setQuota(),
    close: () => browser.close()
  }
}
