/**
 * Opens every lesson of the course on a phone, and plays enough of them to draw every kind of picture.
 * The verdicts and links of all lessons are checked on the same simulator, by the tests in the lessons' parts/ folder.
 */
import { describe, expect, it } from 'vitest'
import type { Page } from 'playwright-core'
import { audit } from '../support/axe.ts'
import { watchScene } from '../support/scene.ts'
import { useLab, type Controls, type Input } from '../support/labControls.ts'
import { tap } from '../support/pace.ts'

const LESSONS_PER_PART = [3, 5, 5, 5, 4, 3]
const LABELS = LESSONS_PER_PART.flatMap((count, part) =>
  Array.from({ length: count }, (_, i) => `${part + 1}.${i + 1}`)
)
/** The lessons to play, and what each adds to those before it. */
const PLAYS: [label: string, by: Input, shows: string][] = [
  ['1.1', 'by touch', 'payments'],
  ['1.3', 'by touch', 'a flawed rule and its repair'],
  ['4.4', 'by touch', 'a Sybil attack'],
  ['5.3', 'by touch', 'a double spend'],
  ['5.4', 'by touch', 'selfish mining'],
  ['6.1', 'by touch', 'a Merkle proof'],
  ['6.3', 'by touch', 'the last lesson']
]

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
  await watchScene(question, async () => {
    expect(await question.getByText(/You were right|right answer/).count()).toBe(0)
    await controls.press('Next')
  })
  await question.getByText(isRight ? 'You were right.' : `Not quite. The right answer is “${key}”.`).waitFor()
  expect(await question.locator('a.moment').getAttribute('href')).toMatch(/^#\/(lab|proof)/)
}

