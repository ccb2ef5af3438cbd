/** A lab run, a level, a match played by hand and the first hour's guide outlast every way of leaving them. */
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { useLab } from '../support/labControls.ts'
import { tap } from '../support/pace.ts'
import { showScreen } from '../support/page.ts'
import { waitFor } from '../support/wait.ts'

const SHOWN_MS = 30_000

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const tab = (page: Page, name: string) => page.locator('.head nav').getByRole('link', { name, exact: true })
const fault = (page: Page, text: string) => page.getByRole('list', { name: 'Faults you have added' }).getByText(text)

describe('the current piece of work', () => {
  const { visit, report } = useLab()

  async function open(hash: string): Promise<Page> {
    const { page } = await visit(hash, 'by touch')
    await page.setViewportSize({ width: 390, height: 664 })
    return page
  }

  async function visitLearn(page: Page): Promise<void> {
    await tap(tab(page, 'Learn'))
    await page.getByRole('heading', { name: 'The first hour' }).waitFor()
  }

  it('is a run that the selected tabs keep with its undo, also from a comparison', () =>
    report('selected tab', async () => {
      const page = await open('#/lab')
      await tap(button(page, 'Split'))
      await tap(tab(page, 'Lab'))
      await tap(button(page, 'Compare rules'))
      await page.getByRole('heading', { name: 'Who waits' }).waitFor()
      await tap(tab(page, 'Simulator'))
      await button(page, 'Undo').waitFor()
      const time = fault(page, 'Split').locator('small')
      expect(await time.evaluate(small => parseFloat(getComputedStyle(small).fontSize))).toBeGreaterThanOrEqual(11)
    }))

  it.each(['#/lab', '#/lab/longest-chain', '#/lab/longest-chain/both'])(
    'is a run at %s that outlasts a reload on another screen and a glossary’s example',
    hash =>
      report(`the run at ${hash}`, async () => {
        const page = await open(hash)
        await tap(button(page, /^Crash/))
        await fault(page, 'Quartz crashes').waitFor()
        await visitLearn(page)
        await page.reload()
        await tap(tab(page, 'Lab'))
        await fault(page, 'Quartz crashes').waitFor()
        expect(page.url()).toContain(`${hash}?`)

        await showScreen(page, '#/learn/glossary/crash-fault')
        await tap(page.getByRole('link', { name: /^See it happen/ }))
        await fault(page, 'Wren crashes').waitFor()
        await tap(button(page, 'My earlier run'))
        await fault(page, 'Quartz crashes').waitFor()
        expect(page.url()).toContain(`${hash}?`)
      })
  )

  it('is a run whose settings can be changed back', () =>
    report('settings', async () => {
      const page = await open('#/lab')
      const crash = fault(page, 'Quartz crashes')
      const field = page.getByRole('spinbutton', { name: 'Nodes' })
      const setNodes = async (typed: string, shown: string) => {
        await field.fill(typed)
        await field.blur()
        await page.waitForURL(new RegExp(`&n=${shown}&`))
        await waitFor(
          `${shown} in the field`,
          () => field.inputValue(),
          value => value === shown,
          SHOWN_MS
        )
      }
      await tap(button(page, /^Crash/))
      await tap(button(page, /^Proposer rule:/))
      await setNodes('3', '3')
      await crash.waitFor({ state: 'detached' })
      await setNodes('5', '5')
      await crash.waitFor()
      await setNodes('5.2', '5')
      await tap(button(page, 'New run'))
      await crash.waitFor({ state: 'detached' })
      await tap(button(page, 'Undo'))
      await crash.waitFor()
    }))

  it('is an attempt at a level that its plain address continues, with its prediction', () =>
    report('level', async () => {
      const page = await open('#/lab/level/one-half')
      await tap(page.getByRole('button', { name: 'Four' }))
      await tap(button(page, 'Split'))
      await fault(page, 'Split').waitFor()
      await tap(tab(page, 'Course'))
      await page.getByRole('heading', { name: 'The first hour' }).waitFor()
      await page.reload()
      await showScreen(page, '#/lab/level/one-half')
      await fault(page, 'Split').waitFor()
    }))

  it('is a match that continues with the same scores, until the user starts a new one', () =>
    report('match', async () => {
      const page = await open('#/match')
      const turn = (number: number) => page.getByText(`Turn ${number} of 25`).waitFor()
      await page.getByLabel('Ally', { exact: true }).selectOption('Ask Yes')
      for (let next = 2; next <= 6; next++) {
        await tap(button(page, 'Place your meme'))
        await turn(next)
      }
      const state = () => page.locator('.hand .state').innerText()
      const before = await state()
      await tap(tab(page, 'Agent'))
      await page.locator('.hand').waitFor({ state: 'detached' })
      await page.goBack()
      await turn(6)
      await page.reload()
      await turn(6)
      expect(await state()).toBe(before)
      await tap(button(page, 'Start a new match'))
      await turn(1)
    }))

  it('is the first hour’s guide, which credits a split across a term and a reload, until it is closed', () =>
    report('guide', async () => {
      const page = await open('#/testnet?path=hour')
      await tap(button(page, 'Start 4 nodes'))
      await page.getByText('Blocks are becoming final:').waitFor()
      await tap(button(page, 'Split in half'))
      await page.getByText('Only a side with a quorum').waitFor()
      await tap(button(page, 'Reconnect'))
      await showScreen(page, '#/learn/glossary/quorum')
      await button(page, 'Back to Testnet').waitFor()
      await page.reload()
      await tap(tab(page, 'Testnet'))
      await page.getByText('That completes the first hour').waitFor()
      await tap(button(page, 'Close the guide'))
      await visitLearn(page)
      await tap(tab(page, 'Testnet'))
      await button(page, 'Split in half').waitFor()
      expect(await page.getByText('Split a real network').count()).toBe(0)
    }))

  it('is an answer to “Why?”, to which a term leads back', () =>
    report('why', async () => {
      const page = await open('#/')
      await tap(page.getByRole('button', { name: 'Why?' }).first())
      const answer = page.getByRole('dialog', { name: /^Why/ })
      await tap(answer.locator('a[href^="#/learn/glossary/"]').first())
      await tap(button(page, 'Back to Live'))
      await answer.waitFor()
    }))
})
