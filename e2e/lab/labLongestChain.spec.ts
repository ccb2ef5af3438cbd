/** Tests the lab's longest-chain view on a static host, alone and beside BFT. */
import { describe, expect, it } from 'vitest'
import type { Page } from 'playwright-core'
import { audit } from '../support/axe.ts'
import { useLab } from '../support/labControls.ts'

const lab = useLab()
const { report } = lab

async function visit(hash: string): Promise<Page> {
  const { page } = await lab.visit(hash, 'by keyboard')
  await page.getByRole('slider', { name: 'Time' }).waitFor()
  return page
}

const headline = (page: Page, name: RegExp) => page.getByRole('heading', { level: 1, name }).waitFor()

describe('longest chain in the lab', () => {
  it('shows a keyboard user a natural fork, a block that loses its confirmation, and a crash', () =>
    report('longest chain by keyboard', async () => {
      const page = await visit('#/lab/longest-chain')
      await headline(page, /^Fork: .* both mined a block #7/)
      await page.keyboard.press('b')
      const panel = page.getByRole('region', { name: /^Block #7/ })
      await panel.getByText('1 confirmation', { exact: true }).waitFor()
      await page.keyboard.press('k')
      await page.keyboard.press('k')
      await panel.getByText('It had 1 confirmation, but no node has it').waitFor()

      await page.keyboard.press('n')
      await page.keyboard.press('o')
      const crashed = page.getByRole('list', { name: 'Nodes' }).getByText('crashed')
      await crashed.waitFor()
      expect(await audit(page, 'longest chain')).toEqual([])
      await page.keyboard.press('Control+z')
      await crashed.waitFor({ state: 'detached' })
    }))

  it('carries a partition from BFT to both protocols, and reports what each one lost', () =>
    report('both protocols', async () => {
      const page = await visit('#/lab?r=midnight.lowestHash&n=5&s=59bfe&t=18000&a=split.0-1.5000.19000')
      await page.getByRole('group', { name: 'Protocol' }).getByText('Both').click()
      await headline(page, /^BFT has halted\. Longest chain grows on both sides\.$/)
      await page.keyboard.press('End')
      await headline(page, /^BFT has lost no final block\. Longest chain has dropped 4 blocks\.$/)
      expect(await audit(page, 'both protocols')).toEqual([])
    }))

  it('opens a long run with the newest block in view', () =>
    report('a long longest-chain run', async () => {
      const page = await visit('#/lab/longest-chain?r=midnight&n=12&s=7&t=70000')
      await page.waitForFunction(() => {
        const tree = document.querySelector('[aria-label="Block tree"]')!
        return tree.scrollLeft > 0 && tree.scrollLeft + tree.clientWidth >= tree.scrollWidth - 1
      })
    }))

  it('says what is wrong with an invalid link', () =>
    report('an invalid longest-chain link', async () => {
      const page = await visit('#/lab/longest-chain?r=midnight&n=5&s=7&h=1-1')
      expect(await page.getByRole('main').getByRole('alert').textContent()).toContain(
        'each of the 5 nodes needs a hash power'
      )
    }))
})
