/** Operates the page in one browser engine, through user input or the public console API. */
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { NodeStatus } from '../../support/node.ts'
import { scaleTimeout, withinMs } from '../../support/wait.ts'
import type { Point } from './driver.ts'
import { evaluateInApp, pointInPage } from './pageScripts.ts'
import { View } from './view.ts'

/** Timeout for collecting diagnostics after a failure, since the tab may be frozen. */
const DUMP_MS = 15_000
/** Timeout for an application to answer. A frame that is still loading misses the request. */
const APP_ANSWER_MS = 3000

type Status = NodeStatus & { publicKey: string }

/** The document of the first application on a page. */
class AppView extends View {
  static readonly #FRAME = '.app-frame iframe'

  private readonly tab: Tab

  constructor(tab: Tab) {
    super(tab.engine, tab.driver)
    this.tab = tab
  }

  protected evaluate(expression: string): Promise<string> {
    return this.tab.run(evaluateInApp, AppView.#FRAME, expression, scaleTimeout(APP_ANSWER_MS))
  }

  protected toViewport(point: Point): Promise<Point | null> {
    return this.tab.run(pointInPage, AppView.#FRAME, point)
  }
}

export class Tab extends View {
  readonly app: View = new AppView(this)

  protected evaluate(expression: string): Promise<string> {
    return this.driver.evaluate(expression)
  }

  protected async toViewport(point: Point): Promise<Point> {
    return point
  }

  async open(url: string): Promise<void> {
    await this.driver.goto(url)
  }

  async reload(): Promise<void> {
    await this.driver.reload()
  }

  /** Makes this the visible tab of its browser. */
  async bringToFront(): Promise<void> {
    await this.driver.bringToFront()
    await this.until('a visible page', () => !document.hidden)
  }

  /** Switches to another screen without loading the page again. */
  async show(hash: string): Promise<void> {
    await this.run(async to => {
      location.hash = to
      // By the second frame, the previous screen is gone.
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
    }, hash)
  }

  /** Waits until the tab runs a node, and returns its status. */
  status(): Promise<Status> {
    return this.until('a running node', async () => {
      const status = (await window.quorumble!.status()) as Status | null
      return status?.agentId ? status : null
    })
  }

  /** Writes a PNG of the viewport. */
  async screenshot(file: string): Promise<void> {
    await mkdir(dirname(file), { recursive: true })
    await this.driver.screenshot(file)
  }

  /** Saves the tab's state and a screenshot, to explain a failure. */
  async dump(folder: string, name: string): Promise<void> {
    const describe = async () => ({
      url: location.href,
      text: document.body.innerText,
      status: await window.quorumble?.status(),
      log: await window.quorumble?.log()
    })
    const state = await withinMs(DUMP_MS, this.run(describe)).catch(String)
    await writeFile(join(folder, `${name}.json`), JSON.stringify(state, null, 2))
    await withinMs(DUMP_MS, this.driver.screenshot(join(folder, `${name}.png`))).catch(() => undefined)
  }
}
