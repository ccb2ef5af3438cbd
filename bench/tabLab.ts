/**
 * Benchmarks the lab (the page's interactive simulator) in Chromium: the frame rate with many
 * nodes, seeking in a long run, and the search for a run that breaks each deliberately flawed rule.
 * It also checks that a lab link gives the same run in the page and in Node.
 */
import type { Browser, Page } from 'playwright-core'
import { launchBrowser } from '../e2e/support/chromium'
import { openPage, showScreen } from '../e2e/support/page'
import { startStaticServer } from '../e2e/support/staticServer'
import { MAX_LAB_NODES } from '../src/bridge/lab'
import { createNodeFastVerifier, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { openSandbox } from '../src/platform/sandbox/quickjs'
import { FLAWED_RULES } from '../src/sim/flawedRules/index'
import { describeLinkedRun } from '../src/sim/lab/linkRun'
import { randomLabLink } from '../src/sim/testing/labLinks'
import { median } from './measure'
import { formatDuration, formatNumber, formatRatio } from './report'
import type { Report, Row } from './report'

const FRAME_MS = 1000 / 60
/**
 * How long the benchmark plays a simulated run, which is about nine blocks. In that time the time
 * slider scrolls, and the lab has to simulate further ahead.
 */
const PLAYBACK_MS = 40_000
/**
 * Two large simulations, each with more than 100,000 messages. One lasts an hour, and the other has
 * many nodes.
 */
const LONG_RUNS = [
  { what: 'an hour of five nodes', query: 'n=5&t=3600000' },
  { what: `half a minute of ${MAX_LAB_NODES} nodes`, query: `n=${MAX_LAB_NODES}&t=30000` }
]
/** Keys that seek to the start and the end, then by blocks and by single events. */
const SEEK_KEYS = 'Home End j j j j j . . . . . k , , , , ,'.split(' ')
const SEEK_ROUNDS = 5
const SEEK_TARGET_MS = 200
const SEARCH_TARGET_MS = 60_000
const LINKS = 100
/**
 * The timeout for the lab to finish a simulation. It is long enough to simulate an hour of virtual
 * time.
 */
const TIMEOUT_MS = 300_000

/** Runs `body` on a lab page in a fresh browser context. */
async function withLabPage<T>(browser: Browser, url: string, body: (page: Page) => Promise<T>): Promise<T> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
  try {
    const page = await openPage(context, url)
    await page.getByRole('slider', { name: 'Time', exact: true }).waitFor({ timeout: TIMEOUT_MS })
    return await body(page)
  } finally {
    await context.close()
  }
}

/**
 * This script is a string so that the TypeScript loader cannot transform code that runs in the
 * page.
 */
const FRAME_GAPS_SCRIPT = `(async () => {
  const frames = [await new Promise(requestAnimationFrame)]
  while (frames.at(-1) < frames[0] + ${PLAYBACK_MS}) frames.push(await new Promise(requestAnimationFrame))
  return frames.slice(1).map((at, i) => at - frames[i])
})()`

/**
 * Returns a script that presses a key and measures the page's response time in ms. The time ends
 * one frame after the page shows the key's effect.
 */
const keyPressScript = (key: string): string => `(async () => {
  const begun = performance.now()
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}', bubbles: true }))
  for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame)
  return performance.now() - begun
})()`

const timeShown = (page: Page) => page.getByRole('slider', { name: 'Time', exact: true }).getAttribute('aria-valuetext')

async function measurePlayback(page: Page): Promise<Row> {
  const before = await timeShown(page)
  await page.keyboard.press(' ')
  const gaps = await page.evaluate<number[]>(FRAME_GAPS_SCRIPT)
  if ((await timeShown(page)) === before) throw new Error('playback did not advance the time')
  const rate = (1000 * gaps.length) / gaps.reduce((sum, gap) => sum + gap, 0)
  const late = gaps.filter(gap => gap > 1.5 * FRAME_MS).length
  return {
    what: `playing ${MAX_LAB_NODES} nodes for ${formatDuration(PLAYBACK_MS)}`,
    absolute: `${formatNumber(rate)} frames/s, ${late} of ${gaps.length} late, slowest ${formatDuration(Math.max(...gaps))}`,
    ratio: formatRatio((rate * FRAME_MS) / 1000)
  }
}

