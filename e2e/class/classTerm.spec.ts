/** Takes a group of three through two lessons on the teacher's screen, and then starts a new chain, which has a new group. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { Classroom, FINAL_MS, PHONE, press } from '../support/classroom.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { askPrepared, downloadPastClass, downloadResults, downloadTerm, prepareQuestions } from '../support/teacher.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

let server: RunningServer
let room: Classroom
let teacher: Page
let ada: Page
let ben: Page
let cy: Page
let firstLesson: string

const report = reporter(
  () => room.pages,
  () => server.output()
)

beforeAll(async () => {
  server = await startServer()
  room = await Classroom.open(server)
  teacher = room.teacher
  await prepareQuestions(teacher, 'Tea?\n* Yes\nNo\n\nWrong week?\n* Yes\nNo\n\nCoffee?\nYes\n* No')
  ada = await room.enter('Ada', { watches: true })
  ben = await room.enter('Ben', { watches: true })
  cy = await room.enter('Cy', { watches: true })
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})

const rowOf = (name: string) =>
  teacher.getByRole('region', { name: 'Students', exact: true }).getByRole('listitem').filter({ hasText: name })
const answer = (student: Page, question: string, option: string) =>
  room.asStudent(student, async () => {
    await student.getByRole('heading', { name: question }).waitFor()
    await press(student, new RegExp(`${option}$`))
  })
const questionsIn = (csv: string) => csv.match(/(?<=: )[\w ]+\?/g)

/** Returns each student's cells under their headings, in which `DAY` stands for a date. No cell here has a comma. */
function recordsOf(csv: string): Record<string, Record<string, string>> {
  const [header, ...rows] = csv
    .trim()
    .replaceAll('"', '')
    .replaceAll(/\d{4}-\d\d-\d\d( \(\d\))?/g, 'DAY')
    .split('\r\n')
    .map(line => line.split(','))
  let lesson = 0
  const headings = header!.map(heading =>
    heading.replace('DAY', `${heading.endsWith('Attendance') ? ++lesson : lesson}`)
  )
  return Object.fromEntries(rows.map(row => [row[0], Object.fromEntries(headings.map((each, i) => [each, row[i]]))]))
}

it('withdraws the open question or an earlier one, and undoes either', () =>
  report('withdraw', async () => {
    await askPrepared(teacher, 1)
    await answer(ada, 'Tea?', 'Yes')
    await answer(ben, 'Tea?', 'No')
    await answer(cy, 'Tea?', 'Yes')
    await teacher.getByText('3 of 3 have answered').waitFor()
    await press(teacher, 'Show the results')

    await askPrepared(teacher, 2)
    await answer(ada, 'Wrong week?', 'No')
    await teacher.getByText('1 of 3 have answered').waitFor()
    await press(teacher, 'Withdraw this question')
    await room.waitForProjector('no question', /^3 students are here/)
    expect(questionsIn(await downloadResults(teacher))).toEqual(['Tea?'])
    await teacher.getByText('Questions of this lesson').click()
    expect(await audit(teacher, 'a withdrawn question')).toEqual([])
    await press(teacher, 'Undo')
    await teacher.getByRole('button', { name: /^Withdraw “.?Wrong week/ }).waitFor()
    expect(questionsIn(await downloadResults(teacher))).toEqual(['Tea?', 'Wrong week?'])

    await press(teacher, /^Withdraw “.?Tea/)
    await press(teacher, /^Withdraw “.?Wrong week/)
    await press(teacher, /^Restore “.?Tea/)
    await teacher.getByRole('button', { name: /^Withdraw “.?Tea/ }).waitFor()
    firstLesson = await downloadResults(teacher)
    expect(questionsIn(firstLesson)).toEqual(['Tea?'])
    expect(firstLesson).toContain('"Ada",1,1,1,"Yes","Yes","correct"')
  }))

it('starts the next lesson with the same group, and lists those who are absent', () =>
  report('next lesson', async () => {
    await press(teacher, 'End the class')
    for (const student of [ben, cy]) await student.context().close()
    await press(teacher, 'Start the next lesson')
    for (const name of ['Ben', 'Cy']) await rowOf(name).getByText('absent').waitFor()
    await room.asStudent(ada, () => room.waitForProjector('the student who has come again', 'One student is here.'))
    expect(await downloadPastClass(teacher)).toBe(firstLesson)

    await press(teacher, 'More about Cy')
    await teacher.getByLabel('New name for Cy').fill('Cyra')
    await press(teacher, 'Rename')
    await rowOf('Cyra').getByText('absent').waitFor()
  }))

