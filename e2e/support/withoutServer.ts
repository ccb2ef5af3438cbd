/**
 * Runs specs without a server. The page comes from a static host, and each spec gets its own
 * browser context.
 */
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll } from 'vitest'
import { SOFTWARE_GPU_FLAGS, launchBrowser, sharedBrowser } from './chromium.ts'
import { withReport } from './report.ts'
import { startStaticServer } from './staticServer.ts'
import type { HostOptions, StaticServer } from './staticServer.ts'

interface Visit {
  url: string
  context: BrowserContext
  /** The pages to include in a failure report. The spec adds the pages that it opens. */
  pages: Page[]
}

interface VisitOptions extends BrowserContextOptions {
  /** Whether to run the spec in a dedicated browser with an emulated GPU. */
  hasGpu?: boolean
}

/**
 * Sets up a static host for a group of specs.
 * @returns a function that runs one spec, given a name for its failure report
 */
export function withoutServer(
  hostOptions?: HostOptions
): (name: string, body: (visit: Visit) => Promise<void>, options?: VisitOptions) => Promise<void> {
  let host: StaticServer
  beforeAll(async () => {
    host = await startStaticServer(hostOptions)
  })
  afterAll(() => host?.stop())
  return async (name, body, { hasGpu = false, ...options } = {}) => {
    const dedicatedBrowser = hasGpu ? await launchBrowser(SOFTWARE_GPU_FLAGS) : null
    const context = await (dedicatedBrowser ?? (await sharedBrowser())).newContext(options)
    const pages: Page[] = []
    try {
      await withReport(
        name,
        () => pages,
        () => host.missed.join('\n'),
        () => body({ url: host.url, context, pages })
      )
    } finally {
      await context.close()
      await dedicatedBrowser?.close()
    }
  }
}
