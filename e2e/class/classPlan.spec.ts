/**
 * Plays the 45-minute lesson of docs/guides/teaching.md in order, and compares the projector with a phone
 * after every step. The teacher presses the highlighted button wherever the plan has one.
 */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { auditView } from '../support/axe.ts'
import { ClassMirror } from '../support/classMirror.ts'
import { Classroom, FINAL_MS, press, VOTES_MS } from '../support/classroom.ts'
import { showTab } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { downloadResults, prepareQuestions, waitForResult } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const QUESTIONS =
  'How many of 7 votes are a quorum?\nFour\n* Five\n\nWhat does a halted chain lose?\nSafety\n* Liveness'
const ALL_VOTE = '5 of 5 devices vote on blocks'
const CORRECT = /✓ correct/

/** Returns the minute and the teacher's task of each row of the documented plan. */
async function documentedPlan(): Promise<{ minute: number; task: string }[]> {
  const guide = await readFile(new URL('../../docs/guides/teaching.md', import.meta.url), 'utf8')
  const section = guide.split('\n### ').find(each => each.startsWith('A 45-minute lesson'))!
  return [...section.matchAll(/^\| (\d+) \| (.+?) \|/gm)].map(row => ({ minute: Number(row[1]), task: row[2]! }))
}

it('keeps the projector and a phone in agreement from the first minute of the plan to the last', async () => {
  const server = await startServer({ intervalMs: 1000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const { projector, teacher } = room
  let phone: Page
  let volunteer: Page
  let mirror: ClassMirror

  const highlighted = teacher.locator('main .primary:visible')
  async function pressHighlighted(name: string): Promise<void> {
    const isOnly = (names: string[]) => names.join() === name
    await waitFor(`"${name}" as the only highlighted button`, () => highlighted.allInnerTexts(), isOnly, FINAL_MS)
    await highlighted.click()
  }
  const choose = (experiment: string) => teacher.getByRole('button', { name: new RegExp(`^${experiment}`) }).click()

  async function predict(question: RegExp, answer: RegExp): Promise<void> {
    await pressHighlighted('Ask the class')
    await mirror.question(question, 0)
    await press(phone, answer)
    await mirror.question(question, 1)
    await pressHighlighted('Run it now')
  }

  async function compare(finding: RegExp): Promise<void> {
    await mirror.result(finding, /What happened/)
    await pressHighlighted('Compare')
    await mirror.result(finding, CORRECT)
    await phone.getByText('Your prediction was right').waitFor()
    await pressHighlighted('Done')
    await mirror.idle()
  }

  async function answerPrepared(question: RegExp, answer: RegExp): Promise<void> {
    await mirror.question(question, 0)
    await press(phone, answer)
    await mirror.question(question, 1)
    await pressHighlighted('Show the results')
    await mirror.result(question, CORRECT)
  }

  /** Each step starts with words from its row of the plan. */
  const steps: Record<string, () => Promise<void>> = {
    'Show the projector view': async () => {
      await prepareQuestions(teacher, QUESTIONS)
      await teacher.locator('summary', { hasText: 'Your own questions' }).click()
      await teacher.getByRole('region', { name: 'Simulated students' }).getByRole('spinbutton').fill('3')
      await teacher.keyboard.press('Enter')
      phone = await room.enter('Ada', { phone: true })
      volunteer = await room.enter('Ben')
      await showTab(phone)
      mirror = new ClassMirror(projector, phone)
      await room.waitForProjector('all voters', ALL_VOTE, VOTES_MS)
      await mirror.idle()
    },
    'who proposed the last block': async () => {
      await room.waitForProjector('a block of all validators', /is final with \d of 6 votes/)
      await phone.getByRole('region', { name: 'Latest block' }).getByRole('button', { name: 'Why?' }).tap()
      await phone.getByRole('dialog').getByRole('listitem').first().waitFor()
      await phone.keyboard.press('Escape')
      await mirror.votesOfBlock()
      await mirror.idle()
    },
    'Disconnect one': async () => {
      await choose('Disconnect one')
      await teacher.getByRole('checkbox', { name: 'Ben' }).check()
      await predict(/One voting node is disconnected/, /Yes, the others carry on/)
      await mirror.running(/Ben is disconnected\./)
      await mirror.votesOfBlock()
      await waitForResult(teacher)
      await pressHighlighted('Back to normal')
      await compare(/The others carried on/)
    },
    'Split the room': async () => {
      await room.waitForProjector('all voters', ALL_VOTE, VOTES_MS)
      await choose('Split the room')
      await predict(/We split the network/, /Neither half/)
      await mirror.split()
      await waitForResult(teacher)
      await pressHighlighted('Back to normal')
      await mirror.result(/Neither half finalised/, /Left half \d+ tentative blocks? reported, none final 3 votes/)
      await compare(/Neither half finalised/)
    },
    Rewind: async () => {
      await teacher.getByRole('button', { name: 'Replay 1: Disconnect one' }).click()
      await room.waitForProjector('the first experiment', /is disconnected\.\s+Replay:/)
      await teacher.getByRole('button', { name: 'End the replay' }).click()
      await mirror.idle()
      await teacher.getByRole('button', { name: /^Replay \d: Split the room/ }).click()
      await room.waitForProjector('the split', /The room is split\.\s+Replay:/)
      await teacher.getByText(/^The projector shows the class as it was/).waitFor()
      await mirror.panel.getByText('The projector shows a replay.').waitFor()
      expect(await auditView(teacher, 'teacher, replay')).toEqual([])
    },
    'Byzantine node': async () => {
      await choose('Byzantine node')
      await predict(/One node breaks the rules/, /The node is caught/)
      expect(await teacher.getByRole('button', { name: 'End the replay' }).count()).toBe(0)
      await mirror.running(/break the rules\?/)
      await room.asStudent(volunteer, () => press(volunteer, 'I volunteer'))
      await room.waitForProjector('the conviction', 'What happened', 2 * VOTES_MS)
      await compare(/The Byzantine node was caught/)
    },
    'Who proposes blocks?': async () => {
      const form = teacher.locator('summary', { hasText: 'Who proposes blocks?' })
      await form.click()
      await teacher.getByRole('combobox', { name: 'Rules' }).selectOption('chaos')
      await pressHighlighted('Change')
      await room.waitForProjector('the new rules', 'Rules: Taking turns', VOTES_MS)
      await form.click()
      await mirror.idle()
      await mirror.votesOfBlock()
    },
    'prepared questions': async () => {
      await teacher.getByRole('region', { name: 'Lesson' }).getByRole('button', { name: 'Ask question 1' }).click()
      await answerPrepared(/How many of 7 votes/, /Five/)
      await pressHighlighted('Ask question 2')
      await answerPrepared(/What does a halted chain lose/, /Safety/)
      await pressHighlighted('Done')
      await mirror.idle()
    },
    'End the class': async () => {
      expect(await downloadResults(teacher)).toContain('"Ada",5,4,5,')
      await press(teacher, 'End the class')
      await room.waitForProjector('the end', 'The class has ended.')
      await mirror.panel.getByRole('heading', { name: 'What I did in class' }).waitFor()
      await mirror.panel.getByText(/4 of 5/).waitFor()
    }
  }

  const plan = await documentedPlan()
  expect(plan.map(({ task }) => task)).toEqual(Object.keys(steps).map(words => expect.stringContaining(words)))
  for (const [row, step] of Object.values(steps).entries())
    await withReport(
      `classPlan-minute-${plan[row]!.minute}`,
      () => room.pages,
      () => server.output(),
      step
    )
})
