/** Tests the families' pictures on a phone's Live screen, and the thing that each offers to try. */
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { openPage, showScreen } from '../support/page.ts'
import { withoutServer } from '../support/withoutServer.ts'

const PHONE = { viewport: { width: 390, height: 664 } }

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const ruleOn = (page: Page) => page.getByRole('region', { name: 'How the proposer is chosen' })

async function watchTestnet(page: Page, family: string): Promise<void> {
  await page.locator(`input[value=${family}]`).check()
  await press(page, 'Start 4 nodes')
  await page.getByText(/^Blocks are becoming final: 4 of 4/).waitFor()
  await showScreen(page, '#/')
}

/** Returns the avatars and labels on the ring that a badge covers. */
const coveredByBadges = (page: Page) =>
  page.evaluate(() => {
    const badges = [...document.querySelectorAll('[data-testid=badge]')].map(each => each.getBoundingClientRect())
    const covered = [...document.querySelectorAll('.ring li :is(button > svg, .name, .kind)')].filter(element => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      return badges.some(badge => badge.left < right && badge.right > left && badge.top < bottom && badge.bottom > top)
    })
    return covered.map(element => element.closest('li')!.textContent)
  })

describe('a family’s picture', () => {
  const visit = withoutServer()

  it('shows proof of sync, and a backup takes over from a leader that is cut off', () =>
    visit(
      'picture of vision',
      async ({ url, context, pages }) => {
        const page = await openPage(context, `${url}#/testnet`)
        pages.push(page)
        await watchTestnet(page, 'vision')
        await ruleOn(page).getByText('Proof of sync.').waitFor()
        await page.locator('.ring li', { hasText: 'backup 3' }).waitFor()
        expect(await coveredByBadges(page)).toEqual([])

        await press(page, 'Cut off the leader')
        const step = page.getByRole('region', { name: 'Next step' })
        const report = await step.getByText(/took over block #\d+/).innerText()
        const height = Number(/#(\d+)/.exec(report)![1])
        const block = await page.evaluate(each => window.quorumble!.block(each), height)
        expect(block).toMatchObject({ ok: true, value: { status: 'final', rank: expect.toSatisfy(rank => rank > 0) } })

        const cutOff = page.locator('.ring li', { hasText: 'out of reach' })
        await cutOff.waitFor()
        await press(page, 'Reconnect it')
        await cutOff.waitFor({ state: 'detached' })
      },
      PHONE
    ))

  it('shows each miner’s space and the best proof, and leads to a plot', () =>
    visit(
      'picture of spacetime',
      async ({ url, context, pages }) => {
        const page = await openPage(context, `${url}#/testnet`)
        pages.push(page)
        await watchTestnet(page, 'spacetime')
        await page.locator('.ring li', { hasText: 'best proof' }).waitFor()
        expect(await page.getByTestId('badge').allTextContents()).toEqual(['25%', '25%', '25%', '25%'])
        await page.getByRole('link', { name: 'Create a plot' }).click()
        await page.getByText('Your agent automatically creates a small plot').waitFor()
      },
      PHONE
    ))
})
