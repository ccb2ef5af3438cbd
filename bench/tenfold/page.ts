/** Uses the page in Chromium. Each measurement has a new browser, so nothing is cached or compiled yet. */
import assert from 'node:assert/strict'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { launchBrowser } from '#e2e/support/chromium'
import { PHONE } from '#e2e/support/classroom'
import { join, status } from '#e2e/support/node'
import { openPage, showScreen } from '#e2e/support/page'
import { startStaticServer } from '#e2e/support/staticServer'
import { showPreparedQuestions } from '#e2e/support/teacher'
import { workbookOf } from '#scripts/test/workbook'
import type { TransactionIntent } from '#shared/api'
import { playedMatch, quorumble } from './command.ts'
import { OPTIONS, withServer } from './inputs.ts'
import { listOf, timed } from './job.ts'
import type { Job, Times } from './job.ts'
import { sendAll, withLightNode } from './library.ts'

type PageWork = (page: Page) => Promise<Times>

async function withPage(url: string, work: PageWork, options: BrowserContextOptions = {}): Promise<Times> {
  await using browser = await launchBrowser()
  return await work(await openPage(await browser.newContext(options), url))
}

async function withAgentScreen(work: PageWork): Promise<Times> {
  await using site = await startStaticServer()
  return await withPage(`${site.url}#/agent`, work)
}

/**
 * Returns the time from an action until the page has drawn this many elements. It looks in every frame, because a
 * locator waits up to half a second between its attempts.
 */
async function timeUntil(page: Page, action: () => Promise<unknown>, selector: string, count = 1): Promise<number> {
  const [ms] = await timed(async () => {
    await action()
    await page.waitForFunction(wanted => document.querySelectorAll(wanted.selector).length >= wanted.count, {
      selector,
      count
    })
    await page.evaluate(() => new Promise(drawn => requestAnimationFrame(() => setTimeout(drawn))))
  })
  return ms
}

async function runMatch(page: Page): Promise<Times> {
  await page.locator('.cm-content').waitFor()
  const run = () => page.getByRole('button', { name: 'Run the match', exact: true }).click()
  const ms = await timeUntil(page, run, '[aria-label="Standings"] > li')
  await page.getByText(/^[1-9] of 10 seeds so far/).waitFor()
  return { 'from Run the match to the first standings': ms }
}

async function openMatch(page: Page, saved: string, entries: number): Promise<Times> {
  await page.getByRole('link', { name: 'Open a saved match' }).click()
  const picker = page.getByLabel('Choose a file…')
  await picker.waitFor({ state: 'attached' })
  const file = { name: 'match.json', mimeType: 'application/json', buffer: Buffer.from(saved) }
  const ms = await timeUntil(page, () => picker.setInputFiles(file), 'tbody > tr', entries)
  assert.equal(await page.getByRole('table', { name: 'Ranking' }).locator('tbody > tr').count(), entries)
  return { 'open a saved match': ms }
}

async function previewWorkbook(page: Page, questions: number): Promise<Times> {
  const rows = listOf(questions, i => [`What is the answer to question ${i}?`, ...OPTIONS, 'ABCD'[i % 4]!])
  const file = { name: 'bank.xlsx', mimeType: 'application/zip', buffer: Buffer.from(workbookOf({ Quiz: rows })) }
  await showPreparedQuestions(page)
  const picker = page.getByLabel('Open a text file')
  await picker.waitFor({ state: 'attached' })
  const usable = 'li.question:not(.unusable)'
  const ms = await timeUntil(page, () => picker.setInputFiles(file), usable, questions)
  assert.equal(await page.locator(usable).count(), questions)
  return { 'preview a workbook': ms }
}

const memeOf = (number: number): TransactionIntent => ({
  kind: 'meme',
  attach: false,
  draft: { content: { format: 'text', text: `Meme ${number}` }, caption: '', tags: [], references: [], targets: [] }
})

async function openGallery(phone: Page, memes: number): Promise<Times> {
  const joinAndOpen = async (): Promise<void> => {
    await join(phone)
    await showScreen(phone, '#/memes/gallery')
  }
  const ms = await timeUntil(phone, joinAndOpen, 'article[data-meme]')
  await phone.getByText(`${memes} memes on this chain`).waitFor()
  assert.equal((await status(phone)).role, 'light')
  return { 'a phone joins and shows the gallery': ms }
}

export const PAGE_JOBS: Record<string, Job> = {
  'run-match': { measure: () => withAgentScreen(runMatch) },
  'open-match': {
    usual: [10, 'entries'],
    async measure(entries) {
      const { saved } = await playedMatch(entries)
      return withAgentScreen(page => openMatch(page, saved, entries))
    }
  },
  workbook: {
    usual: [50, 'questions'],
    measure: questions =>
      withServer({}, async ({ dataDir, port }) => {
        const [, { stdout }] = await quorumble(dataDir, '--teacher-url', '--data', dataDir, '--port', String(port))
        return withPage(stdout.trim(), page => previewWorkbook(page, questions))
      })
  },
  gallery: {
    usual: [30, 'memes'],
    measure: memes =>
      withLightNode(async (author, url) => {
        await sendAll(author, listOf(memes, memeOf))
        return withPage(url, phone => openGallery(phone, memes), PHONE)
      })
  }
}
