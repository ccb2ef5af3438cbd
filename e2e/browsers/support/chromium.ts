/** Drives Chromium through Playwright, using the same build as the other end-to-end tests. */
import { chromium } from 'playwright-core'
import { launchOptions } from '../../support/chromium'
import { scaleTimeout } from '../../support/wait'
import { COMMAND_MS, LAPTOP, type Driver } from './driver'

export async function launchChromium(proxyPort: number): Promise<Driver> {
  const options = await launchOptions([`--proxy-server=socks5://127.0.0.1:${proxyPort}`])
  // Hiding WebRTC addresses behind mDNS names would send multicast to the local network. Chromium
  // reads only one --disable-features flag, so the existing one is extended.
  const args = options.args.map(flag =>
    flag.startsWith('--disable-features=') ? `${flag},WebRtcHideLocalIpsWithMdns` : flag
  )
  const browser = await chromium.launch({ ...options, args, timeout: scaleTimeout(COMMAND_MS) })
  const page = await browser.newPage({ viewport: LAPTOP })
  page.setDefaultTimeout(scaleTimeout(COMMAND_MS))
  return {
    version: browser.version(),
    goto: url => page.goto(url),
    reload: () => page.reload(),
    back: () => page.goBack(),
    evaluate: expression => page.evaluate<string>(expression),
    resize: size => page.setViewportSize(size),
    click: (x, y) => page.mouse.click(x, y),
    type: keys => page.keyboard.type(keys),
    screenshot: path => page.screenshot({ path, caret: 'initial' }),
    close: () => browser.close()
  }
}
