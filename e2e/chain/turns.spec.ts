/**
 * Tests proposer turns in real tabs under the vision family, in which a randomly drawn leader
 * proposes first and backups follow. It covers the list of turns, frozen and throttled workers, and
 * leaders that crash just before they propose. The tests share one room and must run in order,
 * because each leaves it in the state that the next one needs.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { crashTab, freezeWorkers, throttleWorkers } from '../support/tabFaults.ts'
import { hashAt, joinTab, serverStatus, status, waitForAgreement, waitForStatus } from '../support/node.ts'
import { showTab, hideTab, showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import type { MiningStatus } from '../support/node.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const TABS = 4
const INTERVAL_MS = 1000
const CHAIN_MS = 120_000
/** How much of each second a throttled tab may run. */
const THROTTLED_RUN_MS = 200
/** The number of blocks that must be unaffected by a slow tab. */
const WINDOW_BLOCKS = 8
/** The maximum number of attempts to kill a leader's tab before that leader proposes its block. */
const MAX_KILLS = 6

interface BlockDetail {
  height: number
  proposer: string
  rank: number
  /** The public keys of the higher-ranked proposers that missed their turn for this block. */
  passedOver: string[]
  /** The public keys of the validators whose votes notarised this block, or none if unknown. */
  voters: string[]
}

describe('a room with a random leader and backup proposers (the vision family)', () => {
  let server: RunningServer
  const pages: Page[] = []
  let context: BrowserContext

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
      const { proposer, rank, candidates, notarisation } = found.value
      const passedOver = candidates.filter(other => other.rank < rank).map(other => other.proposer)
      const voters = notarisation?.signatures.map(({ voter }) => voter) ?? []
      return { height: number, proposer, rank, passedOver, voters }
    }, height)
  const finalHeight = async (page: Page): Promise<number> => (await status(page)).finalHeight

  const join = (): Promise<Page> => joinTab(context, server.url, 'unseen')

  /** Collects the final blocks that are proposed from now on, until `isEnough` accepts them. */
  async function blocksUntil(
    page: Page,
    what: string,
    isEnough: (blocks: BlockDetail[]) => boolean
  ): Promise<BlockDetail[]> {
    // The block after the head may have been proposed already.
    const from = (await status(page)).height + 2
    const blocks: BlockDetail[] = []
    async function collect(): Promise<BlockDetail[]> {
      const top = await finalHeight(page)
      while (from + blocks.length <= top) blocks.push(await block(page, from + blocks.length))
      return blocks
    }
    return waitFor(what, collect, isEnough, CHAIN_MS)
  }

  /**
   * Whether a slow node cost this block nothing but that node's own turn: no other proposer was
   * passed over, and the block was notarised without waiting for the slow node's vote.
   */
  const isUnhinderedBy =
    (slow: string) =>
    ({ passedOver, voters }: BlockDetail): boolean =>
      passedOver.every(key => key === slow) && voters.length > 0 && !voters.includes(slow)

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
      await showScreen(page, '#/chain?open=turns')
      await showTab(page)
      const heading = page.locator('section h3', { hasText: 'In line for block' })
      await heading.waitFor()
      expect(await page.getByRole('region', { name: 'Turns' }).locator('ol li').count()).toBe(TABS + 1)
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
      await showScreen(page, '#/node')
      await page
        .getByRole('region', { name: 'Health' })
        .getByText('Your node proposes a block when it has a turn.')
        .waitFor()
      await hideTab(page)
    }))

  it('continues while a tab’s worker is frozen, and the tab then catches up without signing twice', () =>
    report('frozen tab', async () => {
      const [watcher, , , frozen] = pages as [Page, Page, Page, Page]
      const own = (await mining(frozen)).my_node_id
      const thaw = await freezeWorkers(frozen)
      let answered = false
      const asked = mining(frozen).then(() => (answered = true))
      const blocks = await blocksUntil(
        watcher,
        'blocks that the frozen tab does not hinder',
        all => all.filter(isUnhinderedBy(own)).length >= WINDOW_BLOCKS
      )
      expect(blocks.map(({ proposer }) => proposer)).not.toContain(own)
      expect(answered, 'the frozen node must not respond').toBe(false)
      const top = await finalHeight(watcher)
      await thaw()
      await asked
      await waitForStatus(frozen, 'the frozen tab to catch up', each => each.finalHeight >= top, CHAIN_MS)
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

  it('does not wait for a tab that is throttled to a fifth of its running time, and that tab still proposes blocks and stays in sync', () =>
    report('throttled tab', async () => {
      const [watcher, , throttled] = pages as [Page, Page, Page]
      const own = (await mining(throttled)).my_node_id
      await waitForStatus(
        watcher,
        'all tabs to be validators',
        ({ quorum }) => quorum.validators === TABS + 1,
        CHAIN_MS
      )
      const release = await throttleWorkers(throttled, THROTTLED_RUN_MS)
      await blocksUntil(
        watcher,
        'a block from the throttled tab, and blocks that it does not hinder',
        all => all.some(({ proposer }) => proposer === own) && all.filter(isUnhinderedBy(own)).length >= WINDOW_BLOCKS
      )
      const top = await finalHeight(watcher)
      await waitForStatus(
        throttled,
        'the throttled tab to reach the final head',
        each => each.finalHeight >= top,
        CHAIN_MS
      )
      await release()
      expect(await hashAt(throttled, top)).toBe(await hashAt(watcher, top))
    }))

  it('lets the first backup propose the block when the leader for the next height is killed', () =>
    report('killed winner', async () => {
      const [watcher] = pages as [Page]
      let seen: { height: number; dead: string; backup: string } | null = null
      for (let kills = 0; kills < MAX_KILLS; kills++) {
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
          break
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
