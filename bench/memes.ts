/**
 * Measures how long a meme takes from one tab to the galleries of the others, and how long the main
 * thread is busy at a time while the user draws and the node processes blocks.
 */
import type { Page } from 'playwright-core'
import { launchBrowser } from '#e2e/support/chromium'
import { joinTab, status, waitForStatus } from '#e2e/support/node'
import { hideTab, showScreen, showTab } from '#e2e/support/page'
import { startServer } from '#e2e/support/server'
import { median } from './measure.ts'
import { formatDuration, formatRatio } from './report.ts'
import type { Report } from './report.ts'

const BLOCK_INTERVAL_MS = 1000
/** The author and two viewers, unless `--tabs` asks for more. */
const DEFAULT_TABS = 3
/** The number of memes whose delivery is timed. */
const TIMED_MEMES = 12
/** The drawing has this many lines, and is observed for at least this many blocks. */
const DRAWING = { lines: 8, pointsPerLine: 30, blocks: 3 }
/** The timeout for a registration, or for a few blocks. */
const BLOCKS_MS = 60_000
/** Chromium reports only tasks that take at least this long. */
const LONG_TASK_MS = 50

/** Collects the durations of long tasks. */
const WATCH_TASKS = `window.longTasks = []
new PerformanceObserver(list => {
  for (const { duration } of list.getEntries()) longTasks.push(duration)
}).observe({ type: 'longtask' })`

async function publish(author: Page, text: string): Promise<void> {
  const draft = { content: { format: 'text', text }, caption: '', tags: [], references: [], targets: [] }
  const intent = JSON.stringify({ kind: 'meme', draft, attach: false })
  const result = await author.evaluate<{ ok: boolean; message?: string }>(`quorumble.submit(${intent})`)
  if (!result.ok) throw new Error(`The node refused a meme: ${result.message}`)
}

/** @returns the time of each delivery to a viewer, in ascending order */
async function timeDeliveries(author: Page, viewers: readonly Page[]): Promise<number[]> {
  for (const viewer of viewers) {
    await showTab(viewer)
    await showScreen(viewer, '#/memes/gallery')
    await viewer.getByTestId('meme-count').waitFor({ state: 'attached' })
  }
  const latencies: number[] = []
  for (let number = 1; number <= TIMED_MEMES; number++) {
    const text = `meme ${number} of ${TIMED_MEMES}`
    const sentAt = performance.now()
    await publish(author, text)
    const arrivals = viewers.map(async viewer => {
      await viewer.locator(`[data-meme] [role="img"][aria-label*="${text}"]`).first().waitFor({ state: 'attached' })
      latencies.push(performance.now() - sentAt)
    })
    await Promise.all(arrivals)
  }
  await Promise.all(viewers.map(hideTab))
  return latencies.toSorted((a, b) => a - b)
}

/** @returns the durations of the long tasks on the page's main thread */
async function timeDrawing(page: Page): Promise<number[]> {
  await showScreen(page, '#/memes')
  await page.getByText('Draw', { exact: true }).click()
  await page.bringToFront()
  await page.evaluate(WATCH_TASKS)
  const box = (await page.locator('.frame canvas').boundingBox())!
  const { height } = await status(page)
  for (let line = 0; line < DRAWING.lines; line++) {
    const [x, y] = [box.x + 40, box.y + 60 + line * 40]
    await page.mouse.move(x, y)
    await page.mouse.down()
    for (let point = 0; point < DRAWING.pointsPerLine; point++)
      await page.mouse.move(x + point * 12, y + 20 * Math.sin(point / 3))
    await page.mouse.up()
  }
  await waitForStatus(page, 'more blocks', each => each.height >= height + DRAWING.blocks, BLOCKS_MS)
  await page
    .getByText('red line')
    .nth(DRAWING.lines - 1)
    .waitFor()
  return page.evaluate('longTasks')
}

export async function memes({ tabs = String(DEFAULT_TABS) }: { tabs?: string | undefined }): Promise<Report> {
  const count = Number(tabs)
  if (!Number.isInteger(count) || count < 2) throw new Error(`--tabs must be a whole number from 2, not "${tabs}".`)
  await using browser = await launchBrowser()
  await using server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce' })
  const pages = await Promise.all(Array.from({ length: count }, () => joinTab(context, server.url, 'unseen')))
  for (const page of pages)
    await waitForStatus(page, 'a registered node', each => each.reasonCode === 'eligible', BLOCKS_MS)
  const [author, ...viewers] = pages as [Page, ...Page[]]
  await showTab(author)
  const latencies = await timeDeliveries(author, viewers)
  const tasks = await timeDrawing(author)

  const intervalMs = server.intervalMs!
  const timeRow = (what: string, ms: number) => ({
    what,
    absolute: formatDuration(ms),
    ratio: formatRatio(ms / intervalMs)
  })
  const longest = tasks.length === 0 ? `under ${LONG_TASK_MS} ms` : formatDuration(Math.max(...tasks))
  return {
    title: `Memes: ${count} tabs, a block every ${formatDuration(intervalMs)}`,
    ratioOf: 'block intervals',
    rows: [
      timeRow(`delivery to a gallery, median of ${latencies.length}`, median(latencies)),
      timeRow('delivery to a gallery, 95th percentile', latencies[Math.floor(latencies.length * 0.95)]!),
      { what: `drawing, main-thread tasks over ${LONG_TASK_MS} ms`, absolute: String(tasks.length), ratio: '' },
      { what: 'drawing, longest main-thread task', absolute: longest, ratio: '' }
    ]
  }
}
