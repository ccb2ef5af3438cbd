/**
 * Tests the tasks of a first-time user, in a room with a friend on another computer and a phone.
 * The tests find everything by its visible text or accessible name, without the console or the help.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, status } from '../support/node.ts'
import { showTab, hideTab, openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 1000
const LAPTOP = { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' } as const
const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  reducedMotion: 'reduce'
} as const

const FINAL_MS = 60_000

/**
 * Whether this page's node has a final block, at height `from` or above, containing a transaction
 * with the description `text`.
 */
const hasFinalTransaction = (page: Page, text: string, from: number) =>
  page.evaluate(
    async ([wanted, height]) => {
      type Detail = { status: string; finalisation: unknown; transactionList: { text: string }[] }
      const { finalHeight } = (await window.quorumble!.status())!
      for (let at = height; at <= finalHeight; at++) {
        const found = await window.quorumble!.block(at)
        const detail = found.ok ? (found.value as unknown as Detail) : null
        if (
          detail?.status === 'final' &&
          detail.finalisation !== null &&
          detail.transactionList.some(each => each.text === wanted)
        )
          return true
      }
      return false
    },
    [text, from] as const
  )

describe('a newcomer', () => {
  let server: RunningServer
  const contexts: BrowserContext[] = []
  const pages: Page[] = []
  let page: Page
  let friend: Page
  const ownName = 'Ada'
  let friendName = ''

  async function openContext(device: typeof LAPTOP | typeof PHONE): Promise<BrowserContext> {
    const context = await (await sharedBrowser()).newContext(device)
    contexts.push(context)
    return context
  }
  const nodeButton = (on: Page, name: string) => on.getByRole('button', { name: new RegExp(`^${name}, online`) })
  const tab = (on: Page, name: string) => on.getByRole('link', { name, exact: true })
  const overflow = (on: Page) => on.evaluate(() => document.documentElement.scrollHeight - innerHeight)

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

  it('sees what the page offers without scrolling, and the goals at their address', () =>
    report('front page', async () => {
      for (const name of [/^Teach a class/, /^Write a protocol/, /^Run a testnet/, 'Start the course'])
        await page.getByRole('link', { name }).waitFor()
      expect(await overflow(page)).toBe(0)
      await showScreen(page, '#/?open=goals')
      await page.getByRole('dialog', { name: 'Goals' }).getByRole('button', { name: 'Close' }).click()
    }))

  it('joins the room under a name of their choice', () =>
    report('take part', async () => {
      await page.getByLabel('Your name').click()
      await page.keyboard.type(' ')
      await page.getByRole('button', { name: 'Take part' }).click()
      await page.getByRole('alert').getByText('Type a name with at least one letter').waitFor()
      await page.getByLabel('Your name').fill(ownName)
      await page.getByRole('button', { name: 'Take part' }).click()
      await nodeButton(page, ownName).waitFor()
      await nodeButton(page, friendName).waitFor()
    }))

  it('finds out why a block won over the competing proposals', () =>
    report('why', async () => {
      const sentence = page.getByRole('region', { name: 'Latest block' })
      await sentence.getByText(/won block/).waitFor()
      expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('H1')
      await sentence.getByRole('button', { name: 'Why?' }).click()
      const answer = page.getByRole('dialog', { name: /^Why did .+ block win\?$/ })
      await answer.getByText('The block is therefore final.').waitFor()
      await answer.getByRole('button', { name: 'Close' }).click()
    }))

  it('invites a phone, which joins with one tap', () =>
    report('invite a phone', async () => {
      await page.getByRole('button', { name: 'Invite', exact: true }).click()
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
      await phone.getByRole('button', { name: 'Vote, too' }).waitFor()
      // The page loads its live region last, and must not take it for a banner.
      await phone.locator('main > [aria-live]').waitFor({ state: 'attached' })
      // The browser's own toolbars leave the smaller height.
      for (const height of [664, 844]) {
        await phone.setViewportSize({ width: 390, height })
        const step = await phone.getByRole('region', { name: 'Next step' }).boundingBox()
        const bar = await phone.getByRole('navigation', { name: 'Screens' }).boundingBox()
        expect(step!.y + step!.height, `at a height of ${height}`).toBeLessThanOrEqual(bar!.y)
      }
      // The phone is a light node, which the ring says once its registration is final.
      await page.getByRole('button', { name: new RegExp(`^${name}, light node`) }).waitFor()
      await hideTab(phone)
    }))

  it('makes a meme and sees it in a block', () =>
    report('make a meme', async () => {
      await tab(page, 'Memes').click()
      await page.getByRole('button', { name: /^Finish line/ }).click()
      await page.getByRole('button', { name: 'Publish' }).click()
      await page.getByText(/Final in block #\d+/).waitFor()
      await tab(page, 'Live').click()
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
      await friend.getByRole('img', { name: new RegExp(`^${ownName} lends you .*ticket: .*all(y|ies)`) }).waitFor()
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
      await page.getByRole('region', { name: 'Activity' }).getByText(`Your 2.5 units reached ${friendName}.`).waitFor()
      expect(await overflow(page)).toBe(0)
      expect(await audit(page, 'Live')).toEqual([])
    }))

  it('corrects an unclear amount on the account screen, and the recipient finds the transfer in a final block', () =>
    report('send from the account', async () => {
      const { finalHeight } = await status(page)
      const form = page.getByRole('region', { name: 'Send units' })
      await showScreen(page, '#/you')
      await page.getByRole('radio', { name: friendName }).check()
      for (const [amount, reply] of [
        ['nothing', 'Enter an amount above zero'],
        ['1,000', '“1,000” could mean 1000 or 1.'],
        ['3.5', 'Final in block']
      ] as const) {
        await form.getByLabel('Amount').fill(amount)
        await form.getByRole('button', { name: 'Send' }).click()
        await form.getByText(reply).first().waitFor()
      }
      const sentence = `${ownName} sends 3.5 to ${friendName}`
      await waitFor(sentence, () => hasFinalTransaction(friend, sentence, finalHeight), Boolean, FINAL_MS)
      await showScreen(page, '#/')
    }))

  it('finds the first block that their node proposed', () =>
    report('own first block', async () => {
      await tab(page, 'Blocks').click()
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
      await tab(page, 'Blocks').click()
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
      // The fourth check is that of the anchor's vote.
      expect(await page.getByRole('img', { name: 'Passed:' }).count()).toBe(4)
    }))

  it('gets the same identity back automatically on a later visit', () =>
    report('come back', async () => {
      const context = page.context()
      await page.close()
      pages.push((page = await openPage(context, server.url)))
      await nodeButton(page, ownName).waitFor()
      await page.getByRole('button', { name: /of 9 goals$/ }).click()
      for (const goal of ['join', 'block', 'ally', 'meme']) await page.locator(`.done[data-goal="${goal}"]`).waitFor()
    }))
})
