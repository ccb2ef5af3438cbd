/**
 * Runs the lesson of docs/TEACHING.md with phones only, and checks every revealed answer against
 * the theory. Three phones and the server are four validators, so a quorum is three votes and the
 * room tolerates one fault. Each test continues from the previous one.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { press } from '../support/classroom'
import { serverStatus, status } from '../support/node'
import { waitFor } from '../support/wait'
import { PhoneClass } from './support/phoneClass'

/** The timeout for the server to verify an experiment, or for a paused room to resume. */
const RESULT_MS = 60_000
/** A pause must last this many block intervals, so that a running room would have moved on. */
const PAUSED_INTERVALS = 3

interface Prediction {
  experiment: string
  /** The option that the theory predicts, and one that it rules out. */
  answer: string
  wrong: string
  heading: string
}

describe('a lesson with phones only', () => {
  const lesson = new PhoneClass()
  beforeAll(() => lesson.start())
  afterAll(() => lesson.stop())

  /**
   * Asks the class, runs the experiment until it has a result, and compares.
   * @param during what the students do or see while the experiment runs
   */
  async function runExperiment({ experiment, answer, wrong, heading }: Prediction, during?: () => Promise<void>) {
    const { projector } = lesson.room
    await lesson.waitForAllVotes()
    await lesson.teach(new RegExp(`^${experiment}`))
    await lesson.teach('Ask the class')
    await lesson.answer(answer, wrong)
    await lesson.teach(new RegExp(`^${experiment}$`))
    await lesson.waitForBoard('the experiment to begin', board => board.experiment !== null)
    await during?.()
    // An experiment that has no result ends by itself, and the projector view then says why.
    const board = await lesson.waitForBoard('a result', each => each.experiment?.hasResult !== false)
    if (board.experiment !== null) await lesson.teach('Back to normal')
    await lesson.teach('Compare')
    expect(await lesson.room.waitForProjector('the verdict', /✓\scorrect|Inconclusive/)).toContain(heading)
    const marked = projector.locator('p', { hasText: /✓\scorrect/ }).locator('strong')
    expect(await marked.allInnerTexts()).toEqual([answer])
    await lesson.waitInFirefox(heading)
    await lesson.teach('Done')
  }

  it('lets every phone vote without changing a setting', () =>
    lesson.step('join', async () => {
      const { firefox, room } = lesson
      await firefox.click(/^Your name/)
      await firefox.driver.type('Priya')
      await firefox.click(/^Join as Priya/)
      await room.waitForProjector('the student in Firefox', 'Priya')
      for (const name of ['Omar', 'Lea']) await room.enter(name, { phone: true })
      const isPhone = () => matchMedia('(pointer: coarse) and (max-width: 719px)').matches
      const phones = [firefox.run(isPhone), ...room.students.map(student => student.evaluate(isPhone))]
      expect(await Promise.all(phones)).toEqual([true, true, true])
      await lesson.waitForAllVotes()
      await room.waitForProjector('the number of voters', '3 of 3 devices vote on blocks')
      await lesson.waitInFirefox('This device votes on blocks.')
      await lesson.waitInFirefox('Keep the screen on')
    }))

  it('explains who proposed the last block', () =>
    lesson.step('why', async () => {
      const student = lesson.room.students[0]!
      await lesson.room.asStudent(student, async () => {
        await student.getByRole('region', { name: 'Latest block' }).getByRole('button', { name: 'Why?' }).tap()
        await student
          .getByRole('dialog')
          .getByText(/ticket/)
          .first()
          .waitFor()
        await student.keyboard.press('Escape')
      })
    }))

  it('carries on without one validator, because three of four are a quorum', () =>
    lesson.step('one', () =>
      runExperiment({
        experiment: 'Disconnect one',
        answer: 'Yes, the others carry on',
        wrong: 'No, not until it returns',
        heading: 'The others carried on finalising blocks.'
      })
    ))

  it('finalises nothing in halves of one and two votes, and replays the class', () =>
    lesson.step('split', async () => {
      await runExperiment(
        {
          experiment: 'Split the room',
          answer: 'Neither half',
          wrong: 'The bigger half',
          heading: 'Neither half finalised a block.'
        },
        () => lesson.waitInFirefox('short of a quorum')
      )
      const slider = lesson.room.teacher.getByRole('slider', { name: 'Rewind' })
      await slider.press('Home')
      await lesson.room.waitForProjector('the replay', 'Replay: the class as it was')
      await slider.press('End')
      await lesson.room.waitForProjector('the present', '3 students are here')
    }))

  it('needs a recovery checkpoint without two validators, because two of four are no quorum', () =>
    lesson.step('third', () =>
      runExperiment({
        experiment: 'Disconnect a third',
        answer: 'Only after they are replaced',
        wrong: 'Yes, the others carry on',
        heading: 'Blocks became final only after the missing nodes were replaced.'
      })
    ))

  it('waits for a slow validator only when it is the first proposer', () =>
    lesson.step('slow', () =>
      runExperiment({
        experiment: 'Slow one down',
        answer: 'All nodes, when it is the slow node’s turn',
        wrong: 'All nodes, for every block',
        heading: 'The room waited on the slow node’s turn.'
      })
    ))

  it('finalises nothing while all are paused, and resumes afterwards', () =>
    lesson.step('pause', async () => {
      const { firefox, room } = lesson
      const heights = async () =>
        (await Promise.all([firefox.status(), ...room.students.map(status)])).map(each => each.finalHeight)
      await lesson.waitForAllVotes()
      await lesson.teach(/^Pause all/)
      await lesson.teach('Run it now')
      await lesson.waitInFirefox('Paused.')
      for (const student of room.students)
        await room.asStudent(student, () => student.getByRole('heading', { name: 'Paused.' }).waitFor())
      const { blockIntervalMs } = await lesson.waitForBoard('the pause', board => board.experiment !== null)
      // Votes that arrived just before the pause may still be in a node's verification queue.
      await room.teacher.waitForTimeout(blockIntervalMs)
      const before = Math.max(...(await heights()))
      await room.teacher.waitForTimeout(PAUSED_INTERVALS * blockIntervalMs)
      expect(Math.max(...(await heights()))).toBe(before)
      await lesson.teach('Back to normal')
      await room.waitForProjector('the result', 'The nodes have resumed.', RESULT_MS)
      await waitFor('a new final block on every phone', heights, all => Math.min(...all) > before, RESULT_MS)
      await lesson.teach('Done')
    }))

  it('catches a validator that signs two blocks, and keeps one chain', () =>
    lesson.step('byzantine', async () => {
      const { room } = lesson
      const volunteer = room.students[0]!
      await runExperiment(
        {
          experiment: 'Byzantine node',
          answer: 'The node is caught, and the chain continues',
          wrong: 'The chain splits in two',
          heading: 'The Byzantine node was caught, and the chain continued.'
        },
        () => room.asStudent(volunteer, () => press(volunteer, 'I volunteer'))
      )
      await room.asStudent(volunteer, () => volunteer.getByText('This device does not vote.').waitFor())
    }))

  it('changes the rules for proposing blocks', () =>
    lesson.step('rules', async () => {
      const { server, teacher } = lesson.room
      await teacher.getByText('Who proposes blocks?').click()
      await teacher.getByRole('combobox', { name: 'Rules' }).selectOption('chaos')
      await lesson.teach(/^Change$/)
      await lesson.waitForBoard('the new rules', ({ family }) => family === 'chaos')
      const { finalHeight } = await serverStatus(server.url)
      const readPhone = () => lesson.firefox.status()
      await waitFor('a block by the new rules', readPhone, each => each.finalHeight > finalHeight, RESULT_MS)
    }))

  it('asks the teacher’s own question, and gives each student a summary', () =>
    lesson.step('end', async () => {
      const { teacher } = lesson.room
      await teacher.getByText('Your own question').click()
      await teacher.getByLabel('New questions').fill('How many of seven votes are a quorum?\nFour\n*Five')
      await teacher.getByRole('button', { name: 'Ask it now' }).click()
      await lesson.answer('Five', 'Four')
      await lesson.teach('Show the results')
      await lesson.teach('Done')
      await lesson.teach('End the class')
      await lesson.waitInFirefox('I answered 6 of 6 scored questions correctly.')
      expect(await lesson.firefox.errors()).toEqual([])
    }))
})
