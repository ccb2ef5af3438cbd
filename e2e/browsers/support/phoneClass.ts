/**
 * Sets up a class whose students all use phones with default settings, and drives the teacher's
 * screen. One phone runs Firefox on a plain-http address, and the others run Chromium.
 */
import { join } from 'node:path'
import { root } from '#scripts/build/runCommand.mjs'
import { Classroom, press } from '../../support/classroom'
import { withReport } from '../../support/report'
import { startServer } from '../../support/server'
import { waitFor } from '../../support/wait'
import { Browser } from './browser'
import { INSECURE_HOST, startProxy } from './proxy'
import type { Tab } from './tab'

/** The timeout for the class to reach a state. The slowest is a change of the validator set. */
const CLASS_MS = 120_000

/** The part of `GET /api/class` that tells the suite when to take the next step. */
interface ClassBoard {
  family: string
  blockIntervalMs: number
  voters: number
  pupils: { state: string; voted?: boolean }[]
  tally?: { status: string }
  question: { answers: number } | null
  experiment: { hasResult?: boolean } | null
}

export class PhoneClass {
  #room: Classroom | undefined
  #firefox: Tab | undefined
  readonly #stops: (() => Promise<void>)[] = []

  get room(): Classroom {
    return this.#room!
  }

  get firefox(): Tab {
    return this.#firefox!
  }

  /** Starts the server with its default rules, and opens the join page in Firefox. */
  async start(): Promise<void> {
    const server = await startServer()
    this.#stops.push(() => server.stop())
    const proxy = await startProxy(server.port)
    this.#stops.push(() => proxy.stop())
    const browser = await Browser.launch('Firefox', proxy.port, { device: 'phone' })
    this.#stops.push(() => browser.close())
    this.#firefox = await browser.newTab()
    this.#room = await Classroom.open(server)
    this.#stops.push(() => this.room.close())
    await this.firefox.open(`http://${INSECURE_HOST}:${server.port}/`)
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops.toReversed()) await stop().catch(console.error)
  }

  /** Runs a step of the lesson, and saves the state of every device if it fails. */
  step(name: string, body: () => Promise<void>): Promise<void> {
    const { room, firefox } = this
    const folder = `phone-lesson-${name}`
    return withReport(
      folder,
      () => room.pages,
      () => room.server.output(),
      body
    ).catch(async (error: unknown) => {
      await firefox.dump(join(root, 'test-results', folder))
      throw error
    })
  }

  waitForBoard(what: string, accept: (board: ClassBoard) => boolean): Promise<ClassBoard> {
    const read = async () =>
      ((await (await fetch(`${this.room.server.url}/api/class?since=0`)).json()) as { board: ClassBoard }).board
    return waitFor(what, read, accept, CLASS_MS)
  }

  /** Waits until the server and every student are validators, and all have voted for one block. */
  async waitForAllVotes(): Promise<void> {
    await this.waitForBoard(
      'a final block with every student’s vote',
      ({ pupils, tally, voters }) =>
        voters === pupils.length + 1 &&
        tally?.status === 'final' &&
        pupils.every(({ state, voted }) => state === 'here' && voted === true)
    )
  }

  /** Waits until the class panel in Firefox shows the text. */
  async waitInFirefox(text: string): Promise<void> {
    await this.firefox.until(
      `“${text}”`,
      wanted => document.querySelector<HTMLElement>('section.class')?.innerText.includes(wanted),
      text
    )
  }

  /** Lets each student choose an option of the open question, the student in Firefox first. */
  async answer(first: string, others: string): Promise<void> {
    await this.firefox.click(new RegExp(first))
    for (const student of this.room.students)
      await this.room.asStudent(student, () => press(student, new RegExp(others)))
    await this.waitForBoard('all answers', ({ pupils, question }) => question?.answers === pupils.length)
  }

  /** Clicks a button of the teacher's screen. */
  teach(name: string | RegExp): Promise<void> {
    return this.room.teacher.getByRole('button', { name, disabled: false }).first().click()
  }
}
