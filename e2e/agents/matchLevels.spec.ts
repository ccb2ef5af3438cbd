/** Tests level 2 of the match, and an author's tools, on the static page. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { matchInNode } from '../support/matchCommand.ts'
import { button, download, file, MATCH_MS, PHONE, reachTurn, standings } from '../support/matchPage.ts'
import { tap } from '../support/pace.ts'
import { openPage } from '../support/page.ts'
import { scaleTimeout } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

type Square = [number, number]
interface Saved {
  settings: { level: number }
  entrants: { name: string }[]
  seeds: { replay: { turns: { entries: { meme: { square: Square } }[]; listeners: { square: Square }[] }[] } }[]
}

const SLOW_MEMES = 'Level 2: slow memes'
const POSTER = 'function decide() { return { social: { meme: { square: [16, 16] } } } }'
/** It places a meme unless it is idle, and uses fuel in its third turn. */
const worker = (steps: number, isIdle: boolean) => `// ${steps} steps
function decide({ match }) {
  if (match.turn === 3) for (let step = 0; step < ${steps}; step++);
  return ${isIdle} ? {} : { social: { meme: { square: [16, 16] } } }
}`

const visit = withoutServer()
const parse = (text: string) => JSON.parse(text) as Saved
const turnsOf = (saved: Saved) => saved.seeds[0]!.replay.turns

/** Returns the square of the listener that has the most neighbours. */
function middleOfCrowd(listeners: readonly { square: Square }[]): Square {
  const crowding = ([x, y]: Square) =>
    listeners.filter(({ square }) => Math.hypot(square[0] - x, square[1] - y) < 3).length
  return listeners.map(({ square }) => square).toSorted((a, b) => crowding(b) - crowding(a))[0]!
}

async function run(page: Page, script?: string): Promise<void> {
  if (script !== undefined) {
    await page.getByLabel('Import…').setInputFiles(file('mine.js', script))
    await page.locator('.cm-content').getByText(script.split('\n')[0]!).waitFor()
  }
  await button(page, 'Run the match').press('Enter')
  await button(page, 'Save the match').waitFor({ timeout: scaleTimeout(MATCH_MS) })
}

it('opens level 2 to a stored win by hand, and plays it by touch and keyboard across a reload', () =>
  visit(
    'level 2 by hand',
    async ({ url, context, pages }) => {
      const { saved } = await matchInNode({ 'poster.js': POSTER }, '--seeds', '1', '--seed-start', '1')
      const moves = turnsOf(parse(saved)).map(({ listeners }) => ({ square: middleOfCrowd(listeners), ally: 1 }))
      const page = await openPage(context, `${url}#/match`)
      pages.push(page)
      await reachTurn(page, 1)
      expect(await page.getByText(SLOW_MEMES).count()).toBe(0)
      const stored = JSON.stringify({ seed: 1, moves })
      await page.evaluate(game => sessionStorage.setItem('quorumble.work.handMatch', game), stored)
      await page.reload()
      await page.getByText(/^You won with/).waitFor({ timeout: scaleTimeout(MATCH_MS) })
      await page.evaluate(() => sessionStorage.setItem('quorumble.work.slowHandMatch', '{"seed":1,"moves":[]}'))
      await tap(button(page, 'Try slow memes'))
      await page.getByRole('list', { name: 'The rules of level 2' }).waitFor()

      const map = button(page, 'Place your meme')
      const ally = page.getByLabel('Ally', { exact: true })
      const { width } = (await map.boundingBox())!
      // The second house agent accepts its first suitor.
      await ally.selectOption({ index: 2 })
      await map.tap({ position: { x: 12, y: 12 } })
      await reachTurn(page, 2)
      expect(await map.locator('path').count(), 'the steps out of a corner').toBe(3)
      await map.tap({ position: { x: width - 20, y: width - 40 } })
      await reachTurn(page, 3)
      await page.getByText('is now your ally').waitFor()
      expect(await ally.innerText()).toMatch(/Ally: \w+ \+\d+\.\d/)
      await ally.selectOption('No ally')
      for (const key of ['Shift+ArrowRight', 'ArrowRight', 'Enter']) await map.press(key)
      await reachTurn(page, 4)
      await page.reload()
      await reachTurn(page, 4)
      expect(await ally.getByRole('option', { name: 'a former ally, ruled out' }).isDisabled()).toBe(true)
      expect(await audit(page, 'level 2 by hand')).toEqual([])
      for (let turn = 4; turn <= 25; turn++) {
        await reachTurn(page, turn)
        await map.press('Enter')
      }

      const played = await download(page, 'Save the match')
      const squares = turnsOf(parse(played)).map(({ entries }) => String(entries[0]!.meme.square))
      expect([...new Set(squares)]).toEqual(['0,0', '1,1', '2,1'])
      await page.getByRole('link', { name: 'Open a saved match' }).click()
      await page.getByLabel('Choose a file…').setInputFiles(file('match.json', played))
      await page.getByText(SLOW_MEMES).waitFor()
    },
    PHONE
  ))

