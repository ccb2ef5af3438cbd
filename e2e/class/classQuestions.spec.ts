/** Tests the teacher's own questions, from a text file to the scores, with a laptop and two phones. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { workbookOf } from '#scripts/test/workbook'
import { audit } from '../support/axe.ts'
import { INSECURE_HOST } from '../support/chromium.ts'
import { Classroom, CODE_FIELD, FINAL_MS, PHONE, press } from '../support/classroom.ts'
import { showTab } from '../support/page.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { reporter } from '../support/report.ts'
import { probePort, startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { askPrepared, downloadPastClass, downloadResults, showPreparedQuestions } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

/** As Notepad saves it in UTF-8, with a curly apostrophe and Aiken's answer lines. */
const QUIZ = Buffer.from(
  [
    ...['1. What’s a quorum of 13 votes?', 'A. 7', 'B. 9', 'C. 10', 'ANSWER: B'],
    ...['2. Café or tea?', 'a) =Café', 'b) <b>Tea</b>'],
    ...[3, 4, 5, 6, 7].flatMap(n => [`${n}. Spare question ${n}?`, '- Yes *', '- No'])
  ].join('\r\n')
)

const isOnScreen = (element: Element): boolean => {
  const { bottom, top } = element.getBoundingClientRect()
  return top >= 0 && bottom <= innerHeight
}

