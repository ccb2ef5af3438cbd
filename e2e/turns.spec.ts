/**
 * Tests proposer turns in real tabs under the vision family, in which a randomly drawn leader
 * proposes first and backups follow. It covers the Turns screen, frozen and throttled workers, and
 * leaders that crash just before they propose. The tests share one room and must run in order,
 * because each leaves it in the state that the next one needs.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from './support/chromium'
import { crashTab, freezeWorkers, throttleWorkers } from './support/tabFaults'
import { joinTab, serverStatus, status, waitForAgreement, waitForStatus } from './support/node'
import { showTab, hideTab, showScreen } from './support/page'
import { withReport } from './support/report'
import type { MiningStatus } from './support/node'
import { startServer } from './support/server'
import type { RunningServer } from './support/server'
import { waitFor } from './support/wait'

const TABS = 4
const INTERVAL_MS = 1000
const CHAIN_MS = 120_000
/** How much of each second a throttled tab may run. */
const THROTTLED_RUN_MS = 200
/** The number of blocks over which block intervals are averaged for comparison. */
const WINDOW_BLOCKS = 8
const SLOT_MS = 1200
/**
 * The largest factor by which a slow tab may lengthen the mean block interval. The factor allows
 * for the leader's random delay, which is a third of the interval. It also allows for the wait for
 * a backup proposer whenever a frozen tab is the leader.
 */
const MAX_SLOWDOWN = 1.5
/**
 * The most blocks to wait for a given node's turn to propose. With five nodes, the wait is longer
 * only about once in ten thousand runs.
 */
const MAX_BLOCKS_UNTIL_TURN = 40
/** The maximum number of attempts to kill a leader's tab before that leader proposes its block. */
const MAX_KILLS = 6

interface BlockDetail {
  height: number
  parent: string
  proposer: string
  rank: number
  timestamp: number
  /** The public keys of the higher-ranked proposers that missed their turn for this block. */
  passedOver: string[]
}

