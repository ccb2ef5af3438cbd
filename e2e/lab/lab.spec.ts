/**
 * Tests the lab (the page's interactive simulator) on a static host: moving through time, adding
 * faults to nodes and messages, and links that reproduce a run exactly.
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { BrowserContext, Page } from 'playwright-core'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { typeOver } from '../support/codeEditor.ts'
import { join, status } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startStaticServer } from '../support/staticServer.ts'
import type { StaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'

/** How long the lab may take to simulate a step or to adapt to the space on the screen. */
const UPDATE_MS = 5000
const SPLIT_HEADLINE = 'Split: the sides have 3 and 2, so neither can finalise a new block.'

let host: StaticServer
const contexts: BrowserContext[] = []
const pages: Page[] = []

beforeAll(async () => {
  host = await startStaticServer()
})
// An open lab keeps playing, and would slow every later test.
afterEach(async () => {
  pages.length = 0
  await Promise.all(contexts.splice(0).map(context => context.close()))
})
afterAll(() => host?.stop())

const report = reporter(
  () => pages,
  () => host.missed.join('\n')
)

async function visit(hash: string, phone = false): Promise<Page> {
  const screen = phone
    ? { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
    : { viewport: { width: 1280, height: 800 } }
  const context = await (await sharedBrowser()).newContext({ ...screen, reducedMotion: 'reduce' })
  contexts.push(context)
  const page = await openPage(context, host.url + hash)
  pages.push(page)
  await page.getByRole('slider', { name: 'Time' }).waitFor()
  return page
}

const heading = (page: Page) => page.getByRole('heading', { level: 1 })
const digest = async (page: Page): Promise<string> => {
  await page.getByRole('button', { name: /^Proposer rule:/ }).click()
  return (await page.getByText('Fingerprint of this run').locator('b').textContent())!
}

/**
 * Runs a lab link in the command-line simulator, and returns the fingerprint (hash) of the run's
 * events.
 */
async function digestFromCli(query: string): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, ['src/sim/cli/main.ts', '--lab', query])
  return /^four words: (.+)$/m.exec(stdout)![1]!
}

