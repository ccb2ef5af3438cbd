/** Runs the first application of docs/guides/apps.md and the examples as pages of their own. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { releasedExample, repaintFirstPixel } from '../support/apps.ts'
import { audit } from '../support/axe.ts'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { firstApplication } from '../support/libraryGuide.ts'
import { joinTab } from '../support/node.ts'
import { consoleOf, recordConsole, showScreen } from '../support/page.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { startReverseProxy } from '../support/reverseProxy.ts'
import { unpackSample } from '../support/samples.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer, ServerOptions } from '../support/server.ts'
import { teacherUrlOf } from '../support/teacherUrl.ts'
import { scaleBlockInterval } from '../support/wait.ts'
import { startWireMeter } from '../support/wireMeter.ts'

const SOON = { timeout: 30_000 }
const MARKUP = '<b>Bob</b>'
/** The library's limit for a page of its own. */
const MAX_PENDING_ACTIONS = 1024

interface Testnet {
  url: string
  port: number
  nodes: {
    status(): { mempool: number }
    app(options: object): Promise<{ send(action: unknown): Promise<unknown> }>
  }[]
  partition(...groups: number[][]): Promise<void>
  heal(): Promise<void>
  stop(): Promise<void>
}

interface Library {
  startTestnet(options: { blockIntervalMs: number }): Promise<Testnet>
}

async function serve(options: ServerOptions = {}): Promise<RunningServer> {
  const server = await startServer({ intervalMs: 500, ...options })
  onTestFinished(() => server.stop())
  return server
}

async function startTestnet(): Promise<Testnet> {
  const library = (await import(pathToFileURL(await programFile('library')).href)) as Library
  const net = await library.startTestnet({ blockIntervalMs: scaleBlockInterval(300) })
  onTestFinished(() => net.stop())
  return net
}

/** Opens an address in a browser context of its own, and so as a new agent. */
async function visit(url: string): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ hasTouch: true })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  recordConsole(page)
  await page.goto(url)
  return page
}

/** @returns the file's `file:` address */
function saveToDisk(html: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-application-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'mine.html'), html)
  return pathToFileURL(join(folder, 'mine.html')).href
}

const press = (page: Page, name: string) => page.getByRole('button', { name }).click()
const says = (page: Page, text: RegExp) => expect.poll(() => page.locator('#status').innerText(), SOON).toMatch(text)

async function enter(url: string, name: string, expected: RegExp): Promise<Page> {
  const page = await visit(url)
  await page.getByLabel('Your name').fill(name)
  await press(page, 'Join')
  await says(page, expected)
  return page
}

/** Paints red from the first pixel of a row. */
async function paintRow(page: Page, row: number, count: number): Promise<void> {
  await page.getByRole('radio', { name: 'Red' }).check()
  const { x, y, width } = (await page.locator('#wall').boundingBox())!
  const centre = (index: number) => ((index + 0.5) * width) / 24
  await page.mouse.move(x + centre(0), y + centre(row))
  await page.mouse.down()
  await page.mouse.move(x + centre(count - 1), y + centre(row), { steps: 3 })
  await page.mouse.up()
}

/** Drags through the centres of these pixels, and leaves the button down. */
async function dragThrough(page: Page, ...pixels: [column: number, row: number][]): Promise<void> {
  const { x, y, width } = (await page.locator('#wall').boundingBox())!
  const centre = (index: number) => ((index + 0.5) * width) / 24
  for (const [step, [column, row]] of pixels.entries()) {
    await page.mouse.move(x + centre(column), y + centre(row))
    if (step === 0) await page.mouse.down()
  }
}

function showsPixels(page: Page, expected: { final: number; pending: number }): Promise<void> {
  const count = async () => ({
    final: await page.locator('#wall [style*="background-color: rgb"]').count(),
    pending: await page.locator('#wall .pending').count()
  })
  return expect.poll(count, SOON).toEqual(expected)
}

