/** Tests that the page shows a proposal as timed out while a room has no quorum. */
import { expect, it } from 'vitest'
import { status } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { scaleTimeout } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The minute that the midnight family allows for a decision, and a margin. */
const WAIT_MS = 85_000

const visit = withoutServer()

it('marks a proposal as timed out in the list of blocks and on its page, until it is decided', () =>
  visit('timeout', async ({ url, context, pages }) => {
    const page = await openPage(context, `${url}#/testnet`)
    pages.push(page)
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
    await press('Start 4 nodes')
    await page.getByText(/^Blocks are becoming final: 4 of 4 votes/).waitFor()
    await press('Split in half')

    // The tab's own node may have no turn during the partition, so any node's proposal will do.
    await showScreen(page, '#/chain')
    const timedOut = page.getByRole('link', { name: /, timed out$/ }).first()
    await timedOut.click({ timeout: scaleTimeout(WAIT_MS) })
    const header = page.locator('.block-page header')
    await header.getByText(/, timed out/).waitFor()
    expect(await header.innerText()).toContain('it can still become final')
    expect((await status(page)).reasonCode).toBe('no-quorum')
    const block = new URL(page.url()).hash

    await showScreen(page, '#/testnet')
    await press('Reconnect')
    await showScreen(page, block)
    await header.locator('.status', { hasText: /final|stale/ }).waitFor()
    expect(await header.innerText()).not.toContain('timed out')
  }))
