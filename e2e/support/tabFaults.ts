/**
 * Injects the faults that a browser or operating system can inflict on a tab: frozen workers,
 * throttled workers and crashes.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { hideTab, showTab } from './page.ts'

interface WorkerControls {
  /** Pauses the workers in the debugger, so that no timer fires and no message is handled. */
  pause(): Promise<void>
  resume(): Promise<void>
  /** Resumes the workers and detaches the debugger. */
  release(): Promise<void>
}

async function attachToWorkers(page: Page): Promise<WorkerControls> {
  const session = await page.context().newCDPSession(page)
  const workers: string[] = []
  session.on('Target.attachedToTarget', ({ sessionId, targetInfo }) => {
    if (targetInfo.type === 'worker') workers.push(sessionId)
  })
  await session.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false, flatten: false })
  let id = 0
  const sendToWorkers = async (method: string): Promise<void> => {
    const message = () => JSON.stringify({ id: ++id, method, params: {} })
    await Promise.all(
      workers.map(sessionId => session.send('Target.sendMessageToTarget', { sessionId, message: message() }))
    )
  }
  await sendToWorkers('Debugger.enable')
  return {
    pause: () => sendToWorkers('Debugger.pause'),
    resume: () => sendToWorkers('Debugger.resume'),
    async release() {
      await sendToWorkers('Debugger.resume')
      await sendToWorkers('Debugger.disable')
      await session.detach()
    }
  }
}

/**
 * Freezes every worker of the tab.
 * @returns a function that resumes them
 */
export async function freezeWorkers(page: Page): Promise<() => Promise<void>> {
  const workers = await attachToWorkers(page)
  await workers.pause()
  return () => workers.release()
}

/**
 * Locks the phone that shows a tab opened as `unseen`: hides the tab, and then freezes the page and
 * its workers.
 * @returns a function that unlocks the phone
 */
export async function lockPhone(page: Page): Promise<() => Promise<void>> {
  await hideTab(page)
  return freezePhone(page)
}

/** Like `lockPhone`, but the page gets no notice, so its node cannot say goodbye. */
export async function freezePhone(page: Page): Promise<() => Promise<void>> {
  const resumeWorkers = await freezeWorkers(page)
  const session = await page.context().newCDPSession(page)
  await session.send('Debugger.enable')
  await session.send('Debugger.pause')
  return async () => {
    // Disabling the debugger also resumes the page.
    await session.send('Debugger.disable')
    await session.detach()
    await resumeWorkers()
    await showTab(page)
  }
}

/**
 * Lets the tab's workers run for only part of each second, as in a background tab or on an
 * overheated phone.
 * @param runsMs how long they run in each second
 * @returns a function that ends the throttling
 */
export async function throttleWorkers(page: Page, runsMs: number): Promise<() => Promise<void>> {
  const workers = await attachToWorkers(page)
  let isThrottling = true
  const throttling = (async () => {
    while (isThrottling) {
      await workers.pause()
      await sleep(1000 - runsMs)
      await workers.resume()
      await sleep(runsMs)
    }
  })()
  return async () => {
    isThrottling = false
    await throttling
    await workers.release()
  }
}

/**
 * Kills the tab's renderer process, as memory pressure would, with no `pagehide` event and no last
 * write. The page cannot be used afterwards.
 */
export async function crashTab(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const crashed = new Promise<void>(resolve => page.once('crash', () => resolve()))
  // This command never gets a reply, because it kills the process that would send one.
  session.send('Page.crash').catch(() => undefined)
  await crashed
  await page.close()
}

/**
 * Keeps the page's main thread busy. It does so in a timer callback, because the browser reports
 * long tasks only for the page's own tasks.
 * @returns when the block began and ended, as Unix times in milliseconds
 */
export function blockMainThread(page: Page, durationMs: number): Promise<{ from: number; to: number }> {
  return page.evaluate(
    ms =>
      new Promise<{ from: number; to: number }>(resolve => {
        setTimeout(() => {
          const from = Date.now()
          while (Date.now() < from + ms) Math.sqrt(from)
          resolve({ from, to: Date.now() })
        })
      }),
    durationMs
  )
}

/** Ends all workers of a page. The page receives no event. */
export async function endWorkers(page: Page): Promise<void> {
  // A nested worker may already have ended with its parent.
  await Promise.allSettled(page.workers().map(worker => worker.evaluate(() => void setTimeout(() => close()))))
}
