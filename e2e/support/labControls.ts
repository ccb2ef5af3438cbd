/** Operates the lab with only a keyboard, or by touch on a phone, behind one interface. */
import { afterAll, afterEach, beforeAll } from 'vitest'
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { sharedBrowser } from './chromium.ts'
import { tap } from './pace.ts'
import { openPage } from './page.ts'
import { reporter } from './report.ts'
import { startStaticServer } from './staticServer.ts'
import type { StaticServer } from './staticServer.ts'

/** The names of a run's first nodes, in order. */
const NODE_NAMES = ['Moth', 'Fern', 'Otter', 'Wren', 'Quartz'] as const
export type NodeName = (typeof NODE_NAMES)[number]

/** The most messages that are in transit at once among five nodes. */
const MAX_IN_TRANSIT = 40
/** The most Tab presses that a test may need to reach a control on any lab screen. */
const MAX_TAB_PRESSES = 150
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const

/**
 * Finds the first enabled control with this name. Answers to earlier questions remain on the page,
 * disabled.
 */
function findEnabled(page: Page, role: 'button' | 'link' | 'radio', name: string | RegExp): Locator {
  const all = page.getByRole(role, { name, exact: typeof name === 'string' })
  return (role === 'link' ? all : all.and(page.locator(':enabled'))).first()
}

/** A user's actions in the lab, independent of the input device. */
export interface Controls {
  readonly page: Page
  press(name: string | RegExp, role?: 'button' | 'link' | 'radio'): Promise<void>
  /** Opens a node's details. */
  choose(node: NodeName): Promise<void>
  /** Applies an action to the selected node or message, by its button label or its shortcut key. */
  act(name: string, key: string): Promise<void>
  /** Selects a vote that is in transit. */
  chooseVote(from: NodeName, to: NodeName): Promise<void>
  step(direction: 'forward' | 'back'): Promise<void>
  undo(): Promise<void>
}

class KeyboardControls implements Controls {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  async #tabTo(goal: Locator): Promise<void> {
    for (let tabs = 0; tabs < MAX_TAB_PRESSES; tabs++) {
      if (await goal.evaluate(element => element === document.activeElement)) return
      await this.page.keyboard.press('Tab')
    }
    throw new Error(`The Tab key never reached ${goal.toString()}.`)
  }

  async press(name: string | RegExp, role: 'button' | 'link' | 'radio' = 'button'): Promise<void> {
    const goal = findEnabled(this.page, role, name)
    if (role !== 'radio') {
      await this.#tabTo(goal)
      return this.page.keyboard.press('Enter')
    }
    // Tab reaches the checked radio button of a group, or else the first. Arrow keys select the
    // others.
    const group = this.page.locator(`input[type="radio"][name="${await goal.getAttribute('name')}"]`)
    const [first, all] = [group.first(), await group.count()]
    const chosen =
      (await group.and(this.page.locator(':checked')).count()) > 0 ? group.and(this.page.locator(':checked')) : first
    await this.#tabTo(chosen)
    await this.page.keyboard.press('Space')
    for (let steps = 0; steps < all && !(await goal.isChecked()); steps++) await this.page.keyboard.press('ArrowDown')
  }

  async choose(node: NodeName): Promise<void> {
    await this.page.keyboard.press('Escape')
    for (let steps = 0; steps <= NODE_NAMES.indexOf(node); steps++) await this.page.keyboard.press('n')
  }

  async act(_name: string, key: string): Promise<void> {
    await this.page.keyboard.press(key)
  }

  async chooseVote(from: NodeName, to: NodeName): Promise<void> {
    const wanted = new RegExp(`${from}’s vote[^]*Sent to ${to}`)
    for (let steps = 0; steps < MAX_IN_TRANSIT; steps++) {
      await this.page.keyboard.press('m')
      if (wanted.test(await this.page.locator('.sheet').innerText())) return
    }
    throw new Error(`No vote from ${from} to ${to} is in transit.`)
  }

  async step(direction: 'forward' | 'back'): Promise<void> {
    await this.page.keyboard.press(direction === 'forward' ? '.' : ',')
  }

  async undo(): Promise<void> {
    await this.page.keyboard.press('Control+z')
  }
}

class TouchControls implements Controls {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  async press(name: string | RegExp, role: 'button' | 'link' | 'radio' = 'button'): Promise<void> {
    const goal = findEnabled(this.page, role, name)
    // A user taps a radio button's label.
    await tap(role === 'radio' ? this.page.locator('label').filter({ has: goal }) : goal)
  }

  async #close(): Promise<void> {
    const close = this.page.getByRole('button', { name: 'Close' })
    if (await close.isVisible()) await tap(close)
  }

  async choose(node: NodeName): Promise<void> {
    await this.#close()
    await tap(this.page.locator('button.node').nth(NODE_NAMES.indexOf(node)))
  }

  async act(name: string): Promise<void> {
    await tap(this.page.getByRole('button', { name: new RegExp(`^${name}`) }))
  }

  async chooseVote(from: NodeName, to: NodeName): Promise<void> {
    await this.choose(to)
    await tap(this.page.locator('.sheet li button', { hasText: from }))
  }

  async step(direction: 'forward' | 'back'): Promise<void> {
    await this.#close()
    await this.press(`One step ${direction}`)
  }

  async undo(): Promise<void> {
    await this.#close()
    await this.press('Undo')
  }
}

export type Input = 'by keyboard' | 'by touch'

/**
 * Serves the built page to the enclosing `describe`. `visit` opens an address in a new browser
 * context, which closes after the test, and `report` saves the page's state if a test fails.
 */
export function useLab() {
  let host: StaticServer
  let page: Page
  const contexts: BrowserContext[] = []
  beforeAll(async () => {
    host = await startStaticServer()
  })
  // An open lab keeps playing, and would slow every later test.
  afterEach(() => Promise.all(contexts.splice(0).map(context => context.close())))
  afterAll(() => host?.stop())

  async function visit(hash: string, input: Input): Promise<Controls> {
    const screen = input === 'by touch' ? PHONE : { viewport: { width: 1280, height: 800 } }
    const context = await (await sharedBrowser()).newContext({ ...screen, reducedMotion: 'reduce' })
    contexts.push(context)
    page = await openPage(context, host.url + hash)
    return input === 'by touch' ? new TouchControls(page) : new KeyboardControls(page)
  }
  const report = reporter(
    () => [page],
    () => host.missed.join('\n')
  )
  return { visit, report }
}
