/** Tests an operator's application where it hurts: long queues, reloads, a restart and a frozen page. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { expectInView, SHORT_PHONE } from '../support/appOnPhone.ts'
import { appIn, BURST, LIST } from '../support/apps.ts'
import { launchBrowser, sharedBrowser } from '../support/chromium.ts'
import { status } from '../support/node.ts'
import { APPEAR_MS, openPage } from '../support/page.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

async function serveList(html = LIST) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-app-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'list.html'), html)
  const server = await startServer({ args: ['--app', join(folder, 'list.html')], intervalMs: FAST_INTERVAL_MS })
  onTestFinished(() => server.stop())
  return server
}

async function openList(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Open: List' }).click()
  await page.getByRole('button', { name: 'Take part' }).click()
  await appIn(page).getByText('0 final').waitFor()
}

it('sends each queued action once and in order, over a reload and a restart without the option', async () => {
  const server = await serveList()
  const pages: Page[] = []
  for (const device of [{}, SHORT_PHONE]) {
    const context = await (await sharedBrowser()).newContext(device)
    onTestFinished(() => context.close())
    pages.push(await openPage(context, `${server.url}/#/apps`))
  }
  await Promise.all(pages.map(openList))
  expect((await Promise.all(pages.map(status))).map(({ role }) => role)).toEqual(['full', 'light'])
  for (const page of pages) await expectInView(page, ['output'])
  await server.kill()
  for (const page of pages) {
    await appIn(page).getByRole('button', { name: 'Send' }).click()
    await appIn(page).getByText(`0 final, ${BURST} pending`).waitFor()
  }
  const restarted = await startServer({ port: server.port, dataDir: server.dataDir })
  onTestFinished(() => restarted.stop())
  await Promise.all(pages.map(page => page.reload()))
  for (const page of pages)
    await appIn(page)
      .getByText(`${2 * BURST} final, 0 pending`)
      .waitFor()

  const get = async (path: string) => (await fetch(`${server.url}/api/${path}`)).json()
  const { messages } = await get(`channels/${(await get('apps')).items[0].launch}.list`)
  for (const sender of new Set(messages.map(message => message.sender))) {
    const items = messages.filter(message => message.sender === sender).map(({ text }) => Number(text))
    expect(items).toEqual(Array.from({ length: BURST }, (_, item) => item))
  }
})

it('gives two players in one browser a localStorage each, also when both write at once', async () => {
  const server = await serveList(`<title>Notes</title><output></output><button>Keep</button><script>
    const show = () => (document.querySelector('output').value = 'Stored: ' + Object.keys(localStorage).sort() + '.')
    document.querySelector('button').onclick = () => show((localStorage['note' + localStorage.length] = 1))
    show()
  </script>`)
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  const tabs: Page[] = []
  while (tabs.length < 2) {
    const tab = await openPage(context, `${server.url}/#/apps`)
    await tab.getByRole('link', { name: 'Open: Notes' }).click()
    const takePart = tab.getByRole('button', { name: 'Take part' })
    await takePart.or(tab.locator('.app-frame')).first().waitFor()
    if (await takePart.isVisible()) await takePart.click()
    await appIn(tab).getByText('Stored: .').waitFor()
    tabs.push(tab)
  }
  const [first, second] = tabs
  await appIn(first).getByRole('button').click()
  await appIn(first).getByText('Stored: note0.').waitFor()
  await second.reload()
  await appIn(second).getByText('Stored: .').waitFor()
  await first.reload()
  await appIn(first).getByText('Stored: note0.').waitFor()

  const writes = 30
  const outputs = tabs.map(tab => appIn(tab).locator('output'))
  const writeEach = async (_, { prefix, count }) => {
    for (let i = 0; i < count; i++) {
      await new Promise(resolve => setTimeout(resolve, 20 - (Date.now() % 20)))
      localStorage[`${prefix}-${i}`] = 1
    }
  }
  await Promise.all(outputs.map((output, prefix) => output.evaluate(writeEach, { prefix, count: writes })))
  const storedCounts = () =>
    first.evaluate(() => JSON.parse(localStorage['quorumble.appStores']).map(({ entries }) => entries.length))
  await waitFor('every key in the browser', storedCounts, ([a, b]) => a + b === 1 + 2 * writes, APPEAR_MS)
  await Promise.all(tabs.map(tab => tab.reload()))
  const counts = await Promise.all(outputs.map(output => output.evaluate(() => localStorage.length)))
  expect(counts).toEqual([1 + writes, writes])
})

it('offers a way out after an endless loop has frozen a page that shares its process with the frame', async () => {
  const server = await serveList()
  const browser = await launchBrowser(['--disable-features=IsolateSandboxedIframes', '--disable-site-isolation-trials'])
  onTestFinished(() => browser.close())
  const context = await browser.newContext()
  const page = await openPage(context, `${server.url}/#/apps`)
  await openList(page)
  const session = await context.newCDPSession(page)
  await session.send('Debugger.enable')
  const looping = page.waitForEvent('console', message => message.text() === 'looping')
  await appIn(page).getByRole('button', { name: 'Loop' }).click()
  await looping

  // A browser ends a frozen page's process and keeps its session storage. Playwright cannot drive a tab after
  // that, so the debugger reads the storage from the middle of the loop, and a new tab starts with it.
  await Promise.all([new Promise(resolve => session.once('Debugger.paused', resolve)), session.send('Debugger.pause')])
  const { result } = await session.send('Runtime.evaluate', { expression: 'JSON.stringify(sessionStorage)' })
  const address = page.url()
  await page.close()
  const reloaded = await openPage(context, `${server.url}/healthz`)
  await reloaded.evaluate(stored => void Object.assign(sessionStorage, JSON.parse(stored)), result.value)
  await reloaded.goto(address)
  await reloaded.getByText('It may have an endless loop.').waitFor()
  expect(reloaded.frames()).toHaveLength(1)
  await reloaded.getByRole('button', { name: 'Run it again' }).click()
  await appIn(reloaded).getByText('0 final').waitFor()
})
