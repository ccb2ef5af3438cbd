/** A real Chromium with the flags that every specification shares. */
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { chromium, type Browser } from 'playwright-core'
import { findChromium, hasUsableSandbox } from '../../scripts/lib/chromium.mjs'

/** A browser on a busy two-core machine; more means that it does not start at all. */
const LAUNCH_TIMEOUT_MS = 60_000

/**
 * What a browser window starts beside the page and no specification looks at: each would have processes of its own for suggestions under its address bar. Only the last such flag counts,
 * so what Playwright turns off, and pages could notice, is named again.
 */
const LEFT_OUT = [
  ...['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup'],
  ...['AimEnabled', 'AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose', 'HttpsFirstBalancedModeAutoEnable', 'HttpsUpgrades'],
  ...['MediaRouter', 'NetworkTimeServiceQuerying', 'OptimizationHints', 'PaintHolding', 'PreconnectToSearch', 'ThirdPartyStoragePartitioning']
]

/** No GPU, no first-run pages, no traffic of its own. */
export const FLAGS = [
  `--disable-features=${LEFT_OUT.join(',')}`,
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync'
]

/** Probed by `ordinaryChromium`, once per process. Root never has a sandbox. */
let sandboxed = process.getuid?.() === 0 ? false : undefined

/** Call `ordinaryChromium` first. Tests load only our own pages, so they can do without a sandbox. */
export const sandboxFlags = () => (sandboxed === false ? ['--no-sandbox'] : [])

/** A name of this machine in the shared browser: an origin that is no secure context, as a teacher's address on the LAN is none. */
export const INSECURE_HOST = 'class.test'

/** Part of util-linux, which every Debian has. */
const SETPRIV = '/usr/bin/setpriv'
const ORDINARY = fileURLToPath(new URL('./ordinaryChromium.sh', import.meta.url))

/** @returns what to run as the browser, and in which environment: the same as a user's, whoever runs the tests. Rejects when there is none. */
export async function ordinaryChromium(): Promise<{ executablePath: string; env: Record<string, string> }> {
  const found = await findChromium()
  if (!found) throw new Error('There is no Chromium. "npm test" gets one; or set CHROMIUM_PATH.')
  sandboxed ??= hasUsableSandbox(found)
  const env = process.env as Record<string, string>
  if (process.getuid?.() !== 0 || !existsSync(SETPRIV)) return { executablePath: found, env }
  return { executablePath: ORDINARY, env: { ...env, ORDINARY_CHROMIUM: found } }
}

/** For Playwright's launch functions. */
export async function launchOptions(extraArgs: readonly string[]) {
  return {
    ...(await ordinaryChromium()),
    args: [...FLAGS, ...sandboxFlags(), ...extraArgs],
    headless: true,
    chromiumSandbox: sandboxed === true,
    timeout: LAUNCH_TIMEOUT_MS
  }
}

/** A browser whose contexts are all incognito: nothing survives it. */
export async function launchBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  return chromium.launch(await launchOptions(extraArgs))
}

/** WebGPU on the processor: what a page does with a graphics card is done, slowly, on every machine. For a browser of one's own: while it works, no page of it gets a frame. */
export const GRAPHICS_CARD = ['--enable-unsafe-webgpu', '--use-webgpu-adapter=swiftshader']

let shared: Promise<Browser> | null = null

/** One browser for all files that run in this process; it ends with it. Whoever opens a context closes it. */
export async function sharedBrowser(): Promise<Browser> {
  if ((await shared)?.isConnected() !== true) shared = launchBrowser([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`])
  return shared!
}