it('opens level 2 to a script that beats the forecaster, and remembers that', () =>
  visit('level 2 by script', async ({ url, context, pages }) => {
    const forecaster = await readFile('public/agents/forecaster.js', 'utf8')
    const allied = `// The forecaster with an ally
${forecaster.replace('export function decide', 'function decideAlone')}
export function decide(view) {
  const decision = decideAlone(view)
  const offer = view.match.entries.find(({ name }) => name === 'yes')?.key
  return { ...decision, social: { ...decision.social, offer } }
}`
    const page = await openPage(context, `${url}#/agent`)
    pages.push(page)
    await page.getByRole('list', { name: 'The rules of level 1' }).waitFor()
    expect(await page.getByText(SLOW_MEMES).count()).toBe(0)
    await run(page, allied)
    await page.getByText('You have beaten the forecaster, so level 2 is open.').waitFor()

    const next = await openPage(context, `${url}#/agent`)
    pages.push(next)
    expect(await next.getByRole('radio', { name: 'Level 1' }).isChecked()).toBe(true)
    await next.getByText(SLOW_MEMES).click()
    await next.getByRole('list', { name: 'The rules of level 2' }).waitFor()
    await run(next)
    expect(parse(await download(next, 'Save the match')).settings.level).toBe(2)
  }))

it('plays a saved field and a large one, compares two versions, and shows their fuel', () =>
  visit(
    'an author’s tools',
    async ({ url, context, pages }) => {
      const rivals = { 'ann.js': POSTER.replace('16, 16', '3, 3'), 'bob.js': POSTER.replace('16, 16', '28, 3') }
      const { saved } = await matchInNode(rivals, '--seeds', '1', '--blocks', '8')
      const page = await openPage(context, `${url}#/agent`)
      pages.push(page)
      await page.locator('summary', { hasText: 'Field' }).click()
      const picker = page.getByLabel('Use a saved match…')
      await picker.setInputFiles(file('mine.json', JSON.stringify({ ...parse(saved), isRedacted: true })))
      await page.getByRole('alert').getByText('lacks its entries’ code').waitFor()
      await picker.setInputFiles(file('class.json', saved))
      await page.getByRole('radio', { name: /class\.json/, checked: true }).waitFor()

      await run(page, worker(200_000, true))
      expect(await standings(page).locator('bdi').allInnerTexts()).toEqual(
        expect.arrayContaining(['ann', 'bob', 'You'])
      )
      const score = page.getByRole('group', { name: 'Your score' })
      const before = /^\d\.\d\d/.exec(await score.innerText())![0]
      const fuel = page.locator('summary', { hasText: /Fuel\s+peak/ })
      const warning = page.getByText(/^Your script used \d+\s% of its fuel in one turn/)
      const percent = Number(/peak ([\d.]+)/.exec(await fuel.innerText())![1])
      expect(await warning.count()).toBe(0)
      await run(page, worker(Math.round((200_000 * 82) / percent), false))
      await warning.waitFor()
      const shown = /^(\S+)[^]*\+(\S+) on your previous version’s (\S+)\. That is more than chance/.exec(
        await score.innerText()
      )!
      expect([shown[3], shown[2]]).toEqual([before, (Number(shown[1]) - Number(before)).toFixed(2)])
      // The saved match has the house agents too.
      await page.getByText(/^Forecaster \(house\) won with/).waitFor()

      await fuel.click()
      expect(await page.getByRole('list', { name: 'Fuel in each turn' }).getByRole('listitem').count()).toBe(25)
      expect(await audit(page, 'an author’s tools')).toEqual([])

      await page.getByRole('radio', { name: 'A field of 30' }).click()
      await page.getByText('Run the match to play the field that you have chosen.').waitFor()
      await button(page, 'Run the match').press('Enter')
      await page.getByRole('img', { name: /with 30 entries/ }).waitFor({ timeout: scaleTimeout(MATCH_MS) })
      await page.getByText('Entries outside the standings are grey.').waitFor()
      expect(await standings(page).count()).toBe(8)
      expect(await score.innerText()).not.toContain('previous version')
    },
    { reducedMotion: 'reduce' }
  ))
