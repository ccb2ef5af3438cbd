/** Threads as the kernel sees them: what those of a browser have run, which is empty where there is no /proc, and who goes first. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from 'playwright-core'

/** A process of a browser and its kind in Chromium's words: `browser`, `renderer`, `GPU`, … */
export interface BrowserProcess {
  id: number
  type: string
}

export interface ThreadTime {
  process: string
  /** The kernel keeps fifteen letters of it. */
  thread: string
  /** The one that its process began with; a page's scripts run there. */
  main: boolean
  ms: number
}

export async function processesOf(browser: Browser): Promise<BrowserProcess[]> {
  const session = await browser.newBrowserCDPSession()
  const { processInfo } = await session.send('SystemInfo.getProcessInfo')
  await session.detach()
  return processInfo
}

/** How long each thread has run so far, by `pid/tid`. */
export function threadTimes(processes: readonly BrowserProcess[]): Map<string, ThreadTime> {
  const times = new Map<string, ThreadTime>()
  for (const { id: pid, type } of processes) {
    for (const tid of threadsOf(pid)) {
      const nanoseconds = textOf(`/proc/${pid}/task/${tid}/schedstat`)?.split(' ')[0]
      const name = textOf(`/proc/${pid}/task/${tid}/comm`)?.trim()
      if (nanoseconds === undefined || name === undefined) continue
      times.set(`${pid}/${tid}`, { process: type, thread: name, main: tid === String(pid), ms: Number(nanoseconds) / 1e6 })
    }
  }
  return times
}

/** Linux lets whoever is not root change the priority of one session in a tenth of a second. */
const BETWEEN_SESSIONS_MS = 150

/** From now on this process of ours runs only when nothing else wants a processor, as if it had a machine of its own. It must lead its own session. */
export async function giveWay(pid: number): Promise<void> {
  const last = constants.priority.PRIORITY_LOW
  for (const thread of [pid, ...threadsOf(pid).map(Number)]) setPriority(thread, last)
  // Linux shares time among sessions first, whatever the priorities of their threads are.
  const session = `/proc/${pid}/autogroup`
  if (existsSync(session)) writeFileSync(session, String(last))
  await sleep(BETWEEN_SESSIONS_MS)
}

function threadsOf(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/task`)
  } catch {
    return []
  }
}

/** @returns null when the thread or its process has just ended */
function textOf(path: string): string | null {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return null
  }
}
