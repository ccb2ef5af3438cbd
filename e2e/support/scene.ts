import type { FrameLocator, Locator, Page } from 'playwright-core'

/** Steps through the newest story of a lesson, or that of one question, once its simulation has been started. */
export async function watchScene(
  within: Page | FrameLocator | Locator,
  pressNext?: () => Promise<void>
): Promise<void> {
  const next = within.locator('.player .steps .primary').last()
  while ((await next.textContent()) === 'Next') await (pressNext?.() ?? next.click())
}
