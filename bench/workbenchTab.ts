/**
 * Measures how long a Chromium tab takes to find, shrink and draw Raft's Figure 8 bug, and how long
 * its main thread is busy at a time. The bug's link fixes a seed, so other seeds are measured too.
 */
import type { Page } from 'playwright-core'
import { launchBrowser } from '#e2e/support/chromium'
import { openPage } from '#e2e/support/page'
import { startStaticServer } from '#e2e/support/staticServer'
import { median } from './measure.ts'
import { formatDuration, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const ADDRESS = '#/lab/workbench/raft/figure-8'
/** The link is opened this often, each time with an empty cache. */
const VISITS = 3
/** The bug is also searched for from the seeds 1 to this number. */
const SEEDS = 10
/** The product's target for showing the counterexample. */
const TARGET_MS = 10_000
/** Chromium reports only tasks that take at least this long. */
const LONG_TASK_MS = 50

/** Keeps the longest task in `longestTaskMs`. */
const WATCH_TASKS = `window.longestTaskMs = 0
new PerformanceObserver(list => {
  for (const { duration } of list.getEntries()) longestTaskMs = Math.max(longestTaskMs, duration)
}).observe({ type: 'longtask' })`

interface Timing {
  ms: number
  longestTaskMs: number
}

/** @param since the page's clock when the wait began, or 0 for its navigation */
async function untilDrawn(page: Page, since: number): Promise<Timing> {
  await page.getByText(/^Broken in run/).waitFor()
  await page.locator('.viewer canvas').first().waitFor()
  return page.evaluate(`({ ms: performance.now() - ${since}, longestTaskMs })`)
}

async function attackFrom(page: Page, seed: number): Promise<Timing> {
  await page.getByLabel('Random seed', { exact: true }).fill(String(seed))
  const since = await page.evaluate<number>('longestTaskMs = 0, performance.now()')
  await page.getByRole('button', { name: 'Attack', exact: true }).click()
  return untilDrawn(page, since)
}

function rows(what: string, timings: readonly Timing[]): Row[] {
  const times = timings.map(({ ms }) => ms)
  const timeRow = (name: string, ms: number): Row => ({
    what: `${what}, ${name}`,
    absolute: formatDuration(ms),
    ratio: formatRatio(ms / TARGET_MS)
  })
  const longest = Math.max(...timings.map(({ longestTaskMs }) => longestTaskMs))
  const task = longest === 0 ? `under ${LONG_TASK_MS} ms` : formatDuration(longest)
  return [
    timeRow('fastest', Math.min(...times)),
    timeRow('median', median(times)),
    timeRow('slowest', Math.max(...times)),
    { what: `${what}, longest main-thread task`, absolute: task, ratio: '' }
  ]
}

export async function workbenchTab(): Promise<Report> {
  await using host = await startStaticServer()
  await using browser = await launchBrowser()
  const [visits, searches]: [Timing[], Timing[]] = [[], []]
  for (let visit = 1; visit <= VISITS; visit++) {
    const context = await browser.newContext()
    await context.addInitScript(WATCH_TASKS)
    const page = await openPage(context, `${host.url}${ADDRESS}`)
    visits.push(await untilDrawn(page, 0))
    if (visit === VISITS) {
      await page.getByText('Search settings').click()
      for (let seed = 1; seed <= SEEDS; seed++) searches.push(await attackFrom(page, seed))
    }
    await context.close()
  }
  return {
    title: 'Workbench: Raft’s Figure 8 bug in a tab',
    ratioOf: `of ${formatDuration(TARGET_MS)}`,
    rows: [...rows('opening its link', visits), ...rows(`Attack from seeds 1 to ${SEEDS}`, searches)]
  }
}
