/** Runs the guide's plain page, which imports `/quorumble.js` from another origin, in each engine. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { firstApplication, guideExamples } from '../support/libraryGuide.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startUserSite } from '../support/userSite.ts'
import type { UserSite } from '../support/userSite.ts'
import { Browser } from './support/browser.ts'
import { ENGINES } from './support/driver.ts'
import { INSECURE_HOST, SECURE_HOST, startProxy } from './support/proxy.ts'
import type { Proxy } from './support/proxy.ts'
import type { Tab } from './support/tab.ts'

const INTERVAL_MS = 500

let server: RunningServer
let site: UserSite
let proxy: Proxy

beforeAll(async () => {
  ;[server, site] = await Promise.all([startServer({ intervalMs: INTERVAL_MS }), startUserSite()])
  proxy = await startProxy(server.port, site.port)
})
afterAll(() => Promise.all([proxy.stop(), site.stop(), server.stop()]))

/** Runs in the page. Returns the balance and its block, unless the block is too old or the balance is excluded. */
function shownBalance(aboveHeight: number, otherThan: number | null): { balance: number; height: number } | null {
  const [balance = NaN, height = NaN] = document.querySelector('output')!.value.split(' at block ').map(Number)
  return height > aboveHeight && balance !== otherThan ? { balance, height } : null
}

