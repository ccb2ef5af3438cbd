/** Tests that a lesson survives the ordinary slips of its teacher, with one student whose phone only watches. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { appIn } from '../support/apps.ts'
import { Classroom, FINAL_MS, PHONE, press } from '../support/classroom.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { askPrepared, downloadResults, prepareQuestions } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const SMALL_PHONE = { ...PHONE, viewport: { width: 390, height: 664 } }

let server: RunningServer
let restarted: RunningServer | undefined
let room: Classroom
let teacher: Page
let phone: Page

const teach = (command?: object) => room.teach(command)
const ask = (text: string) => teach({ kind: 'ask', text, options: ['Yes', 'No'] })
const buttonOn = (page: Page, name: string | RegExp) => page.getByRole('button', { name })
const waitForAnswers = (count: number) =>
  waitFor(`${count} answers`, teach, ({ board }) => board.question?.answers === count, FINAL_MS)

async function waitUntilInSight(element: Locator): Promise<void> {
  const isInSight = () =>
    element.evaluate(each => {
      const { x, y, width, height } = each.getBoundingClientRect()
      return each.contains(document.elementFromPoint(x + width / 2, y + height / 2))
    })
  await waitFor(`${String(element)} in sight`, isInSight, Boolean, FINAL_MS)
}

beforeAll(async () => {
  server = await startServer({ intervalMs: FAST_INTERVAL_MS })
  room = await Classroom.open(server)
  teacher = room.teacher
  await teacher.setViewportSize({ width: 1280, height: 720 })
  phone = await room.visit(await room.link(), SMALL_PHONE)
  await phone.getByLabel(/^Your name/).fill('Ada')
  await phone.getByLabel('Only watch, without voting').check()
  await press(phone, /^Join as/)
  await phone.getByRole('region', { name: 'Class', exact: true }).waitFor()
})
afterAll(async () => {
  await room?.close()
  await restarted?.stop()
  await server?.stop()
})

it('shows a new question on a phone that has scrolled down, or has a dialog open', async () => {
  const scrollDown = () => phone.evaluate(() => (scrollTo(0, 600), scrollY))
  await waitFor('a page that is long enough', scrollDown, y => y === 600, FINAL_MS)
  await ask('Below?')
  await waitUntilInSight(phone.getByRole('heading', { name: 'Below?' }))

  await phone.locator('header.head button[aria-haspopup=dialog]').first().tap()
  await phone.getByRole('dialog').waitFor()
  await ask('Behind?')
  await waitUntilInSight(phone.getByRole('heading', { name: 'Behind?' }))
})

it.each([
  ['a double click', () => teacher.mouse.down({ clickCount: 2 }).then(() => teacher.mouse.up({ clickCount: 2 }))],
  ['a held Enter key', () => teacher.keyboard.down('Enter').then(() => teacher.keyboard.up('Enter'))]
])('takes one step for %s, although Done has replaced the button', async (slip, repeat) => {
  await ask(`After ${slip}?`)
  await teacher.getByRole('heading', { name: `After ${slip}?` }).waitFor()
  const reveal = buttonOn(teacher, 'Show the results')
  if (slip === 'a double click') await reveal.click()
  else await reveal.focus().then(() => teacher.keyboard.down('Enter'))
  await buttonOn(teacher, 'Done').hover()
  await repeat()
  // Commands arrive in order, so a step that the slip had sent would come before this one.
  await press(teacher, 'Enlarge the QR code')
  await press(teacher, 'Shrink the QR code')
  expect((await teach()).board.question).toMatchObject({ counts: [0, 0] })
})

it('keeps a question and its answer through a pause, the end of the class and a corrected key', async () => {
  await prepareQuestions(teacher, 'How many of 7 are a quorum?\n* Four\nFive')
  await askPrepared(teacher, 1)
  await press(teacher, /^Pause all/)
  await press(teacher, 'Run it now')
  await phone.getByRole('heading', { name: 'Paused.', exact: true }).waitFor()
  await press(teacher, 'Back to normal')
  await press(phone, /Five/)
  // The screen asks before it ends the class only once it knows of the answer.
  await teacher.getByText('1 of 1 have answered').waitFor()

  await press(teacher, 'End the class')
  await press(teacher, 'Keep the question open')
  await press(teacher, 'End the class')
  await press(teacher, 'End it now')
  await buttonOn(phone, /Five/).waitFor({ state: 'detached' })
  await press(teacher, 'Continue the class')
  await phone.getByRole('button', { name: /Five/, pressed: true }).waitFor()

  await press(teacher, 'Edit the questions')
  const editor = teacher.locator('textarea:visible')
  const corrected = (await editor.inputValue()).replace('Answer: A', 'Answer: B')
  await editor.fill(corrected.replace('?', ' at least?'))
  await teacher.getByText(/already answered: question 1\./).waitFor()
  await editor.fill(corrected)
  await teacher.getByText(/already answered/).waitFor({ state: 'detached' })
  await press(teacher, /^Save/)
  await askPrepared(teacher, 1)
  await press(teacher, 'Show the results')
  await phone.locator('.class .good', { hasText: 'Five' }).first().waitFor()
  await press(teacher, 'Done')
})

it('brings back the name and the answer of a removed student who is away, from a screen that has never seen her', async () => {
  await ask('Removed?')
  await press(phone, /Yes/)
  await waitForAnswers(1)
  const results = await downloadResults(teacher)
  // Her own page would send the name again.
  await phone.route('**/api/class', route => route.abort())
  await press(teacher, 'More about Ada')
  await press(teacher, /^Remove$/)
  await buttonOn(teacher, 'Bring back').waitFor()
  expect(await downloadResults(teacher)).not.toContain('Ada')

  const reopened = await room.visit(room.address)
  await reopened.getByRole('listitem').filter({ hasText: 'Ada' }).getByRole('button', { name: 'Bring back' }).click()
  await reopened.getByRole('button', { name: 'Bring back' }).waitFor({ state: 'detached' })
  await reopened.close()
  await room.waitForProjector('her name', 'Ada')
  expect(await downloadResults(teacher)).toBe(results)
  await phone.unrouteAll()
  await phone.getByRole('button', { name: /Yes/, pressed: true }).waitFor()
  await teach({ kind: 'clear' })
})

