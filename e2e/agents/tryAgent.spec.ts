/** Tests “Try my agent” in a chaos testnet on the static page, with the real simulator worker and script sandbox. */
import { readFile } from 'node:fs/promises'
import type { BrowserContext, Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { openPage, showScreen } from '../support/page.ts'
import { scaleTimeout } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for a few rooms with every entrant. */
const ROOMS_MS = 60_000

const visit = withoutServer()
const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })

/** Opens the Agent screen of a chaos testnet, with the attentive agent as the draft. */
async function openInChaosRoom(context: BrowserContext, url: string, pages: Page[]): Promise<Page> {
  const page = await openPage(context, `${url}#/testnet`)
  pages.push(page)
  await page.locator('input[type=radio][value=chaos]').check()
  await page.getByRole('button', { name: 'Start 4 nodes' }).click()
  await page.getByRole('heading', { level: 2, name: '(chaos)' }).waitFor({ timeout: scaleTimeout(ROOMS_MS) })
  await showScreen(page, '#/agent')
  await page.getByRole('button', { name: 'Attentive' }).click()
  await page
    .locator('.cm-content')
    .getByText(/attentive/i)
    .first()
    .waitFor()
  return page
}

it('ranks a scripted draft, continues behind another screen, keeps the results when stopped, and names the line of a broken file', () =>
  visit('try my agent', async ({ url, context, pages }) => {
    const page = await openInChaosRoom(context, url, pages)
    const card = page.getByRole('region', { name: 'Try it against the presets' })
    const rows = card.getByRole('table', { name: 'Ranking' }).getByRole('rowheader')
    const stopEarly = async (): Promise<void> => {
      await card.getByText(/Results from [2-7] of 8 rooms/).waitFor({ timeout: scaleTimeout(ROOMS_MS) })
      await card.getByRole('button', { name: 'Stop' }).click()
      await card.getByText(/Stopped after \d of 8 rooms/).waitFor()
    }

    await card.getByRole('button', { name: 'Try my agent' }).click()
    await showScreen(page, '#/learn')
    await card.waitFor({ state: 'detached' })
    await showScreen(page, '#/agent')
    await stopEarly()
    const names = await rows.allInnerTexts()
    const placeOf = (name: string) => names.findIndex(each => each.includes(name))
    expect(names).toHaveLength(6)
    expect(placeOf('Your agent')).toBeLessThan(placeOf('Idle agent'))
    await card.getByText(/^quorumble try agent\.toml agent\.js --family chaos --seeds \d/).waitFor()
    expect(await audit(page, 'the ranking')).toEqual([])

    await card
      .getByLabel('Rank agent files…')
      .setInputFiles([
        file('=ann.toml', '\ufeffmax_transactions = 5\r\n'),
        file('endless.js', 'function decide() {\r\n  for (;;) Math.abs(1)\r\n}')
      ])
    await card.getByText('endless.js, line 2: The script ran out of fuel').waitFor({ timeout: scaleTimeout(ROOMS_MS) })
    await stopEarly()
    const download = page.waitForEvent('download')
    await card.getByRole('button', { name: 'Download as CSV' }).click()
    expect(await readFile(await (await download).path(), 'utf8')).toMatch(/\n\d,"'=ann","file",\d,/)
  }))

it('ranks an edit of the running script beside that script', () =>
  visit('try an edit', async ({ url, context, pages }) => {
    const page = await openInChaosRoom(context, url, pages)
    await page.getByRole('button', { name: 'Run in the room' }).click()
    await page.getByText('Script: running').waitFor()
    await page.getByRole('textbox', { name: 'Script' }).press('Control+End')
    await page.keyboard.type('\n// Another idea.')
    await page.getByRole('button', { name: 'Try my agent' }).click()
    const earlier = page.getByRole('table', { name: 'Ranking' }).getByRole('rowheader', { name: /Your other agent/ })
    await expect.poll(() => earlier.count(), { timeout: scaleTimeout(ROOMS_MS) }).toBe(1)
  }))
