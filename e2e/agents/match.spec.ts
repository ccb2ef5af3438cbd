/** Tests the match on the static page, with the real workers and script sandbox: by hand, by script and from a file. */
import { readFile } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { fingerprintsOf, matchInNode } from '../support/matchCommand.ts'
import { button, download, file, MATCH_MS, PHONE, reachTurn, standings } from '../support/matchPage.ts'
import { tap } from '../support/pace.ts'
import { openPage, showScreen } from '../support/page.ts'
import { scaleTimeout } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

const FAILS_IN_LINE_3 = `export function decide({ match }) {
  if (match.turn < 4) return { social: { meme: { square: [9, 9] } } }
  return match.nothing.here
}`

const visit = withoutServer()

interface Replay {
  turns: { entries: { meme: { square: number[] }; ally: number | null }[] }[]
}

it('is one tap from the front page, and is played by touch and by keyboard to a score and the next step', () =>
  visit(
    'match by hand',
    async ({ url, context, pages }) => {
      const page = await openPage(context, url)
      pages.push(page)
      await page.getByRole('heading', { name: 'Your agent, your memes, your allies.' }).waitFor()
      await page.getByRole('link', { name: 'Play a match' }).tap()
      const map = button(page, 'Place your meme')
      const box = (await map.boundingBox())!
      await map.tap({ position: { x: 12, y: box.height - 12 } })
      await reachTurn(page, 2)
      await page.getByText('Each listener loves the nearest meme').waitFor()

      await page.getByLabel('Ally', { exact: true }).selectOption('Ask Idle')
      for (const key of ['Shift+ArrowRight', 'ArrowUp', 'Enter']) await map.press(key)
      await reachTurn(page, 3)
      await map.press('Enter')
      await page.getByText('Idle has not accepted your offer').waitFor()
      await page.getByLabel('Ally', { exact: true }).selectOption('Ask Yes')
      for (let turn = 4; turn <= 25; turn++) {
        await reachTurn(page, turn)
        if (turn === 6) {
          await page.getByText('Yes is now your ally').waitFor()
          expect(await audit(page, 'a match by hand')).toEqual([])
        }
        // These taps are quick enough to count as double taps. The result scrolls in under the last one.
        await (turn < 25 ? map.tap() : tap(map))
      }

      const result = page.getByRole('region', { name: 'Your result' })
      const score = /score of (\d\.\d\d)/.exec(await result.innerText())![1]!
      const [seed] = (
        JSON.parse(await download(page, 'Save the match')) as {
          seeds: { entries: { score: number }[]; replay: Replay }[]
        }
      ).seeds
      const moves = seed!.replay.turns.map(({ entries }) => entries[0]!)
      expect(moves.slice(0, 2).map(({ meme }) => meme.square)).toEqual([
        [0, 31],
        [5, 30]
      ])
      expect([moves.at(-1)!.ally, seed!.entries[0]!.score.toFixed(2)]).toEqual([1, score])
      expect(await page.evaluate(() => window.quorumble!.status())).toBeNull()

      expect(await result.innerText()).toMatch(/ won with \d\.\d\d\. .* beat you on (love|likes) \(/)
      const picture = (await page.getByRole('img', { name: /^A map of tastes/ }).boundingBox())!
      expect((await result.boundingBox())!.y).toBeGreaterThan(picture.y + picture.height)
      const colours = await standings(page)
        .locator('.row > svg .body')
        .evaluateAll(shapes => shapes.map(shape => getComputedStyle(shape).fill))
      expect(new Set(colours).size).toBe(7)
      expect(await standings(page).getByRole('img', { name: 'house', exact: true }).count()).toBe(5)
      await tap(button(page, 'Close the result'))
      await result.waitFor({ state: 'detached' })
      await tap(button(page, 'Show the result'))
      await tap(result.getByRole('link', { name: 'Let a script do this' }))
      await page.locator('.cm-content').getByText('Your agent. In each turn').waitFor()
    },
    PHONE
  ))

it('runs the starter with one key, as the command does, and then shows what an edit changed and where it failed', () =>
  visit('match by script', async ({ url, context, pages }) => {
    const page = await openPage(context, `${url}#/agent`)
    pages.push(page)
    const editor = page.locator('.cm-content')
    const score = page.getByRole('group', { name: 'Your score' })
    const finish = () => button(page, 'Save the match').waitFor({ timeout: scaleTimeout(MATCH_MS) })

    await editor.getByText('Your agent. In each turn').click()
    await page.keyboard.press('ControlOrMeta+Enter')
    await page.getByText(/^[1-9] of 10 seeds so far/).waitFor({ timeout: scaleTimeout(MATCH_MS) })
    expect(await standings(page).count()).toBe(7)
    await showScreen(page, '#/learn')
    await score.waitFor({ state: 'detached' })
    await showScreen(page, '#/agent')
    await finish()
    expect(await score.innerText()).toMatch(/^\d\.\d\d\s+Next to beat: .+ \(house\), with \d\.\d\d/)
    await page.getByRole('slider', { name: 'Turn' }).fill('3')
    await page.getByRole('region', { name: 'Log of You' }).getByRole('button', { name: 'Turn 3' }).waitFor()
    expect(await audit(page, 'a match by script')).toEqual([])

    const [toml, script] = [await download(page, 'Export configuration'), await download(page, 'Export script')]
    expect(script, 'the key must not edit the script').toBe(await readFile('public/agents/starter.js', 'utf8'))
    const inNode = await matchInNode({ 'agent.toml': toml, 'agent.js': script })
    expect(fingerprintsOf(await download(page, 'Save the match'))).toEqual(fingerprintsOf(inNode.saved))

    await page.getByLabel('Import…').setInputFiles(file('mine.js', FAILS_IN_LINE_3))
    await page.getByText('You have changed your draft since this run.').waitFor()
    await button(page, 'Run the match').click()
    await score.getByText(/^\s*[−+]\d\.\d\d on your previous version’s/).waitFor({ timeout: scaleTimeout(MATCH_MS) })
    await button(page, 'Stop').click()
    await page.getByText(/^Stopped after \d of 10 seeds/).waitFor()
    await page.getByRole('alert').getByText('In turn 4 of seed 1').waitFor()
    await button(page, 'Go to line 3').click()
    expect(await page.locator('.cm-activeLine').innerText()).toContain('match.nothing.here')
  }))

it('opens a match that the command saved, with the same CSV, and says why another file is refused', () =>
  visit(
    'saved match',
    async ({ url, context, pages }) => {
      const markup = '<b>bold</b>'
      const poster = `function decide() { return { social: { meme: { square: [3, 3], caption: '${markup}' } } } }`
      const files = { 'ann.js': poster, 'bob.js': FAILS_IN_LINE_3, 'cy.toml': 'no_such_key = 1' }
      const { stdout, saved } = await matchInNode(files, '--seeds', '2', '--blocks', '40', '--csv')
      const page = await openPage(context, `${url}#/agent`)
      pages.push(page)
      await page.getByRole('link', { name: 'Open a saved match' }).click()
      const picker = page.getByLabel('Choose a file…')
      await picker.setInputFiles(file('half.json', saved.slice(0, 500)))
      await page.getByRole('alert').getByText('it is cut short. Save the match again.').waitFor()

      await picker.setInputFiles(file('match.json', saved))
      const ranking = page.getByRole('table', { name: 'Ranking' })
      await ranking.getByRole('row', { name: /bob.*line 3/ }).waitFor()
      await ranking.getByRole('row', { name: /cy.*did not play/ }).waitFor()
      await page.getByText('Level 1', { exact: true }).waitFor()
      const rowsOf = (csv: string) => csv.trim().split(/\r?\n/)
      expect(rowsOf(await download(page, 'Download as CSV'))).toEqual(rowsOf(stdout))

      // With reduced motion, it waits to be played.
      await page.getByText('Turn 1 of 5').waitFor()
      await button(page, 'Next turn').dblclick()
      await page.getByText('Turn 3 of 5').waitFor()
      await standings(page).getByRole('button', { name: /ann/ }).press('Enter')
      await page.getByText(markup).waitFor()
      await standings(page).getByRole('button', { name: /bob/ }).click()
      await button(page, 'Play').click()
      await page
        .getByRole('region', { name: /^Log of/ })
        .getByText('Line 3')
        .first()
        .waitFor()
      await page.getByText('Turn 5 of 5').waitFor()
      await button(page, 'Play').waitFor()
      expect(await audit(page, 'a saved match')).toEqual([])
    },
    { reducedMotion: 'reduce' }
  ))
