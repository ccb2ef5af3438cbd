/** What the specs of the match do on its screens. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { scaleTimeout } from './wait.ts'

/** The timeout for ten seeds. */
export const MATCH_MS = 120_000
export const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true }

export const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
export const standings = (page: Page) => page.getByRole('list', { name: 'Standings' }).getByRole('listitem')

export const reachTurn = (page: Page, turn: number) =>
  page.getByText(`Turn ${turn} of 25`).waitFor({ timeout: scaleTimeout(MATCH_MS) })

export async function download(page: Page, name: string): Promise<string> {
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  return readFile(await saved.path(), 'utf8')
}
