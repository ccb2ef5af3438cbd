/** Tests the lab's double-spend and selfish-mining screens on a static host. */
import type { BrowserContext } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage } from '../support/page.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'

let host: StaticServer
let context: BrowserContext

beforeAll(async () => {
  host = await startStaticServer()
  context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
})
afterAll(async () => {
  await context?.close()
  await host?.stop()
})

describe('the attacks on a longest chain', () => {
  it('steps through a double spend, measures what Node measures, and keeps its settings in the link', async () => {
    const page = await openPage(context, `${host.url}#/lab/double-spend`)
    await page.getByText('The payment is reversed.').waitFor()
    await page.getByText(/^At 2 confirmations, 864 of 2,000 attempts succeeded/).waitFor()
    await page.getByText('Show the numbers').click()
    expect(await page.getByRole('row').count()).toBe(12)
    expect(await audit(page, 'double spend')).toEqual([])

    await page.getByRole('button', { name: 'Another attempt' }).click()
    await page.getByText('The attacker gives up, 8 blocks behind.').waitFor()
    await page.getByRole('slider', { name: 'Confirmations' }).press('ArrowRight')
    await page.getByRole('button', { name: 'Find a successful attempt' }).click()
    await page.getByRole('button', { name: 'Payment reversed' }).waitFor()
    await page.getByRole('button', { name: 'Merchant delivers' }).click()
    await page.waitForURL(/z=3&.*t=[1-9]/)
    await page.reload()
    await page.getByText('The merchant sees 3 confirmations and delivers the goods.').waitFor()
  })

  it('measures selfish mining in the embedded view, and reports a setting that is out of range', async () => {
    const page = await openPage(context, `${host.url}embed.html#/lab/selfish-mining?q=99&g=50`)
    await page.getByText('This link has a setting that is out of range').waitFor()
    await page.getByText(/got 52\.1\s% of 30,601 blocks/).waitFor()
    await page.getByRole('slider', { name: 'Time' }).press('Home')
    await page.getByText('All miners start from the same block.').waitFor()
    expect(await audit(page, 'selfish mining')).toEqual([])
    await page.locator('a[target=_blank][href$="q=40&g=50&s=1&n=2&t=1"]').waitFor()
  })
})
