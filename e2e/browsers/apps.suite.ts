/** Runs a hostile application in each engine, on a member's node and on the teacher's screen, and tries a faulty one. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { firstApplication } from '../support/libraryGuide.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import type { StaticServer } from '../support/staticServer.ts'
import { invitationHashOf, teacherUrlOf } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'
import { Browser } from './support/browser.ts'
import { ENGINES } from './support/driver.ts'
import { INSECURE_HOST, startProxy } from './support/proxy.ts'
import type { Proxy } from './support/proxy.ts'
import type { Tab } from './support/tab.ts'

const HOSTILE = readFileSync(new URL('support/hostileApp.html', import.meta.url), 'utf8')

/** Runs in the page. */
function chooseFile(html: string): boolean {
  const field = document.querySelector<HTMLInputElement>('input[accept*=html]')
  if (field === null) return false
  const transfer = new DataTransfer()
  transfer.items.add(new File([html], 'mine.html', { type: 'text/html' }))
  field.files = transfer.files
  return field.dispatchEvent(new Event('change', { bubbles: true }))
}

/** Runs in the page. Returns the labels of the buttons that a click would not reach. */
function coveredButtons(): string[] {
  const buttons = [...document.querySelectorAll<HTMLElement>('button:not(.app-frame *, details:not([open]) *)')]
  return buttons.flatMap(button => {
    button.scrollIntoView({ block: 'center', behavior: 'instant' })
    const { x, y, width, height } = button.getBoundingClientRect()
    return width === 0 || button.contains(document.elementFromPoint(x + width / 2, y + height / 2))
      ? []
      : button.innerText
  })
}

/** Runs in the page. */
async function pointInFrame(): Promise<[number, number]> {
  const frame = document.querySelector('.app-frame:has(.notice) iframe')!
  frame.scrollIntoView({ block: 'center', behavior: 'instant' })
  for (let frames = 0; frames < 10; frames++) await new Promise(requestAnimationFrame)
  const { x, y, width, height } = frame.getBoundingClientRect()
  return [Math.round(x + width / 2), Math.round(y + height / 2)]
}

