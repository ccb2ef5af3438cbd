/** Tests a class whose server gets a new address, where the students' browsers have no key. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { Classroom, FINAL_MS, press, VOTES_MS } from './support/classroom'
import { openMovingNetwork } from './support/movingNetwork'
import { serverStatus, status, waitForStatus } from './support/node'
import { hideTab, openPage, showTab } from './support/page'
import { startServer } from './support/server'
import { waitFor } from './support/wait'

const NAMES = ['Anna', 'Ben', 'Cleo']
const NAME_FIELD = 'Your name, shown to the class'
const ASKED = 'You have asked for your place.'

const panelOf = (page: Page) => page.getByRole('region', { name: 'Class', exact: true })

async function resultRows(teacher: Page): Promise<string[][]> {
  const download = teacher.waitForEvent('download')
  await press(teacher, 'Download results (CSV)')
  const rows = (await readFile(await (await download).path(), 'utf8')).trim().split(/\r?\n/).slice(1)
  return rows.map(row => row.replaceAll('"', '').split(',').slice(0, 5))
}

/** Fills a class in which every student votes and has answered, closes it and moves the server. */
async function movedClass(args: string[] = []) {
  const server = await startServer({ args })
  onTestFinished(() => server.stop())
  const network = await openMovingNetwork(server.port)
  onTestFinished(() => network.close())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const oldPages: Page[] = []
  for (const name of NAMES) {
    const context = (await room.visit('about:blank', network.options)).context()
    // Direct links would survive on loopback, although they do not survive a change of network.
    const page = await openPage(context, `${server.url}/?transports=relay`, 'unseen')
    await join(page, name)
    oldPages.push(page)
  }
  await room.waitForStates('voting', NAMES.length)
  await room.teach({ kind: 'ask', about: null, text: 'Tea?', options: ['Yes', 'No'] })
  for (const page of oldPages) await room.asStudent(page, () => press(page, /Yes$/))
  await room.waitForStates('✓ answered', NAMES.length)
  await room.teach({ kind: 'clear' })
  await room.teacher.getByLabel('Close the class to new students').check()
  // The rows follow the chain's registry, in which those who join within one block have no particular order.
  const rows = await resultRows(room.teacher)
  expect([...rows].sort(([a], [b]) => a!.localeCompare(b!))).toEqual(NAMES.map(name => [name, '1', '0', '0', 'Yes']))
  const newUrl = network.move()
  return { room, oldPages, newUrl, rows }
}

async function join(page: Page, name: string): Promise<void> {
  await showTab(page)
  await page.getByLabel(NAME_FIELD).fill(name)
  await press(page, /^Join as/)
  await panelOf(page).waitFor()
  await hideTab(page)
}

/** Joins a closed class, which refuses the page, and asks for the place of the student with this name. */
async function askInClosedClass(page: Page, name: string): Promise<void> {
  await showTab(page)
  await page.getByLabel(NAME_FIELD).fill(name)
  await press(page, /^Join as/)
  await page.getByText('The class is closed to new students.').waitFor()
  await press(page, 'Ask for my place')
  await page.getByText(ASKED).waitFor()
  await hideTab(page)
}

async function scanAndAsk(url: string, oldPage: Page, name: string): Promise<Page> {
  const page = await openPage(oldPage.context(), url, 'unseen')
  await askInClosedClass(page, name.toLowerCase())
  return page
}

async function expectSameClass({ server, teacher }: Classroom, pages: Page[], rowsBefore: string[][]): Promise<void> {
  for (const page of pages) await waitForStatus(page, 'a vote for the returned student', s => s.validator, VOTES_MS)
  const { finalHeight } = await serverStatus(server.url)
  const read = () => serverStatus(server.url)
  await waitFor('more final blocks', read, now => now.finalHeight > finalHeight + 2, FINAL_MS)
  expect(await resultRows(teacher)).toEqual(rowsBefore)
}

it('gives students who scan the new code their places back, and the teacher continues a room without an anchor in one step', async () => {
  const { room, oldPages, newUrl, rows } = await movedClass(['--recovery', 'proven'])
  await room.waitForProjector('the pause', 'The room is paused.', VOTES_MS)
  const { teacher } = room
  const { registeredAt } = (await status(oldPages[1]!)).registration
  const pages: Page[] = []
  for (const [i, name] of NAMES.entries()) pages.push(await scanAndAsk(newUrl, oldPages[i]!, name))
  await press(teacher, 'Approve 3 matches')
  await teacher.getByText(/(?=.*Anna)(?=.*Ben)(?=.*Cleo).* are back/).waitFor()
  await room.asStudent(pages[0]!, () => pages[0]!.getByText('once the teacher continues it').waitFor())
  await press(teacher, 'Continue with those present')
  await expectSameClass(room, pages, rows)

  await teacher.getByRole('button', { name: 'More about Anna' }).click()
  await press(teacher, 'Not the same student')
  await room.asStudent(pages[0]!, () => pages[0]!.locator('.me').getByText('Anna 2', { exact: true }).waitFor())

  await press(teacher, 'End the class')
  const joined = `I joined at block #${registeredAt}.`
  await room.asStudent(pages[1]!, () => pages[1]!.getByText(joined).waitFor())
})

it('needs no forced restart in an anchored room, whether students follow from their old pages or scan the new code', async () => {
  const { room, oldPages, newUrl, rows } = await movedClass()
  const [anna, ...others] = oldPages as [Page, ...Page[]]
  await room.waitForProjector('the recovery', 'The server decides alone. 3 devices are asleep.', VOTES_MS)
  await showTab(anna)
  await anna.getByLabel('New class code or address').fill(new URL(newUrl).host)
  await press(anna, 'Follow the class')
  await anna.waitForURL(`${newUrl}/**`)
  // Her old page has passed on the proof of her place, so she needs no approval.
  await room.asStudent(anna, async () => {
    await press(anna, 'Join as Anna')
    await panelOf(anna).waitFor()
  })
  expect(anna.url()).toBe(`${newUrl}/#/`)

  const pages = [anna]
  for (const [i, page] of others.entries()) pages.push(await scanAndAsk(newUrl, page, NAMES[i + 1]!))
  await press(room.teacher, 'Approve 2 matches')
  await expectSameClass(room, pages, rows)
})