describe('a room with a random leader and backup proposers (the vision family)', () => {
  let server: RunningServer
  const pages: Page[] = []
  let context: BrowserContext
  /** Blocks from a period when no tab was frozen or throttled. */
  let healthy: BlockDetail[]

  const mining = (page: Page): Promise<MiningStatus> =>
    page.evaluate(async () => {
      const current = await window.quorumble!.mining()
      if (current === null) throw new Error('the tab is not a node')
      return current
    })
  const block = (page: Page, height: number): Promise<BlockDetail> =>
    page.evaluate(async number => {
      const found = await window.quorumble!.block(number)
      if (!found.ok) throw new Error(found.message)
      const { parent, proposer, rank, timestamp, candidates } = found.value
      const passedOver = candidates.filter(other => other.rank < rank).map(other => other.proposer)
      return { height: number, parent, proposer, rank, timestamp, passedOver }
    }, height)
  const finalHeight = async (page: Page): Promise<number> => (await status(page)).finalHeight

  const join = (): Promise<Page> => joinTab(context, server.url, 'unseen')

  /**
   * Waits for `count` final blocks after the one in progress. Returns them, preceded by that block.
   */
  async function nextBlocks(page: Page, count: number): Promise<BlockDetail[]> {
    const from = (await finalHeight(page)) + 1
    await waitForStatus(page, `${count} more final blocks`, each => each.finalHeight >= from + count, CHAIN_MS)
    return Promise.all(Array.from({ length: count + 1 }, (_, i) => block(page, from + i)))
  }

  /**
   * Returns the mean time between blocks according to their timestamps. `lostSlots` says whether to
   * include the time spent waiting for proposers that missed their turn.
   */
  function meanBlockIntervalMs([before, ...blocks]: readonly BlockDetail[], lostSlots: 'counted' | 'left out'): number {
    const lost = lostSlots === 'counted' ? 0 : blocks.reduce((sum, { rank }) => sum + rank * SLOT_MS, 0)
    return (blocks.at(-1)!.timestamp - before!.timestamp - lost) / blocks.length
  }

  const report = (name: string, body: () => Promise<void>) =>
    withReport(
      name,
      () => pages,
      () => server.output(),
      body
    )

  beforeAll(async () => {
    server = await startServer({ intervalMs: INTERVAL_MS, env: { QUORUMBLE_FAMILY: 'vision' } })
    context = await (await sharedBrowser()).newContext()
    pages.push(...(await Promise.all(Array.from({ length: TABS }, join))))
    await waitFor(
      'all members to be eligible proposers and validators',
      async () => ({
        statuses: await Promise.all(pages.map(mining)),
        set: (await status(pages[0]!)).quorum.validators
      }),
      ({ statuses, set }) =>
        set === TABS + 1 && statuses.every(({ in_pool, backups }) => in_pool && backups.length === TABS),
      CHAIN_MS
    )
  })
  afterAll(async () => {
    await context?.close()
    await server?.stop()
  })

  it('shows the same leader and backup proposers for the next block in every tab, and keeps that list up to date', () =>
    report('turns screen', async () => {
      const page = pages[0]!
      await showScreen(page, '#/miner')
      await showTab(page)
      const heading = page.locator('section h2', { hasText: 'Next block' })
      await heading.waitFor()
      expect(await page.locator('section[aria-label="Can this node propose blocks?"] li').count()).toBe(5)
      const before = await heading.textContent()
      await waitFor(
        'the next height on the screen',
        () => heading.textContent(),
        text => text !== before,
        CHAIN_MS
      )
      // Tabs at the same height must compute the same proposer ranking.
      const rankings = await waitFor(
        'all tabs to be at the same height',
        () => Promise.all(pages.map(mining)),
        all => new Set(all.map(({ next_height }) => next_height)).size === 1,
        CHAIN_MS
      )
      expect(
        new Set(rankings.map(({ current_winner, backups }) => JSON.stringify([current_winner, backups]))).size
      ).toBe(1)
      await hideTab(page)
    }))

  it('continues while a tab’s worker is frozen, and the tab then catches up without signing twice', () =>
    report('frozen tab', async () => {
      const [watcher, , , frozen] = pages as [Page, Page, Page, Page]
      const own = (await mining(frozen)).my_node_id
      healthy = await nextBlocks(watcher, WINDOW_BLOCKS)
      const thaw = await freezeWorkers(frozen)
      let answered = false
      const asked = mining(frozen).then(() => (answered = true))
      const blocks = await nextBlocks(watcher, WINDOW_BLOCKS)
      expect(answered, 'the frozen node must not respond').toBe(false)
      const top = await finalHeight(watcher)
      await thaw()
      await asked
      await waitForStatus(frozen, 'the frozen tab to catch up', each => each.finalHeight >= top, CHAIN_MS)
      const [before, during] = [meanBlockIntervalMs(healthy, 'left out'), meanBlockIntervalMs(blocks, 'left out')]
      console.log(
        `mean block interval: ${before.toFixed(0)} ms normally, ${during.toFixed(0)} ms with one of ${TABS + 1} nodes frozen`
      )
      expect(during).toBeLessThanOrEqual(before * MAX_SLOWDOWN)
      await waitForAgreement(
        [watcher, frozen].map(page => () => status(page)),
        top + 2,
        CHAIN_MS
      )
      // The tab becomes a possible proposer again once its heartbeats reach the chain. A node
      // penalised for signing twice would stay excluded.
      await waitFor(
        'the previously frozen tab to be ranked as a proposer',
        () => mining(watcher),
        ({ current_winner, backups }) => [current_winner, ...backups].includes(own),
        CHAIN_MS
      )
    }))

  it('keeps its pace when one tab is throttled to a fifth of its running time, and that tab still proposes blocks and stays in sync', () =>
    report('throttled tab', async () => {
      const [watcher, , throttled] = pages as [Page, Page, Page]
      const own = (await mining(throttled)).my_node_id
      const release = await throttleWorkers(throttled, THROTTLED_RUN_MS)
      const blocks = await nextBlocks(watcher, 2 * WINDOW_BLOCKS)
      // The leader is drawn at random. A tab proposes about every fifth block, but sometimes waits
      // much longer.
      for (let more = 0; more < MAX_BLOCKS_UNTIL_TURN && !blocks.some(({ proposer }) => proposer === own); more++)
        blocks.push(...(await nextBlocks(watcher, 1)))
      const top = await finalHeight(watcher)
      await waitForStatus(
        throttled,
        'the throttled tab to reach the final head',
        each => each.finalHeight >= top,
        CHAIN_MS
      )
      await release()
      const [before, during] = [meanBlockIntervalMs(healthy, 'counted'), meanBlockIntervalMs(blocks, 'counted')]
      const made = blocks.filter(({ proposer }) => proposer === own).length
      const skipped = blocks.flatMap(({ passedOver }) => passedOver)
      const missed = skipped.filter(key => key === own).length
      console.log(
        `mean block interval: ${before.toFixed(0)} ms normally, ${during.toFixed(0)} ms with one of ${TABS + 1} nodes running ${THROTTLED_RUN_MS} ms per second; ` +
          `that node proposed ${made} of ${blocks.length} blocks and missed ${missed} turns, and the others missed ${skipped.length - missed}`
      )
      expect(during).toBeLessThanOrEqual(before * MAX_SLOWDOWN)
      expect(made, 'the throttled tab must propose a block').toBeGreaterThan(0)
    }))

  it('lets the first backup propose the block when the leader for the next height is killed', () =>
    report('killed winner', async () => {
      const [watcher] = pages as [Page]
      let seen: { height: number; dead: string; backup: string } | null = null
      for (let kills = 0; kills < MAX_KILLS && seen === null; kills++) {
        const keys = new Map(
          await Promise.all(pages.map(async page => [(await mining(page)).my_node_id, page] as const))
        )
        // Wait until a new height has just started, so that most of the block interval remains for
        // killing that height's leader.
        let height = Infinity
        const ranking = await waitFor(
          'a new height whose leader is another tab',
          () => mining(watcher),
          ({ current_winner, next_height }) => {
            const isNew = next_height > height
            height = next_height
            return isNew && current_winner !== null && keys.has(current_winner) && keys.get(current_winner) !== watcher
          },
          CHAIN_MS,
          INTERVAL_MS / 10
        )
        const victim = keys.get(ranking.current_winner!)!
        await crashTab(victim)
        pages.splice(pages.indexOf(victim), 1)
        await waitForStatus(
          watcher,
          'the killed leader’s height to become final',
          each => each.finalHeight >= ranking.next_height,
          CHAIN_MS
        )
        const made = await block(watcher, ranking.next_height)
        // The leader may have proposed before it was killed, or the first backup may have been late
        // too. In that case, try again.
        if (made.rank === 1) {
          seen = { height: ranking.next_height, dead: ranking.current_winner!, backup: ranking.backups[0]! }
          expect(made.proposer).toBe(ranking.backups[0])
        }
        pages.push(await join())
        await waitFor(
          'the replacement tab to become an eligible proposer',
          () => mining(pages.at(-1)!),
          ({ in_pool }) => in_pool,
          CHAIN_MS
        )
        // A killed node stays a validator until its heartbeats expire. With two of six dead, there
        // would be no quorum.
        const areAllPresent = ({ validators, present }: { validators: number; present: number }) =>
          validators === TABS + 1 && present === validators
        if (seen === null)
          await waitForStatus(
            watcher,
            'a validator set without the killed node',
            ({ quorum }) => areAllPresent(quorum),
            CHAIN_MS
          )
      }
      expect(seen, 'the first backup must replace one of the killed leaders').not.toBeNull()
      await waitForAgreement(
        [...pages.map(page => () => status(page)), () => serverStatus(server.url)],
        seen!.height + 3,
        CHAIN_MS
      )
    }))
})