describe.each(ENGINES)('the browser library in %s', engine => {
  let browser: Browser
  let tab: Tab
  beforeAll(async () => {
    browser = await Browser.launch(engine, proxy.port)
    tab = await browser.newTab()
  })
  afterAll(() => browser.close())

  it.each([
    ['localhost', SECURE_HOST],
    [INSECURE_HOST, INSECURE_HOST]
  ])('pays, reloads and shows its proved balance on %s', async (host, serverHost) => {
    site.files.set('/wallet', { text: guideExamples(`http://${serverHost}:${server.port}`).page })
    await tab.open(`http://${host}:${site.port}/wallet`)
    expect(await tab.run(() => isSecureContext)).toBe(host === 'localhost')
    const first = await tab.until('a balance', shownBalance, 0, null)
    await tab.click(/^Pay/)
    const paid = await tab.until('a new balance', shownBalance, 0, first.balance)
    expect(paid.balance).toBe(first.balance - 1.5)

    await tab.reload()
    const reloaded = await tab.until('a balance after the reload', shownBalance, paid.height, null)
    expect(reloaded.balance).toBe(paid.balance)

    await tab.driver.goto(`http://${host}:${site.port}/`)
    await tab.driver.back()
    await tab.click(/^Pay/)
    const returned = await tab.until('a new balance after the Back button', shownBalance, 0, paid.balance)
    expect(returned.balance).toBe(first.balance - 3)
  })

  it('takes a lost key for no first visit', async () => {
    const loseKey = () =>
      new Promise(resolve => {
        indexedDB.open('quorumble').onsuccess = ({ target: { result: database } }) => {
          const transaction = database.transaction('settings', 'readwrite')
          const settings = transaction.objectStore('settings')
          settings.getAllKeys().onsuccess = ({ target }) =>
            settings.delete(target.result.find(key => key.endsWith('/loser')))
          transaction.oncomplete = () => resolve(database.close())
        }
      })
    const url = `http://${SECURE_HOST}:${server.port}`
    const text = `<body><script type="module">
      import { startNode } from '${url}/quorumble.js'
      startNode({ join: '${url}', data: 'loser' })
        .then(() => 'Started', ({ code, message }) => code + ': ' + message)
        .then(outcome => document.body.append(outcome))
    </script>`
    site.files.set('/loser', { text })
    await tab.open(`http://localhost:${site.port}/loser`)
    await tab.waitForText(/Started/)
    await tab.run(loseKey)
    await tab.reload()
    await tab.waitForText(/bad-data: The browser has lost this site’s key/)
  })

  it('runs the first application of the guide, whose state survives a reload', async () => {
    const text = firstApplication(`http://${SECURE_HOST}:${server.port}`).replace('auction-1', engine)
    site.files.set('/auction', { text })
    const shows = (price: number) => document.querySelector('output')!.value.startsWith(`${price} from `) || null
    await tab.open(`http://localhost:${site.port}/auction`)
    for (const price of [0, 1]) {
      await tab.until(`the price ${price}`, shows, price)
      await tab.click(/^Bid/)
      await tab.until(`the price ${price + 1}`, shows, price + 1)
      await tab.reload()
    }
    await tab.until('the price after a reload', shows, 2)
  })

  it('sends once what two nodes of a site have accepted just before a reload', async () => {
    const serverUrl = `http://${INSECURE_HOST}:${server.port}`
    const text = `<!doctype html><output></output><button disabled>Send</button><script type="module">
      import { startNode } from '${serverUrl}/quorumble.js'
      const [output, button] = document.querySelectorAll('output, button')
      const list = { channel: 'list-${engine}', initial: [], apply: (list, item) => [...list, item] }
      const apps = await Promise.all([0, 1].map(async () => (await startNode({ join: '${serverUrl}' })).app(list)))
      apps[0].subscribe(state => (output.value = apps[0].pending.length === 0 ? state.toSorted((a, b) => a - b) : ''))
      button.disabled = false
      button.onclick = () => {
        for (let i = 0; i < 80; i++) apps[i % 2].send(i)
        setTimeout(() => location.reload())
      }
    </script>`
    site.files.set('/list', { text })
    await tab.open(`http://${INSECURE_HOST}:${site.port}/list`)
    await tab.click(/^Send/)
    const shown = await tab.until('the final actions', () => document.querySelector('output')?.value || null)
    expect(shown).toBe(Array.from({ length: 80 }, (_, i) => i).join())
  })

  it('treats the words that objects inherit like any other, as every engine must', async () => {
    const serverUrl = `http://${INSECURE_HOST}:${server.port}`
    const text = `<!doctype html><output></output><script type="module">
      import { startNode } from '${serverUrl}/quorumble.js'
      const node = await startNode({ join: '${serverUrl}' })
      const initial = { counts: {}, notes: [], grid: [[0]] }
      function apply(state, { word, note, y, x, has }) {
        if (has) state.counts.hasOwnProperty(has)
        if (word) state.counts[word] = (state.counts[word] ?? 0) + 1
        if (note) state.notes = [...state.notes, note]
        if (y) state.grid[y][x] = 1
      }
      const app = await node.app({ channel: 'words-${engine}', initial, apply })
      const word = 'constructor'
      const actions = [{ word }, { note: word }, { word: 'valueOf', note: 'a' }, { y: word, x: 'isArray' }, { y: 'push', x: 'call' }]
      const results = await Promise.all(actions.map(action => app.send(action)))
      const { code } = await app.send({ has: 'a' })
      document.querySelector('output').value = JSON.stringify([results.map(({ ok }) => ok), app.state, Array.isArray([]), code])
    </script>`
    site.files.set('/words', { text })
    await tab.open(`http://${INSECURE_HOST}:${site.port}/words`)
    const shown = await tab.until('the final state', () => document.querySelector('output')!.value || null)
    const state = { counts: { constructor: 1, valueOf: 1 }, notes: ['constructor', 'a'], grid: [[0]] }
    expect(shown).toBe(JSON.stringify([[true, true, true, false, false], state, true, 'bad-app']))
  })

  it('opens an example application under the server’s content security policy', async () => {
    await tab.open(`http://${INSECURE_HOST}:${server.port}/examples/pixels.html`)
    await tab.click(/^Join$/)
    await tab.until('the wall', () => document.querySelector('#status')!.textContent.includes('is empty') || null)
  })

  it('names the remedy if a content security policy forbids its worker', async () => {
    allowPageError(/Policy violation: worker-src/)
    site.files.set('/strict', { text: '<!doctype html>', policy: "worker-src 'self'" })
    await tab.open(`http://localhost:${site.port}/strict`)
    const start = `({ startNode }) => startNode({ join: '${server.url}' })`
    const failure = `import('${server.url}/quorumble.js').then(${start}).then(String, error => error.message)`
    expect(await tab.driver.evaluate(failure)).toContain('Add blob: to worker-src')
  })
})
