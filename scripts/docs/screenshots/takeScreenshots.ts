/**
 * `npm run screenshots` captures every state of the built page, in both themes and at laptop and
 * phone size. It uses a real server with an empty data directory, and tabs that vote and propose
 * blocks.
 *
 * The screenshots and an `index.html` overview go to `.cache/screenshots/`. Those that
 * the manual shows, and the README's animation, are also updated in docs/screenshots/.
 * - `--moving` records only the animation.
 * - `--only room,poll` captures only the named states.
 * - `--drawings <folder>` adds the design drawings in that folder to the overview, each next to the
 *   states whose names start with the same word.
 */
import { copyFile, mkdir, readdir, readFile, stat } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { launchBrowser } from '#e2e/support/chromium'
import { joinTab, status, waitForStatus } from '#e2e/support/node'
import { openPage } from '#e2e/support/page'
import { startServer } from '#e2e/support/server'
import type { RunningServer } from '#e2e/support/server'
import { waitFor } from '#e2e/support/wait'
import { Camera } from './camera.ts'
import { captureClass } from './classScreenshots.ts'
import { recordClassAnimation } from './classAnimation.ts'
import { captureLab } from './labScreenshots.ts'
import { manualPages } from '../manual.ts'
import { parseFlags } from '../../build/parseFlags.ts'
import { root } from '../../build/runCommand.ts'

const docsFolder = join(root, 'docs', 'screenshots')

/** Four tabs and the server make five validators, which tolerates one failure. */
const TABS = 4
/** A short interval, so that all tabs become validators within half a minute. */
const BLOCK_INTERVAL_MS = 1500
/**
 * The timeout for each wait. It covers two epochs plus the lifetime of a validator's heartbeat, on
 * a busy machine.
 */
const TIMEOUT_MS = 120_000
/**
 * How many blocks all five validators finalise before the room is captured, so that the lists and
 * block strips are full.
 */
const VOTED_BLOCKS = 8
/** A fixed simulation seed (hex), so that every run shows the same five nodes. */
const SIMULATION_SEED = '5eed'
/**
 * The size limit for a committed screenshot, so that screenshots do not make up most of the
 * repository.
 */
const MAX_SCREENSHOT_BYTES = 300 * 1024

/**
 * Page settings that turn announcements off, because they would cover the subject of a screenshot.
 */
const QUIET_SETTINGS = JSON.stringify({ announcements: false })

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const
const LATEST_BLOCK = '[aria-label="Latest block"]'

/**
 * The parts of `window.quorumble` that this script needs in addition to those the end-to-end tests
 * use.
 */
interface ScreenshotConsoleApi {
  submit(
    intent: { kind: 'transfer'; to: string; amount: string } | { kind: 'poll'; question: string; options: string[] }
  ): Promise<{ ok: boolean }>
  block(
    height: number
  ): Promise<
    { ok: true; value: { proposer: string; proposerName: string; transactionList: { kind: string }[] } } | { ok: false }
  >
}

/** Creates an isolated browser context with announcements turned off. */
const newContext = (
  browser: Browser,
  url: string,
  contextOptions: BrowserContextOptions = {}
): Promise<BrowserContext> =>
  browser.newContext({
    ...contextOptions,
    storageState: {
      cookies: [],
      origins: [{ origin: url, localStorage: [{ name: 'quorumble.settings', value: QUIET_SETTINGS }] }]
    }
  })

const submit = (page: Page, intent: Parameters<ScreenshotConsoleApi['submit']>[0]) =>
  page.evaluate(wanted => (window.quorumble as unknown as ScreenshotConsoleApi).submit(wanted), intent)

async function goTo(page: Page, hash: string): Promise<void> {
  await page.evaluate(to => void (location.hash = to), hash)
  // A toast from the previous step would cover the next screenshot.
  await page.locator('.toast.shown').waitFor({ state: 'hidden', timeout: TIMEOUT_MS })
}

const blockAt = (page: Page, height: number) =>
  page.evaluate(at => (window.quorumble as unknown as ScreenshotConsoleApi).block(at), height)

/**
 * Sends a transfer to the proposer of a recent block, and returns the height of the final block
 * that includes it.
 */
