/**
 * Reads the CPU time of a browser's threads from /proc. On systems without /proc, no thread times
 * are reported.
 */
import { readdirSync, readFileSync } from 'node:fs'
import type { Browser } from 'playwright-core'

/** A browser process and its Chromium type, such as `browser`, `renderer` or `GPU`. */
export interface BrowserProcess {
  id: number
  type: string
}

export interface ThreadTime {
  process: string
  /** The thread's name, which the kernel truncates to fifteen characters. */
  thread: string
  /** Whether this is the process's main thread, where a page's scripts run. */
  main: boolean
  ms: number
}

export async function processesOf(browser: Browser): Promise<BrowserProcess[]> {
  const session = await browser.newBrowserCDPSession()
  const { processInfo } = await session.send('SystemInfo.getProcessInfo')
  await session.detach()
  return processInfo
}

/** Returns the CPU time that each thread has used so far, keyed by `pid/tid`. */
export function threadTimes(processes: readonly BrowserProcess[]): Map<string, ThreadTime> {
  const times = new Map<string, ThreadTime>()
  for (const { id: pid, type } of processes) {
    for (const tid of threadsOf(pid)) {
      const nanoseconds = readOrNull(`/proc/${pid}/task/${tid}/schedstat`)?.split(' ')[0]
      const name = readOrNull(`/proc/${pid}/task/${tid}/comm`)?.trim()
      if (nanoseconds === undefined || name === undefined) continue
      times.set(`${pid}/${tid}`, {
        process: type,
        thread: name,
        main: tid === String(pid),
        ms: Number(nanoseconds) / 1e6
      })
    }
  }
  return times
}

function threadsOf(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/task`)
  } catch {
    return []
  }
}

/** @returns null if the thread or its process has just exited */
function readOrNull(path: string): string | null {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return null
  }
}