describe('the first application of the guide', () => {
  it('is shared by two browsers that open it from disk', async () => {
    const server = await serve()
    const file = saveToDisk(firstApplication(server.url))
    const [ada, bob] = await Promise.all([visit(file), visit(file)])
    await ada.getByRole('button').click()
    const first = await bob.getByText(/^1 from /).innerText()
    await ada.reload()
    await ada.getByRole('button').click()
    await bob.getByText(first.replace('1', '2')).waitFor()
  })

  it('reports mistakes in its rules on the console', async () => {
    const server = await serve()
    const faulty = firstApplication(server.url).replace('winner: name', 'winner: Math.random()')
    const page = await visit(saveToDisk(faulty))
    page.on('dialog', dialog => void dialog.dismiss())
    await page.getByRole('button').click()
    const printed = () => consoleOf(page).join('\n')
    await expect
      .poll(printed, SOON)
      .toMatch(/auction-1, action 0 .*{"price":1}.*\nTypeError.*(\n.*){1,3}mine\.html:\d+/)
    expect(printed()).toContain('apply() called Math.random()')
  })
})

describe('the pixel wall', () => {
  it('holds pixels back during a partition, also over a reload, and shows them to everyone after it', async () => {
    const net = await startTestnet()
    const url = `${net.url}/examples/pixels.html`
    const ada = await enter(url, 'Ada', /empty/)
    const bob = await enter(url.replace('127.0.0.1', INSECURE_HOST), MARKUP, /empty/)
    await paintRow(ada, 0, 24)
    await showsPixels(bob, { final: 24, pending: 0 })
    for (const key of ['ArrowDown', 'Space']) await bob.locator('#wall').press(key)
    await ada.getByText(MARKUP).waitFor()
    await ada.getByText(/^[34] of 4 validators made block \d+ final\.$/).waitFor()

    await net.partition([0, 1], [2, 3])
    await says(ada, /No block has become final/)
    await paintRow(ada, 5, 1)
    await says(ada, /^1 pixel of yours waits .* split/)
    await expect.poll(() => net.nodes[0]!.status().mempool, SOON).toBeGreaterThan(0)
    expect(await audit(ada, 'pixel wall')).toEqual([])
    await ada.reload()
    await showsPixels(ada, { final: 25, pending: 1 })
    await showsPixels(bob, { final: 25, pending: 0 })

    await net.heal()
    for (const page of [ada, bob]) await showsPixels(page, { final: 26, pending: 0 })
    expect([ada, bob].flatMap(consoleOf)).toEqual([])
  })

  it('sends a drag as few strokes, and shows as waiting only what the library has accepted', async () => {
    const net = await startTestnet()
    const page = await enter(`${net.url}/examples/pixels.html`, 'Ada', /empty/)
    await page.locator('#wall').tap()
    await showsPixels(page, { final: 1, pending: 0 })
    await net.partition([0, 1], [2, 3])
    await says(page, /No block has become final/)

    // A drag along four rows fills one stroke, and the rest is sent when it ends.
    await dragThrough(page, [0, 1], [23, 1], [23, 2], [0, 2], [0, 3], [23, 3], [23, 4], [0, 4])
    await showsPixels(page, { final: 1, pending: 64 })
    expect(await page.locator('#wall .drawn').count()).toBe(32)
    await page.mouse.up()
    await showsPixels(page, { final: 1, pending: 96 })

    await repaintFirstPixel(page.locator('#wall'), MAX_PENDING_ACTIONS - 3)
    await paintRow(page, 10, 5)
    await says(page, /^102 pixels of yours wait/)
    await paintRow(page, 11, 5)
    await says(page, /^Not painted: Too many of your strokes are waiting\. 102 pixels of yours wait .* split/)
    expect(await page.locator('#wall .drawn').count()).toBe(0)
    await page.reload()
    await showsPixels(page, { final: 1, pending: 102 })
  })

  it('holds pixels back while a teacher splits a class of simulated students', async () => {
    const server = await serve()
    const teacher = await visit(await teacherUrlOf(server))
    await teacher.getByRole('button', { name: 'Add 3 simulated' }).first().click()
    const page = await enter(`${server.url}/examples/pixels.html`, 'Ada', /empty/)
    await teacher.getByText('3 simulated students vote.', { exact: true }).waitFor({ timeout: 2 * SOON.timeout })
    for (const name of ['Split the room', 'Run it now']) await press(teacher, name)
    await says(page, /split/)
    await paintRow(page, 2, 4)
    await says(page, /^4 pixels of yours wait .* split/)
    await showsPixels(page, { final: 0, pending: 4 })
    await press(teacher, 'Back to normal')
    await showsPixels(page, { final: 4, pending: 0 })
  })

  it('ignores malformed actions, and fetches only new messages after a reload', async () => {
    const net = await startTestnet()
    const meter = await startWireMeter(net.port)
    onTestFinished(() => meter.stop())
    const stranger = await net.nodes[1]!.app({ channel: 'pixels-1', initial: 0, apply: () => 0 })
    const padding = 'x'.repeat(440)
    const malformed = [
      null,
      'red',
      { colour: 8, pixels: [9] },
      { colour: 2, pixels: [9, -1] },
      { colour: 2, pixels: 9 }
    ]
    const strokes = Array.from({ length: 96 }, () => ({ colour: 2, pixels: [0], padding }))
    await Promise.all([...malformed, ...strokes].map(action => stranger.send(action)))
    const page = await enter(`${meter.url}/examples/pixels.html`, '', /is final/)
    await showsPixels(page, { final: 1, pending: 0 })
    const firstVisit = meter.bytes()

    await page.goto('about:blank')
    await stranger.send({ colour: 2, pixels: [1] })
    meter.reset()
    await page.goto(`${meter.url}/examples/pixels.html`)
    await showsPixels(page, { final: 2, pending: 0 })
    expect(firstVisit - meter.bytes()).toBeGreaterThan((strokes.length * padding.length) / 2)
  })

  it('still runs as a copy that was downloaded from release 0.6.0', async () => {
    const server = await serve()
    const served = await enter(`${server.url}/examples/pixels.html`, 'Ada', /empty/)
    const copy = await enter(saveToDisk(releasedExample('pixels', server.url)), 'Bob', /empty/)
    await copy.locator('#wall').tap()
    await showsPixels(served, { final: 1, pending: 0 })
    await enter(saveToDisk(releasedExample('auction', server.url)), 'Cy', /Nothing is on sale/)
  })

  it.each(['kept', 'stripped'])('can be downloaded below /%s of a proxy, changed and opened from disk', async path => {
    const proxy = await startReverseProxy((await serve()).port)
    onTestFinished(() => proxy.stop())
    const served = await enter(`http://127.0.0.1:${proxy.port}/${path}/examples/pixels.html`, 'Ada', /empty/)
    const link = served.getByRole('link', { name: 'Download' })
    const list = await visit(await link.evaluate((anchor: HTMLAnchorElement) => anchor.href))
    const [download] = await Promise.all([list.waitForEvent('download'), press(list, 'Download: Pixel wall')])
    await download.path()
    await list.goto('about:blank')
    const html = readFileSync(await download.path(), 'utf8')
    const copy = await enter(saveToDisk(html.replace('The wall is empty', 'My wall is empty')), 'Bob', /^My wall/)
    await copy.locator('#wall').tap()
    await showsPixels(served, { final: 1, pending: 0 })
  })
})

