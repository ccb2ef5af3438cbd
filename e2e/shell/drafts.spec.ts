/** Tests that no editor loses what the user has written. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { appIn } from '../support/apps.ts'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { openPage, showScreen } from '../support/page.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'
import { scaleTimeout } from '../support/wait.ts'

let host: StaticServer
let context: BrowserContext

const newContext = async () =>
  (await sharedBrowser()).newContext({ reducedMotion: 'reduce', permissions: ['clipboard-read', 'clipboard-write'] })

beforeAll(async () => {
  host = await startStaticServer()
})
beforeEach(async () => {
  context = await newContext()
})
afterEach(() => context.close())
afterAll(() => host?.stop())

const visit = (hash: string) => openPage(context, host.url + hash)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const editor = (page: Page) => page.locator('.cm-content')
const shows = (page: Page, text: string) => editor(page).filter({ hasText: text }).waitFor()

async function write(page: Page, text: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
  await shows(page, text)
}

async function restoreNewest(page: Page): Promise<void> {
  const versions = await openDisclosure(page, 'Earlier versions')
  expect(await audit(page, 'earlier versions')).toEqual([])
  await versions.getByRole('button', { name: 'Restore' }).first().click()
}

/** Fills localStorage until not one more character fits. */
const fillStorage = (page: Page) =>
  page.evaluate(() => {
    let filler = ''
    for (let size = 2 ** 23; size >= 1; size /= 2)
      try {
        localStorage.setItem('filler', filler + 'x'.repeat(size))
        filler += 'x'.repeat(size)
      } catch {
        // This size does not fit, so the next is tried.
      }
  })

describe('a draft in the workbench', () => {
  const EXERCISE = '#/lab/exercise/leader'

  it('does not pass an exercise with a classmate’s solution in a link', async () => {
    const classmate = await newContext()
    const theirs = await openPage(classmate, host.url + EXERCISE)
    await theirs.getByLabel('Open file').setInputFiles('public/protocols/exercises/leader.solution.js')
    await theirs.getByText('Your changes are saved').waitFor()
    await button(theirs, 'Copy link').click()
    const link = await theirs.evaluate(() => navigator.clipboard.readText())
    await classmate.close()

    const page = await openPage(context, link)
    await page.getByText(/One run without faults/).waitFor()
    await button(page, 'Attack').click()
    await page.getByText('No violation in 500 runs.').first().waitFor()
    expect(await page.locator('.verdict').count()).toBe(0)
  })

  it('is not replaced by an undo after a classmate’s link', async () => {
    const classmate = await newContext()
    const theirs = await openPage(classmate, host.url + EXERCISE)
    // An editor converts these line ends, which must not count as an edit of the link's code.
    const file = { name: 'theirs.js', mimeType: 'text/javascript', buffer: Buffer.from('// theirs\r\n// more\r\n') }
    await theirs.getByLabel('Open file').setInputFiles(file)
    await shows(theirs, '// theirs')
    await theirs.getByText('Your changes are saved').waitFor()
    await button(theirs, 'Copy link').click()
    const link = await theirs.evaluate(() => navigator.clipboard.readText())
    await classmate.close()

    const page = await visit(EXERCISE)
    await write(page, '// mine')
    await page.goto(link)
    await shows(page, '// theirs')
    await editor(page).press('ControlOrMeta+z')
    await page.getByRole('link', { name: 'Show my draft' }).click()
    await shows(page, '// mine')
    await editor(page).press('ControlOrMeta+z')
    expect(await editor(page).innerText()).toBe('// mine')

    await write(page, '// a slip')
    await editor(page).press('ControlOrMeta+z')
    await page.reload()
    await shows(page, '// mine')
  })

  it('is not replaced by an undo in a tab that only watched', async () => {
    const [watching, writing] = [await visit(EXERCISE), await visit(EXERCISE)]
    await editor(watching).waitFor()
    await write(writing, '// mine')
    await shows(watching, '// mine')
    await editor(watching).press('ControlOrMeta+z')
    expect(await editor(watching).innerText()).toBe('// mine')
  })
})

