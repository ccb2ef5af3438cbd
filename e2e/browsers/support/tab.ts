/** Operates the page in one browser engine, through user input or the public console API. */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { NodeStatus } from '../../support/node'
import { waitFor, withinMs } from '../../support/wait'
import { launchChromium } from './chromium'
import type { Driver, Engine } from './driver'
import { launchFirefox } from './firefox'
import { launchWebKit } from './webkit'

const LAUNCHERS = { Chromium: launchChromium, Firefox: launchFirefox, WebKit: launchWebKit }
/** Timeout for something to appear on the page, on an idle machine. */
const APPEAR_MS = 30_000
/** Timeout for collecting diagnostics after a failure, since the tab may be frozen. */
const DUMP_MS = 15_000

type Status = NodeStatus & { publicKey: string }

declare global {
  interface Window {
    uncaught: string[]
  }
}

/** Runs in the page. WebKitWebDriver cannot read the console, so the page collects its errors. */
function collectErrors(): void {
  window.uncaught = []
  addEventListener('error', ({ message }) => {
    // This harmless notice means that a size change is reported one frame late. Virtual lists cause
    // it.
    if (!message.startsWith('ResizeObserver loop')) window.uncaught.push(message)
  })
  addEventListener('unhandledrejection', ({ reason }) => window.uncaught.push(String(reason)))
  addEventListener('securitypolicyviolation', event =>
    window.uncaught.push(`${event.violatedDirective} blocked ${event.blockedURI}`)
  )
}

/** Runs in the page. Returns the centre of the first matching control, once nothing covers it. */
function findControl(pattern: string): [number, number] | null {
  const label = new RegExp(pattern)
  const control = [...document.querySelectorAll<HTMLElement>('button:enabled, a, summary, label')].find(
    each => each.getClientRects().length > 0 && label.test(each.getAttribute('aria-label') ?? each.innerText.trim())
  )
  if (!control) return null
  control.scrollIntoView({ block: 'center', behavior: 'instant' })
  const { x, y, width, height } = control.getBoundingClientRect()
  const centre: [number, number] = [Math.round(x + width / 2), Math.round(y + height / 2)]
  return control.contains(document.elementFromPoint(...centre)) ? centre : null
}

export class Tab {
  private constructor(
    readonly engine: Engine,
    readonly driver: Driver
  ) {}

  static async launch(engine: Engine, proxyPort: number): Promise<Tab> {
    return new Tab(engine, await LAUNCHERS[engine](proxyPort))
  }

  /** Launches Firefox with a phone's screen and pointer, so that the page detects a phone. */
  static async launchFirefoxPhone(proxyPort: number): Promise<Tab> {
    return new Tab('Firefox', await launchFirefox(proxyPort, 'phone'))
  }

  static async launchFirefoxPrivate(proxyPort: number): Promise<Tab> {
    return new Tab('Firefox', await launchFirefox(proxyPort, 'laptop', true))
  }

  /**
   * Calls `task` in the page. It cannot use outer variables; arguments and result travel as JSON.
   */
  async run<A extends unknown[], R>(task: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const call = `Promise.resolve().then(() => (${String(task)})(...${JSON.stringify(args)}))`
    const answer = await this.driver.evaluate(
      `${call}.then(value => ({ value }), error => ({ error: String(error) })).then(JSON.stringify)`
    )
    const { value, error } = JSON.parse(answer) as { value: Awaited<R>; error?: string }
    if (error !== undefined) throw new Error(`${this.engine}: ${error}`)
    return value
  }

  /** Repeats `task` in the page until it returns something truthy. */
  async until<A extends unknown[], R>(
    what: string,
    task: (...args: A) => R,
    ...args: A
  ): Promise<NonNullable<Awaited<R>>> {
    return (await waitFor(`${what} in ${this.engine}`, () => this.run(task, ...args), Boolean, APPEAR_MS))!
  }

  async open(url: string): Promise<void> {
    await this.driver.goto(url)
    await this.run(collectErrors)
  }

  async reload(): Promise<void> {
    await this.driver.reload()
    await this.run(collectErrors)
  }

  /** Switches to another screen without loading the page again. */
  async show(hash: string): Promise<void> {
    await this.run(async to => {
      location.hash = to
      // By the second frame, the previous screen is gone.
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
    }, hash)
  }

  async waitForElement(selector: string): Promise<void> {
    await this.until(`"${selector}"`, wanted => document.querySelector(wanted) !== null, selector)
  }

  /** Clicks a control with the mouse, once it has stopped moving. */
  async click(label: RegExp): Promise<void> {
    let previous = ''
    const isSettled = (centre: [number, number] | null) => {
      const isSame = centre !== null && String(centre) === previous
      previous = String(centre)
      return isSame
    }
    const centre = await waitFor(
      `the control ${label} in ${this.engine}`,
      () => this.run(findControl, label.source),
      isSettled,
      APPEAR_MS
    )
    await this.driver.click(...centre!)
  }

  /** Waits until the tab runs a node, and returns its status. */
  status(): Promise<Status> {
    return this.until('a running node', async () => {
      const status = (await window.quorumble!.status()) as Status | null
      return status?.agentId ? status : null
    })
  }

  /**
   * Returns the uncaught errors and security policy violations since the last call or page load.
   */
  errors(): Promise<string[]> {
    return this.run(() => window.uncaught.splice(0))
  }

  /** Saves the tab's state and a screenshot, to explain a failure. */
  async dump(folder: string): Promise<void> {
    await mkdir(folder, { recursive: true })
    const describe = async () => ({
      url: location.href,
      errors: window.uncaught,
      text: document.body.innerText,
      status: await window.quorumble?.status(),
      log: await window.quorumble?.log()
    })
    const state = await withinMs(DUMP_MS, this.run(describe)).catch(String)
    await writeFile(join(folder, `${this.engine}.json`), JSON.stringify(state, null, 2))
    await withinMs(DUMP_MS, this.driver.screenshot(join(folder, `${this.engine}.png`))).catch(() => undefined)
  }
}
