/**
 * Tests nine tasks of a first-time user, in a room with a friend on another computer and a phone.
 * The tests find everything by its visible text or accessible name, without using URLs, the console
 * or the help.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from './support/axe'
import { sharedBrowser } from './support/chromium'
import { joinTab, status } from './support/node'
import { showTab, hideTab, openPage } from './support/page'
import { reporter } from './support/report'
import { startServer } from './support/server'
import type { RunningServer } from './support/server'

const BLOCK_INTERVAL_MS = 1000
const LAPTOP = { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' } as const
const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  reducedMotion: 'reduce'
} as const

describe('a newcomer', () => {
  let server: RunningServer
  const contexts: BrowserContext[] = []
  const pages: Page[] = []
  let page: Page
  let friend: Page
  /** The display names of the newcomer and the friend. */
  let ownName = ''
  let friendName = ''

  async function openContext(device: typeof LAPTOP | typeof PHONE): Promise<BrowserContext> {
    const context = await (await sharedBrowser()).newContext(device)
    contexts.push(context)
    return context
  }
  const nodeButton = (on: Page, name: string) => on.getByRole('button', { name: new RegExp(`^${name}, online`) })
  const readOwnName = async (on: Page) =>
    /^You are (.+)\. /.exec(
      await on.getByText(/^You are .+\. (No other node is connected|Your messages reach)/).innerText()
    )![1]!

  beforeAll(async () => {
    server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
    ;[page, friend] = await Promise.all([
      openPage(await openContext(LAPTOP), server.url),
      joinTab(await openContext(LAPTOP), server.url, 'unseen')
    ])
    pages.push(page, friend)
    friendName = (await status(friend)).name
  })
  afterAll(async () => {
    await Promise.all(contexts.map(context => context.close()))
    await server?.stop()
  })
  const report = reporter(
    () => pages.filter(each => !each.isClosed()),
    () => server.output()
  )

  it('joins the room', () =>
    report('take part', async () => {
      await page.getByRole('button', { name: 'Take part' }).click()
      await page.locator('h1.live').waitFor()
      ownName = await readOwnName(page)
      await nodeButton(page, ownName).waitFor()
      await nodeButton(page, friendName).waitFor()
    }))

  it('finds out why a block won over the competing proposals', () =>
    report('why', async () => {
      const sentence = page.getByRole('region', { name: 'Why it won' })
      await sentence.getByText(/won|only proposer/).waitFor()
      await sentence.getByRole('button', { name: 'Why?' }).click()
      const answer = page.getByRole('dialog', { name: /^Why did .+ block win\?$/ })
      await answer.getByText('The block is therefore final.').waitFor()
      await answer.getByRole('button', { name: 'Close' }).click()
    }))

  it('invites a phone, which joins with one tap', () =>
    report('invite a phone', async () => {
      await page.getByRole('button', { name: 'Invite someone' }).click()
      const invitation = page.getByRole('dialog', { name: 'Invite' })
      // The QR code in the dialog encodes the same link.
      const link = await invitation.getByText(/^http/).innerText()
      await invitation.getByRole('button', { name: 'Close' }).click()
      const phone = await openPage(await openContext(PHONE), link, 'unseen')
      pages.push(phone)
      await showTab(phone)
      const join = phone.getByRole('button', { name: /^Join as / })
      const name = (await join.innerText()).replace('Join as ', '')
      await join.tap()
      await phone.getByRole('link', { name: 'Make a meme' }).waitFor()
      await nodeButton(page, name).waitFor()
      await hideTab(phone)
    }))

  it('makes a meme and sees it in a block', () =>
    report('make a meme', async () => {
      await page.getByRole('link', { name: 'Make a meme' }).click()
      await page.getByRole('button', { name: /^Finish line/ }).click()
      await page.getByRole('button', { name: 'Publish' }).click()
      await page.getByText(/Final in block #\d+/).waitFor()
      await page.getByRole('link', { name: 'Live' }).click()
      await page
        .getByRole('region', { name: 'Newest blocks' })
        .getByRole('img', { name: /Finish line/ })
        .waitFor()
    }))

  it('proposes an alliance to another node, which accepts', () =>
    report('ally', async () => {
      await nodeButton(page, friendName).click()
      const card = page.getByRole('dialog', { name: friendName })
      await card.getByRole('button', { name: 'Propose an alliance' }).click()
      await showTab(friend)
      await friend.getByRole('button', { name: `Answer ${ownName}` }).click()
      await friend.getByRole('button', { name: 'Accept' }).click()
      await card.getByText('You are allies.').waitFor()
      await friend.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
      await friend.getByRole('img', { name: `Alliance: you and ${ownName}` }).waitFor()
      await hideTab(friend)
    }))

  it('sends currency units to another node', () =>
    report('send', async () => {
      const card = page.getByRole('dialog', { name: friendName })
      await card.getByRole('textbox', { name: 'Amount' }).fill('2.5')
      await card.getByRole('button', { name: 'Send' }).click()
      await card.getByText(`2.5 to ${friendName}`).waitFor()
      expect(await audit(page, 'dialog for another node')).toEqual([])
      await page.setViewportSize(LAPTOP.viewport)
      await card.getByRole('button', { name: 'Close' }).click()
    }))

  it('finds the first block that their node proposed', () =>
    report('own first block', async () => {
      await page.getByRole('link', { name: 'Look back' }).click()
      await page.getByRole('button', { name: 'My blocks' }).click()
      await page
        .getByRole('link', { name: /^#\d+$/ })
        .last()
        .click()
      await page.getByRole('heading', { name: /^Block #\d+$/ }).waitFor()
      expect(await page.locator('main').innerText()).toMatch(new RegExp(`proposed by\\s+${ownName}\\s+you`))
    }))

  it('moves the slider to an earlier block and checks its certificate in the tab', () =>
    report('check a certificate', async () => {
      await page.getByRole('link', { name: 'Look back' }).click()
      const slider = page.getByRole('slider', { name: 'Height of the chosen block' })
      await slider.press('End')
      const check = page.getByRole('button', { name: 'Check it yourself' })
      // A block that became final through a later block has no certificate of its own.
      do {
        await slider.press('ArrowLeft')
        await page.getByText(`block #${await slider.inputValue()} is final.`).waitFor()
      } while (!(await check.isVisible()))
      await check.click()
      await page.getByRole('heading', { name: 'Your tab checked it.' }).waitFor()
      expect(await page.getByRole('img', { name: 'Passed:' }).count()).toBe(3)
    }))

  it('gets the same identity back automatically on a later visit', () =>
    report('come back', async () => {
      const context = page.context()
      await page.close()
      pages.push((page = await openPage(context, server.url)))
      await page.getByText(`You are ${ownName}.`).waitFor()
      await nodeButton(page, ownName).waitFor()
    }))
})