it('offers no replay that a restart has lost, and gets an answer again that was not saved', async () => {
  await teach({ kind: 'begin', name: 'pause' })
  const readPast = async () => (await fetch(`${server.url}/api/class/past`)).json()
  await waitFor('a frame of the pause', readPast, frames => frames.at(-1).board.experiment !== null, FINAL_MS)
  await teach({ kind: 'normal' })
  const replay = buttonOn(teacher, /^Replay \d: Pause all/).first()
  await replay.waitFor()
  await ask('Restarted?')
  const file = join(server.dataDir, 'class.json')
  const unanswered = await waitFor(
    'the saved question',
    () => readFile(file, 'utf8'),
    text => text.includes('Restarted?'),
    FINAL_MS
  )
  await press(phone, /Yes/)
  await phone.getByText('✓').first().waitFor()
  await waitForAnswers(1)

  await server.kill()
  await writeFile(file, unanswered)
  restarted = await startServer({ port: server.port, dataDir: server.dataDir })
  await replay.waitFor({ state: 'detached' })
  await waitForAnswers(1)
  await teach({ kind: 'clear' })
})

it('keeps the wall on a phone that reloads during a split, in which it reaches nobody', async () => {
  const squares = () =>
    appIn(phone)
      .locator('#wall div')
      .evaluateAll(pixels => pixels.filter(pixel => pixel.style.backgroundColor.startsWith('rgb')).length)
  const waitForSquares = (count: number) => waitFor(`${count} squares`, squares, n => n === count, FINAL_MS)
  async function paint(x: number): Promise<void> {
    await appIn(phone).getByRole('radio', { name: 'Red' }).check()
    await appIn(phone)
      .locator('#wall')
      .tap({ position: { x, y: 50 } })
  }
  await teach({ kind: 'simulate', count: 1 })
  await press(teacher, 'Show: Pixel wall')
  await paint(50)
  await waitForSquares(1)

  const { board } = await waitFor('a second student', teach, each => each.board.pupils.length === 2, FINAL_MS)
  const ada = board.pupils.find(({ name }) => name === 'Ada')
  await teach({ kind: 'begin', name: 'split', who: [ada.publicKey] })
  await phone.reload()
  await waitForSquares(1)
  expect((await teach()).board.experiment).toMatchObject({ name: 'split' })
  await paint(150)
  await teach({ kind: 'normal' })
  await waitForSquares(2)
})