describe('the auction', () => {
  it('decides equal bids by their order, sells at the deadline and offers another lot', async () => {
    const net = await startTestnet()
    const url = `${net.url}/examples/auction.html`
    const pages = [await enter(url, 'Ada', /Nothing is on sale/), await enter(url, MARKUP, /Nothing is on sale/)]
    const open = async (page: Page, title: string) => {
      await page.getByLabel('What is for sale').fill(title)
      await page.getByLabel('Bidding lasts').selectOption('30')
      await press(page, 'Open the lot')
      for (const each of pages) await each.getByRole('heading', { name: title }).waitFor()
    }
    await open(pages[1]!, '<i>Cake</i>')
    await net.partition([0, 1], [2, 3])
    for (const page of pages) await says(page, /No block has become final/)
    for (const page of pages) await press(page, 'Bid 20')
    for (const page of pages) await page.getByText('Pending').waitFor()
    await net.heal()

    const bids = async (page: Page) => {
      await page.getByText(/Refused: .(Ada|<b>Bob<\/b>). offered 20 first/).waitFor()
      return (await page.locator('#bids li').allTextContents()).map(text => text.replace(' (you)', ''))
    }
    expect(await bids(pages[0]!)).toEqual(await bids(pages[1]!))
    expect(await audit(pages[0]!, 'auction')).toEqual([])
    const [winner, loser] = (await pages[0]!.locator('#leader').innerText()).includes('Ada')
      ? pages
      : pages.toReversed()
    await loser!.getByText(/^Sold to/).waitFor({ timeout: 2 * SOON.timeout })
    await says(winner!, /80 coins/)
    await says(loser!, /100 coins/)
    await open(loser!, 'Tea')
    expect(await winner!.locator('#earlier').innerText()).toMatch(/<i>Cake<\/i>\s+20\s+Sold to .* \(you\)/)
    expect(pages.flatMap(consoleOf)).toEqual([])
  })
})

