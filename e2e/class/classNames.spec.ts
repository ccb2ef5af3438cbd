/**
 * Tests what a student sees when a name is in another script, is invalid or is set by the teacher, and
 * how the class lists a student who returns, is away or has no vote.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { Classroom, CODE_FIELD, press, VOTES_MS } from '../support/classroom.ts'
import { serverStatus, status } from '../support/node.ts'
import { hideTab, openPage, showTab } from '../support/page.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const PERSIAN = 'علی\u200Cرضا'
const LONG = 'María 👩\u200D💻 del Carmen Fernández de la Torre'
const HYPHENATED = 'Zoë Müller-Lüdenscheidt'

let server: RunningServer
let room: Classroom
let student: Page

beforeAll(async () => {
  server = await startServer({ intervalMs: 2000 })
  room = await Classroom.open(server)
  student = await room.enter(PERSIAN)
  await room.enter(LONG)
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})

it('shows long and right-to-left names in full, and explains an invalid one', async () => {
  const direction = (name: string) =>
    room.teacher.getByText(name, { exact: true }).evaluate(element => getComputedStyle(element).direction)
  expect([await direction(PERSIAN), await direction(LONG)]).toEqual(['rtl', 'ltr'])

  await room.asStudent(student, async () => {
    await student.getByRole('button', { name: 'Change my name' }).click()
    const field = student.getByLabel('Your name, shown to the class')
    const error = student.getByRole('alert').filter({ hasText: 'This name is too long' })
    await field.fill('я'.repeat(65))
    await error.waitFor()
    await field.press('Enter')
    for (let polls = 0; polls < 2; polls++) await student.waitForResponse(/api\/class/)
    expect(await error.isVisible()).toBe(true)

    // An input method's draft is not judged, although an accent alone is not a name.
    await field.clear()
    const input = await student.context().newCDPSession(student)
    await input.send('Input.imeSetComposition', { text: '\u0301', selectionStart: 1, selectionEnd: 1 })
    expect([await field.inputValue(), await field.getAttribute('aria-invalid')]).toEqual(['\u0301', 'false'])
    await input.send('Input.insertText', { text: 'Zoe\u0308' })
    await field.press('Enter')
  })
  await room.waitForProjector('the new name', 'Zoë')
})

it('registers what the chain accepts of a name that is typed outside a class', async () => {
  const classless = await startServer({ intervalMs: FAST_INTERVAL_MS })
  onTestFinished(() => classless.stop())
  const invitation = `${classless.url}/#/room/${(await serverStatus(classless.url)).networkId}`
  const registered = async () => (await fetch(`${classless.url}/api/agents`)).text()
  async function joinAs(name: string, onChain: string): Promise<Page> {
    const guest = await room.visit(invitation)
    onTestFinished(() => guest.context().close())
    await guest.getByLabel('Your name in this room').fill(name)
    await press(guest, /^Join as/)
    await waitFor(`${onChain} on the chain`, registered, text => text.includes(`"${onChain}"`), VOTES_MS)
    return guest
  }
  await joinAs(LONG, 'María 👩💻 del Carmen Fern')
  const guest = await joinAs(PERSIAN, 'علیرضا')
  const isIsolated = (title: string) => title.includes('\u2068علیرضا\u2069')
  await waitFor('an isolated name in the title', () => guest.title(), isIsolated, VOTES_MS)
})

it('tells a renamed student that the teacher has set the name, and closes the name form', async () => {
  await room.teacher.getByRole('button', { name: 'More about Zoë' }).click()
  await room.teacher.getByRole('textbox', { name: /Zoë/ }).fill('Ben')
  await room.teacher.keyboard.press('Enter')
  await room.projector.getByText('Ben', { exact: true }).first().waitFor()

  await room.asStudent(student, async () => {
    await student.getByRole('button', { name: 'Change my name' }).click()
    const field = student.getByLabel('Your name, shown to the class')
    await field.fill('Rude')
    await field.press('Enter')
    await field.waitFor({ state: 'detached' })
    await student.getByText('the teacher has set your name').first().waitFor()
  })
  const names = await room.projector.locator('.projector .label .name').allInnerTexts()
  expect(names.toSorted()).toEqual(['Ben', LONG])
})

it('neither cuts a long name on the projector nor breaks it above a phone’s question', async () => {
  const isCut = (element: Element) => element.scrollHeight > element.clientHeight + 1
  await room.projector.setViewportSize({ width: 390, height: 664 })
  await room.enter(HYPHENATED)
  const projected = room.projector.locator('.projector .label .name', { hasText: HYPHENATED })
  expect(await projected.evaluate(isCut)).toBe(false)

  const phone = room.students.at(-1)!
  await phone.setViewportSize({ width: 320, height: 664 })
  await press(room.teacher, /^Split the room/)
  await press(room.teacher, 'Ask the class')
  await room.asStudent(phone, async () => {
    const name = phone.locator('header.fixed strong')
    const lines = await name.evaluate(
      element => element.clientHeight / parseFloat(getComputedStyle(element).lineHeight)
    )
    expect(Math.round(lines)).toBe(1)
    const panel = phone.getByRole('region', { name: 'Class', exact: true })
    expect(await panel.evaluate(element => element.scrollWidth - element.clientWidth)).toBe(0)
  })
})

it('asks a second tab for a name, but not a tab that its student has closed and opened again', async () => {
  await room.teach({ kind: 'clear' })
  const closed = await room.enter('Noor')
  const { publicKey } = await status(closed)
  await closed.close()
  const reopened = await openPage(closed.context(), server.url)
  await reopened.getByRole('button', { name: 'Change my name' }).waitFor()
  expect(await status(reopened)).toMatchObject({ publicKey })
  expect(await reopened.getByLabel('Your name, shown to the class').count()).toBe(0)

  const second = await openPage(closed.context(), server.url)
  await second.getByText('Noor is already in the class in another tab.').waitFor()
  expect(await second.getByLabel(CODE_FIELD).count(), 'a device needs the code once').toBe(0)
  const names = async () => (await room.teach()).board.pupils.map(({ name }) => name)
  const before = await names()
  await second.getByLabel('Your name, shown to the class').fill('Nils')
  await press(second, 'Join as Nils')
  await second.getByRole('button', { name: 'Change my name' }).waitFor()
  expect(await names()).toEqual([...before, 'Nils'])
  await closed.context().close()
})

it('counts a phone as asleep, and not as thinking, while its hidden page still reports', async () => {
  await room.projector.setViewportSize({ width: 1280, height: 720 })
  const phone = await room.enter('Omar', { phone: true })
  await room.teach({ kind: 'ask', about: null, text: 'Tea?', options: ['Yes', 'No'] })
  const lesson = () => room.teacher.locator('.lesson').innerText()
  const isThinking = (text: string) => /Still thinking: .*Omar/.test(text)
  await waitFor('the phone among those who think', lesson, isThinking, VOTES_MS)
  await hideTab(phone)
  await waitFor(
    'only the others to think',
    lesson,
    text => text.includes('Still thinking') && !isThinking(text),
    VOTES_MS
  )
  await showTab(phone)
  await waitFor('the phone to think again', lesson, isThinking, VOTES_MS)
})

it('marks the students without a vote in the planned halves', async () => {
  await room.enter('Wanda', { watches: true })
  await room.teacher.reload()
  await press(room.teacher, /^Split the room/)
  const chipOf = (name: string) => room.teacher.locator('.sides button', { hasText: name })
  await chipOf('Wanda').getByText('not voting').waitFor()
  await waitFor(
    'a voter without the mark',
    () => chipOf(LONG).innerText(),
    text => text.trim() === LONG,
    VOTES_MS
  )
})