describe('an agent’s draft', () => {
  async function showScript(page: Page): Promise<void> {
    await showScreen(page, '#/agent')
    await page.locator('label', { has: page.getByRole('radio', { name: 'Script' }) }).click()
  }

  it('can be restored after an example and a reload', async () => {
    const page = await visit('#/agent')
    await showScript(page)
    await write(page, '// mine')
    await page
      .getByRole('group', { name: /example/i })
      .getByRole('button')
      .first()
      .click()
    await shows(page, 'decide')
    await page.reload()
    await restoreNewest(page)
    await showScript(page)
    await shows(page, '// mine')
  })

  it('outlives its screen in a full storage, with a warning and a question before leaving', async () => {
    const page = await visit('#/agent')
    await shows(page, 'decide')
    // A draft that is shorter than the starter would fit in its place.
    await write(page, '// m')
    await fillStorage(page)
    await write(page, '// mine')
    await page.getByText('This browser cannot save drafts').waitFor()
    await showScreen(page, '#/learn')
    await showScript(page)
    await shows(page, '// mine')
    const asked = page.waitForEvent('dialog')
    await page.evaluate(() => void setTimeout(() => location.reload()))
    expect((await asked).type()).toBe('beforeunload')
    await (await asked).dismiss()
    await shows(page, '// mine')
  })
})

it('restores custom rules that another tab has overwritten', async () => {
  const [one, other] = [await visit('#/lab'), await visit('#/lab')]
  for (const page of [one, other]) {
    await page.getByRole('button', { name: /^Proposer rule:/ }).click()
    await page.getByRole('button', { name: 'Write a proposer rule' }).click()
  }
  await write(one, '// first')
  await other.waitForFunction(() => localStorage.getItem('quorumble.labDrafts')?.includes('// first'))
  await write(other, '// second')
  await restoreNewest(other)
  await shows(other, '// first')
})

it('shows a meme’s draft in a second tab, and restores it after a fresh start and a reload', async () => {
  const [one, other] = [await visit('#/memes'), await visit('#/memes')]
  const caption = (page: Page) => page.getByLabel(/^Caption/)
  await caption(other).waitFor()
  await caption(one).fill('mine')
  await expect.poll(() => caption(other).inputValue(), { timeout: scaleTimeout(10_000) }).toBe('mine')
  await one.close()
  await button(other, 'Start over').click()
  await other.reload()
  expect(await caption(other).inputValue()).toBe('')
  await restoreNewest(other)
  expect(await caption(other).inputValue()).toBe('mine')
})

it('keeps the studio’s photo while another screen is shown', async () => {
  const page = await visit('#/memes')
  await page.getByText('Photo', { exact: true }).click()
  await page.locator('main input[type=file]').setInputFiles('src/app/testing/photos/baseline420.jpg')
  const note = page.getByText('Your photo stays')
  await note.waitFor()
  await showScreen(page, '#/learn')
  await note.waitFor({ state: 'detached' })
  await showScreen(page, '#/memes')
  await note.waitFor()
})

it('continues a trial’s game after other screens and another trial, and runs no node meanwhile', async () => {
  const page = await visit('#/apps')
  const ada = appIn(page.getByRole('region', { name: 'Ada' }))
  const lot = ada.getByRole('heading', { name: 'Cake' })
  const nodeCount = () => page.workers().filter(worker => /node\.worker/.test(worker.url())).length
  await button(page, 'Try: Auction').click()
  await ada.getByLabel('What is for sale next?').fill('Cake')
  await ada.getByRole('button', { name: 'Open the lot' }).click()
  await lot.waitFor()
  const playing = nodeCount()

  await showScreen(page, '#/learn')
  await expect.poll(nodeCount, { timeout: scaleTimeout(10_000) }).toBe(playing - 2)
  await showScreen(page, '#/apps')
  await page.getByRole('link', { name: 'Back to Auction' }).click()
  await lot.waitFor()

  await showScreen(page, '#/apps')
  await button(page, 'Try: Pixel wall').click()
  await ada.getByText('The wall is empty.').waitFor()
  await showScreen(page, '#/apps')
  await button(page, 'Try: Auction').click()
  await lot.waitFor()
})
