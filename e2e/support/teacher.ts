/** Asks questions and reads the results of a lesson on the teacher's screen. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { press, VOTES_MS } from './classroom.ts'
import { scaleTimeout } from './wait.ts'

/** Waits until the running experiment has lasted long enough to have a result. */
export async function waitForResult(teacher: Page, ms = VOTES_MS): Promise<void> {
  await teacher.getByText('You can end the experiment now.').waitFor({ timeout: scaleTimeout(ms) })
}

/** Opens the card of prepared questions, unless it is open. */
export async function showPreparedQuestions(teacher: Page): Promise<void> {
  const summary = teacher.locator('summary', { hasText: 'Your own questions' })
  if (!(await summary.evaluate(element => element.closest('details')!.open))) await summary.click()
}

/**
 * Saves questions in a class that has none yet.
 * @param text such as 'How many?\nFour\n*Five', where the asterisk marks the correct answer
 */
export async function prepareQuestions(teacher: Page, text: string): Promise<void> {
  await showPreparedQuestions(teacher)
  await teacher.getByLabel('New questions').fill(text)
  await press(teacher, /^Save the question/)
  await teacher.getByRole('button', { name: 'Edit the questions' }).waitFor()
}

/**
 * Asks the prepared question with this number, counted from 1. A student answers with
 * `press(student, /Five/)`, and the teacher ends with `press(teacher, 'Show the results')`.
 */
export async function askPrepared(teacher: Page, number: number): Promise<void> {
  await showPreparedQuestions(teacher)
  await press(teacher, new RegExp(`^Ask (again: )?question ${number}$`))
  await teacher.getByRole('button', { name: 'Show the results' }).waitFor()
}

async function download(teacher: Page, button: string): Promise<string> {
  const [file] = await Promise.all([teacher.waitForEvent('download'), press(teacher, button)])
  return readFile(await file.path(), 'utf8')
}

/** Returns the text of the downloaded CSV file. */
export const downloadResults = (teacher: Page): Promise<string> => download(teacher, 'Download results (CSV)')

/** Returns the text of the CSV file of the present group's term, or else of the latest earlier group's. */
export const downloadTerm = (teacher: Page, group: 'present' | 'earlier' = 'present'): Promise<string> =>
  download(teacher, group === 'present' ? 'Download the term (CSV)' : 'Download the term (CSV) of')

/** Returns the text of the newest past lesson's CSV file. */
export const downloadPastClass = (teacher: Page): Promise<string> => download(teacher, 'Download CSV of')
