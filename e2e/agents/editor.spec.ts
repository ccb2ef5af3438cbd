/** Tests the search and the indentation that every code editor has. */
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { tap } from '../support/pace.ts'
import { openPage } from '../support/page.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'
import { scaleTimeout } from '../support/wait.ts'

let host: StaticServer
let context: BrowserContext

beforeAll(async () => {
  host = await startStaticServer()
})
afterEach(() => context.close())
afterAll(() => host?.stop())

async function visit(hash: string, options: BrowserContextOptions = {}): Promise<Page> {
  context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...options })
  return openPage(context, host.url + hash)
}
const editor = (page: Page) => page.locator('.cm-content')
const linesOf = (page: Page) => page.locator('.cm-line').allTextContents()
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const matches = (page: Page, text: string) => page.getByRole('search').getByText(text, { exact: true }).waitFor()
const hasFocus = (page: Page) => editor(page).evaluate(element => element.matches(':focus'))
const isMatchInView = (page: Page) =>
  page.locator('.cm-searchMatch-selected').evaluate(match => {
    const [inner, outer] = [match.getBoundingClientRect(), match.closest('.cm-scroller')!.getBoundingClientRect()]
    return inner.top >= outer.top && inner.bottom <= outer.bottom
  })

async function write(page: Page, text: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

it('finds text far below the visible lines, by keyboard', async () => {
  const page = await visit('#/lab/workbench')
  await write(page, `${'// hay\n'.repeat(1000)}// needle one\n// Needle two\n${'// hay\n'.repeat(50)}`)
  await editor(page).press('ControlOrMeta+Home')
  await editor(page).press('ControlOrMeta+f')
  await page.keyboard.type('needle')
  await matches(page, '1 of 2')
  await page.keyboard.press('Enter')
  await matches(page, '2 of 2')
  await page.locator('.cm-activeLine', { hasText: 'Needle two' }).waitFor()
  await expect.poll(() => isMatchInView(page), { timeout: scaleTimeout(5000) }).toBe(true)
  expect(await audit(page, 'search in the editor')).toEqual([])
  await page.keyboard.type('s')
  await matches(page, 'No match')
  await page.keyboard.press('Escape')
  await button(page, 'Find').waitFor()
  expect(await hasFocus(page)).toBe(true)
})

it('replaces text in an agent’s script on a narrow phone, and undoes that', async () => {
  const page = await visit('#/agent', { viewport: { width: 320, height: 640 }, hasTouch: true })
  await page.locator('.cm-content').getByText('Your agent. In each turn').waitFor()
  await write(page, '// term Term term term')
  await tap(button(page, 'Find'))
  await page.keyboard.insertText('term')
  await tap(button(page, 'Match case'))
  await matches(page, '1 of 3')
  await page.getByLabel('Replace with').fill('view')
  await tap(button(page, 'Replace'))
  expect(await linesOf(page)).toEqual(['// view Term term term'])
  await tap(button(page, 'Replace all'))
  expect(await linesOf(page)).toEqual(['// view Term view view'])
  expect(await page.getByRole('search').evaluate(bar => bar.scrollWidth <= bar.clientWidth)).toBe(true)
  await tap(button(page, 'Close the search'))
  await page.keyboard.press('ControlOrMeta+z')
  expect(await linesOf(page)).toEqual(['// view Term term term'])
})

it('indents while the user edits, and lets Tab pass otherwise', async () => {
  const page = await visit('#/lab/workbench')
  await write(page, 'if (a) {')
  await page.keyboard.type('\nb()\n}')
  const indented = ['if (a) {', '  b()', '}']
  expect(await linesOf(page)).toEqual(indented)
  await page.keyboard.press('Tab')
  expect((await linesOf(page))[2]).toBe('  }')
  for (const key of ['Shift+Tab', 'Escape', 'Tab']) await page.keyboard.press(key)
  expect(await hasFocus(page)).toBe(false)
  await page.keyboard.press('Shift+Tab')
  expect(await hasFocus(page)).toBe(true)
  await page.keyboard.press('Tab')
  expect(await hasFocus(page)).toBe(false)
  expect(await linesOf(page)).toEqual(indented)
})
