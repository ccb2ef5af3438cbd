/**
 * Measures the CPU use of a tab, both visible and hidden, in a room of four tabs and a server. The
 * tabs are windows of one Chromium, each with its own origin and therefore its own storage.
 *
 * The result is the CPU time of all browser threads except the DevTools thread. Other load on the
 * machine raises it slightly, but not in proportion to that load.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { status, waitForStatus } from '#e2e/support/node'
import { startServer } from '#e2e/support/server'
import { formatDuration, formatNumber } from './report.ts'
import type { Report, Row } from './report.ts'
import { processesOf, threadTimes } from './threads.ts'
import type { ThreadTime } from './threads.ts'
import { Windows } from './windows.ts'

const TABS = 4
const BLOCK_INTERVAL_MS = 2000
/** Time allowed for all tabs to become validators, which takes more than two epochs. */
const JOIN_TIMEOUT_MS = 180_000
/**
 * The delay before each measurement, which lets CPU use settle. A newly opened page is still being
 * compiled, and a newly hidden page is still collecting garbage.
 */
const SETTLE_MS = 45_000
const MEASURED_MS = 60_000

type Part = 'the page' | 'the node and its workers' | 'painting' | 'browser and network'
const PARTS: readonly Part[] = ['the page', 'the node and its workers', 'painting', 'browser and network']

function partOf({ process, thread, main }: ThreadTime): Part | null {
  if (thread.startsWith('Chrome_DevTools')) return null
  if (process === 'GPU') return 'painting'
  if (process !== 'renderer') return 'browser and network'
  if (main) return 'the page'
  if (thread.startsWith('WebRTC') || thread.startsWith('Chrome_ChildIO')) return 'browser and network'
  return thread.startsWith('DedicatedWorker') ? 'the node and its workers' : 'painting'
}

/** Measures the CPU time of each part of the browser, in ms. */
async function measure(windows: Windows): Promise<{ wallMs: number; parts: Map<Part, number> }> {
  const before = threadTimes(await processesOf(windows.browser))
  const started = performance.now()
  await sleep(MEASURED_MS)
  const after = threadTimes(await processesOf(windows.browser))
  const parts = new Map<Part, number>()
  for (const [id, time] of after) {
    const part = partOf(time)
    if (part === null) continue
    parts.set(part, (parts.get(part) ?? 0) + time.ms - (before.get(id)?.ms ?? 0))
  }
  return { wallMs: performance.now() - started, parts }
}

async function openRoom(windows: Windows, url: string): Promise<Page[]> {
  const pages: Page[] = []
  for (let tab = 0; tab < TABS; tab++)
    pages.push(await windows.openWindow(url.replace('127.0.0.1', `tab-${tab}.localhost`)))
  await Promise.all(
    pages.map(async page => {
      await page.waitForFunction(() => window.quorumble !== undefined)
      await page.evaluate(() => window.quorumble!.join())
      await waitForStatus(
        page,
        'every tab to become a validator',
        each => each.validator && each.quorum.validators > TABS,
        JOIN_TIMEOUT_MS
      )
    })
  )
  return pages
}

export async function tabCost(): Promise<Report> {
  await using server = await startServer({ env: { QUORUMBLE_BLOCK_INTERVAL: String(BLOCK_INTERVAL_MS) } })
  await using windows = await Windows.open()
  const pages = await openRoom(windows, server.url)
  const rows: Row[] = []
  for (const condition of ['seen', 'hidden'] as const) {
    await windows.setVisible(condition === 'seen')
    await sleep(SETTLE_MS)
    const before = await status(pages[0]!)
    const { wallMs, parts } = await measure(windows)
    const after = await status(pages[0]!)
    const cores = (ms: number) => formatNumber(ms / wallMs / TABS)
    const blocks = after.finalHeight - before.finalHeight
    const total = [...parts.values()].reduce((sum, ms) => sum + ms, 0)
    rows.push({ what: `${condition}, ${blocks} blocks`, absolute: formatDuration(total), ratio: cores(total) })
    for (const part of PARTS)
      rows.push({
        what: `  ${part}`,
        absolute: formatDuration(parts.get(part) ?? 0),
        ratio: cores(parts.get(part) ?? 0)
      })
  }
  return {
    title: `CPU per tab: ${TABS} tabs and a server, a block every ${BLOCK_INTERVAL_MS / 1000} s, ${MEASURED_MS / 1000} s per condition`,
    ratioOf: 'cores per tab',
    rows
  }
}
