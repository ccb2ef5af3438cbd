/** Tests what the user sees of an uncaught error. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { breakAppsScreen } from '../support/brokenScreen.ts'
import { tap } from '../support/pace.ts'
import { openPage, showScreen } from '../support/page.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { withoutServer } from '../support/withoutServer.ts'

const visit = withoutServer()
const noticeOn = (page: Page) => page.locator('#error-notice')
const dismiss = (page: Page) => tap(noticeOn(page).getByRole('button', { name: 'Dismiss' }))
const reject = (page: Page, text: string) => page.evaluate(message => void Promise.reject(new Error(message)), text)

function onPage(name: string, path: string, body: (page: Page) => Promise<void>): Promise<void> {
  return visit(
    name,
    async ({ url, context, pages }) => {
      pages.push(await openPage(context, url + path))
      await pages[0]!.locator('h1').first().waitFor({ state: 'attached' })
      await body(pages[0]!)
    },
    { hasTouch: true }
  )
}

it.each(['#/learn', '#/class', 'embed.html#/lab/lessons'])('shows the first of many errors on %s', path =>
  onPage('many errors', path, async page => {
    allowPageError(/Failure \d/)
    for (let count = 1; count <= 5; count++) await reject(page, `Failure ${count}`)
    await noticeOn(page).getByRole('alert').getByText('Error: Failure 1').waitFor()
    expect(await noticeOn(page).count()).toBe(1)
    await noticeOn(page).getByRole('button', { name: 'Reload the page' }).click()
    await noticeOn(page).waitFor({ state: 'detached' })
  })
)

it('can be used over a dialog, and ignores extensions, cancelled work and a message that was closed three times', () =>
  onPage('ignored errors', '#/learn', async page => {
    allowPageError(/Recurring|Foreign|Cancelled|Real/)
    await page.locator('.head button[aria-haspopup=dialog]').first().click()
    await page.getByRole('dialog').waitFor()
    for (let count = 0; count < 3; count++) {
      await reject(page, 'Recurring')
      await dismiss(page)
      await noticeOn(page).waitFor({ state: 'detached' })
    }
    await reject(page, 'Recurring')
    await page.evaluate(() => {
      reportError(Object.assign(new Error('Foreign'), { stack: 'at chrome-extension://abc/content.js:1:2' }))
      reportError(new DOMException('Cancelled', 'AbortError'))
      dispatchEvent(new ErrorEvent('error', { message: 'ResizeObserver loop completed' }))
    })
    await reject(page, 'Real')
    expect(await noticeOn(page).locator('code').innerText()).toBe('Error: Real')
    await page.keyboard.press('Escape')
    await dismiss(page)
  }))

it.each([
  ['the user tries again', (page: Page) => page.getByRole('button', { name: 'Try again' }).click()],
  ['the address changes', (page: Page) => showScreen(page, '#/apps/gone')]
])('replaces a screen that fails to render, until %s', (_, recover) =>
  onPage('broken screen', '#/learn', async page => {
    allowPageError(/Broken screen/)
    await page.evaluate(breakAppsScreen)
    await showScreen(page, '#/apps')
    await page.getByRole('heading', { name: 'This screen could not be shown' }).waitFor()
    await noticeOn(page).getByText('Broken screen').waitFor()
    expect(await audit(page, 'broken screen')).toEqual([])
    await dismiss(page)
    await recover(page)
    await page.locator('section.own').waitFor()
  })
)

it('reports a part that fails to load as that, and not as a bug', () =>
  visit('missing parts', async ({ url, context, pages }) => {
    await context.route(/\/(Notices|OtherWays|ClassPage)-[^/]+\.js$/, route => route.fulfill({ status: 404 }))
    const [member, projector] = [await openPage(context, url), await openPage(context, `${url}#/class`)]
    pages.push(member, projector)
    await noticeOn(projector).getByText('Part of this page did not load').waitFor()
    await member.getByRole('heading', { name: 'Part of this page did not load' }).waitFor()
    await member.getByRole('button', { name: 'Take part' }).waitFor()
    await member.evaluate(() => void window.quorumble.join())
    await member.locator('h1.live').waitFor()
    expect(await noticeOn(member).count()).toBe(0)
  }))
