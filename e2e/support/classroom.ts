/**
 * Drives a class in which the teacher, the projector view and each student have their own browser
 * context. Devices with a keyboard are operated by keyboard only.
 */
import { devices } from 'playwright-core'
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { scanQrCode } from './qrScanner.ts'
import { sharedBrowser } from './chromium.ts'
import { showTab, hideTab, openPage, stopDrawing } from './page.ts'
import type { TabVisibility } from './page.ts'
import type { RunningServer } from './server.ts'
import { projectorHashOn, teacherUrlOf } from './teacherUrl.ts'
import { waitFor } from './wait.ts'

/**
 * The timeout for tabs to start, register and become validators. It is several times what they need
 * on two cores.
 */
export const VOTES_MS = 60_000
export const FINAL_MS = 40_000
/** Enough Tab presses to reach any control on the teacher's screen with a full class. */
const MAX_TAB_PRESSES = 200
export const PHONE = { ...devices['Pixel 7'], viewport: { width: 390, height: 844 } }

/** The part of the board that the specs read from a reply to the teacher. */
export interface TeachersBoard {
  networkId: string
  isOver: boolean
  pupils: {
    publicKey: string
    name: string
    state: string
    part: string | null
    votes: boolean
    votesSoon?: boolean
    isWaiting?: boolean
    isSimulated?: boolean
  }[]
  question: { answers: number; counts: number[] | null } | null
  experiment: { name: string; halves: { finals: number }[] | null } | null
}

export const CODE_FIELD = 'Class code, from the projector'

interface TeachersReply {
  board: TeachersBoard
  invitation: { code: string; secret: string }
  results?: unknown
}

const hasTouchScreen = (page: Page) => page.evaluate(() => matchMedia('(pointer: coarse)').matches)

export class Classroom {
  readonly server: RunningServer
  readonly address: string
  readonly projector: Page
  teacher: Page
  readonly students: Page[] = []
  readonly #contexts: BrowserContext[] = []

  private constructor(server: RunningServer, address: string, projector: Page, teacher: Page) {
    this.server = server
    this.address = address
    this.projector = projector
    this.teacher = teacher
  }

  static async open(server: RunningServer): Promise<Classroom> {
    const address = await teacherUrlOf(server)
    const contexts: BrowserContext[] = []
    const teacher = await openIn(contexts, address)
    await teacher.getByRole('heading', { name: 'Class', exact: true }).waitFor()
    const projectorUrl = `${server.url}/${await projectorHashOn(teacher)}`
    const projector = await openIn(contexts, projectorUrl, { viewport: { width: 1280, height: 720 } })
    const room = new Classroom(server, address, projector, teacher)
    room.#contexts.push(...contexts)
    await projector.locator('.projector').waitFor()
    return room
  }

  get pages(): Page[] {
    return [this.teacher, this.projector, ...this.students].filter(page => !page.isClosed())
  }

