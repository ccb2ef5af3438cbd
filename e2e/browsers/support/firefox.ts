/**
 * Drives the system's Firefox with Puppeteer over WebDriver BiDi. Playwright would need a patched
 * build.
 */
import { launch, type Browser } from 'puppeteer-core'
import { browserProgram } from '#scripts/test/browserPrograms'
import { scaleTimeout } from '../../support/wait.ts'
import { COMMAND_MS, type BrowserDriver, type LaunchOptions } from './driver.ts'
import { puppeteerTab } from './puppeteerTab.ts'

/**
 * Headless Firefox reports no pointer at all. In its preferences, 6 is a mouse (fine, and able to
 * hover) and 1 is a finger (coarse).
 */
const POINTERS = { laptop: 6, phone: 1 }

const PHONE_PREFERENCES = {
  'general.useragent.override': 'Mozilla/5.0 (Android 15; Mobile; rv:153.0) Gecko/153.0 Firefox/153.0',
  'ui.useOverlayScrollbars': 1
}

/** Runs in Firefox's own window. Older versions do not watch workers, so there it fails harmlessly. */
const REMOVE_WORKER_LISTENER = `ChromeUtils.importESModule(
  'chrome://remote/content/shared/js-process-actors/WebDriverWorkerListenerActor.sys.mjs'
).unregisterWebDriverWorkerListenerActor()`

interface BidiConnection {
  send(method: string, parameters: object): Promise<{ result: { contexts: { context: string }[] } }>
}

/**
 * Stops WebDriver from watching workers, which no test needs. While it watches, a worker that
 * starts a nested worker sometimes deadlocks inside Firefox on a busy machine, and the node's worker
 * starts several. A Firefox without WebDriver does not deadlock.
 */
async function stopWatchingWorkers(browser: Browser): Promise<void> {
  const { connection } = browser as unknown as { connection: BidiConnection }
  const { result } = await connection.send('browsingContext.getTree', { 'moz:scope': 'chrome' })
  const target = { context: result.contexts[0]!.context }
  await connection.send('script.evaluate', { expression: REMOVE_WORKER_LISTENER, target, awaitPromise: false })
}

export async function launchFirefox(options: LaunchOptions): Promise<BrowserDriver> {
  const { proxyPort, device, isPrivate } = options
  const pointer = POINTERS[device]
  const browser = await launch({
    browser: 'firefox',
    executablePath: browserProgram('firefox'),
    timeout: scaleTimeout(COMMAND_MS),
    defaultViewport: null,
    // `stopWatchingWorkers` needs this.
    args: ['--remote-allow-system-access'],
    // Reporting every request costs CPU time, and no test reads it.
    networkEnabled: false,
    extraPrefsFirefox: {
      'network.proxy.type': 1,
      'network.proxy.socks': '127.0.0.1',
      'network.proxy.socks_port': proxyPort,
      'network.proxy.socks5_remote_dns': true,
      'network.proxy.failover_direct': false,
      'network.proxy.allow_bypass': false,
      'network.dns.disabled': true,
      'network.trr.mode': 5,
      'network.manage-offline-status': false,
      // Disable mDNS multicast, as in Chromium.
      'media.peerconnection.ice.obfuscate_host_addresses': false,
      'browser.privatebrowsing.autostart': isPrivate,
      'ui.prefersReducedMotion': Number(options.reducesMotion),
      'ui.primaryPointerCapabilities': pointer,
      'ui.allPointerCapabilities': pointer,
      ...(options.quota && { 'dom.quotaManager.temporaryStorage.fixedLimit': options.quota.bytes / 1024 }),
      ...(device === 'phone' && PHONE_PREFERENCES)
    }
  })
  await stopWatchingWorkers(browser)
  return {
    version: (await browser.version()).replace(/^.*\//, ''),
    newTab: async () => puppeteerTab(await browser.newPage(), options),
    close: () => browser.close()
  }
}
