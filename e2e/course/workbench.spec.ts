/** Tests the protocol workbench and its exercises and assignments on a static host. */
import { readFile } from 'node:fs/promises'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { audit, auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage } from '../support/page.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'

/** Enough for the service worker to store the whole build on a busy machine. */
const STORE_MS = 60_000
const BROKEN_PAXOS = '#/lab/workbench/paxos/broken-promise'

let host: StaticServer
let context: BrowserContext

const newContext = async (options = {}) => (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...options })

beforeAll(async () => {
  host = await startStaticServer({ folder: '/~class/' })
})
beforeEach(async () => {
  context = await newContext({ permissions: ['clipboard-read', 'clipboard-write'] })
})
afterEach(() => context.close())
afterAll(() => host?.stop())

const protocol = (name: string) => readFile(new URL(`../../public/protocols/${name}.js`, import.meta.url), 'utf8')
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const editor = (page: Page) => page.locator('.cm-content[aria-label="Protocol code"]')
const viewer = (page: Page) => page.getByRole('region', { name: 'The run' })
const sentence = (page: Page) => viewer(page).getByRole('heading').first().innerText()
const place = (page: Page) => page.getByText(/^Step \d+ of \d+/).innerText()

async function replaceCode(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(source)
}

describe('the protocol workbench', () => {
  it('completes members, reports errors with their line, and keeps the code', async () => {
    const page = await openPage(context, `${host.url}#/lab/workbench`)
    await page.getByText('Every check passed in this run').waitFor()
    const editorWidth = async () => (await editor(page).boundingBox())!.width
    const narrow = await editorWidth()
    await button(page, 'Widen').click()
    expect(await editorWidth()).toBeGreaterThan(narrow)
    await editor(page).press('ControlOrMeta+End')
    await page.keyboard.type('node.setT')
    await page.getByRole('option', { name: /^setTimer/ }).waitFor()

    const header = "export const model = 'crash', nodes = 3, goal = 'value'\nexport function receive() {}\n"
    await replaceCode(page, `${header}export function start(node) {\n  node.decide(0 1)\n}`)
    await button(page, 'Run').click()
    await button(page, 'Go to line 4').waitFor()
    await replaceCode(
      page,
      `${header}export function start(node) {\n\n  while (true) node.state.mine = node.random()\n}`
    )
    await page.keyboard.press('ControlOrMeta+Shift+Enter')
    await button(page, 'Go to line 5').waitFor()

    await page.reload()
    await editor(page).getByText('mine').waitFor()
    await button(page, 'Reset').click()
    await editor(page).getByText('Node 0 picks a value').waitFor()
    await button(page, 'Undo').click()
    await editor(page).getByText('mine').waitFor()
  })

  it('steps through a counterexample, replays it after an edit, and stops a search', async () => {
    const page = await openPage(context, `${host.url}${BROKEN_PAXOS}`)
    await page.getByText('Agreement violated').waitFor()
    const last = await place(page)
    await button(page, 'One step back').click()
    expect(await place(page)).not.toBe(last)
    await page.keyboard.press('ArrowRight')
    expect(await place(page)).toBe(last)

    const state = await viewer(page).getByRole('table').innerText()
    await page.keyboard.press('Home')
    expect(await viewer(page).getByRole('table').innerText()).not.toBe(state)
    await viewer(page).locator('header button').first().click()
    await button(page, 'Received').click()
    await viewer(page)
      .getByText(/^ballot: \d+/)
      .waitFor()
    await page.getByRole('button', { name: /^Sent at/ }).click()
    expect(await audit(page, 'workbench')).toEqual([])

    await editor(page).press('ControlOrMeta+End')
    await page.keyboard.insertText('// Not a fix.')
    await page.getByText('The code has changed since this result').waitFor()
    await page.keyboard.press('ControlOrMeta+Enter')
    await page.getByText('The last counterexample still fails.').waitFor()

    await replaceCode(page, await protocol('paxos'))
    await page.getByText('Not in this code').waitFor()
    await page.getByText('Search settings').click()
    await page.getByLabel('Runs', { exact: true }).fill('20')
    await button(page, 'Attack').click()
    await page.getByText('No violation in 20 runs.').waitFor()
    await page.getByText('The last counterexample no longer fails.').waitFor()
    await page
      .getByRole('group', { name: /^Beyond the model/ })
      .getByLabel('Deliver messages twice')
      .check()
    await page.getByText('the model’s attacks, 1 beyond the model').waitFor()
    await page.getByLabel('Deliver messages twice').uncheck()

    await page.getByLabel('Runs', { exact: true }).fill('1000000')
    await button(page, 'Attack').click()
    await page.getByText(/^Searching: run [\d,]+ of 1,000,000/).waitFor()
    await button(page, 'Stop').click()
    await page.getByText(/^Stopped\./).waitFor()
  })

  it('carries the code and the counterexample in a file, and in a link to an embedded view on a phone', async () => {
    const page = await openPage(context, `${host.url}${BROKEN_PAXOS}`)
    await page.getByText('Agreement violated').waitFor()
    const [summary, step] = [await sentence(page), await place(page)]
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()])
    await button(page, 'Copy link').click()
    const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()))

    await page.getByRole('combobox', { name: 'Protocol' }).selectOption('Your own')
    await page.getByText('Every check passed in this run').waitFor()
    await page.getByLabel('Open file').setInputFiles(await download.path())
    await page.getByText('Replayed the saved counterexample').waitFor()
    expect([await sentence(page), await place(page)]).toEqual([summary, step])

    await context.close()
    context = await newContext({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
    const phone = await openPage(context, `${host.url}embed.html${hash}`)
    await phone.getByText('Replayed the saved counterexample').waitFor()
    expect([await sentence(phone), await place(phone)]).toEqual([summary, step])
    await button(phone, 'One step back').tap()
    expect(await place(phone)).not.toBe(step)
    expect(await auditView(phone, 'embedded workbench')).toEqual([])
  })

  it('judges an exercise offline, and records that it is solved', async () => {
    await context.close()
    context = await newContext({ serviceWorkers: 'allow' })
    const ownHost = await startStaticServer()
    const page = await openPage(context, `${ownHost.url}#/learn`)
    try {
      const hasCopy = () => page.evaluate(() => navigator.serviceWorker.controller !== null)
      await waitFor('the offline copy', hasCopy, Boolean, STORE_MS)
    } finally {
      await ownHost.stop()
    }
    await page.reload()
    await page.getByText('The whole course').click()
    await page.locator('a[href="#/lab/exercise/leader"]').first().click()
    await button(page, 'Attack').click()
    await page.getByText('It fails without any fault.').waitFor()
    expect(await page.locator('.verdict').count()).toBe(0)

    await replaceCode(page, await protocol('exercises/leader.solution'))
    await button(page, 'Attack').click()
    await page.getByText('No violation in 500 runs.').first().waitFor()
    expect(await auditView(page, 'exercise')).toEqual([])
    await page.reload()
    await page.locator('.verdict a[href="#/lab/exercise/backup"]').waitFor()
  })
})

