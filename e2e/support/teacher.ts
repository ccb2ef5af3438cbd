/** Reads the results of a lesson from the teacher's screen. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { press, VOTES_MS } from './classroom'
import { scaleTimeout } from './wait'

/** Waits until the running experiment has lasted long enough to have a result. */
export async function waitForResult(teacher: Page, ms = VOTES_MS): Promise<void> {
  await teacher.getByText('You can end the experiment now.').waitFor({ timeout: scaleTimeout(ms) })
}

/** Returns the text of the downloaded CSV file. */
export async function downloadResults(teacher: Page): Promise<string> {
  const [file] = await Promise.all([teacher.waitForEvent('download'), press(teacher, 'Download results (CSV)')])
  return readFile(await file.path(), 'utf8')
}
