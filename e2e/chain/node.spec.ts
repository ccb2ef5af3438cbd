/**
 * Tests the built app against the real server. Four tabs agree on one chain over WebRTC, and keep
 * making progress when the relay dies, a tab crashes or the network is partitioned. The crashed tab
 * returns with the same identity.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { crashTab } from '../support/tabFaults.ts'
import { hashAt, joinTab, serverStatus, status, waitForAgreement, waitForStatus } from '../support/node.ts'
import type { NodeStatus } from '../support/node.ts'
import { showTab, hideTab, showScreen } from '../support/page.ts'
import { reporter, withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { MIB, plots, waitForPlots } from '../support/plots.ts'
import { waitFor } from '../support/wait.ts'

/** A short interval, so that the validator set changes quickly. */
const BLOCK_INTERVAL_MS = 500
const JOIN_MS = 30_000
/**
 * The timeout for a change of the validator set. It covers a few epochs plus the time until a
 * silent validator's heartbeat expires, doubled for a busy machine.
 */
const SET_CHANGE_MS = 120_000
const BACK_AT_TIP_MS = 5_000
/**
 * The timeout for progress during a partition. It covers several consensus rounds, after which the
 * side without a quorum starts to build non-final (tentative) blocks.
 */
const TENTATIVE_MS = 60_000

const statusReaders = (pages: readonly Page[]): (() => Promise<NodeStatus>)[] => pages.map(page => () => status(page))

async function waitForMoreFinalBlocks(
  pages: readonly Page[],
  count: number,
  timeoutMs = SET_CHANGE_MS
): Promise<NodeStatus> {
  const from = Math.max(...(await Promise.all(pages.map(page => status(page)))).map(each => each.finalHeight))
  return (await waitForAgreement(statusReaders(pages), from + count, timeoutMs))[0]!
}

function hasDirectLinksTo(others: readonly NodeStatus[]): (each: NodeStatus) => boolean {
  return each =>
    others.every(
      other =>
        other.peerId === each.peerId ||
        each.peers.some(peer => peer.peerId === other.peerId && peer.transport === 'webrtc')
    )
}

async function waitForDirectLinks(pages: readonly Page[]): Promise<void> {
  const all = await Promise.all(pages.map(page => status(page)))
  await Promise.all(
    pages.map((page, i) =>
      waitForStatus(page, `tab ${i} to connect to all others by WebRTC`, hasDirectLinksTo(all), JOIN_MS)
    )
  )
}

async function waitForValidators(pages: readonly Page[], validators: number): Promise<void> {
  await Promise.all(
    pages.map((page, i) =>
      waitForStatus(
        page,
        `tab ${i} to be one of ${validators} validators`,
        each => each.validator && each.quorum.validators === validators,
        SET_CHANGE_MS
      )
    )
  )
}

/** Checks that the Node screen lists `what` among the missing browser features. */
async function expectMissing(page: Page, what: string): Promise<void> {
  await showScreen(page, '#/node')
  await showTab(page)
  await page.getByText(what, { exact: false }).first().waitFor()
  await hideTab(page)
}

