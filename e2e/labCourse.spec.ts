/**
 * Plays every level and lesson of the lab to the end, once with only a keyboard and once by touch
 * on a phone.
 */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { audit } from './support/axe'
import { sharedBrowser } from './support/chromium'
import { openPage } from './support/page'
import { reporter } from './support/report'
import { startStaticServer } from './support/staticServer'
import type { StaticServer } from './support/staticServer'
import { waitFor } from './support/wait'

const NODES = 5
/** The most Tab presses that a test may need to reach a control on any lab screen. */
const MAX_TAB_PRESSES = 150
/**
 * How long the lab gets, after an action, to simulate the run again and decide whether the level is
 * solved.
 */
const VERDICT_MS = 2500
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
interface Controls {
  readonly page: Page
  press(name: string | RegExp, role?: 'button' | 'link' | 'radio'): Promise<void>
  /** Opens a node's details. */
  choose(node: number): Promise<void>
  /** Applies an action to the selected node or message, by its button label or its shortcut key. */
  act(name: string, key: string): Promise<void>
  /**
   * Selects a vote message that is in transit between two simulated nodes, by its index.
   * @returns false if no vote has that index
   */
  chooseVote(number: number): Promise<boolean>
  undo(): Promise<void>
}

class KeyboardControls implements Controls {
  constructor(readonly page: Page) {}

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

  async choose(node: number): Promise<void> {
    await this.page.keyboard.press('Escape')
    for (let steps = 0; steps <= node; steps++) await this.page.keyboard.press('n')
  }

  async act(_name: string, key: string): Promise<void> {
    await this.page.keyboard.press(key)
  }

  async chooseVote(number: number): Promise<boolean> {
    await this.page.keyboard.press('Escape')
    for (let steps = 0; steps <= number; steps++) await this.page.keyboard.press('m')
    return number < 25
  }

  async undo(): Promise<void> {
    await this.page.keyboard.press('Control+z')
  }
}

class TouchControls implements Controls {
  constructor(readonly page: Page) {}

  async press(name: string | RegExp, role: 'button' | 'link' | 'radio' = 'button'): Promise<void> {
    const goal = findEnabled(this.page, role, name)
    // A user taps a radio button's label.
    await (role === 'radio' ? this.page.locator('label').filter({ has: goal }) : goal).tap()
  }

  async #close(): Promise<void> {
    const close = this.page.getByRole('button', { name: 'Close' })
    if (await close.isVisible()) await close.tap()
  }

  async choose(node: number): Promise<void> {
    await this.#close()
    await this.page.locator('button.node').nth(node).tap()
  }

  async act(name: string): Promise<void> {
    await this.page.getByRole('button', { name: new RegExp(`^${name}`) }).tap()
  }

  async chooseVote(number: number): Promise<boolean> {
    let seen = 0
    for (let node = 0; node < NODES; node++) {
      await this.choose(node)
      const votes = this.page.locator('.sheet li button')
      const here = await votes.count()
      if (number < seen + here) {
        await votes.nth(number - seen).tap()
        return true
      }
      seen += here
    }
    return false
  }

  async undo(): Promise<void> {
    await this.press('Undo')
  }
}

const waitForSolved = (page: Page): Promise<boolean> =>
  page
    .getByText('✓ Solved')
    .waitFor({ timeout: VERDICT_MS })
    .then(
      () => true,
      () => false
    )

/**
 * Applies an action, and undoes it unless it solves the level.
 * @returns whether the level is solved
 */
async function tryAction(controls: Controls, name: string, key: string): Promise<boolean> {
  const done = controls.page.getByRole('list', { name: 'Faults you have added' }).getByRole('listitem')
  const before = await done.count()
  await controls.act(name, key)
  if (await waitForSolved(controls.page)) return true
  await controls.undo()
  await waitFor(
    'the action to be undone',
    () => done.count(),
    count => count === before,
    VERDICT_MS
  )
  return false
}

/**
 * Tries an action on each vote until the level is solved.
 * @param wanted only votes whose detail panel matches this are tried
 */
async function tryVotes(controls: Controls, wanted: RegExp, name: string, key: string): Promise<void> {
  for (let vote = 0; await controls.chooseVote(vote); vote++)
    if (wanted.test(await controls.page.locator('.sheet').innerText()) && (await tryAction(controls, name, key))) return
}

async function tryNodes(controls: Controls, name: string, key: string): Promise<void> {
  for (let node = 0; node < NODES; node++) {
    await controls.choose(node)
    if (await tryAction(controls, name, key)) return
  }
}

async function chooseEachNode(controls: Controls): Promise<void> {
  for (let node = 0; node < NODES; node++) {
    await controls.choose(node)
    if (await waitForSolved(controls.page)) return
  }
}

