/** Tests that a founder's choice of how disputes are decided shows in the rules of the new room or testnet. */
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { joinTab } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { withoutServer } from '../support/withoutServer.ts'

async function expectRule(page: Page, rule: string): Promise<void> {
  await showScreen(page, '#/chain?open=room')
  await page.locator('.told', { hasText: `by ${rule}` }).waitFor()
}

describe('the choice of how disputes are decided', () => {
  const visit = withoutServer()

  it('applies to a new room and a new testnet, and is majority otherwise', () =>
    visit('conflict rule', async ({ url, context, pages }) => {
      const page = await joinTab(context, url)
      pages.push(page)
      const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
      const choose = (label: string) => page.getByLabel('Disputes are decided').selectOption({ label })

      await expectRule(page, 'majority')
      await showScreen(page, '#/node')
      await openDisclosure(page, 'Stop or erase')
      await press('Start a new room here')
      await choose('by personality')
      expect(await audit(page, 'New room')).toEqual([])
      await press('Start a new room')
      await expectRule(page, 'personality')

      await showScreen(page, '#/testnet')
      await page.getByLabel('Number of nodes').selectOption('2')
      expect(await page.locator('main').innerText()).not.toMatch(/Disputes/)
      await press('Start 2 nodes')
      await press('Start another testnet')
      await page.getByLabel('Number of nodes').selectOption('2')
      await choose('by influence')
      await press('Start 2 nodes')
      await page.locator('[data-finality]', { hasText: 'Blocks are becoming final' }).waitFor()
      await page.getByRole('listitem').getByText('an influential agent’s opinion counts more').waitFor()
      await expectRule(page, 'influence')
    }))
})