async function finaliseTransfer(page: Page): Promise<number> {
  const { finalHeight: before, name } = await status(page)
  let to = ''
  for (let height = before; to === ''; height--) {
    const block = await blockAt(page, height)
    if (!block.ok) throw new Error('No final block was proposed by another agent, so the transfer has no recipient.')
    if (block.value.proposerName !== name) to = block.value.proposer
  }
  const sent = await submit(page, { kind: 'transfer', to, amount: '5000' })
  if (!sent.ok) throw new Error(`The transfer was rejected: ${JSON.stringify(sent)}`)
  const find = async (): Promise<number | null> => {
    const { finalHeight } = await status(page)
    for (let height = before; height <= finalHeight; height++) {
      const block = await blockAt(page, height)
      if (block.ok && block.value.transactionList.some(({ kind }) => kind === 'transfer')) return height
    }
    return null
  }
  return (await waitFor('a final block with the transfer', find, height => height !== null, TIMEOUT_MS))!
}

async function captureVisitor(camera: Camera, browser: Browser, url: string): Promise<void> {
  const context = await newContext(browser, url)
  const page = await openPage(context, `${url}/?seed=${SIMULATION_SEED}`)
  await page.locator('.strip a[data-status="final"]').nth(4).waitFor({ timeout: TIMEOUT_MS })
  await camera.take(page, 'first')
  await goTo(page, '#/memes/gallery')
  await camera.take(page, 'gallery-before')
  await goTo(page, '#/learn')
  await camera.take(page, 'course', 'main section')
  await goTo(page, '#/learn/concepts')
  await camera.take(page, 'learn', 'main section')
  await goTo(page, '#/learn/glossary')
  await camera.take(page, 'glossary', 'main article')
  await goTo(page, '#/learn/protocols')
  await camera.take(page, 'protocols', '#protocols-compare')
  await goTo(page, '#/learn/teach')
  await camera.take(page, 'teach', '#syllabus-heading')
  await context.close()
}

/** Captures a room whose only peer is the server, before any memes or alliances exist. */
async function captureEmptyRoom(camera: Camera, page: Page): Promise<void> {
  await page.locator('.strip a[data-status="final"]').nth(2).waitFor({ timeout: TIMEOUT_MS })
  await page.getByRole('region', { name: 'Next step' }).waitFor({ timeout: TIMEOUT_MS })
  await camera.take(page, 'alone')
  await goTo(page, '#/memes/gallery')
  await camera.take(page, 'gallery-empty')
  await goTo(page, '#/alliances')
  await camera.take(page, 'allies-empty', 'main section')
  await goTo(page, '#/')
}

async function openWhyDialog(page: Page, within: string): Promise<void> {
  await page
    .locator(within)
    .getByRole('button', { name: /^Why/ })
    .first()
    .evaluate(button => (button as HTMLElement).click())
  await page.getByRole('dialog').getByRole('listitem').first().waitFor({ timeout: TIMEOUT_MS })
}

/**
 * Waits for the dialog before closing it. A dialog that is still loading would otherwise open later
 * and cover the next control.
 */
async function closeDialog(page: Page): Promise<void> {
  await page.getByRole('dialog').waitFor({ timeout: TIMEOUT_MS })
  await page.keyboard.press('Escape')
  // The browser reports the closing later, and that would also close a dialog that had opened meanwhile.
  await page.locator('dialog').waitFor({ state: 'detached', timeout: TIMEOUT_MS })
}

