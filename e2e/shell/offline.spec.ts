/** Tests the offline copy that the service worker keeps. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, press } from '../support/classroom.ts'
import { startFilterProxy } from '../support/filterProxy.ts'
import { openPage, showScreen } from '../support/page.ts'
import { startServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'
import { watchScene } from '../support/scene.ts'

/** Enough for the worker to store the whole build on a busy machine. */
const STORE_MS = 60_000

let context: BrowserContext
beforeEach(async () => {
  context = await (await sharedBrowser()).newContext({ serviceWorkers: 'allow', reducedMotion: 'reduce' })
})
afterEach(() => context.close())

const cacheNames = (page: Page) => page.evaluate(() => caches.keys())
const waitForOfflineCopy = (page: Page) =>
  waitFor('the offline copy', () => page.evaluate(() => navigator.serviceWorker.controller !== null), Boolean, STORE_MS)

/** Looks for a new build as a browser does after a navigation, and returns the state in which its worker ends. */
async function installUpgrade(): Promise<ServiceWorkerState> {
  const registration = await navigator.serviceWorker.ready
  const found = new Promise(resolve => registration.addEventListener('updatefound', resolve))
  await Promise.all([registration.update(), found])
  const worker = registration.installing ?? registration.waiting
  if (worker?.state === 'installing') await new Promise(resolve => worker.addEventListener('statechange', resolve))
  return worker?.state ?? 'redundant'
}

async function runLesson(page: Page): Promise<void> {
  await showScreen(page, '#/lab/lesson/1')
  await page.getByRole('radio').first().check()
  await page.getByRole('button', { name: 'Run the simulation' }).click()
  await watchScene(page)
  await page.locator('a[href^="#/lab?"]').first().waitFor()
}

describe('the offline copy', () => {
  it('runs a lesson that was never opened, and founds no network in place of the server’s room', async () => {
    const server = await startServer()
    const page = await openPage(context, `${server.url}/#/learn`)
    try {
      await waitForOfflineCopy(page)
    } finally {
      await server.stop()
    }
    // Routing turns the HTTP cache off, so only the service worker can supply the files.
    await context.route('**/unused', route => route.abort())
    await page.reload()
    await runLesson(page)
    await showScreen(page, '#/')
    await page.evaluate('void quorumble.join()')
    await page.getByText('cannot be reached. This tab keeps trying').waitFor()
    await runLesson(await openPage(context, `${server.url}/embed.html`))
  })

  it('stores no upgrade during a class, and catches up in a tab that stays open', async () => {
    const server = await startServer()
    onTestFinished(() => server.stop())
    const proxy = await startFilterProxy(server.port)
    onTestFinished(() => proxy.stop())
    const page = await openPage(context, `${proxy.url}/#/learn`)
    await waitForOfflineCopy(page)
    const oldCaches = await cacheNames(page)
    const room = await Classroom.open(server)
    onTestFinished(() => room.close())
    await page.clock.install()
    await page.goto(proxy.url)
    await page.getByLabel('Your name, shown to the class').waitFor()

    proxy.renameBuild()
    expect(await page.evaluate(installUpgrade)).toBe('redundant')
    expect(await cacheNames(page)).toEqual(oldCaches)

    await press(room.teacher, 'End the class')
    const isStored = async () => {
      await page.clock.fastForward('03:00')
      return page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null)
    }
    await waitFor('the upgrade to be stored', isStored, Boolean, STORE_MS)
    expect(await cacheNames(page)).toHaveLength(2)
  })

  it('gives way to a new build, and to another application, below a path', async () => {
    const host = await startStaticServer({ folder: '/~class/' })
    try {
      const page = await openPage(context, `${host.url}#/learn`)
      await waitForOfflineCopy(page)
      const [oldCache] = await cacheNames(page)

      host.deployNewBuild()
      await showScreen(page, '#/lab/lesson/1')
      await page.getByText('There is a newer version of this page').waitFor()
      await page.reload()
      expect(await page.locator('script[type=module]').getAttribute('src')).toContain('newer-assets')
      const isInstalled = async () => (await navigator.serviceWorker.ready).waiting !== null
      await waitFor('the new build to be stored', () => page.evaluate(isInstalled), Boolean, STORE_MS)
      // An address outside the worker's scope, so that no tab uses the old build any more.
      await page.goto(new URL('/', host.url).href)
      await waitFor(
        'the old cache to be deleted',
        () => cacheNames(page),
        names => !names.includes(oldCache!),
        STORE_MS
      )
      expect(await cacheNames(page)).toHaveLength(1)

      host.replaceWith('<h1>Another project</h1>')
      await page.goto(host.url)
      await page.getByRole('heading', { name: 'Another project' }).waitFor()
      await waitFor(
        'the caches to be deleted',
        () => cacheNames(page),
        names => names.length === 0,
        STORE_MS
      )
      expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0)
    } finally {
      await host.stop()
    }
  })
})
