/** Tests that a user who is alone can form an alliance, with a server and on a static host. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, serverStatus } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { withoutServer } from '../support/withoutServer.ts'

const visit = withoutServer()

async function allyWithOnlySuggestion(page: Page): Promise<string> {
  // A bot may make its own offer first.
  await page
    .getByRole('button', { name: /^(Propose to|Accept$)/ })
    .first()
    .click()
  return page.locator('[data-alliance][data-status="active"]').innerText()
}

it('forms an alliance with the server', async () => {
  const server = await startServer({ intervalMs: 500 })
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  await withReport(
    'alone with a server',
    () => context.pages(),
    () => server.output(),
    async () => {
      const page = await joinTab(context, `${server.url}/`)
      await showScreen(page, '#/alliances')
      expect(await allyWithOnlySuggestion(page)).toContain((await serverStatus(server.url)).name)
    }
  )
})

it('offers a bot on a static host, and forms an alliance with it', () =>
  visit('alone on a static host', async ({ url, context, pages }) => {
    const page = await joinTab(context, url)
    pages.push(page)
    await showScreen(page, '#/alliances')
    await page.getByText('No other agent is online.').waitFor()
    await page.getByRole('button', { name: 'Add a bot' }).click()
    expect(await allyWithOnlySuggestion(page)).toContain('Allied')
  }))
