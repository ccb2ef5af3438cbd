/**
 * Tests that a room with a long chain keeps finalising blocks while visitors join together, become
 * validators and leave one by one, and while the server restarts.
 */
import { rm } from 'node:fs/promises'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { crashTab } from '../support/tabFaults.ts'
import { longChain } from '../support/longChain.ts'
import { join, logOf, serverStatus, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { scaleBlockInterval, waitFor } from '../support/wait.ts'

const VISITORS = 4
/** A chain with about an hour of blocks, which is too many for a new node to replay. */
const LONG_CHAIN = { blocks: 2001, agents: 1, validators: 1, changes: 0, replaced: 0 }
const BECOME_VALIDATOR_MS = 60_000
/**
 * The timeout for recovering from a departure: five seconds to detect a vanished node, and then a
 * few blocks.
 */
const PAUSE_MS = 30_000

describe('a room that visitors join and leave', () => {
  let server: RunningServer
  let context: BrowserContext
  const pages: Page[] = []

  beforeAll(async () => {
    const { dataDir } = await longChain({ ...LONG_CHAIN, livingMs: scaleBlockInterval(1000) })
    server = await startServer({ by: 'npm start', dataDir })
    context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  })
  afterAll(async () => {
    await context?.close()
    await server?.stop()
    if (server !== undefined) await rm(server.dataDir, { recursive: true, force: true })
  })

  const report = reporter(
    () => pages.filter(page => !page.isClosed()),
    () => server.output()
  )
  const room = () => serverStatus(server.url)
  async function visitor(): Promise<Page> {
    const page = await openPage(context, server.url, 'unseen')
    pages.push(page)
    await join(page)
    return page
  }
  /** Stops the server gracefully and starts it again with the same data, as an operator would. */
  async function restartServer(args: string[] = []): Promise<void> {
    const { port, dataDir } = server
    await server.kill('SIGTERM')
    server = await startServer({ by: 'npm start', port, dataDir, args })
  }
  /** Joins in a new tab, and waits until it follows new final blocks. */
  async function joinRoom(): Promise<void> {
    const { finalHeight } = await room()
    const page = await visitor()
    const { reasonCode } = await waitForStatus(
      page,
      'two new final blocks',
      status => status.finalHeight >= finalHeight + 2,
      PAUSE_MS
    )
    expect(reasonCode).not.toBe('no-quorum')
  }
  async function keepsFinalising(): Promise<void> {
    const { finalHeight } = await room()
    await waitFor('two more final blocks', room, status => status.finalHeight >= finalHeight + 2, PAUSE_MS)
  }

  it('syncs a 2,000-block chain to four simultaneous visitors from a snapshot, and does not pause while they become validators', () =>
    report('joining', async () => {
      await Promise.all(Array.from({ length: VISITORS }, joinRoom))
      for (const page of pages) expect(await logOf(page)).toContain('Loaded the snapshot')
      await waitFor(
        'all four visitors in the validator set',
        room,
        ({ quorum }) => quorum.validators === VISITORS + 1,
        BECOME_VALIDATOR_MS
      )
      await keepsFinalising()
      expect(server.output()).not.toContain('The room is paused')
    }))

  it('still finalises blocks and admits a new visitor after tabs close, navigate away or crash and the server restarts', () =>
    report('leaving', async () => {
      const [closed, away, killed, last] = pages as [Page, Page, Page, Page]
      for (const leave of [
        () => closed.close(),
        () => away.goto('about:blank'),
        restartServer,
        () => crashTab(killed),
        () => last.close()
      ]) {
        await leave()
        await keepsFinalising()
      }
      await restartServer()
      await joinRoom()
    }))

  it('pauses when every visitor vanishes without notice, and continues after the operator forces a restart with --re-anchor', () =>
    report('vanishing', async () => {
      // One visitor is left from the previous test. With two more, the server holds a quarter of
      // the weight.
      const visitors = [pages.at(-1)!, await visitor(), await visitor()]
      await waitFor(
        'four validators',
        room,
        ({ quorum }) => quorum.validators === 4 && quorum.present === 4,
        BECOME_VALIDATOR_MS
      )
      await Promise.all(visitors.map(page => crashTab(page)))
      const output = async () => server.output()
      await waitFor(
        'the pause in the terminal',
        output,
        text => text.includes('The room is paused'),
        BECOME_VALIDATOR_MS
      )
      const { finalHeight, networkId } = await room()
      expect(await (await fetch(`${server.url}/healthz`)).json()).toMatchObject({ ok: true, paused: true })

      await restartServer(['--re-anchor'])
      await waitFor(
        'the forced restart',
        output,
        text => text.includes('The forced restart succeeded'),
        BECOME_VALIDATOR_MS
      )
      const after = await room()
      expect(after).toMatchObject({ networkId, quorum: { validators: 1 } })
      expect(after.finalHeight).toBeGreaterThan(finalHeight)
    }))
})