describe('the teacher’s own questions', () => {
  let server: RunningServer
  let room: Classroom
  let teacher: Page, student: Page, remote: Page
  let results: string

  beforeAll(async () => {
    const port = await probePort(0)
    server = await startServer({ port, args: ['--public-url', `http://${INSECURE_HOST}:${port}`] })
    room = await Classroom.open(server)
    teacher = room.teacher
    await teacher.goto(`${server.url}/${new URL(room.address).hash}`)
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => room.pages,
    () => server.output()
  )

  it('come from a text file, and survive a reload', () =>
    report('prepare', async () => {
      await showPreparedQuestions(teacher)
      const open = (name: string, buffer: Buffer) =>
        teacher.getByLabel('Open a text file').setInputFiles({ name, buffer, mimeType: 'application/octet-stream' })
      await open('quiz.docx', Buffer.from(zipSync({ 'word/document.xml': new Uint8Array(1) })))
      await teacher.getByText('is a Word or other office document.').waitFor()
      const workbook = Buffer.from(workbookOf({ Quiz: [['Why?', 'So', 'No', 'A']] }))
      await open('quiz.xlsx', workbook.subarray(0, -1))
      await teacher.getByText('is damaged, or is not an Excel workbook.').waitFor()
      await open('quiz.txt', Buffer.from('Why?\na) So\nb) No\nAnswer: C'))
      await teacher.getByText(/Line 4\s*: It is not clear which answer/).waitFor()
      await open('quiz.txt', Buffer.from('Café?', 'latin1'))
      await teacher.getByText('is saved in an old encoding').waitFor()
      await open('quiz.txt', QUIZ)
      await teacher.getByText('7 questions, 6 with a correct answer.').waitFor()
      expect(await audit(teacher, 'the editor of prepared questions')).toEqual([])
      await press(teacher, 'Save the questions')
      await teacher.getByText('0 of 7 asked').waitFor()
      await teacher.reload()
      await teacher.getByRole('region', { name: 'Lesson' }).getByText('What’s a quorum of 13 votes?').waitFor()
    }))

  it('are on the teacher’s phone, whose QR code appears only on request', () =>
    report('phone', async () => {
      await press(teacher, 'Use my phone')
      expect(await teacher.getByRole('img', { name: /QR code/ }).count()).toBe(0)
      await press(teacher, 'Show the QR code')
      const address = await scanQrCode(teacher)
      expect(address).toBe(`http://${INSECURE_HOST}:${server.port}/${new URL(room.address).hash}`)
      await press(teacher, /^Close$/)
      remote = await room.visit(address, PHONE)
      await remote.getByText('0 of 7 asked').waitFor()
    }))

  it('are asked with one tap, and scored', () =>
    report('ask', async () => {
      student = await room.enter('Maya', { phone: true })
      await showTab(student)
      const announcement = (await student.locator('p[aria-live=assertive]').elementHandle())!
      await press(remote, 'Ask question 1')
      await teacher.getByText('1 of 7 asked').waitFor()
      await student.getByText('You can change your answer until the teacher shows the results.').waitFor()
      expect(await announcement.textContent()).toContain('The teacher asks: What’s a quorum of 13 votes?')
      await press(student, /^C 10$/)
      await room.waitForProjector('the answer', '1 of 1 have answered')
      await press(remote, 'Show the results')
      await student.getByText('You answered “10”. The right answer is “9”.').waitFor()
      await room.waitForProjector('the correct answer', /9\s✓\scorrect/)

      await askPrepared(teacher, 2)
      await press(student, '<b>Tea</b>')
      await room.waitForProjector('the answer', '1 of 1 have answered')
      await press(teacher, 'Show the results')
      expect(await audit(teacher, 'the results of a prepared question')).toEqual([])
    }))

  it('can be typed on the spot, with every refusal and the next step on screen', () =>
    report('own question', async () => {
      await teacher.setViewportSize({ width: 1366, height: 768 })
      const editor = teacher.getByLabel('New questions')
      await editor.fill(`Why 3f + 1?\n${'Quorums overlap. '.repeat(20)}\nHabit`)
      await press(teacher, 'Ask it now')
      expect(await teacher.getByText('Shorten it to 240.').evaluate(isOnScreen)).toBe(true)

      await editor.fill('Question\tA\tB\tCorrect\nWhy 3f + 1?\tQuorums overlap\tHabit\tA')
      const preview = await teacher
        .getByRole('region', { name: 'What the class will see' })
        .getByRole('listitem')
        .innerText()
      expect(preview.replace(/\s+/g, ' ')).toBe('Why 3f + 1? A Quorums overlap ✓ correct B Habit')
      await press(teacher, 'Ask it now')
      expect(await teacher.getByRole('button', { name: 'Show the results' }).evaluate(isOnScreen)).toBe(true)
      await press(student, 'Quorums overlap')
      await room.waitForProjector('the answer', '1 of 1 have answered')

      // The screen asks before it ends the class only once it knows of the answer.
      await teacher.getByText('1 of 1 have answered').waitFor()
      await teacher.route('**/api/class', route => route.abort())
      await press(teacher, 'End the class')
      await press(teacher, 'End it now')
      expect(await teacher.getByText('The class did not respond.').evaluate(isOnScreen)).toBe(true)
      await teacher.unrouteAll()
    }))

  it('count in the summary and the CSV file', () =>
    report('scores', async () => {
      await press(teacher, 'End the class')
      await press(teacher, 'End it now')
      await student.getByText('I answered 1 of 2 scored questions correctly.').waitFor()
      results = await downloadResults(teacher)
      expect(results.match(/(?<=")(Q|Extra )\d+(?=: )/g)).toEqual(['Q1', 'Q2', 'Extra 1'])
      expect(results).toContain(
        '"Maya",3,1,2,"10","9","incorrect","<b>Tea</b>",,"not scored","Quorums overlap","Quorums overlap","correct"\r\n'
      )
    }))

  it('stay with a new chain, which a student joins under the same name', () =>
    report('new chain', async () => {
      await room.teach({ kind: 'next' })
      await remote.getByText('0 of 7 asked').waitFor()
      await press(student, 'Join the new room')
      await student.getByLabel(CODE_FIELD).fill((await room.teach()).invitation.code)
      await press(student, 'Join as Maya')
      await room.waitForProjector('the student’s name', 'Maya')
      await student.getByRole('button', { name: 'Change my name' }).waitFor()
    }))

  it('have their results among the past lessons, until the teacher deletes them', () =>
    report('past lesson', async () => {
      await teacher.getByText('1 student, 3 questions').waitFor()
      expect(await downloadPastClass(teacher)).toBe(results)
      await press(teacher, 'Delete the lesson of')
      expect(await audit(teacher, 'deleting a past lesson')).toEqual([])
      await press(teacher, 'Keep them')
      expect(await downloadPastClass(teacher)).toBe(results)
      const stored = () => readFile(join(server.dataDir, 'results.json'), 'utf8')
      expect(await stored()).toContain('Maya')

      await press(teacher, 'Delete the lesson of')
      await press(teacher, 'Delete them')
      for (const screen of [teacher, remote]) await screen.getByText('None yet. This lesson will be listed').waitFor()
      await waitFor('a file without the name', stored, text => !text.includes('Maya'), FINAL_MS)
    }))

  it('are chosen from a workbook that has unknown headings, keys from 0, unusable rows and more than fit', () =>
    report('bank', async () => {
      const code = Array.from({ length: 16 }, (_, line) => `votes += ${line} // counts another quorum of votes`)
      const answers = ['A', 'B', 'C', 'D', 'E', 'F'].map(letter => `${letter}: ${'a long answer '.repeat(16)}`.trim())
      const rows = [
        ['Woche 4'],
        ['Frage', ...answers.map((_, i) => `Antwort ${i + 1}`), 'Richtig'],
        [`What does it print?\n\`\`\`\n${code.join('\n')}\n\`\`\``, ...answers, 1],
        ['Without answers?'],
        ['Of 7?', { xml: '<f>2*2+1</f>' }, 'All', '', '', '', '', 'A'],
        ...Array.from({ length: 60 }, (_, i) => [`Is ${i} a quorum?`, 'Yes', 'No', '', '', '', '', i % 2])
      ]
      await showPreparedQuestions(teacher)
      const file = { name: 'bank.xlsx', buffer: Buffer.from(workbookOf({ Quiz: rows })), mimeType: 'application/zip' }
      await teacher.getByLabel('Open a text file').setInputFiles(file)
      await teacher.getByLabel('Column 1: Frage').selectOption('Question')
      await teacher.getByLabel('Column 8: Richtig').selectOption('Which is correct')
      expect(await audit(teacher, 'the choice of columns')).toEqual([])
      await teacher.getByRole('button', { name: 'Use these columns' }).click()
      await teacher.getByText('What do the numbers of the correct answers mean?').waitFor()
      const reading = async (name: string) =>
        (await teacher.getByRole('group', { name }).innerText()).replace(/\s+/g, ' ')
      expect(await reading('0 is the first answer')).toMatch(/^What does it print\?.* ✓ correct C C: /)
      expect(await reading('1 is the first answer')).toMatch(/^What does it print\?.* ✓ correct B B: /)
      expect(await audit(teacher, 'the meaning of the keys')).toEqual([])
      await teacher.getByRole('button', { name: '0 is the first answer' }).click()
      await teacher.getByText('2 cannot be used').waitFor()
      await teacher.getByText('The file has no result for the formula').waitFor()
      await teacher.getByText('The list has room for 43').waitFor()
      for (const name of ['What does it print?', 'Is 59 a quorum?'])
        await teacher.getByRole('checkbox', { name }).check()
      await teacher.getByRole('button', { name: 'Save 2 of 63 questions' }).click()
      await teacher.getByText('0 of 9 asked').waitFor()
      await teacher.getByRole('button', { name: 'Save the ticked questions' }).waitFor()
      await teacher.getByRole('button', { name: 'Clear the text' }).click()
      expect(await teacher.getByLabel('New questions').inputValue()).toBe('')

      await askPrepared(teacher, 8)
      for (const page of [student, room.projector])
        expect((await page.locator('pre').innerText()).trim().split('\n')).toEqual(code)
      for (const page of [teacher, student, room.projector])
        expect(await page.locator('body').innerText()).not.toMatch(/```\s+votes/)
      const overflows = () => document.documentElement.scrollHeight > innerHeight
      expect(await room.projector.evaluate(overflows)).toBe(false)
      await press(student, /^B B: a long/)
      await room.waitForProjector('the answer', '1 of 1 have answered')
      await press(teacher, 'Show the results')
      await room.waitForProjector('the correct answer', /✓\scorrect/)
      expect(await room.projector.evaluate(overflows)).toBe(false)
    }))
})
