/**
 * Tests that the Allies, Account, Agent, Node and Proof screens lead with their main task, and that the
 * sections that hold their details open when they should.
 */
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { isDisclosureOpen, openDisclosure } from '../support/disclosure.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

/** The timeout for a few blocks on a busy machine. */
const SOON_MS = 30_000
const LAPTOP = { width: 1280, height: 800 }
const PHONE = { width: 390, height: 844 }

let server: RunningServer
let context: BrowserContext
let page: Page

beforeAll(async () => {
  server = await startServer({ intervalMs: 1000 })
  context = await (await sharedBrowser()).newContext({ viewport: LAPTOP, reducedMotion: 'reduce' })
  page = await joinTab(context, server.url)
  await waitForStatus(page, 'a registered agent', each => each.reasonCode === 'eligible', SOON_MS)
})
afterAll(async () => {
  await context?.close()
  await server?.stop()
})

const report = reporter(
  () => [page],
  () => server.output()
)
const button = (name: string | RegExp) => page.getByRole('button', { name })

/** Waits until the element is in the viewport and nothing covers its centre. */
const waitUntilInView = (what: string, element: Locator) =>
  waitFor(
    `${what} to be in view`,
    () =>
      element.evaluate(each => {
        const { x, y, width, height } = each.getBoundingClientRect()
        return each.contains(document.elementFromPoint(x + width / 2, y + height / 2))
      }),
    Boolean,
    SOON_MS
  )

it.each([
  ['#/alliances', () => button(/^Propose to/)],
  ['#/you', () => button(/^Send$/)],
  ['#/agent', () => button('Run the match')],
  ['#/node', () => button('Save key')],
  ['#/proof/head', () => page.getByText(/^Block #\d+ is final\.$/)]
])('shows the main task of %s without scrolling, and is accessible with every section open', (hash, mainTask) =>
  report(`main task of ${hash.slice(2, 7)}`, async () => {
    await showScreen(page, hash)
    for (const viewport of [PHONE, LAPTOP]) {
      await page.setViewportSize(viewport)
      await waitUntilInView(`the main task at ${viewport.width} px`, mainTask())
    }
    expect(await page.locator('main details[open]').count()).toBe(0)
    for (const title of await page.locator('main summary h2').allInnerTexts()) await openDisclosure(page, title)
    expect(await audit(page, hash)).toEqual([])
    await page.setViewportSize(LAPTOP)
  })
)

it('opens the section that a link names, and keeps it open through new blocks and the Back button', () =>
  report('linked section', async () => {
    const rules = page.locator('.head a[href="#/chain?open=room"]').first()
    const room = page.getByRole('region', { name: 'Room rules' })
    await rules.click()
    await waitUntilInView('the room’s rules', room.getByText('Block interval', { exact: true }))
    await page.keyboard.press('Enter')
    expect(await isDisclosureOpen(page, 'Room rules'), 'the link must focus the summary').toBe(false)
    await rules.click()
    expect(await isDisclosureOpen(page, 'Room rules')).toBe(true)

    const turns = await openDisclosure(page, 'Turns')
    const { finalHeight } = await status(page)
    await waitForStatus(page, 'two more final blocks', each => each.finalHeight >= finalHeight + 2, SOON_MS)
    await turns
      .getByRole('link', { name: /^see proof of the balance/ })
      .first()
      .click()
    await page.getByRole('heading', { name: 'This proof is valid' }).waitFor()
    await page.goBack()
    await turns.getByRole('heading', { name: /^In line for block/ }).waitFor()
  }))

it('prints the node’s identity although its section is closed', () =>
  report('printed section', async () => {
    await showScreen(page, '#/node')
    await button('Save key').waitFor()
    const { agentId } = await status(page)
    await page.evaluate(`addEventListener('beforeprint', () => (window.printed = document.body.innerText))`)
    await page.pdf()
    expect(await page.evaluate('window.printed')).toContain(agentId)
    expect(await isDisclosureOpen(page, 'Diagnostics')).toBe(false)
  }))

it('opens a section that needs attention, and leaves it open afterwards', () =>
  report('section that needs attention', async () => {
    const { peers } = await status(page)
    await page.evaluate(
      ids => window.quorumble!.cut(ids),
      peers.map(({ peerId }) => peerId)
    )
    await page.getByRole('heading', { name: 'Your node needs attention' }).waitFor()
    await button('Reconnect all').click()
    await button('Cut off all').waitFor()
    expect(await isDisclosureOpen(page, 'Connections')).toBe(true)
  }))

it('gives the user a new name, with a new key', () =>
  report('new name', async () => {
    const before = await status(page)
    await showScreen(page, '#/you')
    await button('Use another name…').click()
    await page.getByLabel('New name').fill('Ada')
    await button('Erase the old key and join again').click()
    await page.getByRole('heading', { name: 'Ada', exact: true }).waitFor()
    const after = await waitForStatus(page, 'a registration', each => each.registration.registeredAt !== null, SOON_MS)
    expect(after).toMatchObject({ name: 'Ada', networkId: before.networkId })
    expect(after.agentId).not.toBe(before.agentId)
  }))
