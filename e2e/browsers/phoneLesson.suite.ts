/**
 * Runs the lesson of docs/guides/teaching.md with a phone of each engine, and checks every revealed answer against
 * the theory. Three phones and the server are four validators, so a quorum is three votes and the
 * room tolerates one fault. Each test continues from the previous one.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { serverStatus } from '../support/node.ts'
import { waitFor } from '../support/wait.ts'
import { CLASS_MS, PhoneClass } from './support/phoneClass.ts'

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
  const lesson = new PhoneClass({ Priya: 'WebKit', Omar: 'Firefox', Lea: 'Chromium' })
  const teach = (label: RegExp) => lesson.teacher.click(label)
  const waitOnPhones = (text: RegExp) => lesson.everyone(({ phone }) => phone.waitForText(text, CLASS_MS))

  /**
   * Asks the class, runs the experiment until it has a result, and compares.
   * @param during what the students do or see while the experiment runs
   */
  async function runExperiment({ experiment, answer, wrong, heading }: Prediction, during?: () => Promise<unknown>) {
    const { projector } = lesson
    await lesson.waitForAllVotes()
    await teach(new RegExp(`^${experiment}`))
    await teach(/^Ask the class/)
    await lesson.answer(answer, wrong)
    await teach(/^Run it now/)
    await lesson.waitForBoard('the experiment to begin', board => board.experiment !== null)
    await during?.()
    // An experiment that has no result ends by itself, and the projector view then says why.
    const board = await lesson.waitForBoard('a result', each => each.experiment?.hasResult !== false)
    if (board.experiment !== null) await teach(/^Back to normal/)
    await teach(/^Compare/)
    await projector.waitForText(/✓\scorrect|Inconclusive/)
    expect(await projector.text()).toContain(heading)
    const marked = await projector.run(() =>
      [...document.querySelectorAll('p')]
        .filter(({ innerText }) => /✓\scorrect/.test(innerText))
        .map(row => row.querySelector('strong')!.innerText)
    )
    expect(marked).toEqual([answer])
    await waitOnPhones(new RegExp(heading))
    await teach(/^Done$/)
  }

  it('lets every phone vote without changing a setting', async () => {
    await lesson.join()
    await lesson.waitForAllVotes()
    await lesson.projector.waitForText(/3 of 3 devices vote on blocks/)
    await waitOnPhones(/This device votes on blocks/)
    await lesson.phones[1]!.waitForText(/Keep the screen on/)
  })

  it('explains who proposed the last block', () =>
    lesson.everyone(async ({ phone }) => {
      await phone.click(/^Why\?/, '[aria-label="Latest block"]')
      await phone.until('the explanation', () => document.querySelector('dialog[open]')?.textContent.includes('ticket'))
      await phone.driver.press('Escape')
    }))

  it('carries on without one validator, because three of four are a quorum', () =>
    runExperiment({
      experiment: 'Disconnect one',
      answer: 'Yes, the others carry on',
      wrong: 'No, not until it returns',
      heading: 'The others carried on finalising blocks.'
    }))

  it('finalises nothing in halves of one and two votes, and replays the class', async () => {
    await runExperiment(
      {
        experiment: 'Split the room',
        answer: 'Neither half',
        wrong: 'The bigger half',
        heading: 'Neither half finalised a block.'
      },
      () => waitOnPhones(/short of a quorum/)
    )
    const { teacher, projector } = lesson
    await teacher.run(() => document.querySelector<HTMLElement>('input[type=range][aria-valuetext]')!.focus())
    await teacher.driver.press('Home')
    await projector.waitForText(/Replay: the class as it was/)
    await teacher.driver.press('End')
    await projector.waitForText(/3 students are here/)
  })

  it('needs a recovery checkpoint without two validators, because two of four are no quorum', () =>
    runExperiment({
      experiment: 'Disconnect a third',
      answer: 'Only after they are replaced',
      wrong: 'Yes, the others carry on',
      heading: 'Blocks became final only after the missing nodes were replaced.'
    }))

  it('waits for a slow validator only when it is the first proposer', () =>
    runExperiment({
      experiment: 'Slow one down',
      answer: 'All nodes, when it is the slow node’s turn',
      wrong: 'All nodes, for every block',
      heading: 'The room waited on the slow node’s turn.'
    }))

  it('finalises nothing while all are paused, and resumes afterwards', async () => {
    const heights = () => lesson.everyone(async ({ phone }) => (await phone.status()).finalHeight)
    await lesson.waitForAllVotes()
    await teach(/^Pause all/)
    await teach(/^Run it now/)
    await waitOnPhones(/Paused\./)
    const { blockIntervalMs } = await lesson.waitForBoard('the pause', board => board.experiment !== null)
    // Votes that arrived just before the pause may still be in a node's verification queue.
    await sleep(blockIntervalMs)
    const before = Math.max(...(await heights()))
    await sleep(PAUSED_INTERVALS * blockIntervalMs)
    expect(Math.max(...(await heights()))).toBe(before)
    await teach(/^Back to normal/)
    await lesson.projector.waitForText(/The nodes have resumed/, RESULT_MS)
    await waitFor('a new final block on every phone', heights, all => Math.min(...all) > before, RESULT_MS)
    await teach(/^Done$/)
  })

  it('catches a validator that signs two blocks, and keeps one chain', async () => {
    const volunteer = lesson.phones[2]!
    await runExperiment(
      {
        experiment: 'Byzantine node',
        answer: 'The node is caught, and the chain continues',
        wrong: 'The chain splits in two',
        heading: 'The Byzantine node was caught, and the chain continued.'
      },
      () => volunteer.click(/^I volunteer/)
    )
    await volunteer.waitForText(/This device does not vote/)
  })

  it('changes the rules for proposing blocks', async () => {
    const { server, teacher } = lesson
    await teach(/^Who proposes blocks/)
    await teacher.run(() => {
      const rules = document.querySelector<HTMLSelectElement>('select:has([value=chaos])')!
      rules.value = 'chaos'
      rules.dispatchEvent(new Event('change', { bubbles: true }))
    })
    await teach(/^Change$/)
    await lesson.waitForBoard('the new rules', ({ family }) => family === 'chaos')
    const { finalHeight } = await serverStatus(server.url)
    const readPhone = () => lesson.phones[0]!.status()
    await waitFor('a block by the new rules', readPhone, each => each.finalHeight > finalHeight, RESULT_MS)
  })

  it('gives each student a summary, which leaves out the blocks after the class', async () => {
    const student = lesson.phones[0]!
    await teach(/^End the class/)
    await student.waitForText(/I answered 5 of 5 scored questions correctly/)
    await student.waitForText(/I proposed/)
    const inSummary = async () => Number(/I proposed (\d+)/.exec(await student.text())?.[1])
    const atEnd = await inSummary()
    const { publicKey } = await student.status()
    const agent = async () => (await fetch(`${lesson.server.url}/api/agents/${publicKey}`)).json()
    await waitFor('two more of the student’s blocks', agent, each => each.blocksFinal > atEnd + 1, CLASS_MS)
    expect(await inSummary()).toBe(atEnd)
    await lesson.photograph('summary')
    await student.reload()
    await student.waitForText(/I proposed/)
    expect(await inSummary()).toBe(atEnd)
  })
})
