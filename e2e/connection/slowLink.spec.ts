/** Tests a phone whose link takes 1.4 s each way and blocks nothing, so that nothing may be blamed. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { slowProxy } from '#scripts/test/slowProxy'
import { sharedBrowser } from '../support/chromium.ts'
import { PHONE } from '../support/classroom.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { showScreen, showTab } from '../support/page.ts'
import { startServer } from '../support/server.ts'

const DELAY_MS = 1400
/** Enough for two dials and the greetings over that link. */
const RETURN_MS = 120_000

/** Returns a function that lists every text that the banner has had since this call. */
async function recordBanners(page: Page): Promise<() => Promise<string[]>> {
  const texts = await page.evaluateHandle(() => {
    const seen = new Set<string>()
    const note = () => document.querySelectorAll('.banner').forEach(({ textContent }) => seen.add(textContent))
    new MutationObserver(note).observe(document.body, { childList: true, subtree: true, characterData: true })
    return seen
  })
  return () => texts.evaluate(seen => [...seen])
}

it('reconnects a tab, says only that it is connecting, and passes the connection check', async () => {
  const server = await startServer({ intervalMs: 2000 })
  onTestFinished(() => server.stop())
  const proxy = await slowProxy(server.port, 0)
  const context = await (
    await sharedBrowser()
  ).newContext({ ...PHONE, reducedMotion: 'reduce', serviceWorkers: 'block' })
  onTestFinished(() => context.close())
  const page = await joinTab(context, `${proxy.url}/#/check`, 'unseen')
  await showTab(page)
  await page.getByRole('heading', { name: 'No problem found.' }).waitFor()
  await waitForStatus(page, 'the node to be current', ({ isCurrent }) => isCurrent, RETURN_MS)
  await showScreen(page, '#/')
  const banners = await recordBanners(page)

  proxy.delayMs = DELAY_MS
  proxy.dropConnections()
  await page.locator('.banner').getByText('Connecting to the server.').waitFor()
  const { finalHeight } = await status(page)
  await waitForStatus(page, 'the node to be back', now => now.isCurrent && now.finalHeight > finalHeight, RETURN_MS)
  expect((await banners()).join('\n')).not.toMatch(/cannot connect|firewall|does not answer|is missing|Invite/)

  await showScreen(page, '#/check')
  await page.getByText('The network or the server is slow').waitFor()
  await page.getByRole('heading', { name: 'No problem found.' }).waitFor()
})