describe('a teacher’s assignment', () => {
  const openFile = (page: Page, text: string) =>
    page.getByLabel('Open file').setInputFiles({
      name: 'task.toml',
      mimeType: 'text/plain',
      buffer: Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`)
    })

  async function download(page: Page, name: string): Promise<{ name: string; text: string }> {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).last().click()])
    return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') }
  }

  async function copy(page: Page, name: string): Promise<string> {
    await button(page, name).click()
    return page.evaluate(() => navigator.clipboard.readText())
  }

  it('goes from an example to a student’s pass', async () => {
    const teacher = await openPage(context, `${host.url}#/lab/workbench`)
    await teacher.getByRole('link', { name: 'Write an assignment' }).click()
    await teacher.getByRole('link', { name: 'Try it' }).last().waitFor()
    expect(await auditView(teacher, 'writing an assignment')).toEqual([])
    const example = await download(teacher, 'Download assignment')
    const file = example.text
      .replace('Two-phase commit"', 'Übung 3"')
      .replace('Three databases', '<b>Three</b> databases')
      .replace(/^attacks = .*/m, 'attacks = ["loss"]')
      .replace(/^.*"Crashes".*\n/m, '')
      .replace('runs = 2000', 'runs = 200')
    const lineOf = (text: string) => file.split('\n').findIndex(line => line.includes(text)) + 1

    await openFile(teacher, file.replace('runs =', 'rusn ='))
    await teacher.getByText(`Line ${lineOf('runs =')}: Unknown key “rusn”. Did you mean “runs”?`).waitFor()
    await openFile(teacher, file.replace('const against = nodes', 'const against = nodez'))
    await teacher.getByText('The assignment could not judge this code.').waitFor()
    await teacher.getByRole('heading', { name: new RegExp(`line ${lineOf('const against')}\\b`) }).waitFor()
    await openFile(teacher, file)
    await teacher.getByText('Every check passed in this run').waitFor()
    const link = await copy(teacher, 'Copy assignment link')

    const student = await openPage(context, link)
    await student.getByText('<b>Three</b> databases').waitFor()
    expect(await student.getByText('Search settings').count()).toBe(0)
    await button(student, 'Attack').click()
    await student.getByText('Termination violated').waitFor()
    await student.getByText('Your last attack earned 2 of 7 points.').waitFor()
    const summary = await sentence(student)
    expect(summary).toContain('although the coordinator is up')
    const classmate = await openPage(context, await copy(student, 'Copy link'))
    await classmate.getByText('Replayed the saved counterexample').waitFor()
    expect(await sentence(classmate)).toBe(summary)
    await classmate.close()

    const solution = /starter = '''\n([^]*?)'''/
      .exec(file)![1]!
      .replace("  node.send(0, { type: 'vote', vote: node.input })", '  timeout(node)')
      .replace(
        'name) {}',
        "name) {\n  node.send(0, { type: 'vote', vote: node.input })\n  node.setTimer('again', 500)\n}"
      )
    await replaceCode(student, solution)
    await student.reload()
    await student.getByText('The saved counterexample does not break this code.').waitFor()
    await button(student, 'Attack').click()
    await student.getByText('Assignment passed.').waitFor()
    await student.getByText('Your last attack earned 7 of 7 points.').waitFor()
    expect(await download(student, 'Download to hand in')).toEqual({ name: 'übung-3.js', text: solution })
    expect(await auditView(student, 'assignment')).toEqual([])
    await editor(student).press('x')
    await student.getByText('Assignment passed.').waitFor({ state: 'detached' })

    await openFile(student, example.text)
    await student.getByRole('heading', { name: 'Two-phase commit' }).waitFor()
    await student.getByText('Every check passed in this run').waitFor()
    expect(await button(student, 'Reset').isDisabled()).toBe(true)
  })
})
