/** Opens pages for the people of one test, each in a browser of their own. */
import type { BrowserContextOptions, Page } from 'playwright-core'
import { onTestFinished } from 'vitest'
import { sharedBrowser } from './chromium.ts'
import { openPage } from './page.ts'

/** Opens the address in a new context, which is closed when the test ends. */
export async function visitAlone(url: string, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...options })
  onTestFinished(() => context.close())
  return openPage(context, url)
}
