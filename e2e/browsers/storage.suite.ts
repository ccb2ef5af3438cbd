/** Runs the unit tests of everything that uses IndexedDB on each engine's own, on plain http. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { probePort } from '../support/server.ts'
import { runInTab } from './storage/runInTab.ts'
import { Browser, type BrowserOptions } from './support/browser.ts'
import { ENGINES, type Engine } from './support/driver.ts'
import { INSECURE_HOST, startProxy } from './support/proxy.ts'
import { allowPageError } from '../support/pageErrors.ts'

/** The unit tests run the same files on fake-indexeddb. */
const CONTRACTS = [
  'src/library/browser/idbOutboxStore.test.ts',
  'src/library/outbox/outbox.test.ts',
  'src/platform/browser/channelStore.test.ts',
  'src/platform/browser/idbStore.test.ts',
  'src/platform/browser/idbTransaction.test.ts',
  'src/platform/browser/originDb.test.ts',
  'src/platform/browser/plotFolder.test.ts',
  'src/platform/browser/transactionQueue.test.ts',
  'src/tab/library/channelCache.test.ts'
]
const QUOTA_TESTS = ['e2e/browsers/storage/quota.browser.ts']
/** A quota that a test fills within a few seconds. */
const QUOTA_BYTES = 8 * 1024 * 1024

async function expectToPass(files: string[], engine: Engine, port: number, options: BrowserOptions): Promise<void> {
  // The page is Vitest's, which lists uncaught errors among the failures. It has more when its server closes.
  allowPageError(/[?&]sessionId=/)
  const proxy = await startProxy(port)
  onTestFinished(() => proxy.stop())
  const browser = await Browser.launch(engine, proxy.port, options)
  onTestFinished(() => browser.close())
  const outcome = await runInTab(browser, port, files)
  console.log(`${engine} ${browser.version}: ${outcome.passed} tests passed`)
  if (outcome.failures.length > 0) expect.fail(outcome.failures.join('\n\n'))
  expect(outcome.files.toSorted()).toEqual(files)
}

describe.each(ENGINES)('IndexedDB in %s', engine => {
  it.each([
    ['on disk', false],
    ['in a private window', true]
  ])('meets the contracts %s', async (_, isPrivate) => {
    await expectToPass(CONTRACTS, engine, await probePort(0), { isPrivate })
  })

  it('leaves nothing half-written when its quota is used up', async () => {
    const port = await probePort(0)
    const quota = { origin: `http://${INSECURE_HOST}:${port}`, bytes: QUOTA_BYTES }
    await expectToPass(QUOTA_TESTS, engine, port, { quota })
  })
})
