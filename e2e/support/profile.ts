/**
 * Runs Chromium with an on-disk profile, so that a test can kill it abruptly and restart it with
 * whatever data was written.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type Browser, type BrowserContext } from 'playwright-core'
import { FLAGS, ordinaryChromium, sandboxFlags, withoutServiceWorkers } from './chromium.ts'
import { waitFor } from './wait.ts'

/** The timeout for launching the browser, which is enough for a busy two-core machine. */
const LAUNCH_TIMEOUT_MS = 60_000

export class ProfileBrowser {
  readonly directory: string
  #child: ChildProcess | null = null
  #browser: Browser | null = null

  private constructor(directory: string) {
    this.directory = directory
  }

  static async create(): Promise<ProfileBrowser> {
    return new ProfileBrowser(await mkdtemp(join(tmpdir(), 'quorumble-profile-')))
  }

  /**
   * Starts the browser.
   * @param noEmulation if true, pages report their real visibility. By default Playwright makes
   *   every page appear focused and visible.
   * @returns the profile's default context, whose data is stored on disk
   */
  async start(noEmulation = false): Promise<BrowserContext> {
    const { executablePath, env } = await ordinaryChromium()
    const portFile = join(this.directory, 'DevToolsActivePort')
    await rm(portFile, { force: true })
    const args = [
      ...FLAGS,
      ...sandboxFlags(),
      '--headless=new',
      `--user-data-dir=${this.directory}`,
      '--remote-debugging-port=0',
      'about:blank'
    ]
    // Use a separate process group, so that SIGKILL also reaches the child processes.
    this.#child = spawn(executablePath, args, { detached: true, stdio: 'ignore', env })
    const port = await waitFor(
      'a debugging port',
      async () => (await readFile(portFile, 'utf8')).split('\n')[0] ?? '',
      text => /^\d+$/.test(text),
      LAUNCH_TIMEOUT_MS
    )
    this.#browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`, { noDefaults: noEmulation })
    return withoutServiceWorkers(this.#browser.contexts()[0]!)
  }

  /** Kills all of the browser's processes with SIGKILL. */
  async kill(): Promise<void> {
    const child = this.#child
    this.#child = null
    if (child?.pid === undefined) return
    const exited = new Promise<void>(resolve => child.once('exit', () => resolve()))
    try {
      process.kill(-child.pid, 'SIGKILL')
    } catch {
      // The browser has already exited.
    }
    if (child.exitCode === null && child.signalCode === null) await exited
    await this.#browser?.close().catch(() => undefined)
    this.#browser = null
  }

  async remove(): Promise<void> {
    await this.kill()
    await rm(this.directory, { recursive: true, force: true, maxRetries: 5 })
  }
}