/** A solution for each level, in level order. */
const SOLUTIONS: Record<string, (controls: Controls) => Promise<void>> = {
  fourthVote: async controls => {
    for (let steps = 0; steps < 40 && !(await controls.page.getByText('✓ Solved').isVisible()); steps++)
      await controls.press('One step forward')
  },
  lastToKnow: chooseEachNode,
  costlyLoss: controls => tryVotes(controls, /vote\n[^]*This message arrives/, 'Drop it', 'd'),
  freeLoss: controls => tryVotes(controls, /vote\n[^]*This message arrives/, 'Drop it', 'd'),
  inTime: async controls => {
    await controls.choose(3)
    await controls.act('Restart it', 'o')
  },
  oneMove: controls => controls.press('Partition'),
  fewestOut: async controls => {
    for (const node of [0, 1]) {
      await controls.choose(node)
      await controls.act('Crash it', 'o')
    }
  },
  oneHalf: async controls => {
    await controls.choose(0)
    await controls.act('Isolate it', 't')
  },
  stolenTurn: controls => tryNodes(controls, 'Isolate it', 't'),
  twoTruths: controls => tryNodes(controls, 'Equivocate', 'x'),
  repair: async controls => {
    await controls.press('Reconnect')
    await controls.choose(2)
    await controls.act('Restart it', 'o')
  },
  sentTwice: controls =>
    tryVotes(controls, /vote\n[^]*Sent to (?!Wren)[^]*This message never arrives/, 'Send it twice', '2'),
  liar: chooseEachNode,
  slowLink: async controls => {
    await controls.choose(2)
    await controls.act('Normal speed', 's')
  },
  fewBack: async controls => {
    for (const node of [0, 1]) {
      await controls.choose(node)
      await controls.act('Restart it', 'o')
    }
  },
  fewMessages: controls => controls.press(/^Chaos/, 'radio'),
  noWaiting: controls => controls.press(/^Chaos/, 'radio'),
  slowWins: controls => controls.press(/^Chaos/, 'radio'),
  biggerRoom: async ({ page }) => {
    const nodes = page.getByLabel('Nodes')
    await nodes.focus()
    await nodes.fill('7')
    await page.keyboard.press('Enter')
  },
  twoFinals: async controls => {
    for (const node of [2, 3]) {
      await controls.choose(node)
      await controls.act('Equivocate', 'x')
    }
    await controls.choose(0)
    await controls.act('Isolate it', 't')
  }
}

/** The index of the correct answer, for levels that start with a prediction. */
const CORRECT_ANSWERS: Record<string, number> = {
  oneMove: 2,
  fewestOut: 1,
  oneHalf: 1,
  fewBack: 1,
  fewMessages: 0,
  biggerRoom: 2
}
const LESSONS = 12

describe('the lab’s levels and lessons', () => {
  let host: StaticServer
  const contexts: BrowserContext[] = []
  let page: Page
  beforeAll(async () => {
    host = await startStaticServer()
  })
  // An open lab keeps playing, and would slow every later test.
  afterEach(() => Promise.all(contexts.splice(0).map(context => context.close())))
  afterAll(() => host?.stop())
  const report = reporter(
    () => [page],
    () => host.missed.join('\n')
  )

  async function visit(hash: string, isPhone: boolean): Promise<Controls> {
    const screen = isPhone ? PHONE : { viewport: { width: 1280, height: 800 } }
    const context = await (await sharedBrowser()).newContext({ ...screen, reducedMotion: 'reduce' })
    contexts.push(context)
    page = await openPage(context, host.url + hash)
    return isPhone ? new TouchControls(page) : new KeyboardControls(page)
  }

  const withBothInputs = <T>(things: readonly T[]): [T, string][] =>
    things.flatMap((thing): [T, string][] => [
      [thing, 'by keyboard'],
      [thing, 'by touch']
    ])
  const levels = withBothInputs(Object.keys(SOLUTIONS).map((name, i) => `${i + 1}, ${name}`))
  it.each(levels)('a user can solve the puzzle at level %s (played %s)', (title, by) =>
    report(`level ${title} ${by}`, async () => {
      const [number, name] = title.split(', ') as [string, string]
      const controls = await visit(`#/lab/level/${number}`, by === 'by touch')
      await page.getByRole('slider', { name: 'Time' }).waitFor()
      const right = CORRECT_ANSWERS[name]
      if (right !== undefined) {
        // The touch run predicts correctly and the keyboard run incorrectly, to cover both
        // messages.
        const answers = page.locator('[aria-labelledby="ask"] button')
        await controls.press((await answers.nth(by === 'by touch' ? right : (right + 1) % 3).textContent())!)
      }
      await SOLUTIONS[name]!(controls)
      await page.getByText('✓ Solved').waitFor()
      if (right !== undefined)
        await page.getByText(by === 'by touch' ? 'That is correct.' : 'That is not what happened.').waitFor()
      expect(await audit(page, `level ${title}`)).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
    })
  )

  const lessons = withBothInputs(Array.from({ length: LESSONS }, (_, i) => String(i + 1)))
  it.each(lessons)(
    'a user can finish lesson %s (played %s), whether or not they predict its outcomes correctly',
    (title, by) =>
      report(`lesson ${title} ${by}`, async () => {
        const controls = await visit(`#/lab/lesson/${title}`, by === 'by touch')
        const open = page.getByRole('radio').and(page.locator(':enabled'))
        const nameOf = async (answer: Locator): Promise<string> =>
          (await answer.locator('xpath=ancestor::label').textContent())!.trim()
        await open.first().waitFor()
        const first = await nameOf(open.first())
        await controls.press(first, 'radio')
        await controls.press('Run the simulation')
        await page.getByRole('heading', { name: 'What happened' }).waitFor()
        expect(await audit(page, `lesson ${title}`)).toEqual([])
        await open.first().waitFor()
        const last = await nameOf(open.last())
        await controls.press(last, 'radio')
        await controls.press('Run the simulation')
        await page.getByRole('heading', { name: 'What happened' }).nth(1).waitFor()
        expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
        await controls.press('All lessons', 'link')
        await page.getByText('✓ done').waitFor()
      })
  )
})
