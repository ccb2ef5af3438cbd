/** Checks what a page says when its server's room has rules that it does not know. */
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { PHONE } from '../support/classroom.ts'
import { openPage } from '../support/page.ts'
import { startServer } from '../support/server.ts'

it('names both rules versions and offers a reload, whatever else the server answers', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext(PHONE)
  onTestFinished(() => context.close())
  await context.route('**/api/bootstrap', route => route.fulfill({ json: { version: '99.0.0', rules: 99 } }))
  const page = await openPage(context, server.url)
  await page.getByRole('button', { name: 'Take part', exact: true }).first().click()
  expect(await page.getByText('This room needs a newer version of this page').innerText()).toMatch(
    /it uses rules 99, and the page supports rules up to \d+/
  )
  await page.getByRole('button', { name: /^Reload/ }).waitFor()
})
