/**
 * Tests proof of disk space in real tabs: a node that dedicates more disk space (a larger plot)
 * wins more blocks.
 */
import { expect, it } from 'vitest'
import type { Page } from 'playwright-core'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { MIB, plots, waitForPlots } from '../support/plots.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'

/**
 * The block interval, which leaves enough time for proofs of disk space to arrive when four tabs
 * share two cores.
 */
const INTERVAL_MS = 1000
/** The disk space that each tab dedicates to proof of space, in MiB. */
const PLOT_SIZES_MIB = [1, 2, 4, 8]
const BLOCKS = 60
/**
 * The timeout for the proof-of-space plots to be registered and become eligible, and the timeout
 * for the measured blocks to become final.
 */
const MATURITY_MS = 60_000
const CHAIN_MS = 120_000
/**
 * The test passes if the blocks' proposers have at least this mean plot size. The expected mean is
 * 5.67 MiB if wins are proportional to disk space, and 3.75 MiB if all tabs win equally often. The
 * bound was checked on 200,000 simulated samples of 60 blocks. It rejected 1 in 10,000 samples with
 * proportional wins, and 96 in 100 with equal wins.
 */
const MIN_MEAN_PLOT_MIB = 4.36

it('four tabs that dedicate 1, 2, 4 and 8 MiB of disk space win blocks in proportion to that space', async () => {
  const server = await startServer({ intervalMs: INTERVAL_MS, env: { QUORUMBLE_FAMILY: 'spacetime,maturity=4' } })
  const browser = await sharedBrowser()
  const contexts = await Promise.all(PLOT_SIZES_MIB.map(() => browser.newContext()))
  const pages: Page[] = []
  try {
    await withReport(
      'plots',
      () => pages,
      () => server.output(),
      async () => {
        pages.push(...(await Promise.all(contexts.map(context => joinTab(context, server.url, 'unseen')))))
        const owners = new Map<string, number>()
        for (const [i, page] of pages.entries()) {
          owners.set((await page.evaluate(() => window.quorumble!.mining()))!.my_node_id, PLOT_SIZES_MIB[i]!)
          await plots(page, { kind: 'make', bytes: PLOT_SIZES_MIB[i]! * MIB })
        }
        const maturePlots = await Promise.all(
          pages.map(page =>
            waitForPlots(page, 'that count in the room', ({ countsFrom }) => countsFrom !== null, MATURITY_MS)
          )
        )
        const from = Math.max(
          ...maturePlots.map(([plot]) => plot!.countsFrom!),
          (await status(pages[0]!)).finalHeight + 1
        )
        await waitForStatus(
          pages[0]!,
          `${BLOCKS} more blocks`,
          ({ finalHeight }) => finalHeight >= from + BLOCKS,
          CHAIN_MS
        )
        const proposers = await pages[0]!.evaluate(
          async ([first, count]) => {
            const found = await Promise.all(
              Array.from({ length: count! }, (_, i) => window.quorumble!.block(first! + i))
            )
            return found.map(block => (block.ok ? block.value.proposer : block.message))
          },
          [from, BLOCKS]
        )
        // Count the server's plot size as 0, because its default plot is a thousandth of the size
        // of the smallest tab's plot.
        const sizes = proposers.map(proposer => owners.get(proposer) ?? 0)
        const winsPerTab = (count: number): string =>
          PLOT_SIZES_MIB.map(size => sizes.slice(0, count).filter(each => each === size).length).join(' : ')
        console.log(`wins per tab: ${winsPerTab(20)} in the first 20 blocks, ${winsPerTab(BLOCKS)} in all ${BLOCKS}`)
        expect(sizes.reduce((sum, size) => sum + size, 0) / BLOCKS).toBeGreaterThan(MIN_MEAN_PLOT_MIB)
        const won = (await Promise.all(pages.map(page => plots(page)))).map(([plot]) => plot!.wins)
        expect(
          won.reduce((sum, wins) => sum + wins, 0),
          'the plots must count their own wins'
        ).toBeGreaterThanOrEqual(sizes.filter(size => size > 0).length)
      }
    )
  } finally {
    await Promise.all(contexts.map(context => context.close()))
    await server.stop()
  }
})
