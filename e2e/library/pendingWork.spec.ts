/** Checks that what a page has accepted for sending takes effect once, whatever happens to its tab. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { startFilterProxy } from '../support/filterProxy.ts'
import type { FilterProxy } from '../support/filterProxy.ts'
import { openLibraryPage, run } from '../support/libraryPage.ts'
import { consoleOf } from '../support/page.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { freezeWorkers } from '../support/tabFaults.ts'
import { startUserSite } from '../support/userSite.ts'
import type { UserSite } from '../support/userSite.ts'
import { waitFor } from '../support/wait.ts'

const PATIENCE_MS = 120_000

let server: RunningServer
let site: UserSite
let wifi: FilterProxy
let context: BrowserContext
let channels = 0

beforeAll(async () => {
  ;[server, site] = await Promise.all([startServer({ intervalMs: 300 }), startUserSite()])
})
afterAll(() => Promise.all([server.stop(), site.stop()]))
beforeEach(async () => {
  channels++
  wifi = await startFilterProxy(server.port)
  context = await (await sharedBrowser()).newContext()
})
afterEach(async () => {
  await context.close()
  await wifi.stop()
})

const range = (length: number): number[] => Array.from({ length }, (_, i) => i)

/** Starts a node, and opens an application that lists its actions as `app`. */
const openApp = (page: Page): Promise<unknown> =>
  run(
    page,
    `start().then(registered).then(async () => {
      window.app = await node.app({ channel: 'list-${channels}', initial: [], apply: (list, action) => [...list, action] })
    })`
  )

function openPage(host = 'localhost'): Promise<Page> {
  const { port } = new URL(wifi.url)
  return openLibraryPage(context, `http://${host}:${site.port}/`, `http://${host}:${port}`)
}

async function openTab(host?: string): Promise<Page> {
  const page = await openPage(host)
  await openApp(page)
  return page
}

/** An expression that sends the numbers below `count`, and leaves the promises in `sent`. */
const sendNumbers = (count: number): string =>
  `void (window.sent = Array.from({ length: ${count} }, (_, i) => app.send(i)))`

const until = (page: Page, condition: string): Promise<unknown> =>
  waitFor(condition, () => run(page, condition), Boolean, PATIENCE_MS)

/** Returns the application's state once nothing that was sent before can still become final. */
async function finalList(page: Page): Promise<unknown[]> {
  await until(page, 'app.pending.length === 0')
  expect(await run(page, "app.send('end')")).toMatchObject({ ok: true })
  return run(page, 'app.state.slice(0, -1)')
}

/** Freezes the page and its worker, as a phone does. @returns a function that wakes them */
async function freeze(page: Page): Promise<() => Promise<void>> {
  const wakeWorkers = await freezeWorkers(page)
  const session = await context.newCDPSession(page)
  await session.send('Debugger.enable')
  await session.send('Debugger.pause')
  return async () => {
    await session.send('Debugger.disable')
    await wakeWorkers()
  }
}

describe.each(['localhost', INSECURE_HOST])('pending work on %s', host => {
  it('survives a reload at once after it was accepted, and stays ahead of later actions', async () => {
    const page = await openTab(host)
    await run(page, "addEventListener('pagehide', () => void app.send('goodbye'))")
    await Promise.all([page.waitForEvent('load'), run(page, `(${sendNumbers(50)}, location.reload())`)])
    await openApp(page)
    expect(await run(page, "app.send('later')")).toMatchObject({ ok: true })
    expect(await finalList(page)).toEqual([...range(50), 'goodbye', 'later'])
    expect(await run(page, 'Object.keys(localStorage)')).toEqual(['quorumble/library/default'])
  })

  it('of a closed tab is listed and sent by an open one', async () => {
    const [staying, closing] = [await openTab(host), await openTab(host)]
    wifi.setMode('refuse')
    const id = await run<string>(closing, "(await send('1000')).value.id")
    await run(closing, sendNumbers(50))
    await closing.close()
    await until(staying, 'app.pending.length === 50')
    wifi.setMode('pass')
    expect(await run(staying, `outcome('${id}')`)).toBe('final')
    expect(await finalList(staying)).toEqual(range(50))
    expect(await run(staying, 'spent()')).toBe(1000)
    expect(consoleOf(staying).filter(line => line.includes('Quorumble'))).toEqual([])
  })
})

