/**
 * Tests that a room or testnet that a tab founded continues by itself when its tabs close one by one,
 * whatever share of the votes each takes with it.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { INSECURE_HOST } from '../support/chromium.ts'
import { hashAt, joinTab, status, waitForStatus } from '../support/node.ts'
import { hideTab, openPage, showScreen, showTab } from '../support/page.ts'
import { crashTab } from '../support/tabFaults.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for nodes to enter or leave the validator set, which takes up to 16 blocks in a testnet. */
const SET_CHANGE_MS = 90_000

const visit = withoutServer()

/** Opens a hidden tab that runs a node and some bots. */
async function tabWithBots(context: BrowserContext, url: string, bots: number): Promise<Page> {
  const page = await joinTab(context, url, 'unseen')
  page.setDefaultTimeout(scaleTimeout(SET_CHANGE_MS))
  await showTab(page)
  await showScreen(page, '#/node?open=bots')
  for (let bot = 0; bot < bots; bot++) {
    await page.getByRole('button', { name: 'Add a bot' }).click()
    await page.locator('li[data-phase="live"]').nth(bot).waitFor()
  }
  await hideTab(page)
  return page
}

/** Waits until a set of this size finalises new blocks. */
async function continuesWith(page: Page, validators: number): Promise<void> {
  const what = `a set of ${validators}`
  const { height } = await waitForStatus(page, what, each => each.quorum.validators === validators, SET_CHANGE_MS)
  await waitForStatus(page, 'new final blocks', each => each.finalHeight > height + 1, SET_CHANGE_MS)
}

// Without a secure origin, tabs hold their identities by leases instead of Web Locks.
describe.each(['127.0.0.1', INSECURE_HOST])('a room that a tab founded at %s', host => {
  it('continues after a tab with most of the votes closes', () =>
    visit(`closing a tab with bots at ${host}`, async ({ url, context, pages }) => {
      const address = url.replace('127.0.0.1', host)
      const founder = await tabWithBots(context, address, 0)
      pages.push(founder)
      const guest = await tabWithBots(context, address, 2)
      await continuesWith(founder, 4)
      await guest.close()
      await continuesWith(founder, 1)
    }))

  it('continues after the founder’s tab crashes first, and gives the next tab the founder’s agent', () =>
    visit(`closing the founder’s tab at ${host}`, async ({ url, context, pages }) => {
      const address = url.replace('127.0.0.1', host)
      const founder = await tabWithBots(context, address, 2)
      const guest = await tabWithBots(context, address, 0)
      pages.push(guest)
      await continuesWith(guest, 4)
      const before = await status(founder)
      await crashTab(founder)
      await continuesWith(guest, 1)

      const next = await joinTab(context, address, 'unseen')
      pages.push(next)
      expect((await status(next)).agentId).toBe(before.agentId)
      await continuesWith(next, 1)
      expect(await hashAt(next, before.finalHeight)).toBe(before.finalHash)
    }))
})

it('keeps a testnet running after its first tab and another have closed, and drops both from the set', () =>
  visit('closing a testnet’s tabs', async ({ url, context, pages }) => {
    const first = await openPage(context, `${url}#/testnet`)
    await first.getByRole('button', { name: 'Start 4 nodes', exact: true }).click()
    await continuesWith(first, 4)
    const second = await joinTab(context, `${url}#/testnet`)
    const last = await joinTab(context, `${url}#/testnet`)
    pages.push(last)
    await continuesWith(last, 6)
    await first.close()
    await second.close()
    await continuesWith(last, 4)
    await last.getByText('4 of 4 votes').waitFor()
    await waitFor(
      'the stand-ins to stop',
      () => last.locator('tbody .voting').allInnerTexts(),
      cells => cells.filter(cell => cell === 'Stopped').length === 2,
      SET_CHANGE_MS
    )
  }))