describe('the course', () => {
  const { visit, report } = useLab()

  it('opens every lesson from the list, and fits its scene on a phone', () =>
    report('every lesson', async () => {
      const controls = await visit('#/learn', 'by touch')
      const { page } = controls
      await tap(page.getByText('The whole course'))
      expect(await page.locator('details li a[href^="#/lab/lesson/"]').count()).toBe(LABELS.length)
      for (const label of LABELS) {
        await controls.press(new RegExp(`^${label} `), 'link')
        await page.locator('.scene').getByRole('img').waitFor()
        expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), label).toBe(true)
        await controls.press('All lessons', 'link')
      }
    }))

  it('leads a newcomer by keyboard through the first hour, and into a testnet to split it', () =>
    report('first hour', async () => {
      const controls = await visit('#/learn', 'by keyboard')
      const { page } = controls
      await page.getByRole('heading', { name: 'The first hour' }).waitFor()
      expect(await page.locator('main').getByRole('link').count()).toBe(8)
      await controls.press('Start the course', 'link')
      for (const [index, label] of ['1.1', '2.1', '2.3', '3.3', '5.1', '5.2'].entries()) {
        await page.getByText(`The first hour: ${index + 1} of 6 · Lesson ${label}`).waitFor()
        await answer(controls, 0, false)
        await answer(controls, 1, true)
        await controls.press(/^Next lesson|^Split a real network/, 'link')
      }
      await controls.press('Start 4 nodes')
      await page.getByText('Blocks are becoming final:').waitFor()
      await controls.press('Split in half')
      await page.getByText('No block can become final:').waitFor()
      expect(await audit(page, 'the end of the first hour')).toEqual([])
      await controls.press('Reconnect')
      await controls.press('See the whole course', 'link')
      await page.getByRole('link', { name: /^Continue: 1\.2/ }).waitFor()
      await page.getByRole('heading', { name: 'Real systems' }).waitFor()
      expect(
        await page
          .getByRole('region', { name: 'The first hour' })
          .getByText(/✓\sdone/)
          .count()
      ).toBe(7)
    }))

  it('keeps the last picture of a second question on a phone’s screen, and the first hour after a detour', () =>
    report('second question', async () => {
      const controls = await visit('#/lab/lesson/double-spending?path=hour', 'by touch')
      const { page } = controls
      await page.setViewportSize({ width: 390, height: 664 })
      await answer(controls, 0, true)
      await answer(controls, 1, false)
      await page.getByText('You have completed lesson 1.1').waitFor()
      expect((await questionAt(page, 1).locator('.player').getByRole('img').boundingBox())!.y).toBeGreaterThanOrEqual(0)

      await page.reload()
      await page.getByRole('link', { name: 'Next lesson: A network partition' }).waitFor()
      await page.evaluate(() => (location.hash = '#/lab/lesson/double-spending'))
      await page.getByRole('link', { name: 'Next lesson: Voting for your own block' }).waitFor()
      await controls.press('All lessons', 'link')
      await page.getByRole('link', { name: /^Continue: 2\.1/ }).waitFor()
    }))

  it('lets the learner find 3f + 1 with the slider’s cells and with its keys', () =>
    report('quorum slider', async () => {
      const controls = await visit('#/lab/lesson/fault-threshold', 'by touch')
      const { page } = controls
      await answer(controls, 0, true)
      await controls.press('Your turn')
      const picture = page.locator('.scene .player').getByRole('img')
      await controls.press(/2 of 3 votes/)
      expect(await picture.getAttribute('aria-label')).toMatch(/both.* fork/)
      await tap(page.locator('.move').nth(1))
      await page.getByRole('slider').press('ArrowLeft')
      expect(await picture.getAttribute('aria-label')).toContain('4 nodes = 3f')
      expect(await audit(page, 'the slider')).toEqual([])
    }))

  it('shows both ways in on the front page of a small phone, without scrolling', () =>
    report('ways in', async () => {
      const { page } = await visit('#/', 'by touch')
      await page.setViewportSize({ width: 390, height: 664 })
      const ways = [
        page.getByRole('button', { name: 'Take part' }),
        page.getByRole('link', { name: /^New to consensus/ })
      ]
      const bar = (await page.getByRole('navigation', { name: 'Screens' }).boundingBox())!
      for (const way of ways) {
        const { y, height } = (await way.boundingBox())!
        expect(y + height).toBeLessThanOrEqual(bar.y)
      }
      await tap(ways[1]!)
      await page.getByRole('heading', { name: 'The first hour' }).waitFor()
    }))

  it.each(PLAYS)('gives the right verdicts in lesson %s, played %s, which shows %s', (label, by) =>
    report(`lesson ${label} ${by}`, async () => {
      const controls = await visit('#/learn', by)
      const { page } = controls
      await tap(page.getByText('The whole course'))
      await controls.press(new RegExp(`^${label} `), 'link')
      await answer(controls, 0, by === 'by touch')
      await answer(controls, 1, by !== 'by touch')
      await page.getByRole('heading', { name: 'In real protocols' }).waitFor()
      expect(await audit(page, `lesson ${label}`)).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
      await controls.press('All lessons', 'link')
      await page
        .locator('main li a', { hasText: label })
        .getByText(/✓\sdone/)
        .waitFor()
    })
  )

  it.each([
    ['a phone', { width: 390, height: 664 }],
    ['a laptop at 200 % zoom', { width: 683, height: 330 }]
  ])(
    'keeps the picture, its sentence and Next on the screen of %s, and hides the verdict until both runs are over',
    (device, viewport) =>
      report(`scene on ${device}`, async () => {
        const controls = await visit('#/lab/lesson/partition', 'by touch')
        const { page } = controls
        await page.setViewportSize(viewport)
        await page.emulateMedia({ reducedMotion: 'no-preference' })
        const picture = page.locator('.scene').getByRole('img')
        await picture.waitFor()
        expect(await page.getByRole('button', { name: 'Next' }).count()).toBe(0)
        await controls.press('In both', 'radio')
        await controls.press('Run the simulation')
        await watchScene(page, async () => {
          const next = page.getByRole('button', { name: 'Next' })
          const [top, bottom] = [(await picture.boundingBox())!, (await next.boundingBox())!]
          const bar = (await page.getByRole('link', { name: 'Testnet' }).boundingBox())!
          expect([top.y >= 0, Math.max(top.y + top.height, bottom.y + bottom.height) <= bar.y]).toEqual([true, true])
          expect(await page.getByText('Not quite.').count()).toBe(0)
          await tap(next)
        })
        await page.getByText('Not quite.').waitFor()
        expect(await picture.getAttribute('aria-label')).toMatch(
          /^Two and three.*waits.*waits.*One and four.*waits.*final/
        )

        await controls.press('One and four', 'radio')
        await page.locator('.caption [aria-live]', { hasText: 'split into 1 and 4' }).waitFor()
        await watchScene(page)
        expect(await picture.getAttribute('aria-label')).toMatch(/1 vote, 4 needed, waits.*4 votes, 4 needed, final/)
      })
  )

  it.each(['by touch', 'by keyboard'] as const)('lets the learner pick two quorums %s', by =>
    report(`activity ${by}`, async () => {
      const controls = await visit('#/lab/lesson/quorum-overlap', by)
      await answer(controls, 0, true)
      await controls.press('Your turn')
      for (const move of [/^Wren votes for B/, /^Wren votes for A/, /^Fern votes for A/]) await controls.press(move)
      await controls.page.getByText('Two quorums, but only if Fern voted twice.').waitFor()
      if (by === 'by touch') expect(await audit(controls.page, 'an activity')).toEqual([])
      else expect(await controls.page.locator(':focus').getAttribute('aria-label')).toMatch(/^Fern votes for both/)
    })
  )

  it('steps with the arrow keys, and prints every step but only after the prediction', () =>
    report('scene in print', async () => {
      const controls = await visit('#/lab/lesson/double-spending', 'by keyboard')
      const { page } = controls
      const printedPictures = async () => {
        await page.emulateMedia({ media: 'print' })
        const count = await page.locator('.scene').getByRole('img').count()
        await page.emulateMedia({ media: 'screen' })
        return count
      }
      await page.locator('.scene').getByRole('img').waitFor()
      expect(await printedPictures()).toBe(1)
      await controls.press('The same person on all five nodes', 'radio')
      await controls.press('Run the simulation')
      await page.getByText('Step 1 of 6').waitFor()
      for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft']) await page.keyboard.press(key)
      await page.getByText('Step 2 of 6').waitFor()
      expect(await printedPictures()).toBe(7)
    }))

  it('leads from the lesson on light clients to a real proof, without a node', () =>
    report('lesson proof', async () => {
      const controls = await visit('#/lab/lesson/light-clients', 'by touch')
      await answer(controls, 0, true)
      await tap(controls.page.locator('.scene a.moment'))
      await controls.page.locator('.verdict.good').waitFor()
    }))

  it('opens a released link, shows the moment behind a wrong answer, and keeps the answer on return', () =>
    report('lesson moment', async () => {
      const controls = await visit('#/lab/lesson/5', 'by keyboard')
      const { page } = controls
      await page.getByRole('heading', { name: 'A network partition' }).waitFor()
      await answer(controls, 0, false)
      await controls.press(/^See every message of this run/, 'link')
      await page.getByRole('slider', { name: 'Time' }).waitFor()
      await page.getByRole('button', { name: 'Reconnect' }).waitFor()
      await page.goBack()
      await page.getByText('Not quite.').waitFor()
    }))
})
