/**
 * Tests that a starting tab never loses its identity (agent) because storage is slow, full or in
 * use by another tab.
 */
import type { Page, Route, Worker } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { INSECURE_HOST } from '../support/chromium.ts'
import { join, joinTab, status, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { withoutServer } from '../support/withoutServer.ts'

const START_MS = 60_000

const agentOf = async (page: Page): Promise<string> =>
  (await waitForStatus(page, 'a running node', each => each.agentId !== '', START_MS)).agentId

const insecure = (url: string): string => url.replace('127.0.0.1', INSECURE_HOST)

/**
 * Blocks every attempt to open a database until the returned function is called. The attempts queue
 * behind an upgrade, which waits for a connection that stays open. The upgrade aborts, so the
 * database is unchanged.
 */
async function stallDatabase(page: Page, name: string): Promise<() => Promise<void>> {
  const connection = await page.evaluateHandle(async database => {
    const opening = indexedDB.open(database)
    await new Promise(resolve => (opening.onsuccess = resolve))
    const upgrade = indexedDB.open(database, opening.result.version + 1)
    upgrade.onupgradeneeded = () => upgrade.transaction!.abort()
    await new Promise(resolve => (upgrade.onblocked = resolve))
    return opening.result
  }, name)
  return () => connection.evaluate(db => db.close())
}

/**
 * Keeps the node's worker in one long task, as a slow device does, until the returned function is
 * called.
 */
async function occupyNodeWorker(page: Page): Promise<() => Promise<void>> {
  const worker: Worker = page.workers().find(each => each.url().includes('node.worker'))!
  // A synchronous request waits without returning to the worker's event loop.
  const held = Promise.withResolvers<Route>()
  await page.context().route('**/held', route => held.resolve(route))
  const task = worker.evaluate(() => {
    const request = new XMLHttpRequest()
    request.open('GET', 'held', false)
    request.send()
  })
  const route = await held.promise
  return async () => {
    expect(await Promise.race([task.then(() => 'finished'), page.evaluate(() => 'busy')])).toBe('busy')
    await route.fulfill({ body: '' })
    await task
  }
}

describe('a starting tab', () => {
  const visit = withoutServer()

  it('reports that its database is slow to open, and keeps its stored identity even if the user meanwhile joins with a temporary identity', () =>
    visit('slow database', async ({ url, context, pages }) => {
      const page = await joinTab(context, url)
      const other = await openPage(context, `${url}no-such-page`)
      pages.push(page)
      const { agentId, networkId } = await status(page)
      const resume = await stallDatabase(other, `quorumble/${networkId.slice(0, 16)}/0`)

      await page.reload()
      await page.getByText('Waiting for the browser’s storage').first().waitFor()
      await page.getByRole('button', { name: 'Join as a temporary agent' }).click()
      expect(await agentOf(page)).not.toBe(agentId)
      await showScreen(page, '#/node')
      await page.getByText('You joined as a temporary agent').waitFor()

      await page.reload()
      await page.getByText('Waiting for the browser’s storage').first().waitFor()
      await resume()
      expect(await agentOf(page)).toBe(agentId)
    }))

  it('never takes an identity that another, busy tab is using on plain HTTP, and regains its own identity when reloaded or reopened', () =>
    visit('busy tab', async ({ url, context, pages }) => {
      const first = await joinTab(context, insecure(url), 'unseen')
      pages.push(first)
      expect(await first.evaluate(() => 'locks' in navigator)).toBe(false)
      const { agentId } = await status(first)

      const free = await occupyNodeWorker(first)
      const second = await joinTab(context, insecure(url), 'unseen')
      pages.push(second)
      const agents = [agentId, await agentOf(second)]
      expect(agents[1]).not.toBe(agentId)
      await free()
      expect(await agentOf(first)).toBe(agentId)

      await Promise.all(pages.map(page => page.reload()))
      expect(await Promise.all(pages.map(agentOf))).toEqual(agents)
      await first.close()
      pages[0] = await joinTab(context, insecure(url), 'unseen')
      expect(await agentOf(pages[0])).toBe(agentId)
    }))

  it.each([
    ['localhost', (url: string) => url],
    ['plain http', insecure]
  ])(
    'reports a full storage quota when the page is served on %s, and starts its node once storage space is freed',
    (name, address) =>
      visit(`quota at start on ${name}`, async ({ url, context, pages }) => {
        const page = await openPage(context, address(url))
        pages.push(page)
        const cdp = await context.newCDPSession(page)
        const { origin } = new URL(page.url())
        await cdp.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
        await page.evaluate(() => window.quorumble!.join())
        await page.getByText('storage space that the browser gives this site is used up').first().waitFor()
        await page.getByRole('button', { name: 'Join as a temporary agent' }).waitFor()

        await cdp.send('Storage.overrideQuotaForOrigin', { origin })
        const { agentId } = await join(page)
        await page.reload()
        expect(await agentOf(page)).toBe(agentId)
      })
  )
})
