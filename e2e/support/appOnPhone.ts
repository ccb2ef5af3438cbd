/** Checks how a running application fits a phone. */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { appIn } from './apps.ts'
import { PHONE } from './classroom.ts'

/** A phone with the space that Safari's bars leave on an iPhone. */
export const SHORT_PHONE = { ...PHONE, viewport: { width: 390, height: 664 } }

/** Returns the line in the bar above a running application. */
export const statusLineOf = (page: Page): Locator => page.locator('.running-app > header').getByRole('status')

/** Checks that these parts of the application are wholly in view, and that the page around it cannot scroll. */
export async function expectInView(page: Page, selectors: string[]): Promise<void> {
  const frame = (await page.locator('.app-frame iframe').boundingBox())!
  expect(frame.y + frame.height).toBeLessThanOrEqual(page.viewportSize()!.height)
  expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0)
  for (const selector of selectors) {
    const part = appIn(page).locator(selector)
    await part.waitFor()
    const { top, overhang } = await part.evaluate(element => {
      const box = element.getBoundingClientRect()
      return { top: box.top, overhang: Math.max(box.bottom - innerHeight, box.right - innerWidth) }
    })
    expect(top, `the top of ${selector}`).toBeGreaterThanOrEqual(0)
    expect(overhang, `the hidden part of ${selector}`).toBeLessThanOrEqual(0)
  }
}
