/**
 * Drives the system's Firefox with Puppeteer over WebDriver BiDi. Playwright would need a patched
 * build.
 */
import { launch } from 'puppeteer-core'
import { browserProgram } from '../../../scripts/test/browserPrograms.mjs'
import { scaleTimeout } from '../../support/wait'
import { COMMAND_MS, LAPTOP, PHONE, type Device, type Driver } from './driver'

/**
 * Headless Firefox reports no pointer at all. In its preferences, 6 is a mouse (fine, and able to
 * hover) and 1 is a finger (coarse).
 */
const POINTERS = { laptop: 6, phone: 1 }

export async function launchFirefox(proxyPort: number, device: Device = 'laptop', isPrivate = false): Promise<Driver> {
  const pointer = POINTERS[device]
  const browser = await launch({
    browser: 'firefox',
    executablePath: browserProgram('firefox'),
    timeout: scaleTimeout(COMMAND_MS),
    defaultViewport: null,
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
      'ui.primaryPointerCapabilities': pointer,
      'ui.allPointerCapabilities': pointer
    }
  })
  const page = (await browser.pages())[0] ?? (await browser.newPage())
  page.setDefaultTimeout(scaleTimeout(COMMAND_MS))
  await page.setViewport(device === 'phone' ? PHONE : LAPTOP)
  return {
    version: (await browser.version()).replace(/^.*\//, ''),
    goto: url => page.goto(url),
    reload: () => page.reload(),
    back: () => page.goBack(),
    evaluate: expression => page.evaluate(expression) as Promise<string>,
    resize: size => page.setViewport(size),
    click: (x, y) => page.mouse.click(x, y),
    type: keys => page.keyboard.type(keys),
    screenshot: path => page.screenshot({ path, captureBeyondViewport: false }),
    close: () => browser.close()
  }
}
