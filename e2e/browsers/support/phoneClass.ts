/**
 * Sets up the class that `npm start` serves, on plain http and with default settings. Each student has a phone with a
 * browser of its own, and the teacher's screen and the projector run in WebKit by default.
 */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll } from 'vitest'
import { startServer, type RunningServer, type ServerOptions } from '../../support/server.ts'
import { teacherUrlOf } from '../../support/teacherUrl.ts'
import { waitFor } from '../../support/wait.ts'
import { Browser } from './browser.ts'
import { PROJECTOR, type Device, type Engine } from './driver.ts'
import { reportFailure } from './failureReport.ts'
import { INSECURE_HOST, startProxy, type Proxy } from './proxy.ts'
import type { Tab } from './tab.ts'

/** The timeout for the class to reach a state. The slowest is a change of the validator set. */
export const CLASS_MS = 120_000

/** The part of `GET /api/class` that tells a suite when to take the next step. */
interface ClassBoard {
  family: string
  blockIntervalMs: number
  voters: number
  pupils: { name: string; state: string; part: string | null; voted?: boolean }[]
  tally?: { status: string }
  question: { answers: number } | null
  experiment: { hasResult?: boolean; halves: { blocks: unknown[] }[] | null } | null
}

export interface Student {
  name: string
  browser: Browser
  phone: Tab
}

export class PhoneClass {
  private readonly teacherEngine: Engine
  readonly students: Student[] = []
  server!: RunningServer
  teacher!: Tab
  projector!: Tab
  /** The link in the QR code. */
  link!: string
  #teacherSecret = ''
  /** Set after a restart, because it removes the data folder. */
  #firstServer: RunningServer | undefined
  #proxy: Proxy | undefined
  readonly #browsers: Browser[] = []

  /**
   * Registers the test hooks that start and stop the class. Each phone then shows the join page.
   * @param engines the engine of each student's phone, by the student's name
   * @param serverOptions is called after the earlier hooks have run
   * @param teacherEngine the engine of the teacher's screen
   */
  constructor(
    engines: Record<string, Engine>,
    serverOptions = (): ServerOptions => ({ by: 'npm start' }),
    teacherEngine: Engine = 'WebKit'
  ) {
    this.teacherEngine = teacherEngine
    beforeAll(() => this.#start(engines, serverOptions()))
    afterEach(({ task }) => reportFailure(task, this.server, this.#screens))
    afterAll(() => this.#stop())
  }

  get phones(): Tab[] {
    return this.students.map(({ phone }) => phone)
  }

  get #screens(): Record<string, Tab> {
    const phones = this.students.map(({ name, phone }) => [`${name}-${phone.engine}`, phone])
    return { teacher: this.teacher, projector: this.projector, ...Object.fromEntries(phones) }
  }

  async #start(engines: Record<string, Engine>, serverOptions: ServerOptions): Promise<void> {
    this.server = await startServer(serverOptions)
    this.#proxy = await startProxy(this.server.port)
    const url = `http://${INSECURE_HOST}:${this.server.port}/`
    const { hash } = new URL(await teacherUrlOf(this.server))
    this.#teacherSecret = hash.split('teacher=')[1]!
    this.teacher = (await this.#visit(this.teacherEngine, 'laptop', url + hash)).tab
    await this.teacher.waitForText(/Projector view/)
    // Only the teacher's link opens a projector view with the typed names.
    const projectorHash = await this.teacher.run(
      () => document.querySelector<HTMLAnchorElement>('header a[href^="#/class"]')!.hash
    )
    this.projector = (await this.#visit('WebKit', 'laptop', url + projectorHash)).tab
    await this.projector.driver.resize(PROJECTOR)
    // The upgrade suite starts with the last release, whose class may have no code.
    const { invitation } = await this.teach()
    this.link = invitation ? `${url}#/?class=${invitation.secret}` : url
    for (const [name, engine] of Object.entries(engines)) {
      const { browser, tab } = await this.#visit(engine, 'phone', this.link)
      this.students.push({ name, browser, phone: tab })
    }
  }

  async #visit(engine: Engine, device: Device, url: string): Promise<{ browser: Browser; tab: Tab }> {
    const browser = await Browser.launch(engine, this.#proxy!.port, { device })
    this.#browsers.push(browser)
    const tab = await browser.newTab()
    await tab.open(url)
    return { browser, tab }
  }

  async #stop(): Promise<void> {
    await Promise.allSettled(this.#browsers.map(browser => browser.close()))
    await this.#proxy?.stop()
    await this.server?.stop()
    await this.#firstServer?.stop()
  }

  /** Kills the server, and starts another on its port and data folder. */
  async restartServer(): Promise<void> {
    const { port, dataDir } = this.server
    await this.server.kill()
    this.#firstServer ??= this.server
    this.server = await startServer({ port, dataDir })
  }

  /** Sends a request as the teacher's screen does. */
  async teach(command?: object): Promise<{ board: ClassBoard; invitation?: { code: string; secret: string } }> {
    const body = JSON.stringify({ teacher: this.#teacherSecret, do: command })
    const response = await fetch(`${this.server.url}/api/class`, { method: 'POST', body })
    if (!response.ok) throw new Error(`The class refused the teacher’s request: ${await response.text()}`)
    return (await response.json()) as Awaited<ReturnType<PhoneClass['teach']>>
  }

  /** Lets every student act at the same time. */
  everyone<T>(act: (student: Student, index: number) => Promise<T>): Promise<T[]> {
    return Promise.all(this.students.map(act))
  }

  async join(): Promise<void> {
    await this.everyone(async ({ name, phone }) => {
      await phone.fill(/^Your name/, name)
      await phone.click(new RegExp(`^Join as ${name}`))
      await this.projector.waitForText(new RegExp(name), CLASS_MS)
    })
  }

  waitForBoard(what: string, accept: (board: ClassBoard) => boolean): Promise<ClassBoard> {
    const read = async () =>
      ((await (await fetch(`${this.server.url}/api/class?since=0`)).json()) as { board: ClassBoard }).board
    return waitFor(what, read, accept, CLASS_MS)
  }

  /**
   * Waits until the server and every student are validators, and each student has voted for a final block. A block
   * needs only a quorum, so the slowest phone is missing from most.
   */
  async waitForAllVotes(): Promise<void> {
    const voted = new Set<string>()
    await this.waitForBoard('a vote from every student', ({ pupils, tally, voters }) => {
      if (voters !== pupils.length + 1 || tally?.status !== 'final') return false
      for (const student of pupils) if (student.voted === true) voted.add(student.name)
      return pupils.every(({ name, state }) => state === 'here' && voted.has(name))
    })
  }

  /** Lets the first student choose one option of the open question, and the others another. */
  async answer(first: string, others: string): Promise<void> {
    await this.everyone(({ phone }, index) => phone.click(new RegExp(index === 0 ? first : others)))
    await this.waitForBoard('all answers', ({ pupils, question }) => question?.answers === pupils.length)
  }

  /** Saves every screen if the run takes screenshots. */
  async photograph(moment: string): Promise<void> {
    const folder = process.env.QUORUMBLE_SCREENSHOTS
    if (!folder) return
    for (const [name, tab] of Object.entries(this.#screens))
      await tab.screenshot(join(folder, 'class', `${moment}.${name}.png`))
  }
}
