/** Drives WebKitGTK, in the window of webkitWindow.js on a virtual X display. */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, statfs } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { browserProgram } from '#scripts/test/browserPrograms'
import { readConsoleLine } from '../../support/pageErrors.ts'
import { scaleTimeout, waitFor, withinMs } from '../../support/wait.ts'
import { COMMAND_MS, SIZE_OF, type BrowserDriver, type LaunchOptions, type Size, type TabDriver } from './driver.ts'
import { XDisplay } from './xDisplay.ts'

const WINDOW_SCRIPT = join(import.meta.dirname, 'webkitWindow.js')
const USER_AGENTS = {
  laptop:
    'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Safari/605.1.15',
  phone:
    'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1'
}
/** WebKitGTK cannot imitate a touch screen. This at least lets the page's scripts take the window for a phone. */
const COARSE_POINTER = `{
  const match = matchMedia.bind(window)
  window.matchMedia = query => match(query.replace('(pointer: coarse)', '(min-width: 0px)'))
}`
/** How much of the window's latest output an error quotes. */
const MAX_OUTPUT_CHARS = 2000
/** How long the window gets to close by itself. */
const EXIT_MS = 10_000

type Call = <Result>(method: string, tab?: number, ...args: unknown[]) => Promise<Result>

/** Returns a function that calls a method of webkitWindow.js. */
function connect(child: ChildProcess): Call {
  const waiting = new Map<number, (reply: { value?: unknown; error?: string }) => void>()
  let nextId = 0
  let output = ''
  for (const stream of [child.stdout!, child.stderr!])
    stream.on('data', (text: Buffer) => (output = (output + String(text)).slice(-MAX_OUTPUT_CHARS)))
  createInterface(child.stdio[3] as Readable).on('line', line => {
    const reply = JSON.parse(line)
    if ('pageError' in reply) readConsoleLine(reply.pageError)
    else waiting.get(reply.id)?.(reply)
  })
  const failAll = () => waiting.forEach(resolve => resolve({ error: `The window has exited. Its output:\n${output}` }))
  child.on('exit', failAll)
  child.stdin!.on('error', failAll)

  return async <Result>(method: string, tab?: number, ...args: unknown[]) => {
    const id = nextId++
    const replying = new Promise<{ value?: unknown; error?: string }>(resolve => waiting.set(id, resolve))
    child.stdin!.write(`${JSON.stringify({ id, method, tab, args })}\n`)
    const { value, error } = await withinMs(scaleTimeout(COMMAND_MS), replying).finally(() => waiting.delete(id))
    if (error !== undefined) throw new Error(`WebKit, ${method}: ${error}`)
    return value as Result
  }
}

async function newTab(call: Call, display: XDisplay): Promise<TabDriver> {
  const tab = await call<number>('newTab')
  const evaluate = (expression: string) => call<string>('evaluate', tab, expression)
  const viewport = async (): Promise<Size> =>
    JSON.parse(await evaluate('JSON.stringify({ width: innerWidth, height: innerHeight })'))

  async function resize(wanted: Size): Promise<void> {
    await call('resize', tab, wanted)
    const fits = ({ width, height }: Size) => width === wanted.width && height === wanted.height
    await waitFor(`a viewport of ${wanted.width} × ${wanted.height}`, viewport, fits, COMMAND_MS)
  }

  return {
    goto: url => call('goto', tab, url),
    reload: () => call('reload', tab),
    back: () => call('back', tab),
    evaluate,
    resize,
    click: (x, y) => display.click(x, y),
    doubleClick: (x, y) => display.doubleClick(x, y),
    drag: points => display.drag(points),
    type: keys => display.type(keys),
    press: (...keys) => display.press(keys),
    bringToFront: () => call('bringToFront', tab),
    screenshot: async file => display.screenshot(await viewport(), file),
    close: () => call('close', tab)
  }
}

export async function launchWebKit({
  proxyPort,
  device,
  isPrivate,
  reducesMotion,
  initScript,
  quota,
  certificate,
  env: furtherEnv
}: LaunchOptions): Promise<BrowserDriver> {
  const display = await XDisplay.start()
  const home = await mkdtemp(join(tmpdir(), 'quorumble-webkit-'))
  const disk = await statfs(home)
  const options = {
    profile: isPrivate ? null : join(home, 'profile'),
    proxy: `socks5://127.0.0.1:${proxyPort}`,
    size: SIZE_OF[device],
    reducesMotion,
    certificate,
    userAgent: USER_AGENTS[device],
    initScript: device === 'phone' ? `${COARSE_POINTER};${initScript}` : initScript,
    // WebKit takes a quota as a share of the disk, where -1 means its default.
    originStorageRatio: quota === undefined ? -1 : quota.bytes / (disk.blocks * disk.bsize)
  }
  const folders = ['HOME', 'XDG_CACHE_HOME', 'XDG_CONFIG_HOME', 'XDG_DATA_HOME', 'XDG_RUNTIME_DIR']
  const env = {
    ...process.env,
    ...furtherEnv,
    ...Object.fromEntries(folders.map(name => [name, home])),
    DISPLAY: display.name,
    GDK_BACKEND: 'x11',
    GSETTINGS_BACKEND: 'memory',
    LC_ALL: 'C.UTF-8',
    NO_AT_BRIDGE: '1',
    // The display has no GPU.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1'
  }
  const args = ['--module', WINDOW_SCRIPT, JSON.stringify(options)]
  const child = spawn(browserProgram('gjs'), args, { env, stdio: ['pipe', 'pipe', 'pipe', 'pipe'] })
  const exit = once(child, 'exit')
  const call = connect(child)

  async function close(): Promise<void> {
    child.stdin.end()
    await withinMs(EXIT_MS, exit).catch(() => child.kill('SIGKILL'))
    display.stop()
    await rm(home, { recursive: true, force: true, maxRetries: 10 })
  }

  try {
    return { version: await call<string>('version'), newTab: () => newTab(call, display), close }
  } catch (error) {
    await close()
    throw error
  }
}
