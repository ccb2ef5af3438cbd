/** Checks in each engine that what an outbox has accepted takes effect once, despite other tabs and reloads. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { serverStatus } from '../support/node.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { startUserSite, type UserSite } from '../support/userSite.ts'
import { waitFor } from '../support/wait.ts'
import { Browser } from './support/browser.ts'
import { ENGINES, type Engine } from './support/driver.ts'
import { INSECURE_HOST, startProxy, type Proxy } from './support/proxy.ts'
import type { View } from './support/view.ts'

const INTERVAL_MS = 500
/** How often the two tabs send at the same moment. */
const ROUNDS = 6
/** The actions that an application sends just before a reload. */
const BURST = 10
const CATCH_UP_MS = 60_000

/** What the scripts of the two pages below provide. */
declare const list: { state: string[]; send(item: string): Promise<{ ok: boolean }> }
declare const results: { item: string; action: unknown; payment: unknown; id: string }[]
declare const startRound: (round: number) => void

const openList = (server: string, channel: string) => `
  import { startNode } from '${server}/quorumble.js'
  const node = await startNode({ join: '${server}' })
  window.list = await node.app({ channel: '${channel}', initial: [], apply: (items, item) => [...items, item] })`

/** A broadcast starts each round in all tabs at once. A timer would be late in the hidden one. */
const shopPage = (server: string, channel: string) => `<!doctype html><script type="module">
  ${openList(server, channel)}
  const to = node.status().room.authority.publicKey
  async function pay() {
    const sent = await node.submit({ kind: 'transfer', to, amount: '1' })
    return sent.ok ? { ...(await node.waitForTransaction(sent.value.id)), id: sent.value.id } : sent
  }
  new BroadcastChannel('rounds').onmessage = async ({ data: round }) => {
    const item = location.search.slice(1) + round
    const [payment, action] = await Promise.all([pay(), list.send(item)])
    results.push({ item, action: action.ok || action.message, payment: payment.ok || payment.message, id: payment.id })
  }
  window.results = []
  window.startRound = round => new BroadcastChannel('rounds').postMessage(round)
</script>`

const range = (length: number) => Array.from({ length }, (_, i) => i)

let folder: string
let server: RunningServer
let site: UserSite
let proxy: Proxy

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-outbox-'))
  const file = join(folder, 'list.html')
  await writeFile(file, `<!doctype html><title>List</title><script type="module">${openList('', 'list')}</script>`)
  ;[server, site] = await Promise.all([
    startServer({ intervalMs: INTERVAL_MS, args: ['--app', file] }),
    startUserSite()
  ])
  proxy = await startProxy(server.port, site.port)
})
afterAll(async () => {
  await Promise.all([proxy?.stop(), site?.stop(), server?.stop()])
  await rm(folder, { recursive: true, force: true })
})

async function launch(engine: Engine): Promise<Browser> {
  const browser = await Browser.launch(engine, proxy.port)
  onTestFinished(() => browser.close())
  return browser
}

/** Sends one more action, which follows all that the outbox has, and returns the list once it is final. */
async function listEndingWith(view: View, last: string): Promise<string[]> {
  await view.until('the application', () => 'list' in window)
  await view.run(item => void list.send(item), last)
  return view.until(`"${last}" in the list`, item => (list.state.includes(item) ? list.state : null), last)
}

describe.each(ENGINES)('the outbox in %s', engine => {
  const serverUrl = () => `http://${INSECURE_HOST}:${server.port}`

  it('executes once each action and payment that two tabs of a site send at the same moment', async () => {
    site.files.set('/shop', { text: shopPage(serverUrl(), `shop-${engine}`) })
    const browser = await launch(engine)
    const tabs = { a: await browser.newTab(), b: await browser.newTab() }
    for (const [name, tab] of Object.entries(tabs)) {
      await tab.open(`http://${INSECURE_HOST}:${site.port}/shop?${name}`)
      await listEndingWith(tab, name)
    }
    for (const round of range(ROUNDS)) {
      await tabs.b.run(number => startRound(number), round)
      for (const tab of Object.values(tabs)) await tab.until('the outcomes', done => results.length > done, round)
    }

    const outcomes = [...(await tabs.a.run(() => results)), ...(await tabs.b.run(() => results))]
    const items = ['a', 'b'].flatMap(name => range(ROUNDS).map(round => `${name}${round}`))
    expect(outcomes).toMatchObject(items.map(item => ({ item, action: true, payment: true })))
    expect(new Set(outcomes.map(({ id }) => id)).size).toBe(items.length)
    expect((await listEndingWith(tabs.b, 'end')).toSorted()).toEqual(['a', 'b', ...items, 'end'].toSorted())
  })

  async function openListInRoom() {
    const tab = await (await launch(engine)).newTab()
    await tab.open(serverUrl())
    await tab.click(/^Take part$/)
    const { finalHeight } = await serverStatus(server.url)
    await waitFor(
      'the tab to catch up',
      () => tab.status(),
      status => status.finalHeight >= finalHeight,
      CATCH_UP_MS
    )
    // The page shows a snapshot's banner for a moment longer, and that moves the list of applications when it goes.
    const { items } = await (await fetch(`${server.url}/api/apps`)).json()
    await tab.show(`#/apps/${items.find(({ title }) => title === 'List').id}`)
    return tab
  }

  it('keeps the actions, in order, that the room’s page has received just before a reload', async () => {
    const tab = await openListInRoom()
    const before = await listEndingWith(tab.app, `${engine} first`)

    // An application's alert takes the same way to the page as its actions, so it arrives just after them.
    await tab.run(() => {
      const reloading = new MutationObserver(() => {
        if (!document.body.textContent.includes('All sent')) return
        reloading.disconnect()
        location.reload()
      })
      reloading.observe(document.body, { subtree: true, childList: true, characterData: true })
      Object.assign(window, { isOld: true })
    })
    const items = range(BURST).map(number => `${engine} ${number}`)
    await tab.app.run(all => {
      // The delay lets this call answer before its page goes.
      setTimeout(() => {
        for (const item of all) void list.send(item)
        alert('All sent')
      }, 200)
    }, items)
    await tab.until('the reload', () => !('isOld' in window))

    expect(await listEndingWith(tab.app, `${engine} last`)).toEqual([...before, ...items, `${engine} last`])
  })

  it('keeps the nonces of actions that a reload has caught between the outbox and the node', async () => {
    const tab = await openListInRoom()
    const before = await listEndingWith(tab.app, `${engine} opens`)

    await tab.run(() => {
      const post = Reflect.get(Worker.prototype, 'postMessage')
      Worker.prototype.postMessage = function (...args: [{ path?: string[] }]) {
        if (args[0].path?.[0] !== 'adopt') return Reflect.apply(post, this, args)
        // An engine may end the worker before it has said goodbye, unless the event comes early.
        dispatchEvent(new PageTransitionEvent('pagehide'))
        history.replaceState(null, '', '#/apps')
        setTimeout(() => location.reload(), 200)
      }
      Object.assign(window, { isOld: true })
    })
    const items = range(BURST).map(number => `${engine} signed ${number}`)
    await tab.app.run(all => void setTimeout(() => all.forEach(item => void list.send(item)), 200), items)
    await tab.until('the reload', () => !('isOld' in window))

    // The node needs a nonce before any application has opened the outbox.
    await tab.status()
    expect(await tab.run(() => window.quorumble!.submit({ kind: 'heartbeat' }))).toMatchObject({ ok: true })
    await tab.click(/^Open: List/)
    expect(await listEndingWith(tab.app, `${engine} ends`)).toEqual([...before, ...items, `${engine} ends`])
  })
})
