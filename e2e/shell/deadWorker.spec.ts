/** Ends a tab's workers without an error event, as a browser that is short of memory may. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { auditView } from '../support/axe.ts'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { joinTab, serverStatus, status, waitForStatus } from '../support/node.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { endWorkers } from '../support/tabFaults.ts'
import { scaleTimeout } from '../support/wait.ts'

const FINAL_MS = 30_000
const NOTICE_MS = 90_000

let server: RunningServer

beforeAll(async () => {
  server = await startServer({ intervalMs: 1000 })
})
afterAll(() => server.stop())

async function joinAt(host: string): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await joinTab(context, `http://${host}:${server.port}`)
  await waitForStatus(page, 'a final block', ({ finalHeight }) => finalHeight > 0, FINAL_MS)
  return page
}

it.each([
  ['with Web Locks', 'localhost', 'Your node has stopped'],
  ['on plain http', INSECURE_HOST, 'Your node does not respond']
])('reports a dead worker %s, and restarts the same agent', async (_, host, heading) => {
  const page = await joinAt(host)
  const { agentId } = await status(page)
  const greenLight = page.locator('.status .up')
  await greenLight.waitFor()
  await endWorkers(page)
  await page.getByRole('heading', { name: heading }).waitFor({ timeout: scaleTimeout(NOTICE_MS) })
  expect(await greenLight.count()).toBe(0)
  expect(await auditView(page, heading)).toEqual([])

  const { finalHeight } = await serverStatus(server.url)
  await page.getByRole('button', { name: 'Restart the node' }).click()
  await greenLight.waitFor()
  const restarted = await waitForStatus(page, 'a new final block', own => own.finalHeight > finalHeight, FINAL_MS)
  expect(restarted.agentId).toBe(agentId)
})
