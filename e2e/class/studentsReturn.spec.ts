/** Tests who gets a student's place on a browser without the key: on another device, or at the server's new address. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { Classroom, FINAL_MS, press, VOTES_MS } from '../support/classroom.ts'
import { openMovingNetwork } from '../support/movingNetwork.ts'
import { serverStatus, status, waitForStatus } from '../support/node.ts'
import { hideTab, openPage, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { downloadResults } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const NAMES = ['Anna', 'Ben', 'Cleo']
const NAME_FIELD = 'Your name, shown to the class'
const ASKED = 'You have asked for your place.'

const panelOf = (page: Page) => page.getByRole('region', { name: 'Class', exact: true })

async function resultRows(teacher: Page): Promise<string[][]> {
  const rows = (await downloadResults(teacher)).trim().split(/\r?\n/).slice(1)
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
    const page = await openPage(context, await room.link(`${server.url}/?transports=relay`), 'unseen')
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
  return { room, oldPages, newUrl, newLink: await room.link(`${newUrl}/`), rows }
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
  const { room, oldPages, newLink, rows } = await movedClass(['--recovery', 'proven'])
  await room.waitForProjector('the pause', 'The room is paused.', VOTES_MS)
  const { teacher } = room
  const { registeredAt } = (await status(oldPages[1]!)).registration
  const pages: Page[] = []
  for (const [i, name] of NAMES.entries()) pages.push(await scanAndAsk(newLink, oldPages[i]!, name))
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
  const { room, oldPages, newUrl, newLink, rows } = await movedClass()
  const [anna, ...others] = oldPages as [Page, ...Page[]]
  await room.waitForProjector('the recovery', 'The server decides alone. 3 devices are asleep.', VOTES_MS)
  await showTab(anna)
  await anna.getByLabel('New address of the class').fill(new URL(newUrl).host)
  await press(anna, 'Follow the class')
  await anna.waitForURL(`${newUrl}/**`)
  // Her old page has passed on the proof of her place, so she needs no approval.
  await room.asStudent(anna, async () => {
    await press(anna, 'Join as Anna')
    await panelOf(anna).waitFor()
  })
  expect(anna.url()).toBe(`${newUrl}/#/`)

  const pages = [anna]
  for (const [i, page] of others.entries()) pages.push(await scanAndAsk(newLink, page, NAMES[i + 1]!))
  await press(room.teacher, 'Approve 2 matches')
  await expectSameClass(room, pages, rows)
})

describe('a device with a student’s name', () => {
  let server: RunningServer
  let room: Classroom
  let anna: Page, ben: Page, cleo: Page

  const at = <T>(page: Page, action: () => Promise<T>) => room.asStudent(page, action)
  const enter = (name: string) => room.enter(name, { watches: true })
  const requests = () => room.teacher.getByRole('region', { name: 'Returning students' })
  const waitForName = (page: Page, name: string) => page.locator('.me').getByText(name, { exact: true }).waitFor()
  const chosenOn = (page: Page) => panelOf(page).getByRole('button', { pressed: true })

  async function answer(page: Page, option: string): Promise<void> {
    await press(page, new RegExp(`${option}$`))
    await page.getByText('✓ your answer').waitFor()
  }

  /** Returns each student's answer in the teacher's download, by name. */
  async function answers(): Promise<Record<string, string>> {
    return Object.fromEntries((await resultRows(room.teacher)).map(row => [row[0], row[4]]))
  }

  beforeAll(async () => {
    server = await startServer()
    room = await Classroom.open(server)
    await room.teach({ kind: 'ask', text: 'Which drink?', options: ['Tea', 'Coffee'] })
    for (const name of NAMES) {
      const student = await enter(name)
      await at(student, () => answer(student, 'Tea'))
    }
    ;[anna, ben, cleo] = room.students as [Page, Page, Page]
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => room.pages,
    () => server.output()
  )

  it('is a second student if she says so, although her namesake is absent', () =>
    report('namesake', async () => {
      await anna.context().close()
      await room.waitForStates('asleep', 1)
      const second = await enter('Anna')
      await at(second, async () => {
        await waitForName(second, 'Anna 2')
        const question = second.getByText('The class already has a student with this name.')
        await question.waitFor()
        expect(await chosenOn(second).count()).toBe(0)
        expect(await audit(second, 'student, namesake')).toEqual([])
        await press(second, 'No, someone else')
        await question.waitFor({ state: 'detached' })
        await answer(second, 'Coffee')
      })
      expect(await answers()).toEqual({ Anna: 'Tea', 'Anna 2': 'Coffee', Ben: 'Tea', Cleo: 'Tea' })
      expect(await requests().count()).toBe(0)
    }))

  it('gets the place and its answer once the first device approves', () =>
    report('first device', async () => {
      const before = await answers()
      const second = await enter('Ben')
      await at(second, async () => {
        await press(second, 'Yes, that is me')
        await second.getByText(ASKED).waitFor()
        expect(await chosenOn(second).count()).toBe(0)
      })
      await requests().waitFor()
      await at(ben, async () => {
        await ben.getByText(`A device called ${(await status(second)).name} asks for your place`).waitFor()
        await press(ben, 'Yes, move me there')
        await ben.getByText('Your place in the class is in use on another device').waitFor()
      })
      await at(second, async () => {
        await waitForName(second, 'Ben')
        await chosenOn(second).getByText('Tea').waitFor()
      })
      await requests().waitFor({ state: 'detached' })
      expect(await answers()).toEqual(before)
      await ben.context().close()
    }))

  it('stays a new student if the first device and the teacher refuse', () =>
    report('refusal', async () => {
      const second = await enter('Cleo')
      await at(second, async () => {
        await press(second, 'Yes, that is me')
        await second.getByText(ASKED).waitFor()
        await answer(second, 'Coffee')
      })
      await at(cleo, async () => {
        await press(cleo, 'No, not mine')
        await cleo.getByText('asks for your place').waitFor({ state: 'detached' })
      })
      await press(room.teacher, /^Refuse$/)
      await at(second, async () => {
        const notice = second.getByText('you continue as a new student')
        await notice.waitFor()
        await press(second, /^OK$/)
        await notice.waitFor({ state: 'detached' })
        await waitForName(second, 'Cleo 2')
      })
      expect(await answers()).toMatchObject({ Cleo: 'Tea', 'Cleo 2': 'Coffee' })
      await second.context().close()
    }))

  it('enters a closed class only if the teacher approves, who chooses between two of that name', () =>
    report('closed class', async () => {
      const { teacher } = room
      const before = await answers()
      await teacher.getByLabel('Close the class to new students').check()
      await teacher.getByText('Students on this list can still return').waitFor()
      const device = await room.visit(await room.link(), {}, 'unseen')
      room.students.push(device)
      await askInClosedClass(device, 'anna')
      await requests()
        .getByText(`on the device ${(await status(device)).name}`)
        .waitFor()
      expect(await audit(teacher, 'teacher, returning student')).toEqual([])

      await press(teacher, /^Refuse$/)
      await at(device, async () => {
        await device.getByText('The teacher has not given you that place.').waitFor()
        expect(await device.locator('body').innerText()).not.toMatch(/Which drink|Cleo/)
        await press(device, 'Ask for my place')
      })
      const place = requests().getByLabel('Place for anna')
      expect(await place.inputValue()).toBe('')
      await place.selectOption({ label: 'Anna (absent)' })
      await press(teacher, /^Approve$/)
      await at(device, async () => {
        await waitForName(device, 'Anna')
        await chosenOn(device).getByText('Tea').waitFor()
      })
      expect(await answers()).toEqual(before)
    }))
})
