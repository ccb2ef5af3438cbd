/** Tests what an owner does with a room on the teacher's screen. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { visitAlone } from '../support/browserContexts.ts'
import { press } from '../support/classroom.ts'
import { addMakerLink, openTeachersScreen, operatorUrlOf, shownLinks, submitRoomForm } from '../support/roomScreens.ts'
import type { RoomLinks } from '../support/roomScreens.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { prepareQuestions, showPreparedQuestions } from '../support/teacher.ts'
import { teacherUrlOf } from '../support/teacherUrl.ts'

const QUESTION = 'How many of seven votes are a quorum?'
const MARKUP = '<img src=x onerror=alert(1)>'

let server: RunningServer
beforeAll(async () => (server = await startServer()))
afterAll(() => server?.stop())

/** Makes a room with a maker's link, and opens its teacher's screen. */
async function ownRoom(title: string): Promise<RoomLinks & { owner: Page; operator: Page }> {
  const operator = await visitAlone(await operatorUrlOf(server))
  const owner = await visitAlone(await addMakerLink(operator, title))
  const links = await submitRoomForm(owner, title)
  await openTeachersScreen(owner)
  return { ...links, operator, owner }
}

async function download(owner: Page): Promise<Buffer> {
  const [file] = await Promise.all([owner.waitForEvent('download'), press(owner, 'Download the room')])
  return readFile(await file.path())
}

it('shows both links again, the private one only on request, and renames the room', async () => {
  const { owner, ownerUrl, url } = await ownRoom('Autumn')
  await press(owner, 'This room…')
  await owner.getByLabel('Title').waitFor()
  expect(await owner.content()).not.toContain(ownerUrl.split('=')[1])
  await press(owner, 'Show: Link to keep')
  expect(await shownLinks(owner)).toEqual({ ownerUrl, url })
  expect(await audit(owner, 'the owner’s panel')).toEqual([])

  await owner.getByLabel('Title').fill('Spring')
  await press(owner, 'Rename')
  await owner.getByText('Renamed.').waitFor()
  await owner.getByText('Spring', { exact: true }).waitFor()
  await owner.reload()
  await owner.getByText('Spring', { exact: true }).waitFor()
})

it('downloads the room, and encrypts its class with a passphrase that is typed twice', async () => {
  const { owner } = await ownRoom('Backup')
  await prepareQuestions(owner, `${QUESTION}\nFour\n*Five`)
  await press(owner, 'This room…')
  expect((await download(owner)).includes(QUESTION)).toBe(true)

  await owner.getByLabel('Passphrase (optional)').fill('correct horse battery')
  await owner.getByLabel('Repeat the passphrase').fill('correct horse')
  await press(owner, 'Download the room')
  await owner.getByText('The two passphrases differ.').waitFor()
  await owner.getByLabel('Repeat the passphrase').fill('correct horse battery')
  const sealed = await download(owner)
  expect([sealed.length > 0, sealed.includes(QUESTION)]).toEqual([true, false])
})

it('starts another room with the same questions, and keeps the first', async () => {
  const { owner, ownerUrl, url } = await ownRoom('Monday')
  await prepareQuestions(owner, `${QUESTION}\nFour\n*Five`)
  expect(await owner.getByRole('button', { name: 'New group…' }).count()).toBe(0)
  await press(owner, 'This room…')
  await press(owner, 'Start another room…')
  const another = await submitRoomForm(owner, 'Thursday')
  expect(another.url.replace(/thursday-\w+/, '…')).toBe(url.replace(/monday-\w+/, '…'))
  await openTeachersScreen(owner)

  for (const teacher of [owner, await visitAlone(ownerUrl)]) {
    await showPreparedQuestions(teacher)
    await teacher.getByText(QUESTION).first().waitFor()
  }
})

it('deletes the room after a confirmation that names what is lost', async () => {
  const { owner, url } = await ownRoom('Summer school')
  await press(owner, 'This room…')
  await press(owner, 'Delete the room…')
  await owner.getByText(/This deletes “Summer school” with its chain, its students’ names and results/).waitFor()
  await press(owner, 'Keep the room')
  expect((await fetch(`${url}api/room`)).status).toBe(200)

  await press(owner, 'Delete the room…')
  await press(owner, 'Delete permanently')
  await owner.getByText('The room has been deleted.').waitFor()
  await owner.getByText('This browser has not joined or made a room here yet.').waitFor()
  expect((await fetch(`${url}api/room`)).status).toBe(404)
})

it('lets the main room’s teacher neither download nor delete it', async () => {
  const teacher = await visitAlone(await teacherUrlOf(server))
  await press(teacher, 'This room…')
  await teacher.getByText('This is the server’s main room.').waitFor()
  expect(await teacher.getByRole('button', { name: /(Download|Delete) the room/ }).count()).toBe(0)
})

it('shows markup in a title and in a label as text', async () => {
  const { operator, owner } = await ownRoom(MARKUP)
  async function expectText(page: Page, text: string): Promise<void> {
    await page.getByText(text).first().waitFor()
    expect(await page.locator('img[src=x]').count()).toBe(0)
  }
  await press(owner, 'This room…')
  await press(owner, 'Delete the room…')
  await expectText(owner, `This deletes “${MARKUP}”`)
  await owner.goBack()
  await expectText(owner, `“${MARKUP}” is ready`)
  await owner.getByRole('link', { name: 'Your rooms' }).click()
  await expectText(owner, MARKUP)
  await press(operator, `Manage ${MARKUP}`)
  await expectText(operator, `With the link for ${MARKUP}`)
})