it('replaces the code, and a student who has a place keeps it', () =>
  report('code', async () => {
    const shownCode = () => room.projector.locator('.join-code').innerText()
    const [oldCode, oldLink] = [await shownCode(), await room.link()]
    await press(teacher, 'Replace the code…')
    await press(teacher, 'Replace it')
    const code = await waitFor('a new code', shownCode, each => each !== oldCode, FINAL_MS)
    await teacher.getByText(code).waitFor()
    const link = await scanQrCode(room.projector)
    expect([link === oldLink, link]).toEqual([false, await room.link()])
    await teacher.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await press(teacher, 'Copy the link')
    await teacher.getByText('Anyone who has this link can join.').waitFor()
    expect(await teacher.evaluate(() => navigator.clipboard.readText())).toBe(link)

    await askPrepared(teacher, 3)
    await answer(ada, 'Coffee?', 'No')
    await teacher.getByText('1 of 1 have answered').waitFor()
  }))

it('gives an absent student’s place to a new device, and downloads the term with one row for each student', () =>
  report('term', async () => {
    const phone = await room.visit(await room.link(), PHONE)
    await phone.getByLabel('Your name, shown to the class').fill('Ben')
    await phone.getByLabel('Only watch, without voting').check()
    await press(phone, /^Join as/)
    await press(phone, 'Yes, that is me')
    const place = teacher.getByLabel('Place for Ben')
    expect(await place.locator('option:checked').innerText()).toMatch(/^.?Ben.? \(absent\)$/)
    await press(teacher, /^Approve$/)
    await place.waitFor({ state: 'detached' })
    await press(phone, /Yes$/)
    await teacher.getByText('2 of 2 have answered').waitFor()
    await phone.context().close()

    const { Ada, Ben, Cyra, ...others } = recordsOf(await downloadTerm(teacher))
    expect(others).toEqual({})
    const totals = (attended: number, right: number) => ({
      'Lessons attended': `${attended}`,
      'Correct answers': `${right}`,
      'Questions with a correct answer': '2'
    })
    expect(Ada).toMatchObject({ ...totals(2, 2), '1 Q1: Tea?': 'Yes', '2 Q3: Coffee?': 'No' })
    expect(Ben).toMatchObject({ ...totals(2, 0), '1 Q1: Tea?': 'No', '2 Q3: Coffee?': 'Yes' })
    expect(Cyra).toMatchObject({ ...totals(1, 1), '1 Attendance': 'present', '2 Attendance': 'absent' })
  }))

it('forgets a student’s earlier device', () =>
  report('forget', async () => {
    await press(teacher, 'Show the results')
    await press(teacher, 'End the class')
    await press(teacher, 'Start the next lesson')
    await rowOf('Ben').getByText('absent').waitFor()
    await press(teacher, 'More about Ben')
    await press(teacher, 'Forget earlier devices')
    await teacher.getByText('One earlier device can take this place').waitFor({ state: 'detached' })
  }))

it('erases a removed student, and a student of an earlier group, from every lesson', () =>
  report('erase', async () => {
    await press(teacher, 'More about Cyra')
    await press(teacher, /^Remove$/)
    await rowOf('Cyra').getByText('removed').waitFor()
    await press(teacher, 'More about Cyra')
    await press(teacher, 'Erase…')
    await teacher.getByText(/Cyra.*It cannot be undone\./).waitFor()
    expect(await audit(teacher, 'erasing a student')).toEqual([])
    await press(teacher, 'Erase permanently')
    await rowOf('Cyra').waitFor({ state: 'detached' })
    expect(Object.keys(recordsOf(await downloadTerm(teacher)))).toEqual(['Ada', 'Ben'])

    await room.teach({ kind: 'next' })
    await teacher.getByRole('heading', { name: /^Earlier group/ }).waitFor({ timeout: scaleTimeout(FINAL_MS) })
    expect(await rowOf('Ben').count()).toBe(0)
    await press(teacher, /^Erase a student/)
    await teacher.getByLabel('Student to erase').selectOption({ label: 'Ben' })
    await press(teacher, /^Erase…/)
    await press(teacher, 'Erase permanently')
    await teacher.getByText('has been erased').waitFor()
    expect(Object.keys(recordsOf(await downloadTerm(teacher, 'earlier')))).toEqual(['Ada'])
  }))
