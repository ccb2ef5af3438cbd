/**
 * Tests what a tab does when its server opens a new network. The tab notices immediately, can save
 * its old key and chain to a file, and joins the new network with one tap.
 */
import { rm } from 'node:fs/promises'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { join, serverStatus, status, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

/**
 * The number of new final blocks to wait for before closing a tab. Without this wait, the tab might
 * not yet have stored the blocks that it has just finalised or synced.
 */
const MIN_FINAL_BLOCKS = 3
const BLOCKS_MS = 30_000

describe('a server that opens a new network', () => {
  let server: RunningServer
  let context: BrowserContext
  let page: Page

  beforeAll(async () => {
    server = await startServer({ intervalMs: 500 })
    context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  })
  afterAll(async () => {
    await context?.close()
    await server?.stop()
    if (server !== undefined) await rm(server.dataDir, { recursive: true, force: true })
  })

  const report = reporter(
    () => (page === undefined || page.isClosed() ? [] : [page]),
    () => server.output()
  )
  const roomStatus = () => serverStatus(server.url)

  /** Restarts the server at the same address with a new network, archiving the old data. */
  async function restartWithNewNetwork(): Promise<void> {
    const { port, dataDir } = server
    await server.kill('SIGTERM')
    server = await startServer({ port, dataDir, intervalMs: 500, env: { QUORUMBLE_NEW_NETWORK: '1' } })
  }

  const waitForRegistration = () =>
    waitForStatus(
      page,
      'the agent’s registration to be final',
      ({ registration, finalHeight }) =>
        registration.registeredAt !== null && finalHeight > registration.registeredAt + MIN_FINAL_BLOCKS,
      BLOCKS_MS
    )

  /**
   * Saves the key and chain through the page.
   * @returns the size of the downloaded file in bytes
   */
  async function saveNodeFile(): Promise<number> {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save my key and chain' }).click()
    ])
    expect(download.suggestedFilename()).toMatch(/^quorumble-.+[.]node$/)
    await page.getByText('Keep this file private, because anyone who has it can act as your agent').first().waitFor()
    let bytes = 0
    for await (const part of await download.createReadStream()) bytes += (part as Buffer).length
    return bytes
  }

  it('causes both an open tab and a reopened tab to report the change, and each tab can save its old key and chain', () =>
    report('new network', async () => {
      page = await openPage(context, server.url)
      const first = await join(page)
      // A tab whose agent is not registered yet has nothing to save, and moves without asking.
      await waitForRegistration()
      // Restart while the page has not yet loaded all of its code.
      await restartWithNewNetwork()
      await page.getByRole('heading', { name: 'The server has opened a new room' }).waitFor()
      expect(await audit(page, 'a new room')).toEqual([])
      expect(await saveNodeFile()).toBeGreaterThan(1000)
      await page.getByRole('button', { name: 'Join the new room' }).click()
      const second = await roomStatus()
      expect(second.networkId).not.toBe(first.networkId)
      await waitForStatus(
        page,
        'the new room',
        each => each.networkId === second.networkId && each.finalHeight > second.finalHeight + MIN_FINAL_BLOCKS,
        BLOCKS_MS
      )
      await waitForRegistration()
      // A busy disk can take seconds to store the first blocks, and closing the tab before then
      // would lose them.
      const storedBytes = () =>
        page.evaluate(async () => {
          const file = await window.quorumble!.exportNode()
          return file.ok ? file.value.length : 0
        })
      await waitFor('the new room’s blocks to be stored', storedBytes, bytes => bytes > 1000, BLOCKS_MS)

      await page.close()
      await restartWithNewNetwork()
      page = await openPage(context, server.url)
      await page.getByRole('heading', { name: 'A new room since your last visit' }).waitFor()
      expect(await saveNodeFile()).toBeGreaterThan(1000)
      await page.getByRole('button', { name: 'OK', exact: true }).click()
      await page.getByRole('heading', { name: 'A new room since your last visit' }).waitFor({ state: 'detached' })
      expect((await status(page)).networkId).toBe((await roomStatus()).networkId)
    }))
})