describe('pending work', () => {
  it('survives a reload without a connection, up to the limit of the queue', async () => {
    const page = await openTab()
    wifi.setMode('refuse')
    await run(page, sendNumbers(1024))
    expect(await run(page, "app.send('one too many')")).toMatchObject({ code: 'busy' })
    await until(page, "node.transactions().some(({ status }) => status === 'pending')")
    await page.reload()
    wifi.setMode('pass')
    await openApp(page)
    expect(await finalList(page)).toEqual(range(1024))
  })

  it('survives the start, stop and start of React’s StrictMode, whichever database the last node gets', async () => {
    const page = await openTab()
    wifi.setMode('refuse')
    const id = await run<string>(page, "(await send('1000')).value.id")
    await run(page, `(${sendNumbers(40)}, app.stop(), await node.stop())`)
    await page.reload()
    wifi.setMode('pass')
    await run(page, 'void (window.first = start().then(() => node))')
    await run(page, 'first.then(async discarded => (await start(), await discarded.stop(), await node.stop()))')
    await openApp(page)
    expect(await finalList(page)).toEqual(range(40))
    expect(await run(page, `[await outcome('${id}'), await spent()]`)).toEqual(['final', 1000])
  })

  it('of a busy tab lets another tab’s action and payment pass', async () => {
    const [busy, other] = [await openTab(), await openTab()]
    wifi.setMode('refuse')
    await run(busy, sendNumbers(400))
    await until(other, 'app.pending.length === 400')
    await run(other, "void (window.results = Promise.all([app.send('click'), pay('1')]))")
    wifi.setMode('pass')
    expect(await run(other, 'results')).toMatchObject([{ ok: true }, 'final'])
    const list = await finalList(busy)
    // Only the 32 that were signed already come first.
    expect(list.indexOf('click')).toBeLessThanOrEqual(33)
    expect(list.filter(action => action !== 'click')).toEqual(range(400))
  })

  it('of a frozen tab is sent by another, and the tab learns every outcome when it wakes', async () => {
    const [frozen, other] = [await openTab(), await openTab()]
    wifi.setMode('refuse')
    await run(frozen, "void (window.paid = outcome((await send('1000')).value.id))")
    await run(frozen, sendNumbers(100))
    await until(other, 'app.pending.length === 100')
    const wake = await freeze(frozen)
    wifi.setMode('pass')
    await run(other, "Promise.all(Array.from({ length: 100 }, () => app.send('other')))")
    const list = await finalList(other)
    expect(list.filter(action => action !== 'other')).toEqual(range(100))

    await run(other, 'node.stop()')
    await wake()
    const indices = await run(frozen, '(await Promise.all(sent)).map(result => result.value?.index ?? result.code)')
    expect(indices).toEqual(range(100).map(action => list.indexOf(action)))
    expect(await run(frozen, '[await paid, app.pending]')).toEqual(['final', []])
    await until(frozen, "node.transactions().every(({ status }) => status === 'final')")
  })

  it('that release 0.6.0 left in the journal of a closed tab is sent by the next tab', async () => {
    const [first, second] = [await openTab(), await openTab()]
    await run(first, 'node.stop()')
    wifi.setMode('refuse')
    await run(second, `(await send('1000'), ${sendNumbers(3)})`)
    await until(second, 'node.transactions().length === 4')
    await run(second, 'node.stop()')
    await second.close()
    // That release wrote the same journals, but no outbox.
    const deleteOutbox = `await indexedDB.databases().then(all => new Promise(resolve => {
      indexedDB.deleteDatabase(all.find(({ name }) => name.startsWith('quorumble-outbox/')).name).onsuccess = () => resolve()
    }))`
    await run(first, deleteOutbox)
    await run(first, 'start()')
    expect(await run(first, 'node.transactions().map(({ status }) => status)')).toEqual(range(4).map(() => 'pending'))
    await run(first, 'node.stop()')
    wifi.setMode('pass')
    await openApp(first)
    expect(await finalList(first)).toEqual(range(3))
    expect(await run(first, 'spent()')).toBe(1000)
  })
})
