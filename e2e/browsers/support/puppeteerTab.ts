/** Drives a tab of Chromium or Firefox. Unlike Playwright, Puppeteer lets a tab behind another become hidden. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'puppeteer-core'
import { readConsoleLine } from '../../support/pageErrors.ts'
import { scaleTimeout } from '../../support/wait.ts'
import {
  COMMAND_MS,
  DOUBLE_CLICK_MS,
  SIZE_OF,
  type Key,
  type LaunchOptions,
  type Point,
  type Size,
  type TabDriver
} from './driver.ts'

/** @param hasTouch whether the tab gets a touch screen instead of a mouse */
export async function puppeteerTab(page: Page, options: LaunchOptions, hasTouch = false): Promise<TabDriver> {
  const resize = (size: Size) => page.setViewport(hasTouch ? { ...size, isMobile: true, hasTouch } : size)
  const click = (x: number, y: number) => (hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y))

  async function swipe([first, ...others]: readonly Point[]): Promise<void> {
    const finger = await page.touchscreen.touchStart(...first!)
    for (const point of others) await finger.move(...point)
    await finger.end()
  }

  async function dragMouse([first, ...others]: readonly Point[]): Promise<void> {
    await page.mouse.move(...first!)
    await page.mouse.down()
    for (const point of others) await page.mouse.move(...point)
    await page.mouse.up()
  }

  async function doubleClick(x: number, y: number): Promise<void> {
    await Promise.all([click(x, y), sleep(DOUBLE_CLICK_MS)])
    if (hasTouch) return page.touchscreen.tap(x, y)
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
  }

  async function press(...keys: Key[]): Promise<void> {
    for (const key of keys) await page.keyboard.down(key)
    for (const key of keys.toReversed()) await page.keyboard.up(key)
  }

  page.setDefaultTimeout(scaleTimeout(COMMAND_MS))
  page.on('console', message => readConsoleLine(message.text()))
  await page.evaluateOnNewDocument(options.initScript)
  await resize(SIZE_OF[options.device])
  return {
    goto: url => page.goto(url),
    reload: () => page.reload(),
    back: () => page.goBack(),
    evaluate: expression => page.evaluate(expression) as Promise<string>,
    resize,
    click,
    doubleClick,
    drag: hasTouch ? swipe : dragMouse,
    type: keys => page.keyboard.type(keys),
    press,
    bringToFront: () => page.bringToFront(),
    screenshot: path => page.screenshot({ path, captureBeyondViewport: false }),
    close: () => page.close()
  }
}
