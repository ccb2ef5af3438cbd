import type { FrameLocator, Page } from 'playwright-core'

/** Steps through a lesson's scene to its end, once its simulation has been started. */
export async function watchScene(page: Page | FrameLocator, pressNext?: () => Promise<void>): Promise<void> {
  const next = page.locator('.scene .steps .primary')
  while ((await next.textContent()) === 'Next') await (pressNext?.() ?? next.click())
}
