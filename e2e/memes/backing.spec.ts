/** In a room with backing, a phone that only watches loves a meme, and both screens show what its ticket wins. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage, showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 700
const LAYOUT_MS = 10_000
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }

/** Runs in the page. Returns the parts of the Live screen that overlap, or that lie under the navigation bar. */
function coveredParts(): string[] {
  const all = (selector: string) => [...document.querySelectorAll(selector)]
  const members = all('.ring li > :is(button, .name, .kind)')
  const others = all('.live-screen > :is(header, .chain, .step), .chance, .beside > .button')
  const barTop = document.querySelector('nav[aria-label="Screens"]')!.getBoundingClientRect().top
  const nameOf = (part: Element) => part.ariaLabel ?? part.textContent.trim()
  function overlap(one: Element, other: Element): boolean {
    const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()]
    return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
  }
  if (members.length === 0) return ['The ring is empty.']
  return [...members, ...others].flatMap(part => [
    ...others.filter(other => other !== part && overlap(part, other)).map(by => `${nameOf(by)} covers ${nameOf(part)}`),
    ...(part.getBoundingClientRect().bottom > barTop ? [`The navigation bar covers ${nameOf(part)}`] : [])
  ])
}

/** The ring follows a change of the layout one frame later, so this waits. */
async function expectNothingCovered(phone: Page): Promise<void> {
  await phone.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }))
  await waitFor(
    'a Live screen on which nothing is covered',
    () => phone.evaluate(coveredParts),
    faults => faults.length === 0,
    LAYOUT_MS
  )
}

it('shows a meme’s author and its fan which blocks the lent ticket wins', async () => {
  const server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
  onTestFinished(() => server.stop())
  const pages: Page[] = []
  async function takePart(name: string, device: object): Promise<Page> {
    const context = await (await sharedBrowser()).newContext({ ...device, reducedMotion: 'reduce' })
    onTestFinished(() => context.close())
    const page = await openPage(context, server.url)
    pages.push(page)
    await page.getByRole('textbox').fill(name)
    if (device === PHONE) await expectNothingCovered(page)
    await page.getByRole('button', { name: 'Take part' }).click()
    return page
  }

  async function play(): Promise<void> {
    const ada = await takePart('Ada', { viewport: { width: 1280, height: 800 } })
    const step = ada.getByRole('region', { name: 'Next step' })
    await step.getByRole('button', { name: 'Add bots and vote' }).click()
    const ben = await takePart('Ben', PHONE)
    await ben.getByTestId('own-ticket').waitFor()
    await step.getByRole('link', { name: 'Find an ally' }).click()
    await ada
      .getByText(/^As allies, your chance goes from \d+\s% to \d+\s%/)
      .first()
      .waitFor()
    await ada.getByRole('region', { name: 'Who may win the next block' }).getByRole('row', { name: /Ada/ }).waitFor()
    expect(await auditView(ada, 'Allies')).toEqual([])

    await showScreen(ada, '#/memes')
    await ada.getByTestId('meme-chance').waitFor()
    expect(await ada.getByRole('main').innerText()).not.toMatch(/chaos testnet|does not affect/i)
    await ada.getByRole('button', { name: /^Publish/ }).click()
    const memeHref = await ada.getByTestId('progress').getByRole('link', { name: 'See it' }).getAttribute('href')
    await showScreen(ada, '#/')

    await showScreen(ben, memeHref!)
    const meme = ben.getByRole('article').filter({ hasText: 'lends Ada your ticket' })
    await meme.getByRole('button', { name: /^Love/ }).click()
    await showScreen(ben, '#/')
    await ada.getByRole('img', { name: 'Ben lends you a ticket: loved a meme' }).waitFor({ state: 'attached' })

    // The ticket has one chance in eight or better in each of 90 draws, so it practically always wins one.
    await ada.getByRole('heading', { name: /^You won #\d+ with Ben’s ticket/ }).waitFor()
    const won = await ben.getByText(/^Your ticket won #\d+.* for Ada/).innerText()
    const block: unknown = await (await fetch(`${server.url}/api/blocks/${/\d+/.exec(won)![0]}`)).json()
    expect(block).toMatchObject({ status: 'final', proposerName: 'Ada', lenderName: 'Ben' })
    expect([...(await auditView(ada, 'Live')), ...(await auditView(ben, 'Live on a phone'))]).toEqual([])
    await expectNothingCovered(ben)

    await showScreen(ada, '#/agent')
    await ada.getByTestId('own-chance').waitFor()
    await ada.getByRole('region', { name: 'What your agent did' }).waitFor()
    expect(await ada.getByRole('main').innerText()).not.toMatch(/chaos testnet|no agent can/i)
  }
  await withReport(
    'backing',
    () => pages,
    () => server.output(),
    play
  )
})