async function measureSeeking(page: Page, what: string): Promise<Row> {
  const waits: number[] = []
  for (let i = 0; i < SEEK_ROUNDS; i++) {
    for (const key of SEEK_KEYS) {
      const before = await timeShown(page)
      waits.push(await page.evaluate<number>(keyPressScript(key)))
      if (key.length > 1 && (await timeShown(page)) === before)
        throw new Error(`pressing ${key} did not change the time in ${what}`)
    }
  }
  const slowest = Math.max(...waits)
  return {
    what: `seeking by key in ${what}`,
    absolute: `median ${formatDuration(median(waits))}, slowest ${formatDuration(slowest)}`,
    ratio: formatRatio(SEEK_TARGET_MS / slowest)
  }
}

/**
 * Runs the lab's search for a simulation in which a flawed rule fails. Returns the time in ms until
 * the page displays that simulation.
 */
async function timeFaultSearch(page: Page): Promise<number> {
  const startedAt = performance.now()
  await page.getByRole('button', { name: 'Find it in another run' }).click()
  await page.waitForURL(/\/rule\/[\w-]+\/\d+$/, { timeout: TIMEOUT_MS })
  await page.getByText(`This run uses seed ${page.url().split('/').at(-1)}.`).waitFor({ timeout: TIMEOUT_MS })
  return performance.now() - startedAt
}

async function compareLinks(page: Page): Promise<Row> {
  for (let seed = 1; seed <= LINKS; seed++) {
    const link = randomLabLink(seed)
    await showScreen(page, '#/lab/rules')
    await page.getByRole('slider').waitFor({ state: 'detached' })
    await showScreen(page, `#/lab?${link}`)
    await page.getByRole('slider', { name: 'Time', exact: true }).waitFor()
    await page.getByRole('button', { name: /^Rules:/ }).click()
    const inPage = `four words: ${await page.getByText('Fingerprint of this run').locator('b').textContent()}`
    const inNode = (
      await describeLinkedRun(link, { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign }, openSandbox)
    ).at(-1)
    if (inPage !== inNode)
      throw new Error(
        `The digests differ: "${inPage}" in the page, "${inNode}" in Node. To reproduce: npm run sim -- --lab '${link}'`
      )
  }
  return {
    what: 'links with the same digest in the page and in Node',
    absolute: `${LINKS} of ${LINKS}`,
    ratio: formatRatio(1)
  }
}

export async function tabLab(): Promise<Report> {
  const host = await startStaticServer()
  const browser = await launchBrowser()
  const lab = `${host.url}#/lab`
  try {
    const rows = [
      await withLabPage(browser, `${lab}?r=midnight.lowestHash&s=7&n=${MAX_LAB_NODES}&t=1990`, measurePlayback)
    ]
    for (const { what, query } of LONG_RUNS)
      rows.push(
        await withLabPage(browser, `${lab}?r=midnight.lowestHash&s=7&${query}`, page => measureSeeking(page, what))
      )
    const searchTimes: number[] = []
    for (const { id } of FLAWED_RULES)
      searchTimes.push(await withLabPage(browser, `${lab}/rule/${id}`, timeFaultSearch))
    const slowest = Math.max(...searchTimes)
    rows.push({
      what: `finding a new failing run for each of ${searchTimes.length} flawed rules`,
      absolute: `median ${formatDuration(median(searchTimes))}, ${FLAWED_RULES[searchTimes.indexOf(slowest)]!.id} ${formatDuration(slowest)}`,
      ratio: formatRatio(SEARCH_TARGET_MS / slowest)
    })
    rows.push(await withLabPage(browser, lab, compareLinks))
    return { title: 'The lab in Chromium', ratioOf: 'speed vs target', rows }
  } finally {
    await browser.close()
    await host.stop()
  }
}
