/** Drives WebKitGTK's MiniBrowser on a virtual X display, through WebKitWebDriver and Selenium. */
import { execFile, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Builder, type WebDriver } from 'selenium-webdriver'
import { browserProgram } from '#scripts/test/browserPrograms.mjs'
import { probePort } from '../../support/server'
import { scaleTimeout, waitFor, withinMs } from '../../support/wait'
import { COMMAND_MS, LAPTOP, type Driver, type Size } from './driver'

/**
 * Screen pixels per CSS pixel. MiniBrowser's toolbar stops its window from being as narrow as a
 * phone. A higher display resolution zooms the page but not the toolbar, which makes the viewport
 * narrow enough.
 */
const ZOOM = 1.25
const DEFAULT_DPI = 96
/**
 * The size and colour depth of the virtual X display. It is wide enough that the mouse pointer,
 * which rests in the middle, is not over the browser window.
 */
const SCREEN = '3300x1200x24'

/** Adds a timeout to a WebDriver command, because WebKitWebDriver sometimes never responds. */
const command = <T>(answer: Promise<T>): Promise<T> => withinMs(scaleTimeout(COMMAND_MS), answer)

async function viewportOf(session: WebDriver): Promise<Size> {
  return command(session.executeScript<Size>('return { width: innerWidth, height: innerHeight }'))
}

/**
 * Adjusts the window until the viewport has the wanted size. WebDriver can set only the window's
 * size, which includes the toolbar.
 */
async function resize(session: WebDriver, wanted: Size): Promise<void> {
  const window = session.manage().window()
  const adjust = async () => {
    const [outer, inner] = [await window.getRect(), await viewportOf(session)]
    if (inner.width !== wanted.width || inner.height !== wanted.height) {
      const toolbar = outer.height - Math.ceil(inner.height * ZOOM)
      await window.setRect({
        x: 0,
        y: 0,
        width: Math.ceil(wanted.width * ZOOM),
        height: Math.ceil(wanted.height * ZOOM) + toolbar
      })
    }
    return inner
  }
  await waitFor(
    `a viewport of ${wanted.width} × ${wanted.height}`,
    adjust,
    size => size.width === wanted.width && size.height === wanted.height,
    COMMAND_MS
  )
}

/**
 * Captures the X display, because WebDriver's own screenshot command may hang on a page that is not
 * repainting.
 */
async function screenshot(session: WebDriver, display: string, file: string): Promise<void> {
  const [outer, inner] = [
    await command<Size & { x: number; y: number }>(session.manage().window().getRect()),
    await viewportOf(session)
  ]
  const height = Math.ceil(inner.height * ZOOM)
  const area = `${outer.width}x${height}+${outer.x}+${outer.y + outer.height - height}`
  const size = `${inner.width}x${inner.height}!`
  await promisify(execFile)(
    browserProgram('import'),
    ['-silent', '-window', 'root', '-crop', area, '+repage', '-resize', size, file],
    {
      env: { ...process.env, DISPLAY: display }
    }
  )
}

export async function launchWebKit(proxyPort: number): Promise<Driver> {
  const home = await mkdtemp(join(tmpdir(), 'quorumble-webkit-'))
  // The children stay in this process group, so interrupting the run stops them too.
  const children: ChildProcess[] = []
  const cleanUp = async () => {
    // MiniBrowser exits when its display does.
    for (const child of children) child.kill()
    await rm(home, { recursive: true, force: true, maxRetries: 10 })
  }
  try {
    const xvfb = spawn(
      browserProgram('xvfb'),
      ['-displayfd', '1', '-screen', '0', SCREEN, '-dpi', String(DEFAULT_DPI), '-nolisten', 'tcp'],
      {
        stdio: ['ignore', 'pipe', 'ignore']
      }
    )
    children.push(xvfb)
    const display = `:${String(await command(once(xvfb.stdout!, 'data'))).trim()}`
    const port = await probePort(0)
    const env = {
      ...process.env,
      ...Object.fromEntries(
        ['HOME', 'XDG_CACHE_HOME', 'XDG_CONFIG_HOME', 'XDG_DATA_HOME', 'XDG_RUNTIME_DIR'].map(name => [name, home])
      ),
      DISPLAY: display,
      GDK_BACKEND: 'x11',
      GDK_DPI_SCALE: String(ZOOM),
      GSETTINGS_BACKEND: 'memory',
      NO_AT_BRIDGE: '1',
      // The display has no GPU.
      WEBKIT_DISABLE_COMPOSITING_MODE: '1'
    }
    children.push(spawn(browserProgram('webkit'), [`--port=${port}`], { env, stdio: 'ignore' }))
    const url = `http://127.0.0.1:${port}`
    await waitFor('WebKitWebDriver to listen', async () => (await fetch(`${url}/status`)).ok, Boolean, COMMAND_MS)
    const capabilities = {
      browserName: 'MiniBrowser',
      // The standard `proxy` capability does not apply a SOCKS proxy to http addresses here.
      'webkitgtk:browserOptions': { args: ['--automation', `--proxy=socks5://127.0.0.1:${proxyPort}`] },
      timeouts: { script: Math.ceil(scaleTimeout(COMMAND_MS)) }
    }
    const session = await command<WebDriver>(
      new Builder().disableEnvironmentOverrides().usingServer(url).withCapabilities(capabilities).build()
    )
    await resize(session, LAPTOP)
    return {
      version: String((await session.getCapabilities()).getBrowserVersion()),
      goto: address => command(session.get(address)),
      reload: () => command(session.navigate().refresh()),
      back: () => command(session.navigate().back()),
      evaluate: expression => command(session.executeScript<string>(`return ${expression}`)),
      resize: size => resize(session, size),
      click: (x, y) =>
        command(
          session
            .actions()
            .move({ x: Math.round(x * ZOOM), y: Math.round(y * ZOOM), duration: 0 })
            .press()
            .release()
            .perform()
        ),
      type: keys => command(session.actions().sendKeys(keys).perform()),
      screenshot: file => screenshot(session, display, file),
      close: () => command(session.quit()).finally(cleanUp)
    }
  } catch (error) {
    await cleanUp()
    throw error
  }
}
