/** Runs the first application of docs/APPS.md and the two examples that a server offers. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { describe, it, onTestFinished } from 'vitest'
import { sharedBrowser } from './support/chromium'
import { firstApplication } from './support/libraryGuide'
import { recordConsole } from './support/page'
import { startServer } from './support/server'

/** Opens an address in a browser context of its own, and so as a new agent. */
async function visit(url: string): Promise<Page> {
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  const page = await context.newPage()
  recordConsole(page)
  await page.goto(url)
  return page
}

/** @returns the file's `file:` address */
function saveToDisk(html: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-application-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'mine.html'), html)
  return pathToFileURL(join(folder, 'mine.html')).href
}

describe('the first application of the guide', () => {
  it('is shared by two browsers that open it from disk', async () => {
    const server = await startServer({ intervalMs: 500 })
    onTestFinished(() => server.stop().then(() => undefined))
    const file = saveToDisk(firstApplication(server.url))
    const [ada, bob] = await Promise.all([visit(file), visit(file)])
    await ada.getByRole('button').click()
    const first = await bob.getByText(/^1 from /).innerText()
    await ada.reload()
    await ada.getByRole('button').click()
    await bob.getByText(first.replace('1', '2')).waitFor()
  })
})