describe('the dice', () => {
  it('keep the secret across a reload, and say so if the device has lost it', async () => {
    const server = await serve()
    const page = await enter(`${server.url}/examples/dice.html`, 'Ada', /two players/)
    await press(page, 'Commit')
    await page.getByText('secret hidden').waitFor()
    await says(page, /two players/)
    await page.reload()
    await page.getByText('secret hidden').waitFor()
    await says(page, /two players/)
    await page.evaluate(() => {
      for (const key of Object.keys(localStorage)) if (key.startsWith('dice-1 ')) localStorage.removeItem(key)
    })
    await page.reload()
    await says(page, /does not have your secret/)
  })
})

describe('the examples', () => {
  async function openInvitation(server: RunningServer): Promise<Page> {
    const page = await joinTab((await visit('about:blank')).context(), server.url)
    await showScreen(page, '#/')
    await page.getByRole('button', { name: 'Invite', exact: true }).click()
    await page.getByRole('img', { name: 'QR code of the room link' }).waitFor()
    return page
  }

  it('are linked from the invitation, and say when their server has gone', async () => {
    const server = await serve()
    const page = await openInvitation(server)
    await page.getByText('Auction').click()
    expect(await scanQrCode(page)).toBe(`${server.url}/examples/auction.html`)
    const auction = await enter(`${server.url}/examples/auction.html`, 'Ada', /Nothing is on sale/)
    await server.stop()
    await says(auction, /^No server is reachable/)
  })

  it('are not offered in a stored room of older rules, and say why they cannot run there', async () => {
    const folder = await unpackSample('de6050d3/server/vision.tar.gz')
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    const server = await serve({ dataDir: join(folder, 'data') })
    expect(await (await openInvitation(server)).getByText('Auction').count()).toBe(0)
    // The example shows the error, and throws it again to stop its script.
    allowPageError(/channels need rules version 9/)
    await enter(`${server.url}/examples/auction.html`, 'Ada', /rules.* 9/)
  })

  it('let an uninvited visitor only watch', async () => {
    const server = await serve({ args: ['--membership', 'invited'] })
    const page = await enter(`${server.url}/examples/pixels.html`, 'Ada', /only watch .* invites [0-9a-f]{64}/)
    await paintRow(page, 0, 2)
    await showsPixels(page, { final: 0, pending: 0 })
  })
})