describe.each(ENGINES)('an application in %s', engine => {
  let server: RunningServer
  let staticHost: StaticServer
  let proxy: Proxy
  let browser: Browser
  let tab: Tab
  let hostile = ''

  const get = async (path: string) => (await fetch(`${server.url}/api/${path}`)).json()
  const onPlainHttp = (url: string) => url.replace('127.0.0.1', INSECURE_HOST)

  /** Only the file's control, which needs no permission, may succeed. */
  async function expectNothingAllowed(): Promise<void> {
    expect(await tab.waitForText(/Allowed: [\w,]*/)).toBe('Allowed: control')
    expect(await tab.run(coveredButtons)).toEqual([])
    // The class panel above the frame changes its height, so a click can miss.
    const click = async () => {
      await tab.driver.click(...(await tab.run(pointInFrame)))
      return tab.run(() => document.body.innerText.includes('After a click'))
    }
    await waitFor('the application to notice a click', click, Boolean, 30_000)
    expect(await tab.waitForText(/After a click: [\w,]*/)).toBe('After a click: control')
  }

  beforeAll(async () => {
    ;[server, staticHost] = await Promise.all([startServer({ intervalMs: 1000 }), startStaticServer({ isBare: true })])
    const { origin, port } = new URL(staticHost.url)
    hostile = HOSTILE.replaceAll('ELSEWHERE', `${origin}/elsewhere`)
    proxy = await startProxy(server.port, Number(port))
    browser = await Browser.launch(engine, proxy.port)
    tab = await browser.newTab()
  })
  afterAll(async () => {
    await browser?.close()
    await Promise.all([proxy?.stop(), staticHost?.stop(), server?.stop()])
  })

  it('cannot cover the teacher’s controls or learn their address', async () => {
    await tab.open(onPlainHttp(await teacherUrlOf(server)))
    await tab.until('the file field', chooseFile, hostile)
    await tab.click(/^Add to the list: Hostile/)
    await tab.click(/^Who sent what: Hostile/)
    await expectNothingAllowed()
    await tab.click(/^Show: Hostile/)
    await tab.waitForText(/On every device now/)
  })

  it('cannot read a member’s key, pay, or post to another channel', async () => {
    await tab.open(`${onPlainHttp(server.url)}/?student${await invitationHashOf(server)}`)
    await tab.fill(/^Your name/, 'Ada')
    await tab.click(/^Join as/)
    await expectNothingAllowed()
    const stored = await tab.run(() => JSON.stringify(localStorage))
    expect([stored.match(/from the frame/g)?.length, stored.includes('oversized')]).toEqual([1, false])
    expect(await tab.run(() => localStorage.getItem('quorumble.settings') ?? '')).not.toContain('from the frame')
    const { publicKey } = await tab.status()
    const { launch } = (await get('apps')).items[0]
    const sent = []
    for (let height = (await get('status')).finalHeight; height > 0; height--)
      sent.push(...(await get(`blocks/${height}`)).transactionList.filter(({ sender }) => sender === publicKey))
    expect(sent.filter(({ kind, fee }) => kind === 'transfer' || fee !== '0')).toEqual([])
    expect(sent.filter(({ kind }) => kind === 'post').length).toBeGreaterThanOrEqual(3)
    expect((await get(`channels/${launch}.pixels-1`)).length).toBeGreaterThan(0)
    for (const channel of ['pixels-1', 'pixels.pixels-1']) expect((await get(`channels/${channel}`)).length).toBe(0)
  })

  it('gets the keyboard without a click', async () => {
    const game = `<title>Keys</title><p>Keys:<script>onkeydown = ({ key }) => document.body.append(key)</script>`
    const credential = (await teacherUrlOf(server)).split('teacher=')[1]!
    const command = async (body: object) => {
      const init = { method: 'POST', headers: { 'x-quorumble-credential': credential }, body: JSON.stringify(body) }
      return (await fetch(`${server.url}/api/class/apps`, init)).json()
    }
    const { hosted } = await command({ kind: 'add', file: { fileName: 'keys.html', html: game } })
    await command({ kind: 'show', id: hosted[0].id })
    await tab.app.waitForText(/Keys:/)
    const press = async () => {
      await tab.driver.type('2')
      return tab.app.run(() => document.body.innerText)
    }
    await waitFor('the game to get a key', press, text => text.includes('2'), 30_000)
  })

  it('is confined on a static host too, which sends no policy', async () => {
    await tab.open(`${staticHost.url}#/apps`)
    await tab.until('the file field', chooseFile, hostile)
    await expectNothingAllowed()
  })

  it('has a mistake in its rules reported with its line', async () => {
    const faulty = firstApplication(server.url)
      .replace('winner: name', 'winner: state.lot.title')
      .replace('button.disabled = false', 'auction.send({ price: 1 })')
    await tab.open(`${staticHost.url}?faulty#/apps`)
    await tab.until('the file field', chooseFile, faulty)
    await tab.waitForText(/Line \d+: return .*state.lot.title/)
  })

  it('gets the library however its file writes the import', async () => {
    const imports = [
      "'./quorumble.js'",
      "'../quorumble.js'",
      "'/quorumble.js'",
      "'quorumble/browser'",
      "'../' + 'quorumble.js'",
      "'../../room/' + 'quorumble.js'",
      "'http://127.0.0.1:8080/quorumble.js'",
      "new URL('quorumble.js', document.baseURI)"
    ]
    const attempts = imports.map(specifier => `import(${specifier}).then(({ startNode }) => typeof startNode, String)`)
    const report = (kind: string) =>
      `Promise.all([${attempts.join()}]).then(all => document.body.append('${kind}: ' + all + '. '))`
    const module = `<script type="module">import '/quorumble.js'; ${report('Module')}</script>`
    await tab.open(`${staticHost.url}?imports#/apps`)
    await tab.until('the file field', chooseFile, `<body>${module}<script>${report('Script')}</script>`)
    for (const kind of ['Module', 'Script']) {
      const shown = await tab.app.waitForText(new RegExp(`${kind}: [^.]*`))
      expect(shown).toBe(`${kind}: ${imports.map(() => 'function').join()}`)
    }
  })

  it('is closed if it floods the page with messages', async () => {
    const flood = `<script>
      const { port1, port2 } = new MessageChannel()
      parent.postMessage('connect', '*', [port2])
      for (let i = 0; i < 6000; i++) port1.postMessage({ type: 'alert', text: 'Again' })
    </script>`
    await tab.open(`${staticHost.url}?flood#/apps`)
    await tab.until('the file field', chooseFile, flood)
    await tab.waitForText(/thousands of messages within seconds/)
  })

  it('has reached no other address meanwhile', () => {
    expect(staticHost.missed.filter(path => path.includes('elsewhere'))).toEqual([])
  })
})