describe('the lab', () => {
  it('lets a keyboard user rewind a simulated run and inject a fault, and shows what the fault changed', () =>
    report('the lab by keyboard', async () => {
      const page = await visit('#/lab')
      const first = (await heading(page).textContent())!
      expect(first).toMatch(/votes? for .+ block/)
      await page.keyboard.press('Home')
      await heading(page).filter({ hasText: 'The nodes are waiting for the next round.' }).waitFor()
      for (let block = 0; block < 3; block++) await page.keyboard.press('k')
      await heading(page).filter({ hasText: 'blocks are proposed' }).waitFor()
      for (const key of ['n', 'o']) await page.keyboard.press(key)
      await heading(page).filter({ hasText: 'Moth crashes.' }).waitFor()
      await page.getByText(/^Moth’s crash delays #\d+ by [\d.]+ m?s\.$/).waitFor()
      expect(await audit(page, 'the lab with a crashed node')).toEqual([])
      await page.getByRole('button', { name: /^\d.*Moth crashes$/ }).click()
      await page.getByLabel('until').fill('7,5')
      await page.getByLabel('until').press('Tab')
      for (let block = 0; block < 4; block++) await page.keyboard.press('k')
      await page.getByRole('button', { name: /^Moth, (?!crashed)/ }).waitFor()
      for (let acts = 0; acts < 2; acts++) await page.keyboard.press('Control+z')
      await page.getByText('Moth crashes', { exact: false }).waitFor({ state: 'detached' })
      await page.keyboard.press('Escape')
      for (const key of ['.', '.', '.', 'm', 'd']) await page.keyboard.press(key)
      await page.getByText('This message never arrives.', { exact: false }).waitFor()
    }))

  it.each([false, true])('says whether a quorum is left after each crash (on a phone: %s)', phone =>
    report('crashes by button', async () => {
      const page = await visit('#/lab', phone)
      const crash = page.getByRole('button', { name: /^Crash( a node)?$/ })
      await crash.click()
      await page.getByText('A block needs 4 of 5 votes (a quorum). 4 nodes can vote, which is enough.').waitFor()
      await crash.click()
      await page.getByText('Only 3 nodes can vote, so no new block can become final.').waitFor()
    })
  )

  it('links the two editors to each other', () =>
    report('the two editors', async () => {
      const page = await visit('#/lab/proposer-rule')
      await page.getByRole('link', { name: 'Write a whole protocol instead' }).click()
      await page.getByRole('link', { name: 'Try a proposer rule' }).click()
      await page.getByRole('heading', { name: 'Your proposer rule' }).waitFor()
    }))

  it('shows a change beside the run without it, and then keeps or undoes the change', () =>
    report('what if', async () => {
      const page = await visit('#/lab?r=midnight.lowestHash&n=5&s=7&t=5000')
      const faults = page.getByRole('list', { name: 'Faults you have added' })
      await page.getByRole('button', { name: 'Split', exact: true }).click()
      await page.getByRole('button', { name: 'Before and after' }).click()
      await heading(page).filter({ hasText: 'The split halts finality.' }).waitFor()
      const changed = page.getByRole('article').filter({ hasText: 'Block #3 does not become final.' })
      await changed.getByRole('heading', { name: 'With your change' }).waitFor()
      const firstAt = parseFloat((await page.getByText(/^First difference: /).innerText()).split(': ')[1]!)
      await page.keyboard.press('f')
      await changed.locator(`input[aria-valuetext^="${firstAt.toFixed(2)} s"]`).waitFor({ state: 'attached' })
      await page.getByRole('row', { name: /^#3 .+ not final/ }).waitFor()
      expect(await audit(page, 'what if')).toEqual([])
      await page.getByRole('button', { name: 'Keep' }).click()
      await faults.waitFor()
      await page.getByRole('button', { name: 'Before and after' }).click()
      await changed.waitFor()
      await page.getByRole('button', { name: 'Undo' }).click()
      await page.getByRole('button', { name: 'Redo' }).waitFor()
      await faults.waitFor({ state: 'detached' })

      await showScreen(page, '#/lab/rules')
      await page
        .getByRole('region', { name: 'Breaks safety' })
        .getByRole('link', { name: /save your votes/ })
        .click()
      await heading(page).filter({ hasText: 'Two different blocks are final at #1.' }).waitFor()
    }))

  it('lets a phone user partition the network by touch and compare all consensus families side by side', () =>
    report('the lab on a phone', async () => {
      const page = await visit('#/lab?r=midnight.lowestHash&n=5&s=7&t=5000', true)
      await page.getByRole('button', { name: 'Split' }).tap()
      await page.getByRole('button', { name: 'Reconnect' }).waitFor()
      for (let block = 0; block < 2; block++) await page.keyboard.press('k')
      await heading(page).filter({ hasText: SPLIT_HEADLINE }).waitFor()
      await page.locator('.lanes').getByText('Quartz').waitFor()
      expect(await audit(page, 'the lab on a phone')).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
      await page.getByRole('button', { name: 'Compare rules' }).tap()
      for (const family of ['Chaos', 'Midnight', 'Spacetime', 'Vision'])
        await page.getByRole('slider', { name: `Time: ${family}` }).waitFor()
      await page.getByRole('heading', { name: 'Who waits' }).waitFor()
      expect(await audit(page, 'all rules side by side')).toEqual([])
    }))

  it.each([false, true])('narrates every step, and keeps the diagram and controls in place (on a phone: %s)', phone =>
    report('the lab diagram stays in place', async () => {
      const page = await visit('#/lab?r=midnight.lowestHash&n=5&s=7&t=3900&a=split.0-1.5900', phone)
      const positions = new Set<number>()
      const narration = () => page.locator('.lab-head > div').first().innerText()
      for (let step = 0; step < 30; step++) {
        const before = await narration()
        await page.keyboard.press('.')
        await waitFor('a new narration', narration, now => now !== before, UPDATE_MS)
        positions.add((await page.locator('.stage').boundingBox())!.y)
      }
      expect([...positions]).toHaveLength(1)
      const isOnScreen = (selector: string) =>
        page.locator(selector).evaluate(element => element.getBoundingClientRect().bottom <= innerHeight)
      await waitFor('the controls to fit', () => isOnScreen('.lab-deck'), Boolean, UPDATE_MS)
      await page.keyboard.press('Home')
      await page.keyboard.press('n')
      await waitFor('the node’s panel to fit', () => isOnScreen('.inspector'), Boolean, UPDATE_MS)
      const [sheet, slider] = [
        await page.locator('.inspector').boundingBox(),
        await page.locator('.time').boundingBox()
      ]
      expect(phone ? sheet!.y >= slider!.y + slider!.height : sheet!.y + sheet!.height <= slider!.y + 1).toBe(true)
    })
  )

  it('keeps the user’s faults after a reload, Back, another screen and the selected tab', () =>
    report('the lab in the history', async () => {
      const page = await visit('#/lab')
      const faults = page.getByRole('list', { name: 'Faults you have added' })
      const tab = (name: string) => page.getByRole('navigation', { name: 'Lab' }).getByRole('link', { name })
      const historyLength = await page.evaluate(() => history.length)
      await page.getByRole('button', { name: 'Split', exact: true }).click()
      await page.waitForURL(/a=split/)
      // The workspace was not recreated, or it would have lost its undo history.
      await page.getByRole('button', { name: 'Undo', exact: true }).waitFor()
      expect(await page.evaluate(() => history.length)).toBe(historyLength)
      await tab('Simulator').click()
      await page.getByRole('button', { name: 'Undo', exact: true }).waitFor()
      expect(await page.evaluate(() => history.length)).toBe(historyLength)
      await tab('Write a protocol').click()
      await faults.waitFor({ state: 'detached' })
      await page.goBack()
      await faults.waitFor()
      await page.getByRole('link', { name: 'Learn', exact: true }).click()
      await faults.waitFor({ state: 'detached' })
      await page.getByRole('link', { name: 'Lab', exact: true }).click()
      await faults.waitFor()
      await page.reload()
      await faults.waitFor()
    }))

  it('reproduces the simulation in a shared link exactly as the command-line simulator does, including the faults', () =>
    report('a link to a run', async () => {
      const query = 'r=midnight.lowestHash&n=5&s=5c1&t=6100&a=off.2.4400.9500_lose.vote.3.1.0.0_split.0-1.10000.12000'
      const page = await visit(`#/lab?${query}`)
      expect(await page.getByRole('list', { name: 'Faults you have added' }).getByRole('listitem').count()).toBe(3)
      expect(await digest(page)).toBe(await digestFromCli(query))
      // This link includes custom rules, whose code the page loads on demand.
      const own = 'r=chaos&n=4&s=2b&t=4100&a=off.3.4400.6000&j=1const-20rank-3dnode-3d-3enode-2emade'
      await showScreen(page, `#/lab?${own}`)
      await page.getByRole('button', { name: 'Proposer rule: Yours' }).waitFor()
      expect(await digest(page)).toBe(await digestFromCli(own))
      // Open other links without reloading the page.
      await showScreen(page, '#/lab?r=yesterday&s=1')
      await page
        .getByText('there is no family yesterday. The run is shown without this change.', { exact: false })
        .waitFor()
      await showScreen(page, '#/lab?r=chaos&s=1&a=off.1.4500')
      await page.getByRole('list', { name: 'Faults you have added' }).getByText('Fern crashes').waitFor()
    }))

  it('splits once although Split is pressed again after a step back, and says when its link is cut short', () =>
    report('a step back', async () => {
      const page = await visit('#/lab?r=midnight.lowestHash&n=5&s=7&t=6120')
      const faults = page.getByRole('list', { name: 'Faults you have added' }).getByRole('listitem')
      for (const name of ['Split', 'One step back', 'Split']) {
        await page.getByRole('button', { name, exact: true }).click()
        await page.getByText(/Simulating/i).waitFor({ state: 'detached' })
      }
      await page.getByRole('button', { name: 'Reconnect' }).waitFor()
      expect(await faults.count()).toBe(1)
      await page.waitForURL(/&a=split\.0-1\.(?!6120)\d+&z=1$/)
      const cut = await visit(new URL(page.url()).hash.replace(/\d\d&z=1$/, ''))
      await cut.getByText('This link has been cut short').waitFor()
    }))

  it('runs user-written consensus rules, shows the line of an error in them, and compares them with the built-in rules', () =>
    report('custom rules', async () => {
      const page = await visit('#/lab')
      let releaseEditor = (): void => undefined
      const typed = new Promise<void>(resolve => (releaseEditor = resolve))
      await page.route('**/CodeMirror-*.js', async route => {
        await typed
        await route.continue()
      })
      await page.getByRole('button', { name: /^Proposer rule:/ }).click()
      await page.getByRole('button', { name: 'Write a proposer rule' }).click()
      const editor = page.getByRole('textbox', { name: 'Your proposer rule' })
      await typeOver(editor, 'function rank(node) {\n  return node.missing.made\n}')
      // When the code editor loads and replaces the plain text field, it must keep the focus.
      releaseEditor()
      await page.locator('.cm-editor').waitFor()
      await page.keyboard.press('Control+Enter')
      await page.getByRole('alert').filter({ hasText: 'Line 2' }).waitFor()
      expect(await audit(page, 'custom rules with an error')).toEqual([])
      await page.getByRole('button', { name: 'Byzantine node' }).click()
      await page.getByRole('button', { name: 'Run it' }).click()
      await page.getByRole('alert').waitFor({ state: 'detached' })
      await page.getByRole('button', { name: 'Compare', exact: true }).click()
      for (const rules of ['Yours', 'Chaos', 'Midnight', 'Spacetime', 'Vision'])
        await page.getByRole('slider', { name: `Time: ${rules}` }).waitFor()
    }))

  it('keeps custom rules that have not run, and a run whose script is too long for a link', () =>
    report('drafts of custom rules', async () => {
      const page = await visit('#/lab')
      const editor = page.locator('.cm-content')
      const openEditor = async () => {
        await page.getByRole('button', { name: /^Proposer rule:/ }).click()
        await page.getByRole('button', { name: 'Write a proposer rule' }).click()
      }
      await openEditor()
      await typeOver(editor, `function rank(node) { return node.made } // mine${' ~'.repeat(500)}`)
      await page.getByRole('button', { name: 'Vote delay' }).click()
      await page.getByRole('button', { name: 'Restore my script' }).click()
      await page.reload()
      await openEditor()
      await editor.filter({ hasText: '// mine' }).waitFor()

      await page.getByRole('button', { name: 'Run it' }).click()
      await page.getByText('longer than 2 kB').waitFor()
      await page.waitForURL(/&j=1/)
      await page.reload()
      await page.getByRole('button', { name: 'Proposer rule: Yours' }).waitFor()
      await editor.filter({ hasText: '// mine' }).waitFor()
    }))

  it('replays the real chain that the tab has joined, and continues it as a simulation', () =>
    report('the last minutes of a room', async () => {
      const context = await (
        await sharedBrowser()
      ).newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
      contexts.push(context)
      const page = await openPage(context, `${host.url}#/lab/room`)
      pages.push(page)
      await page.getByText('This tab is only watching', { exact: false }).waitFor()
      expect(await audit(page, 'the replay in a tab that is not a node')).toEqual([])
      await join(page)
      // Leave the lab and return through the link on the Blocks screen.
      await showScreen(page, '#/chain')
      await page.getByRole('link', { name: 'Replay the last few minutes' }).press('Enter')
      await heading(page)
        .filter({ hasText: /block #\d+/ })
        .waitFor()
      expect(await audit(page, 'the last minutes of a room')).toEqual([])
      await page.keyboard.press('End')
      await heading(page)
        .filter({ hasText: /block #\d+ is final/ })
        .waitFor()
      const me = (await status(page)).name
      await page.getByRole('button', { name: new RegExp(`^${me}, `) }).press('Enter')
      await page.getByRole('heading', { name: `${me}, this tab` }).waitFor()
      await page.getByRole('link', { name: 'Continue as a simulation' }).press('Enter')
      // The lab adds nodes to a one-node room to reach its minimum size.
      await page.getByRole('button', { name: new RegExp(`^${me}, `) }).waitFor()
      await page.getByRole('button', { name: 'Split' }).waitFor()
    }))
})
