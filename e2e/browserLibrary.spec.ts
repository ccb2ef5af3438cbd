/** Runs `/quorumble.js` in a page on another origin. The other engines are in browsers/library.suite.ts. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { INSECURE_HOST, sharedBrowser } from './support/chromium'
import { openLibraryPage, run } from './support/libraryPage'
import { consoleOf } from './support/page'
import { startServer } from './support/server'
import type { RunningServer } from './support/server'
import { freezeWorkers } from './support/tabFaults'
import { startUserSite } from './support/userSite'
import type { UserSite } from './support/userSite'

const INTERVAL_MS = 500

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

describe('the browser library', () => {
  it('continues its waits and a pending payment after the back/forward cache', async () => {
    const page = await open()
    await run(page, 'start().then(registered)')
    const id = await run<string>(page, "(await send('1000')).value.id")
    await run(page, `void (window.waiting = outcome('${id}'))`)
    for (const type of ['pagehide', 'pageshow'])
      await run(page, `dispatchEvent(new PageTransitionEvent('${type}', { persisted: true }))`)
    expect(await run(page, '[await waiting, await spent()]')).toEqual(['final', 1000])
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
    const page = await open('/', 'localhost', forger.port)
    await run(page, 'start()')
    const key = await run<string>(page, 'node.status().room.authority.publicKey')
    const results = await run(page, `Promise.all([node.account('${key}'), node.prove('agent/${key}')])`)
    const failure = { ok: false, ...failureOf(forged === 'header' ? 'bad-reply' : 'bad-branch', /false|verif/) }
    expect(results).toEqual([failure, failure])
    if (forged === 'header') expect(await run(page, 'node.status().finalHeight')).toBe(0)
  })
})