// Two of the tabs use an insecure origin, like students who open a teacher's LAN address.
describe('four tabs and a server', () => {
  let server: RunningServer
  let contexts: BrowserContext[] = []
  let pages: Page[] = []

  beforeAll(async () => {
    server = await startServer({ by: 'npm start', intervalMs: BLOCK_INTERVAL_MS, args: ['--recovery', 'proven'] })
    const browser = await sharedBrowser()
    contexts = await Promise.all(Array.from({ length: 4 }, () => browser.newContext({ reducedMotion: 'reduce' })))
    const insecure = `http://${INSECURE_HOST}:${server.port}`
    pages = await Promise.all(contexts.map((context, i) => joinTab(context, i < 2 ? insecure : server.url, 'unseen')))
    // This tab will submit a transaction after the server is gone. Make it visible now, because
    // only visible tabs prefetch the code that builds transactions.
    await showTab(pages[2]!)
  })

  afterAll(async () => {
    await Promise.all(contexts.map(context => context.close()))
    await server?.stop()
  })

  const report = reporter(
    () => pages,
    () => server.output()
  )

  it('agree on ten final blocks, with the same hash and state root', () =>
    report('one chain', async () => {
      const all = await waitForAgreement([...statusReaders(pages), () => serverStatus(server.url)], 10, SET_CHANGE_MS)
      expect(new Set(all.map(each => each.networkId)).size).toBe(1)
      expect(new Set(all.map(each => each.agentId)).size).toBe(5)
    }))

  it('connect every pair of tabs by WebRTC', () => report('direct links', () => waitForDirectLinks(pages)))

  it('work on an insecure origin, where the Node screen lists the missing features', () =>
    report('insecure origin', async () => {
      expect(await Promise.all(pages.map(page => page.evaluate(() => window.isSecureContext)))).toEqual([
        false,
        false,
        true,
        true
      ])
      await expectMissing(pages[0]!, 'Secure origin')
      // An insecure origin has no origin private file system (OPFS), so the tab stores its
      // proof-of-space plots in a database.
      await plots(pages[0]!, { kind: 'make', bytes: MIB })
      await waitForPlots(pages[0]!, 'that are complete', ({ state }) => state === 'whole')
    }))

  it('all become validators (R9)', () => report('votes', () => waitForValidators(pages, 5)))

  it('keep finalising blocks after losing the relay and then one tab, and that tab returns as the same agent and catches up', () =>
    report('relay and tab killed', async () => {
      // Validators that have answered the authority's call in a stall would wait for it.
      await waitForMoreFinalBlocks(pages, 3)
      await server.kill()
      await waitForMoreFinalBlocks(pages, 5)
      // This is the tab's first transaction. The code that builds it was prefetched while the
      // server was running.
      const submitted = await pages[2]!.evaluate(() =>
        (window.quorumble as unknown as { submit(intent: unknown): Promise<{ ok: boolean; message?: string }> }).submit(
          {
            kind: 'poll',
            question: 'Who is still here?',
            options: ['I am', 'me too']
          }
        )
      )
      expect(submitted).toMatchObject({ ok: true })
      await hideTab(pages[2]!)
      // The server stops sending heartbeats and leaves the validator set. Three of the four tabs
      // are then a quorum.
      await waitForValidators(pages, 4)
      const lost = await status(pages[3]!)
      await crashTab(pages[3]!)
      const survivors = pages.slice(0, 3)
      await waitForMoreFinalBlocks(survivors, 3)
      // Restart the server so that the page can load and the tab can reconnect. The server adopts
      // the chain that the tabs built without it.
      server = await startServer({ port: server.port, dataDir: server.dataDir })
      const opened = Date.now()
      const back = await joinTab(contexts[3]!, server.url, 'unseen')
      pages[3] = back
      const tip = await waitFor(
        'the reopened tab to catch up',
        async () => ({ back: await status(back), other: await status(pages[0]!) }),
        both => both.back.finalHeight > lost.finalHeight && both.back.finalHeight >= both.other.finalHeight - 1,
        BACK_AT_TIP_MS
      )
      console.log(`the crashed tab caught up (height ${tip.back.finalHeight}) after ${Date.now() - opened} ms`)
      expect(tip.back.agentId).toBe(lost.agentId)
      await waitForMoreFinalBlocks(pages, 2)
    }))

  it('finalise blocks only on the administrator’s (authority’s) side of a partition, and lose no final block when the partition heals', () =>
    report('split', async () => {
      await waitForDirectLinks(pages)
      // Recovery must be proven, which takes three of the five: the server and the two tabs on its side.
      await waitForValidators(pages, 5)
      const ids = await Promise.all(pages.map(async page => (await status(page)).peerId))
      const serverPeerId = (await serverStatus(server.url)).peerId
      const peersToCut = (i: number): string[] => (i < 2 ? [ids[2]!, ids[3]!, serverPeerId] : [ids[0]!, ids[1]!])
      await Promise.all(pages.map((page, i) => page.evaluate(peers => window.quorumble!.cut(peers), peersToCut(i))))
      const [withoutAuthority, withAuthority] = [pages.slice(0, 2), pages.slice(2)]
      const stalled = await Promise.all(
        withoutAuthority.map((page, i) =>
          waitForStatus(
            page,
            `tab ${i} to build a tentative chain without a quorum`,
            each => each.reasonCode === 'no-quorum' && each.height >= each.finalHeight + 3,
            TENTATIVE_MS
          )
        )
      )
      await waitForMoreFinalBlocks(withAuthority, 5)
      const later = await Promise.all(
        withoutAuthority.map((page, i) =>
          waitForStatus(
            page,
            `tab ${i} to extend its tentative chain`,
            each => each.height > stalled[i]!.height,
            TENTATIVE_MS
          )
        )
      )
      later.forEach((each, i) => expect(each.finalHeight).toBe(stalled[i]!.finalHeight))
      const split = [...stalled, ...(await Promise.all(withAuthority.map(page => status(page))))]
      const finalHashes = await Promise.all(split.map((each, i) => hashAt(pages[i]!, each.finalHeight)))
      await Promise.all(pages.map(page => page.evaluate(() => window.quorumble!.cut([]))))
      await waitForMoreFinalBlocks(pages, 5)
      for (const page of pages)
        for (const [i, each] of split.entries()) expect(await hashAt(page, each.finalHeight)).toBe(finalHashes[i])
      // Check that the tabs tracked the outcomes of their block proposals throughout, and that the
      // server kept updating its metrics.
      const claims = await Promise.all(pages.map(page => page.evaluate(() => window.quorumble!.mining())))
      const outcomes = claims.flatMap(each => each!.recent_claims.map(([, { status: outcome }]) => outcome))
      expect(outcomes).toContain('accepted')
      expect(outcomes).toContain('lost')
      const metrics = await (await fetch(`${server.url}/metrics`)).text()
      expect(Number(/^quorumble_final_height (\d+)$/m.exec(metrics)?.[1])).toBeGreaterThan(split[0]!.finalHeight)
    }))

  it('treat a second tab of the same browser as a new agent', () =>
    report('second tab', async () => {
      const second = await joinTab(contexts[2]!, server.url, 'unseen')
      await waitForStatus(second, 'its registration', each => each.registration.registeredAt !== null, SET_CHANGE_MS)
      const [a, b] = [await status(pages[2]!), await status(second)]
      expect(b.agentId).not.toBe(a.agentId)
      expect(b.networkId).toBe(a.networkId)
      await second.evaluate(() => window.quorumble!.submit({ kind: 'leave' }))
      await second.close()
      await waitFor(
        'the second tab’s departure to be recorded in a block',
        () => pages[0]!.evaluate(() => window.quorumble!.log()),
        log => (log as { text: string }[]).some(({ text }) => text === `${b.name} no longer votes.`),
        SET_CHANGE_MS
      )
    }))
})

describe('a room without direct links', () => {
  it('lets three tabs join and finalise blocks through the relay alone', async () => {
    const server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
    const browser = await sharedBrowser()
    const contexts = await Promise.all(Array.from({ length: 3 }, () => browser.newContext()))
    const pages: Page[] = []
    try {
      await withReport(
        'over the relay alone',
        () => pages,
        () => server.output(),
        async () => {
          pages.push(
            ...(await Promise.all(
              contexts.map(context => joinTab(context, `${server.url}/?transports=relay`, 'unseen'))
            ))
          )
          await waitForValidators(pages, 4)
          const { finalHeight } = await serverStatus(server.url)
          await waitForAgreement(
            [...statusReaders(pages), () => serverStatus(server.url)],
            finalHeight + 4,
            SET_CHANGE_MS
          )
          for (const page of pages)
            expect(
              (await status(page)).peers.every(peer => peer.transport === 'websocket' || peer.transport === 'relayed')
            ).toBe(true)
          await expectMissing(pages[0]!, 'WebRTC')
        }
      )
    } finally {
      await Promise.all(contexts.map(context => context.close()))
      await server.stop()
    }
  })
})