async function captureScreens(camera: Camera, page: Page, otherTab: Page): Promise<void> {
  await goTo(page, '#/memes')
  await page.getByRole('button', { name: /^Finish line/ }).click()
  await page.getByText('Computing…').first().waitFor({ state: 'hidden', timeout: TIMEOUT_MS })
  await page.evaluate(() => scrollTo(0, 0))
  await camera.take(page, 'memes', 'main canvas, main svg')
  await page.getByRole('button', { name: 'Publish' }).click()
  await page.getByTestId('progress').getByRole('link', { name: 'See it' }).waitFor({ timeout: TIMEOUT_MS })
  await goTo(page, '#/memes/gallery')
  await camera.take(page, 'gallery', 'main canvas, main svg')
  await goTo(page, '#/')
  await camera.take(page, 'room', '.strip a[data-status="final"]')
  await openWhyDialog(page, LATEST_BLOCK)
  await camera.take(page, 'why-won', 'dialog')
  await closeDialog(page)
  await page.getByRole('button', { name: /^Lighthouse, online/ }).click()
  await camera.take(page, 'node-dialog', 'dialog form')
  await closeDialog(page)
  await submit(otherTab, {
    kind: 'poll',
    question: 'Pizza or soup?',
    options: ['Pizza', 'Soup', 'Both, in this order']
  })
  await page.getByText('Pizza or soup?').first().waitFor({ timeout: TIMEOUT_MS })
  await page.getByText('Pizza or soup?').first().scrollIntoViewIfNeeded()
  await camera.take(page, 'poll')
  await page.evaluate(() => scrollTo(0, 0))
  await goTo(page, '#/chain')
  await camera.take(page, 'chain', '.chain input[type=range]')
  await goTo(page, `#/chain/block/${await finaliseTransfer(page)}`)
  await camera.take(page, 'block', 'main section')
  await goTo(page, '#/you')
  await camera.take(page, 'account', 'main section')
  await goTo(page, '#/node')
  await camera.take(page, 'node', 'main section')
  await goTo(page, '#/testnet')
  await camera.take(page, 'testnet', 'main section')
  await goTo(page, '#/chain?open=turns')
  await camera.take(page, 'turns', 'main section')
  await goTo(page, '#/alliances')
  // Only the server accepts by itself.
  await page.getByRole('button', { name: /^Propose to Lighthouse/ }).click()
  await page.getByRole('button', { name: /^Break/ }).waitFor({ timeout: TIMEOUT_MS })
  await camera.take(page, 'allies', 'main section')
  await goTo(page, '#/agent')
  await camera.take(page, 'agent', 'main section')
  await goTo(page, '#/')
  await page.getByRole('button', { name: /^Invite/ }).click()
  await camera.take(page, 'invite', '.qr img')
  await closeDialog(page)
}

/** Captures a phone that joins through an invitation link. */
async function capturePhone(camera: Camera, browser: Browser, server: RunningServer, networkId: string): Promise<void> {
  const { url } = server
  const context = await newContext(browser, url, PHONE)
  const { relays } = (await (await fetch(`${url}/api/bootstrap`)).json()) as { relays: string[] }
  const page = await openPage(
    context,
    `${url}/#/room/${networkId}?${relays.map(relay => `relay=${encodeURIComponent(relay)}`).join('&')}`
  )
  await camera.take(page, 'invited', '.room .button.primary')
  await page.setViewportSize(PHONE.viewport)
  await page.locator('.room .button.primary').click()
  await waitForStatus(page, 'the phone to receive a final block', each => each.finalHeight > 0, TIMEOUT_MS)
  await page.locator('.strip a[data-status="final"]').nth(2).waitFor({ timeout: TIMEOUT_MS })
  await camera.take(page, 'phone')
  await context.close()
}

/** Captures the failure states: a disconnected tab, a lost quorum and an offline device. */
async function captureFailures(camera: Camera, server: RunningServer, tabs: readonly Page[]): Promise<void> {
  const [page, otherTab] = tabs as [Page, Page]
  await page.locator('.ring button.mine').click()
  await page.getByRole('button', { name: /^Cut me off/ }).click()
  await page.getByText('You cut yourself off').first().waitFor({ timeout: TIMEOUT_MS })
  await waitForStatus(
    page,
    'the disconnected tab to propose tentative blocks',
    each => each.height > each.finalHeight + 1,
    TIMEOUT_MS
  )
  await camera.take(page, 'cut-off')
  await openWhyDialog(page, '.banner')
  await camera.take(page, 'why-cut-off', 'dialog')
  await closeDialog(page)
  await page
    .getByRole('button', { name: /^Reconnect/ })
    .first()
    .click()
  await waitForStatus(
    page,
    'the tab to catch up after reconnecting',
    each => each.height === each.finalHeight,
    TIMEOUT_MS
  )
  await server.kill()
  await otherTab.evaluate(async () =>
    window.quorumble!.cut((await window.quorumble!.status())!.peers.map(({ peerId }) => peerId))
  )
  await waitForStatus(
    page,
    'the quorum to be lost',
    each => each.quorum.present < each.quorum.needed && each.height > each.finalHeight + 1,
    TIMEOUT_MS
  )
  await camera.take(page, 'no-quorum')
  await openWhyDialog(page, '.banner')
  await camera.take(page, 'why-no-quorum', 'dialog')
  await closeDialog(page)
  await openWhyDialog(page, LATEST_BLOCK)
  await camera.take(page, 'why-not-final', 'dialog')
  await closeDialog(page)
  for (const tab of tabs.slice(1)) await tab.context().close()
  await page.context().setOffline(true)
  await page.getByText('This device is offline').waitFor({ timeout: TIMEOUT_MS })
  await camera.take(page, 'offline')
}

