/** Makes every context that Playwright opens in this process report its errors, whichever way a test launches it. */
import { chromium, type Browser, type BrowserContext, type Page } from 'playwright-core'
import { readConsoleLine, recordPageError, WATCH_ERRORS_SCRIPT } from './pageErrors.ts'

/** The scripts of the page's workers and of the library's. An application's worker has a blob URL without an origin. */
const OWN_WORKER = /\.worker\b|^blob:http/

function watchWorkers(page: Page): void {
  page.on('worker', worker => {
    // The worker may end before the script arrives.
    if (OWN_WORKER.test(worker.url())) worker.evaluate(WATCH_ERRORS_SCRIPT).catch(() => undefined)
  })
}

async function watchContext(context: BrowserContext): Promise<BrowserContext> {
  context.on('console', message => readConsoleLine(message.text()))
  // A worker's unhandled rejection never reaches its page.
  context.on('weberror', report => {
    const { url } = report.location()
    const { stack, message } = report.error()
    if (OWN_WORKER.test(url)) recordPageError(`Uncaught in a worker: ${stack || message}\n  in ${url}`)
  })
  context.pages().forEach(watchWorkers)
  context.on('page', watchWorkers)
  await context.addInitScript({ content: WATCH_ERRORS_SCRIPT })
  return context
}

/** `browser.newPage` also calls `newContext`. */
async function watchBrowser(browser: Browser): Promise<Browser> {
  const newContext = browser.newContext.bind(browser)
  browser.newContext = async options => watchContext(await newContext(options))
  await Promise.all(browser.contexts().map(watchContext))
  return browser
}

const launch = chromium.launch.bind(chromium)
const launchPersistentContext = chromium.launchPersistentContext.bind(chromium)
const connectOverCDP = chromium.connectOverCDP.bind(chromium)
chromium.launch = async (...args) => watchBrowser(await launch(...args))
chromium.launchPersistentContext = async (...args) => watchContext(await launchPersistentContext(...args))
chromium.connectOverCDP = async (...args) => watchBrowser(await connectOverCDP(...args))
