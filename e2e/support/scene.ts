import type { Frame, FrameLocator, Page } from 'playwright-core'

/** Steps through a lesson's scene to its end, once its simulation has been started. */
export async function watchScene(page: Page | Frame | FrameLocator): Promise<void> {
  const next = page.locator('.scene .steps .primary')
  while ((await next.textContent()) === 'Next') await next.click()
}