  visit(url: string, options: BrowserContextOptions = {}, visibility: TabVisibility = 'seen'): Promise<Page> {
    return openIn(this.#contexts, url, options, visibility)
  }

  /** Sends a request as the teacher's screen does. Unlike `GET /api/class`, its reply has the typed names. */
  async teach(command?: object): Promise<TeachersReply> {
    const body = JSON.stringify({ teacher: this.address.split('teacher=')[1], do: command })
    const response = await fetch(`${this.server.url}/api/class`, { method: 'POST', body })
    if (!response.ok) throw new Error(`The class refused the teacher’s request: ${await response.text()}`)
    return (await response.json()) as TeachersReply
  }

  /** Returns the link in the QR code, with which a student types only a name. */
  async link(pageUrl = `${this.server.url}/`): Promise<string> {
    return `${pageUrl}#/?class=${(await this.teach()).invitation.secret}`
  }

  async close(): Promise<void> {
    for (const context of this.#contexts) await context.close()
  }

  /**
   * Adds a student, who types the address and the code from the projector view (or scans its QR code with a
   * phone) and enters a name.
   * @param copy the URL of another copy of the page, where the student types the address
   * @param watches whether the student chooses a light node, which does not vote
   * @param isListed whether the class is small enough for the projector view to list names
   */
  async enter(name: string, { phone = false, copy = '', watches = false, isListed = true } = {}): Promise<Page> {
    const joinUrl = phone ? await scanQrCode(this.projector) : copy === '' ? `${this.server.url}/` : copy
    const student = await openIn(this.#contexts, joinUrl, phone ? PHONE : {}, 'unseen')
    this.students.push(student)
    if (copy !== '') await this.asStudent(student, async () => this.#typeAddress(student))
    await this.asStudent(student, async () => {
      if (!phone) await student.getByLabel(CODE_FIELD).fill((await this.teach()).invitation.code)
      await student.getByLabel('Your name, shown to the class').fill(name)
      if (watches) await student.getByLabel('Only watch, without voting').check()
      await press(student, /^Join as/)
      // Wait until the student has joined. The projector view keeps listing the student after the
      // tab is hidden again.
      await student.getByRole('region', { name: 'Class', exact: true }).waitFor()
    })
    if (isListed) await this.waitForProjector(`${name} on the projector view`, name)
    return student
  }

  async #typeAddress(student: Page): Promise<void> {
    await press(student, 'I have a class’s address')
    await student.keyboard.type(new URL(this.server.url).host)
    await student.keyboard.press('Enter')
    await student.waitForURL(`${this.server.url}/**`)
  }

  /** Shows the student's tab during `action`. Then a laptop's tab is hidden, and a phone's screen stays on. */
  async asStudent<T>(student: Page, action: () => Promise<T>): Promise<T> {
    await showTab(student)
    const done = await action()
    if (await hasTouchScreen(student)) await stopDrawing(student)
    else await hideTab(student)
    return done
  }

  waitForProjector(what: string, text: string | RegExp, ms = FINAL_MS): Promise<string> {
    const isThere = (shown: string) => (typeof text === 'string' ? shown.includes(text) : text.test(shown))
    return waitFor(what, () => this.projector.locator('.projector').innerText(), isThere, ms)
  }

  /**
   * Keeps the projector view on its current state while `action` runs. An experiment ends by itself,
   * so a slow check of its screen could otherwise outlast it.
   */
  withFrozenProjector(action: () => Promise<void>): Promise<void> {
    return withFrozenBoard(this.projector, action)
  }

  /** Waits until the projector view shows `state` under the names of exactly `count` students. */
  async waitForStates(state: string, count: number): Promise<void> {
    const readStates = () => this.projector.locator('.projector .state').allInnerTexts()
    await waitFor(
      `${count} students in the state "${state}"`,
      readStates,
      all => all.filter(each => each === state).length === count,
      VOTES_MS
    )
  }
}

/** Keeps the projector view or the teacher's screen on its current state while `action` runs. Commands still arrive. */
export async function withFrozenBoard(page: Page, action: () => Promise<void>): Promise<void> {
  await page.route(/\/api\/class(\?|$)/, async route => {
    const response = await route.fetch()
    await route.fulfill({ response, json: { ...(await response.json()), board: null } })
  })
  try {
    await action()
  } finally {
    await page.unrouteAll({ behavior: 'wait' })
  }
}

async function openIn(
  contexts: BrowserContext[],
  url: string,
  options: BrowserContextOptions = {},
  visibility: TabVisibility = 'seen'
): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...options })
  contexts.push(context)
  return openPage(context, url, visibility)
}

/** Runs in the page. Returns the key that moves the focus towards `target`, or null if it has focus. */
function keyTowards(target: Element): 'Tab' | 'Shift+Tab' | null {
  const focused = document.activeElement ?? document.body
  if (focused === target) return null
  return focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING ? 'Shift+Tab' : 'Tab'
}

/** Presses Tab, or Shift+Tab for an earlier control, until `target` has focus. */
export async function tabTo(page: Page, target: ReturnType<Page['locator']>): Promise<void> {
  await target.waitFor()
  for (let tabs = 0; tabs < MAX_TAB_PRESSES; tabs++) {
    const key = await target.evaluate(keyTowards)
    if (key === null) return
    await page.keyboard.press(key)
  }
  throw new Error(`The Tab key does not reach ${String(target)}.`)
}

export async function press(page: Page, name: string | RegExp): Promise<void> {
  const button = page.getByRole('button', { name, disabled: false }).first()
  if (await hasTouchScreen(page)) return button.tap()
  await tabTo(page, button)
  await page.keyboard.press('Enter')
}