async function captureAll(camera: Camera, browser: Browser, server: RunningServer): Promise<void> {
  const { url } = server
  await captureLab(camera, await newContext(browser, url), url)
  if (camera.isDone()) return
  await captureClass(camera)
  if (camera.isDone()) return
  await captureVisitor(camera, browser, url)
  if (camera.isDone()) return
  const tabs = [await joinTab(await newContext(browser, url), url)]
  const [page] = tabs as [Page]
  await captureEmptyRoom(camera, page)
  if (camera.isDone()) return
  for (let i = 1; i < TABS; i++) tabs.push(await joinTab(await newContext(browser, url), url, 'unseen'))
  const isInFullSet = (each: { validator: boolean; quorum: { validators: number } }) =>
    each.validator && each.quorum.validators === TABS + 1
  for (const [i, tab] of tabs.entries())
    await waitForStatus(tab, `tab ${i} to be one of ${TABS + 1} validators`, isInFullSet, TIMEOUT_MS)
  const { finalHeight, networkId } = await status(page)
  await waitForStatus(
    page,
    `${VOTED_BLOCKS} final blocks with all validators voting`,
    each => each.finalHeight >= finalHeight + VOTED_BLOCKS,
    TIMEOUT_MS
  )
  await captureScreens(camera, page, tabs[1]!)
  if (camera.isDone()) return
  await capturePhone(camera, browser, server, networkId)
  if (camera.isDone()) return
  await captureFailures(camera, server, tabs)
}

/** Copies the screenshots that the manual shows into the repository. */
async function updateDocumentedScreenshots(camera: Camera): Promise<void> {
  const pages = await Promise.all(manualPages(root).map(page => readFile(join(root, page), 'utf8')))
  for (const [, name] of pages.join('\n').matchAll(/screenshots\/([\w-]+\.png)/g)) {
    if (!camera.taken.includes(name!)) continue
    const { size } = await stat(join(camera.folder, name!))
    if (size > MAX_SCREENSHOT_BYTES)
      throw new Error(`${name} is ${size} bytes, which exceeds the limit of ${MAX_SCREENSHOT_BYTES}.`)
    await copyFile(join(camera.folder, name!), join(docsFolder, name!))
  }
}

/**
 * Lists the images in a folder. It is called first, so that a wrong path fails before minutes of
 * capturing.
 */
async function drawingsIn(folder: string | undefined): Promise<string[]> {
  if (folder === undefined) return []
  const names = await readdir(folder).catch(() => {
    console.error(`--drawings: the folder ${folder} cannot be read. Check the path.`)
    return process.exit(2)
  })
  return names
    .filter(name => /\.(png|jpe?g|webp|svg)$/i.test(name))
    .toSorted()
    .map(name => resolve(folder, name))
}

const { values } = parseFlags({
  options: { moving: { type: 'boolean', default: false }, only: { type: 'string' }, drawings: { type: 'string' } }
})
const drawings = await drawingsIn(values.drawings)
const camera = new Camera(join(root, '.cache', 'screenshots'), values.only?.split(',') ?? null)
await mkdir(docsFolder, { recursive: true })
await using server = await startServer({
  env: { QUORUMBLE_BLOCK_INTERVAL: String(BLOCK_INTERVAL_MS), QUORUMBLE_ANCHOR_AFTER: 'off' }
})
await using browser = await launchBrowser()
try {
  if (values.only === undefined) await recordClassAnimation(join(docsFolder, 'class.webp'))
  if (!values.moving) await captureAll(camera, browser, server)
} finally {
  if (camera.taken.length > 0) {
    await camera.finish(drawings)
    await updateDocumentedScreenshots(camera)
  }
}
