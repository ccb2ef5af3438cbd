/** Reads and operates one document, which is a tab's page or an application's frame. */
import { pressSeparately } from '../../support/pace.ts'
import { waitFor } from '../../support/wait.ts'
import { aimAtControl, clickOutcome } from './clickScripts.ts'
import type { Engine, Point, TabDriver } from './driver.ts'

/** Timeout for something to appear on the page, on an idle machine. */
const APPEAR_MS = 30_000

export abstract class View {
  readonly engine: Engine
  readonly driver: TabDriver

  constructor(engine: Engine, driver: TabDriver) {
    this.engine = engine
    this.driver = driver
  }

  /** Evaluates an expression that yields a promise of a string. */
  protected abstract evaluate(expression: string): Promise<string>

  /** Converts a point of this document to one of the tab's viewport, or to null while it is out of reach. */
  protected abstract toViewport(point: Point): Promise<Point | null>

  /** Calls `task` in the document. It cannot use outer variables; arguments and result travel as JSON. */
  async run<A extends unknown[], R>(task: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const call = `Promise.resolve().then(() => (${String(task)})(...${JSON.stringify(args)}))`
    const answer = await this.evaluate(
      `${call}.then(value => ({ value }), error => ({ error: String(error) })).then(JSON.stringify)`
    )
    const { value, error } = JSON.parse(answer) as { value: Awaited<R>; error?: string }
    if (error !== undefined) throw new Error(`${this.engine}: ${error}`)
    return value
  }

  /** Repeats `task` in the document until it returns something truthy. */
  async until<A extends unknown[], R>(
    what: string,
    task: (...args: A) => R,
    ...args: A
  ): Promise<NonNullable<Awaited<R>>> {
    return (await waitFor(`${what} in ${this.engine}`, () => this.run(task, ...args), Boolean, APPEAR_MS))!
  }

  async waitForElement(selector: string): Promise<void> {
    await this.until(`"${selector}"`, wanted => document.querySelector(wanted) !== null, selector)
  }

  /** Returns the rendered text of the first matching element. */
  text(selector = 'body'): Promise<string> {
    return this.run(wanted => document.querySelector<HTMLElement>(wanted)!.innerText, selector)
  }

  /** Waits until the document shows a text, and returns the match. */
  async waitForText(pattern: RegExp, timeoutMs = APPEAR_MS): Promise<string> {
    const shown = await waitFor(
      `${pattern} in ${this.engine}`,
      () => this.text(),
      text => pattern.test(text),
      timeoutMs
    )
    return pattern.exec(shown)![0]
  }

  /**
   * Clicks or taps a control once, as a user does.
   * @throws if the click misses, with what has moved
   */
  click(label: RegExp, within = 'body'): Promise<void> {
    return this.#press('click', label, within)
  }

  /** Like `click`, but the second click goes to whatever is under the pointer by then. */
  doubleClick(label: RegExp, within = 'body'): Promise<void> {
    return this.#press('doubleClick', label, within)
  }

  async #press(kind: 'click' | 'doubleClick', label: RegExp, within: string): Promise<void> {
    const locate = async () => [await this.run(aimAtControl, label.source, within)]
    const [centre] = await this.#settle(`the control ${label}`, locate)
    await pressSeparately(this.driver, ...centre!, () => this.driver[kind](...centre!))
    // A document that does not answer has probably been left by the click.
    const read = () => this.run(clickOutcome).catch(() => ({ hasArrived: true, fault: null }))
    const { fault } = await waitFor(`the click on ${label} in ${this.engine}`, read, each => each.hasArrived, APPEAR_MS)
    if (fault !== null) throw new Error(`The click on ${label} missed in ${this.engine}. ${fault}`)
  }

  /** Clicks the field that has this label, and types into it. */
  async fill(label: RegExp, text: string): Promise<void> {
    await this.click(label)
    await this.until(`the focus in ${label}`, () => document.activeElement?.matches('input, textarea'))
    await this.type(text)
  }

  /** Types into the field that has the focus, and waits until the keys have arrived. */
  async type(text: string): Promise<void> {
    await this.driver.type(text)
    const hasText = (typed: string) => {
      const focused = document.activeElement!
      const field = (focused.shadowRoot?.activeElement ?? focused) as HTMLInputElement
      return (field.isContentEditable ? field.textContent : field.value).includes(typed)
    }
    await this.until(`the typed text "${text}"`, hasText, text)
  }

  /** Drags across an element, through points that are given as fractions of its width and height. */
  async drag(selector: string, fractions: readonly Point[]): Promise<void> {
    const locate = async (): Promise<Point[]> => {
      const box = await this.run(wanted => document.querySelector(wanted)!.getBoundingClientRect(), selector)
      return fractions.map(([x, y]) => [Math.round(box.x + x * box.width), Math.round(box.y + y * box.height)])
    }
    await this.driver.drag(await this.#settle(`"${selector}"`, locate))
  }

  /** Returns the points in the viewport, once all are within reach and two readings agree. */
  async #settle(what: string, locate: () => Promise<(Point | null)[]>): Promise<Point[]> {
    const read = async () => Promise.all((await locate()).map(async point => point && this.toViewport(point)))
    let previous = ''
    const isSettled = (points: (Point | null)[]) => {
      const isSame = !points.includes(null) && String(points) === previous
      previous = String(points)
      return isSame
    }
    return (await waitFor(`${what} in ${this.engine}`, read, isSettled, APPEAR_MS)) as Point[]
  }
}
