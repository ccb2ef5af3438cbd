/**
 * Plays every lesson of the course by touch on a phone. All lessons have the same controls, so only
 * the first and the last are also played with a keyboard.
 */
import { describe, expect, it } from 'vitest'
import type { Page } from 'playwright-core'
import { audit } from './support/axe'
import { useLab, withBothInputs, type Controls } from './support/labControls'

const LESSONS_PER_PART = [3, 5, 5, 5, 4, 3]
const LABELS = LESSONS_PER_PART.flatMap((count, part) =>
  Array.from({ length: count }, (_, i) => `${part + 1}.${i + 1}`)
)
const PLAYS = withBothInputs(LABELS).filter(
  ([label, by]) => by === 'by touch' || label === LABELS[0] || label === LABELS.at(-1)
)

const questionAt = (page: Page, index: number) => page.locator('section:has(> form)').nth(index)

/** Answers a question rightly or wrongly, according to the teacher's notes, and checks the verdict. */
async function answer(controls: Controls, index: number, isRight: boolean): Promise<void> {
  const { page } = controls
  const question = questionAt(page, index)
  await question.waitFor()
  const key = (await page.locator('details dd > b').nth(index).textContent())!.slice(0, -1)
  const choices = (await question.locator('label').allInnerTexts()).map(choice => choice.trim())
  await controls.press(isRight ? key : choices.find(choice => choice !== key)!, 'radio')
  await controls.press('Run the simulation')
  await question.getByText(isRight ? 'You were right.' : `Not quite. The right answer is “${key}”.`).waitFor()
  await question.getByText('Loading').waitFor({ state: 'detached' })
  expect(await question.locator('a.moment').getAttribute('href')).toMatch(/^#\/(lab|proof)/)
}

describe('the course', () => {
  const { visit, report } = useLab()

  it.each(PLAYS)('gives the right verdicts in lesson %s (played %s)', (label, by) =>
    report(`lesson ${label} ${by}`, async () => {
      const controls = await visit('#/lab/lessons', by)
      const { page } = controls
      await page.locator('main li a').first().waitFor()
      expect(await page.locator('main li a').count()).toBe(LABELS.length)
      await controls.press(new RegExp(`^${label} `), 'link')
      await answer(controls, 0, by === 'by touch')
      await answer(controls, 1, by !== 'by touch')
      await page.getByRole('heading', { name: 'In real protocols' }).waitFor()
      expect(await audit(page, `lesson ${label}`)).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
      await controls.press('All lessons', 'link')
      await page.locator('main li a', { hasText: label }).getByText('✓ done').waitFor()
    })
  )

  it('leads from the lesson on light clients to a real proof, without a node', () =>
    report('lesson proof', async () => {
      const controls = await visit('#/lab/lesson/light-clients', 'by touch')
      await answer(controls, 0, true)
      await controls.press(/^See a real proof/, 'link')
      await controls.page.locator('.verdict.good').waitFor()
    }))

  it('opens a released link, shows the moment behind a wrong answer, and keeps the answer on return', () =>
    report('lesson moment', async () => {
      const controls = await visit('#/lab/lesson/5', 'by keyboard')
      const { page } = controls
      await page.getByRole('heading', { name: 'A network partition' }).waitFor()
      await answer(controls, 0, false)
      await controls.press(/^See three nodes wait/, 'link')
      await page.getByRole('slider', { name: 'Time' }).waitFor()
      await page.getByRole('button', { name: 'Reconnect' }).waitFor()
      await page.goBack()
      await page.getByText('Not quite.').waitFor()
    }))
})
