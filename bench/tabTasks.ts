/**
 * Counts long main-thread tasks on the Live screen as blocks arrive, in a room of one visible tab
 * and nine servers on the same machine. The servers first compete with the tab for CPU. They then
 * run at the lowest priority, to approximate nodes on other devices.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { status, waitForStatus } from '../e2e/support/node'
import { startServer } from '../e2e/support/server'
import { formatDuration, formatNumber } from './report'
import type { Report, Row } from './report'
import { lowerPriority } from './threads'
import { Windows } from './windows'

const NODES = 10
const BLOCK_INTERVAL_MS = 2000
/** Time allowed for all nodes to become validators, which takes more than two epochs. */
const JOIN_TIMEOUT_MS = 180_000
/**
 * How long each measurement lasts, which is sixty blocks. The tab is measured once with the servers
 * at normal priority and once at the lowest priority.
 */
const MEASURED_MS = 120_000

export async function tabTasks(): Promise<Report> {
  const first = await startServer({ env: { QUORUMBLE_BLOCK_INTERVAL: String(BLOCK_INTERVAL_MS) } })
  const servers = [first]
  const windows = await Windows.open()
  try {
    while (servers.length < NODES - 1) servers.push(await startServer({ env: { QUORUMBLE_JOIN: first.url } }))
    const page = await windows.openWindow(first.url)
    await page.waitForFunction(() => window.quorumble !== undefined)
    await page.evaluate(() => window.quorumble!.join())
    await waitForStatus(
      page,
      'all ten nodes to become validators',
      ({ quorum }) => quorum.validators === NODES,
      JOIN_TIMEOUT_MS
    )
    const longTasks = await page.evaluateHandle(() => {
      const tasks: number[] = []
      new PerformanceObserver(list => tasks.push(...list.getEntries().map(task => task.duration))).observe({
        type: 'longtask'
      })
      return tasks
    })
    const drainTasks = () => longTasks.evaluate(tasks => tasks.splice(0))
    const measure = async (what: string): Promise<Row> => {
      await drainTasks()
      const before = await status(page)
      await sleep(MEASURED_MS)
      const tasks = await drainTasks()
      const blocks = (await status(page)).finalHeight - before.finalHeight
      return {
        what: `${what}, ${blocks} blocks`,
        absolute: tasks.map(ms => formatDuration(ms)).join(', ') || 'none',
        ratio: formatNumber(tasks.length / blocks)
      }
    }
    const rows = [await measure('servers at normal priority')]
    for (const { pid } of servers) await lowerPriority(pid)
    rows.push(await measure('servers at lowest priority'))
    await page.evaluate('setTimeout(() => { for (const until = Date.now() + 80; Date.now() < until; ); })')
    await sleep(BLOCK_INTERVAL_MS)
    if ((await drainTasks()).length === 0)
      throw new Error('a deliberate long task was not detected, so the results would be meaningless')
    return {
      title: `Tasks above 50 ms on the Live screen: ${NODES} nodes, ${MEASURED_MS / 1000} s per phase`,
      ratioOf: 'tasks per block',
      rows
    }
  } finally {
    await windows.close()
    await Promise.all(servers.map(server => server.stop()))
  }
}
