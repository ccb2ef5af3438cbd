/** A learner on a small phone keeps their place and their main button, and sees the first hour confirm its lesson. */
import type { Locator, Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { useLab } from '../support/labControls.ts'
import { tap } from '../support/pace.ts'
import { watchScene } from '../support/scene.ts'

const questionAt = (page: Page, index: number) => page.locator('section:has(> form)').nth(index)
const mainButtonOf = (question: Locator) => question.locator('.player .steps .primary')

async function predict(question: Locator): Promise<void> {
  await tap(question.locator('fieldset label').first())
  await tap(question.getByRole('button', { name: 'Run the simulation' }))
  await mainButtonOf(question).waitFor()
}

/** Asserts that the whole element is on the screen, above the navigation. */
async function expectInView(element: Locator): Promise<void> {
  const { y, height } = (await element.boundingBox())!
  const bar = (await element.page().getByRole('navigation', { name: 'Screens' }).boundingBox())!
  expect(y).toBeGreaterThanOrEqual(0)
  expect(y + height).toBeLessThanOrEqual(bar.y)
}

describe('a learner with a small phone', () => {
  const { visit, report } = useLab()

  async function open(hash: string): Promise<Page> {
    const { page } = await visit(hash, 'by touch')
    await page.setViewportSize({ width: 390, height: 664 })
    return page
  }

  it('keeps the answers and the step through a reload and a visit to another lesson, until starting again', () =>
    report('place', async () => {
      const page = await open('#/lab/lesson/partition')
      const [first, second] = [questionAt(page, 0), questionAt(page, 1)]
      await predict(first)
      for (let taps = 0; taps < 3; taps++) await tap(mainButtonOf(first))
      await first.getByText(/^Step 3 of/).waitFor()
      await page.reload()
      await first.getByText(/^Step 3 of/).waitFor()
      expect(await first.getByRole('radio').first().isChecked()).toBe(true)
      expect(await page.getByText(/You were right|Not quite/).count()).toBe(0)
      await expectInView(mainButtonOf(first))

      await watchScene(first)
      await predict(second)
      await tap(mainButtonOf(second))
      const step = await second.locator('.steps span').innerText()
      await page.evaluate(() => (location.hash = '#/lab/lesson/quorum-size'))
      await page.getByText('Lesson 2.2').waitFor()
      await page.getByRole('button', { name: 'Run the simulation' }).waitFor()
      await page.goBack()
      await second.getByText(step).waitFor()
      await first.getByText(/You were right|Not quite/).waitFor()
      await expectInView(mainButtonOf(second))

      await watchScene(second)
      await tap(page.locator('article > .actions').getByRole('button'))
      await page.reload()
      await first.getByRole('button', { name: 'Run the simulation' }).waitFor()
      expect(await page.locator('fieldset input:checked').count()).toBe(0)
    }))

  it('finds the main button in the same place at every step, also when the verdict appears', () =>
    report('main button', async () => {
      const page = await open('#/lab/lesson/two-phases')
      for (const question of [questionAt(page, 0), questionAt(page, 1)]) {
        await predict(question)
        const button = mainButtonOf(question)
        const { y } = (await button.boundingBox())!
        await watchScene(question, async () => {
          await tap(button)
          expect(Math.abs((await button.boundingBox())!.y - y)).toBeLessThan(2)
          await expectInView(button)
        })
      }
    }))

  it('sees both halves of the split testnet, and that only tentative blocks can be dropped', () =>
    report('both halves', async () => {
      const page = await open('#/testnet?path=hour')
      const picture = page.getByRole('figure', { name: 'The chain on each side' })
      const finalHeights = async () =>
        (await picture.locator('strong').allInnerTexts()).map(text => Number(text.split('#')[1]))
      await tap(page.getByRole('button', { name: 'Start 4 nodes' }))
      await page.getByText('Blocks are becoming final:').waitFor()
      await tap(page.getByRole('button', { name: 'Split in half' }))
      for (const side of ['Side A', 'Side B'])
        await picture
          .getByRole('listitem')
          .filter({ hasText: side })
          .getByText(/\+ ([3-9]|\d{2,}) tentative/)
          .waitFor()
      expect(await picture.innerText()).toContain('may be dropped')
      const reconnect = page.getByRole('button', { name: 'Reconnect' })
      for (const element of [picture, reconnect]) await expectInView(element)
      expect(await audit(page, 'both halves')).toEqual([])

      const halted = Math.max(...(await finalHeights()))
      await tap(reconnect)
      await page.getByText('no final block was undone').waitFor()
      expect(await finalHeights()).toEqual([expect.toSatisfy(height => height > halted)])
    }))
})
