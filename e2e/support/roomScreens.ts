/** Makes and manages a server's rooms through the page's screens. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Page } from 'playwright-core'
import { programFile } from '#scripts/build/testPrograms'
import { press } from './classroom.ts'
import type { RunningServer } from './server.ts'

export interface RoomLinks {
  /** The link to share, with its closing slash. */
  url: string
  /** The link to keep. */
  ownerUrl: string
}

/** Does what an operator does when the server's output is redirected. */
export async function operatorUrlOf({ dataDir, port }: Pick<RunningServer, 'dataDir' | 'port'>): Promise<string> {
  const args = [await programFile('server'), '--operator-url', '--data', dataDir, '--port', String(port)]
  return (await promisify(execFile)(process.execPath, args)).stdout.trim()
}

/** Returns the link or token that has this label. A concealed one must be shown first. */
export const shownValue = (page: Page, label: string): Promise<string> =>
  page.getByRole('group', { name: label, exact: true }).locator('code').innerText()

/** Adds a maker's link on the operator's screen, and returns it. */
export async function addMakerLink(operator: Page, label: string): Promise<string> {
  await operator.getByLabel('Who is the link for?').fill(label)
  await press(operator, 'Add a link')
  await press(operator, `Show: Link for ${label}`)
  return shownValue(operator, `Link for ${label}`)
}

export async function shownLinks(page: Page): Promise<RoomLinks> {
  return { url: await shownValue(page, 'Link to share'), ownerUrl: await shownValue(page, 'Link to keep') }
}

/** Makes a room on a page that shows the form, or is about to. */
export async function submitRoomForm(page: Page, title: string): Promise<RoomLinks> {
  await page.getByRole('button', { name: 'Make the room' }).waitFor()
  await page.getByLabel('Title', { exact: true }).fill(title)
  await press(page, 'Make the room')
  return shownLinks(page)
}

/** Continues from a new room's links to its first lesson. */
export async function openTeachersScreen(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Open the teacher’s screen' }).click()
  await page.getByRole('link', { name: 'Projector view' }).waitFor()
}
