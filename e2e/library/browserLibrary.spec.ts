/** Runs `/quorumble.js` in a page on another origin. The other engines are in browsers/library.suite.ts. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { guideExamples } from '../support/libraryGuide.ts'
import { openLibraryPage, run } from '../support/libraryPage.ts'
import { serverStatus } from '../support/node.ts'
import { consoleOf } from '../support/page.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { endWorkers, freezeWorkers } from '../support/tabFaults.ts'
import { startUserSite } from '../support/userSite.ts'
import type { UserSite } from '../support/userSite.ts'
import { waitFor } from '../support/wait.ts'

const INTERVAL_MS = 500
const PAYMENT_MS = 30_000

let server: RunningServer
let site: UserSite
let context: BrowserContext

beforeAll(async () => {
  ;[server, site] = await Promise.all([startServer({ intervalMs: INTERVAL_MS }), startUserSite()])
})
afterAll(() => Promise.all([server.stop(), site.stop()]))
beforeEach(async () => {
  context = await (await sharedBrowser()).newContext()
})
afterEach(() => context.close())

const open = (path = '/', host = 'localhost', port = server.port): Promise<Page> =>
  openLibraryPage(context, `http://${host}:${site.port}${path}`, `http://${host}:${port}`)

const failureOf = (code: string, message: RegExp) => ({ code, message: expect.stringMatching(message) as string })

describe.each(['localhost', INSECURE_HOST])('the browser library on %s', host => {
  it('is one agent in two tabs, whose equal payments both count', async () => {
    const tabs = [await open('/', host), await open('/', host)]
    const keys = await Promise.all(tabs.map(tab => run(tab, 'start()')))
    expect(keys[1]).toBe(keys[0])
    expect(await Promise.all(tabs.map(tab => run(tab, "pay('1000')")))).toEqual(['final', 'final'])
    expect(await run(tabs[0]!, 'spent()')).toBe(2000)
    expect(await run(tabs[0]!, "start({ data: 'savings' })")).not.toBe(keys[0])
    expect(tabs.flatMap(consoleOf).filter(line => !line.includes('404'))).toEqual([])
  })

  it('starts beside a frozen tab, which catches up when it wakes', async () => {
    const first = await open('/', host)
    const key = await run(first, 'start()')
    await run(first, 'registered()')
    const wake = await freezeWorkers(first)
    const second = await open('/', host)
    expect(await run(second, 'start()')).toBe(key)
    expect(await run(second, "pay('1000')")).toBe('final')
    await wake()
    expect(await run(first, "pay('500')")).toBe('final')
    expect(await run(first, 'spent()')).toBe(1500)
  })
})

it('asks the browser to keep the storage that holds its key', async () => {
  await context.addInitScript('StorageManager.prototype.persist = async () => (window.hasAsked = true)')
  const tab = await open()
  expect(await tab.evaluate('window.hasAsked')).toBeUndefined()
  await run(tab, 'start()')
  expect(await tab.evaluate('window.hasAsked')).toBe(true)
})

it('replaces a worker that the browser has ended, and continues as the same agent', async () => {
  const tab = await open()
  await run(tab, 'start()')
  expect(await run(tab, "pay('1000')")).toBe('final')
  const replacement = tab.waitForEvent('worker')
  await endWorkers(tab)
  await replacement
  expect(await run(tab, "pay('500')")).toBe('final')
  expect(await run(tab, 'spent()')).toBe(1500)
})

describe('the browser library', () => {
  it('continues its waits and payments after the back/forward cache', async () => {
    const page = await open()
    await run(page, 'start().then(registered)')
    const id = await run<string>(page, "(await send('1000')).value.id")
    await run(page, `void (window.waiting = outcome('${id}'))`)
    const leaveAndReturn = "['pagehide', 'pageshow'].map(type => dispatchEvent(new PageTransitionEvent(type)))"
    expect(await run(page, `(${leaveAndReturn}, await send('500'))`)).toMatchObject({ ok: true })
    expect(await run(page, "[await waiting, await pay('1'), await spent()]")).toEqual(['final', 'final', 1501])
  })

  it('ends its worker and its waits when it stops', async () => {
    const page = await open()
    await run(page, 'start()')
    await run(page, 'void (window.waiting = failure(node.until(() => false)))')
    await run(page, 'node.stop()')
    expect(await run(page, '[await waiting, await node.account()]')).toMatchObject([
      { code: 'stopped' },
      { ok: false, code: 'stopped' }
    ])
    await expect.poll(() => page.workers(), { timeout: 30_000 }).toEqual([])
  })

  it('receives the payments that were made while it was away, as in the guide', async () => {
    const [payer, shop] = [await open(), await open()]
    await run(payer, "start({ data: 'payer' }).then(registered)")
    const to = await run<string>(shop, 'start()')
    await run(shop, 'registered()')
    const listen = () => run(shop, `void (async () => { ${guideExamples(server.url).payments} })()`)
    const pay = (amount: number) =>
      run(
        payer,
        `node.waitForTransaction((await node.submit({ kind: 'transfer', to: '${to}', amount: '${amount}' })).value.id)`
      )
    const received = async () => consoleOf(shop).flatMap(line => /Received (\d+)/.exec(line)?.[1] ?? [])
    await listen()
    await pay(1)
    await waitFor('the first payment', received, amounts => amounts.length > 0, PAYMENT_MS)
    await shop.reload()
    await pay(2)
    await run(shop, 'start()')
    await listen()
    expect(await waitFor('the second payment', received, amounts => amounts.length > 1, PAYMENT_MS)).toEqual(['1', '2'])
  })

  it('says that its server is away, and completes the payments of a reloaded and a waiting page', async () => {
    const first = await startServer({ intervalMs: INTERVAL_MS })
    onTestFinished(() => first.stop())
    const pages = [await open('/', 'localhost', first.port), await open('/', INSECURE_HOST, first.port)]
    const inBoth = (script: string) => Promise.all(pages.map(page => run<string>(page, script)))
    await inBoth('start().then(registered)')
    await first.kill()
    await inBoth("node.until(({ connection }) => connection.state === 'server-unreachable')")
    const ids = await inBoth("(await send('1000')).value.id")
    await pages[0]!.reload()
    const second = await startServer({ port: first.port, dataDir: first.dataDir })
    onTestFinished(() => second.stop())
    await run(pages[0]!, 'start()')
    expect(await Promise.all(pages.map((page, i) => run(page, `outcome('${ids[i]}')`)))).toEqual(['final', 'final'])
  })

  it('needs only one of its servers', async () => {
    const page = await open()
    await run(page, `start({ join: ['/no-server/', 'http://localhost:${server.port}'] })`)
    expect(await run(page, "pay('1')")).toBe('final')
  })

  it('joins only the pinned room, and starts from a checkpoint although it has stored a chain', async () => {
    const page = await open()
    expect(await run(page, "failure(start({ networkId: 'ab'.repeat(32) }))")).toEqual(
      failureOf('other-room', /hosts room [0-9a-f]{64}, not (ab){32}/)
    )
    await run(page, 'start().then(registered)')
    const pins = await run<object>(
      page,
      `await (async () => {
        for await (const { height, hash } of node.finalHeads())
          return { networkId: node.status().networkId, checkpoint: { height, hash } }
      })()`
    )
    await run(page, `node.stop().then(() => start(${JSON.stringify(pins)}))`)
    expect(await run(page, 'spent()')).toBe(0)
    await run(page, "node.stop().then(() => start({ checkpoint: { height: 1, hash: 'ab'.repeat(32) } }))")
    expect(await run(page, 'node.account()')).toMatchObject({ ok: false, code: expect.stringMatching(/^checkpoint-/) })
  })

  it.each([
    ["worker-src 'self'", 'worker-blocked', /Add blob: to worker-src/],
    ["trusted-types other; require-trusted-types-for 'script'", 'worker-blocked', /quorumble-library/],
    ['script-src http: blob:', 'wasm-blocked', /'wasm-unsafe-eval'/],
    ["connect-src 'self'", 'server-unreachable', /connect-src/]
  ])('names the remedy for the policy %s', async (policy, code, remedy) => {
    allowPageError(/^Policy violation|WebAssembly/)
    site.files.set('/strict', { text: '<!doctype html><script type="module" src="/start.js"></script>', policy })
    site.files.set('/start.js', { text: 'window.result = failure(start())' })
    expect(await run(await open('/strict'), 'result')).toEqual(failureOf(code, remedy))
  })

  it('runs under the strictest policy that the guide allows', async () => {
    const host = `localhost:${server.port}`
    const policy = `default-src 'none'; script-src 'self' ${host} 'wasm-unsafe-eval'; worker-src blob:; connect-src http://${host} ws://${host}; trusted-types quorumble-library; require-trusted-types-for 'script'`
    site.files.set('/strict', { text: '<!doctype html><script type="module" src="/start.js"></script>', policy })
    site.files.set('/start.js', { text: "window.result = start().then(() => pay('1'))" })
    expect(await run(await open('/strict'), 'result')).toBe('final')
  })

  it('runs in memory, and says so, in a frame that may store nothing', async () => {
    site.files.set('/sandboxed', { text: '<!doctype html>', policy: 'sandbox allow-scripts' })
    const page = await open('/sandboxed')
    expect(await run(page, "start().then(() => pay('1'))")).toBe('final')
    expect(consoleOf(page).join()).toContain('does not let this site store data')
  })

  it.each(['header', 'balance', 'proof'])('reports an error and no value if the server forges a %s', async forged => {
    const forger = await startServer({
      by: 'faultyServer',
      intervalMs: INTERVAL_MS,
      env: { QUORUMBLE_FAULT: `forges-${forged}` }
    })
    onTestFinished(() => forger.stop())
    const finalHeight = async () => (await serverStatus(forger.url)).finalHeight
    await waitFor('a final block about which the server can lie', finalHeight, height => height > 0, PAYMENT_MS)
    const page = await open('/', 'localhost', forger.port)
    await run(page, 'start()')
    const key = await run<string>(page, 'node.status().room.authority.publicKey')
    const results = await run(page, `Promise.all([node.account('${key}'), node.prove('agent/${key}')])`)
    const failure = { ok: false, ...failureOf(forged === 'header' ? 'bad-reply' : 'bad-branch', /false|verif/) }
    expect(results).toEqual([failure, failure])
    if (forged === 'header') expect(await run(page, 'node.status().finalHeight')).toBe(0)
  })
})
