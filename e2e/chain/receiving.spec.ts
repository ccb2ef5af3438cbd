/** Tests what a member sees of the payments and offers that others send. */
import type { BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { join, serverStatus, status, waitForStatus } from '../support/node.ts'
import type { NodeStatus } from '../support/node.ts'
import { openPage, showScreen, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { lockPhone } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'

const SOON_MS = 60_000
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }
const LAPTOP = { viewport: { width: 1280, height: 800 } }

let server: RunningServer
let maya: Page
let anna: Page
let ben: Page
const pages: Page[] = []
const report = reporter(
  () => pages,
  () => server.output()
)

async function joinAs(name: string, role: string, device: BrowserContextOptions): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ ...device, reducedMotion: 'reduce' })
  const page = await openPage(context, `${server.url}/?role=${role}`, 'unseen')
  pages.push(page)
  page.setDefaultTimeout(SOON_MS)
  await showTab(page)
  await page.locator('input[autocomplete="nickname"]').fill(name)
  await page.locator('input[autocomplete="nickname"]').press('Enter')
  await waitForStatus(page, 'the registration', ({ registration }) => registration.registeredAt !== null, SOON_MS)
  return page
}

beforeAll(async () => {
  server = await startServer({ intervalMs: FAST_INTERVAL_MS })
  maya = await joinAs('Maya', 'full', LAPTOP)
  anna = await joinAs('Anna', 'light', PHONE)
  ben = await joinAs('Ben', 'light', PHONE)
})
afterAll(async () => {
  await Promise.all(pages.map(page => page.context().close()))
  await server?.stop()
})

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })
const keyOf = async (page: Page) => ((await status(page)) as NodeStatus & { publicKey: string }).publicKey

async function submit(page: Page, intent: object): Promise<void> {
  const result = await page.evaluate(each => window.quorumble!.submit(each as never), intent)
  expect(result).toMatchObject({ ok: true })
}

async function waitForBlocks(count: number): Promise<void> {
  const read = () => serverStatus(server.url)
  const { finalHeight } = await read()
  await waitFor('more final blocks', read, each => each.finalHeight >= finalHeight + count, SOON_MS)
}

/** Checks that Live and Account both list exactly these payments, newest first. */
async function expectReceipts(page: Page, lines: string[]): Promise<void> {
  const lists = { '#/you': 'Received', '#/': 'Activity' }
  for (const [screen, name] of Object.entries(lists)) {
    await showScreen(page, screen)
    await region(page, name).getByText(lines[0]!).waitFor()
    const text = (await region(page, name).innerText()).replace(/[\u2066-\u2069]/g, '')
    expect(text.match(/\w+ sent you [\d.]+ units?\./g), name).toEqual(lines)
  }
}

const FIRST = 'Maya sent you 12.9 units.'

it('tells a phone who has sent it 12.9 units, and only lists that after a reload', () =>
  report('paid phone', async () => {
    await submit(maya, { kind: 'transfer', to: await keyOf(anna), amount: '12900' })
    await anna.locator('.toast').getByText(FIRST).waitFor()
    await expectReceipts(anna, [FIRST])

    await anna.reload()
    await join(anna)
    await showTab(anna)
    await expectReceipts(anna, [FIRST])
    expect(await anna.locator('.toast').getByText(FIRST).count()).toBe(0)
    await showScreen(anna, '#/you')
    await region(anna, 'Account').getByText('112.9 units').waitFor()
    expect(await audit(anna, 'received payments')).toEqual([])
  }))

it('tells a phone of the payments that arrived while it was locked, and while its page was closed', () =>
  report('locked phone', async () => {
    const to = await keyOf(anna)
    const unlock = await lockPhone(anna)
    await submit(ben, { kind: 'transfer', to, amount: '1000' })
    await waitForBlocks(10)
    await unlock()
    await expectReceipts(anna, ['Ben sent you 1 unit.', FIRST])

    const url = anna.url()
    await anna.goto('about:blank')
    await submit(maya, { kind: 'transfer', to, amount: '3000' })
    await waitForBlocks(10)
    await anna.goto(url)
    await join(anna)
    await showTab(anna)
    await expectReceipts(anna, ['Maya sent you 3 units.', 'Ben sent you 1 unit.', FIRST])
  }))

it('tells a full node of a payment among its rewards, once', () =>
  report('paid laptop', async () => {
    const line = 'Anna sent you 0.5 units.'
    await submit(anna, { kind: 'transfer', to: await keyOf(maya), amount: '500' })
    await expectReceipts(maya, [line])
    await maya.reload()
    await join(maya)
    await showTab(maya)
    await waitForBlocks(4)
    await expectReceipts(maya, [line])
  }))

it('keeps each offer’s Answer in its place while other offers come and go', () =>
  report('two offers', async () => {
    const answerTo = (name: string) => maya.getByRole('button', { name: `Answer ${name}` })
    const placeOf = async (name: string) => {
      const [button, list] = await Promise.all([answerTo(name).boundingBox(), region(maya, 'Activity').boundingBox()])
      return button!.y - list!.y
    }
    async function propose(page: Page): Promise<void> {
      await showScreen(page, '#/')
      await page.getByRole('button', { name: /^Maya,/ }).click()
      await page.getByRole('button', { name: 'Propose an alliance' }).click()
    }
    await propose(anna)
    const first = await placeOf('Anna')
    await propose(ben)
    const second = await placeOf('Ben')
    expect(await placeOf('Anna')).toBe(first)
    expect(second).toBeGreaterThan(first)

    await anna.getByRole('button', { name: /^Withdraw/ }).click()
    await maya.getByText('Anna’s offer needs no answer now.').waitFor()
    await waitForBlocks(4)
    expect(await placeOf('Ben')).toBe(second)
  }))
