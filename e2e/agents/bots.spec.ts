/** Tests that the bots answer a visitor who is alone, in the room that a newcomer gets by default. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { scaleTimeout } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for the bots to join and get their votes, or to publish a meme. */
const BOTS_MS = 60_000
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

const visit = withoutServer()
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

async function playWithBots(page: Page): Promise<void> {
  page.setDefaultTimeout(scaleTimeout(BOTS_MS))
  await page.getByRole('button', { name: 'Take part' }).click()
  await page.getByRole('button', { name: /^Add bots/ }).click()
  await region(page, 'Status').getByText('You vote', { exact: true }).waitFor()

  await page.getByRole('button', { name: /^GiggleBot, .*, bot$/ }).click()
  const dialog = page.getByRole('dialog')
  // The bot may have made its own offer by now.
  await dialog.getByRole('button', { name: /^(Propose an alliance|Accept)$/ }).click()
  await dialog.getByText('You are allies.').waitFor()
  await dialog.getByRole('button', { name: 'Close' }).click()
  await page.getByRole('img', { name: /^GiggleBot lends you .*ticket: .*all(y|ies)/ }).waitFor()

  await page.getByRole('link', { name: 'Memes', exact: true }).click()
  await page.getByRole('button', { name: /^Finish line/ }).click()
  await page.getByRole('button', { name: 'Publish' }).click()
  await page.getByTestId('progress').getByText('Final in block').waitFor()
  await page.getByRole('link', { name: 'Live', exact: true }).click()
  await region(page, 'Activity').scrollIntoViewIfNeeded()
  const ownMeme = region(page, 'Activity').getByRole('listitem').filter({ hasText: 'Your meme' })
  await ownMeme
    .getByText(/Bot\W* (loves it|likes it|shrugs|dislikes it)\s+“.+”/)
    .first()
    .waitFor()

  const botsMeme = region(page, 'Activity')
    .getByRole('listitem')
    .filter({ hasText: /Bot\W*’s meme/ })
  await botsMeme.locator('canvas[data-painted]').first().waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
  expect(await audit(page, 'Live with bots')).toEqual([])
}

it('shows a bot’s meme, a reaction to the visitor’s meme and their alliance, in a server’s room', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await openPage(context, server.url)
  await withReport(
    'bots on the server',
    () => [page],
    () => server.output(),
    () => playWithBots(page)
  )
})

it('shows the same on a static host, on a phone', () =>
  visit(
    'bots in the tab',
    async ({ url, context, pages }) => {
      pages.push(await openPage(context, url))
      await playWithBots(pages[0]!)
    },
    { ...PHONE, reducedMotion: 'reduce' }
  ))
