/** Launches real Chromium with the flags that all specs share. */
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { chromium, type Browser, type BrowserContext } from 'playwright-core'
import { findChromium, hasUsableSandbox } from '#scripts/test/chromium'

/** The timeout for launching the browser, which is enough for a busy two-core machine. */
const LAUNCH_TIMEOUT_MS = 60_000

/**
 * Browser features to disable. The address bar (omnibox) popups would start extra processes for
 * every window, and no spec needs them. Chromium honours only the last `--disable-features` flag,
 * which replaces Playwright's. This list therefore repeats the Playwright entries that affect
 * pages.
 */
const DISABLED_FEATURES = [
  ...['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup'],
  ...[
    'AimEnabled',
    'AvoidUnnecessaryBeforeUnloadCheckSync',
    'DestroyProfileOnBrowserClose',
    'HttpsFirstBalancedModeAutoEnable',
    'HttpsUpgrades'
  ],
  ...[
    'MediaRouter',
    'NetworkTimeServiceQuerying',
    'OptimizationHints',
    'PaintHolding',
    'PreconnectToSearch',
    'ThirdPartyStoragePartitioning'
  ]
]

/** Disables the GPU, first-run pages and the browser's own background traffic. */
export const FLAGS = [
  `--disable-features=${DISABLED_FEATURES.join(',')}`,
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync'
]

/**
 * Whether Chromium's sandbox works. `ordinaryChromium` probes this once per process. The sandbox
 * never works for the root user.
 */
let sandboxed = process.getuid?.() === 0 ? false : undefined

/**
 * Returns `--no-sandbox` if Chromium's sandbox does not work. Call `ordinaryChromium` first,
 * because it probes the sandbox. Running without a sandbox is safe here, because tests load only
 * our own pages.
 */
export const sandboxFlags = () => (sandboxed === false ? ['--no-sandbox'] : [])

/**
 * A host name that the shared browser maps to this machine. Like a teacher's LAN address, it is not
 * a secure context.
 */
export const INSECURE_HOST = 'class.test'

/** The path of `setpriv`. It is part of util-linux, which every Debian system has. */
const SETPRIV = '/usr/bin/setpriv'
const UNPRIVILEGED_WRAPPER = fileURLToPath(new URL('./ordinaryChromium.sh', import.meta.url))

/**
 * Returns the executable and environment that run Chromium with an ordinary user's scheduling
 * rights, even if the tests run as root. Rejects if Chromium is not installed.
 */
export async function ordinaryChromium(): Promise<{ executablePath: string; env: Record<string, string> }> {
  const found = await findChromium()
  if (!found) throw new Error('Chromium was not found. Run "npm test" to install it, or set CHROMIUM_PATH.')
  sandboxed ??= hasUsableSandbox(found)
  const env = process.env as Record<string, string>
  if (process.getuid?.() !== 0 || !existsSync(SETPRIV)) return { executablePath: found, env }
  return { executablePath: UNPRIVILEGED_WRAPPER, env: { ...env, ORDINARY_CHROMIUM: found } }
}

/** Returns the options for Playwright's launch functions. */
export async function launchOptions(extraArgs: readonly string[]) {
  return {
    ...(await ordinaryChromium()),
    args: [...FLAGS, ...sandboxFlags(), ...extraArgs],
    headless: true,
    chromiumSandbox: sandboxed === true,
    timeout: LAUNCH_TIMEOUT_MS
  }
}

/**
 * Hides service workers from a context's pages. The page's worker downloads the whole build and
 * takes requests past `page.route`, which would upset specs that count or intercept them.
 * Playwright's own `serviceWorkers: 'block'` logs a warning and throws in sandboxed frames.
 */
export async function withoutServiceWorkers(context: BrowserContext): Promise<BrowserContext> {
  await context.addInitScript({ content: 'delete Navigator.prototype.serviceWorker' })
  return context
}

/**
 * Launches a browser whose contexts are all incognito, so no data outlives it. A context has service
 * workers only if it is created with `serviceWorkers: 'allow'`.
 */
export async function launchBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  const browser = await chromium.launch(await launchOptions(extraArgs))
  const newContext = browser.newContext.bind(browser)
  browser.newContext = async options =>
    options?.serviceWorkers === 'allow' ? newContext(options) : withoutServiceWorkers(await newContext(options))
  return browser
}

/**
 * Flags that emulate WebGPU on the CPU, so that GPU code runs (slowly) on any machine. Use them
 * only in a dedicated browser, because none of its pages can render while the emulated GPU is busy.
 */
export const SOFTWARE_GPU_FLAGS = ['--enable-unsafe-webgpu', '--use-webgpu-adapter=swiftshader']

let shared: Promise<Browser> | null = null

/**
 * Returns the browser shared by all spec files in this process, which exits with the process.
 * Callers must close the contexts that they open.
 */
export async function sharedBrowser(): Promise<Browser> {
  if ((await shared)?.isConnected() !== true)
    shared = launchBrowser([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`])
  return shared!
}
