/**
 * Counts the blocks that a miner wins against one rival. Keys, plots and time are fixed, so every
 * run produces the same chain.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { plotSeedAt } from '#agent/plotting'
import type { ScanName } from '#shared/space'
import { equalBytes } from '#core/encoding/bytes'
import { configWith } from '#core/families/registry'
import { plotRoot } from '#core/families/spacetime/plot'
import { spacetime } from '#core/families/spacetime/rules'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'
import { RULES_VERSION } from '#core/state/version'
import { TestCluster } from '../../testing/testCluster.ts'
import { MemoryFolder } from './memoryFolder.ts'
import { Miner } from './miner.ts'
import { PlotService } from './plotService.ts'

/** The number of blocks over which wins are counted. */
const BLOCKS = 40
/** The smallest plot that only the miner reads, in leaves. The node itself scans smaller ones. */
const LEAVES = 8192
const yieldToEventLoop = () => new Promise(resolve => setImmediate(resolve))

/**
 * Adds plots to a running room in which both agents have only the automatic plot.
 * @param sizes the leaves of each of the miner's plots
 * @param rivalLeaves the leaves of a plot that the rival adds
 * @returns the number of blocks won
 */
async function mine(scan: ScanName, sizes: number[], { rivalLeaves = 0, ...parameters } = {}) {
  const { value: config } = configWith(spacetime, 0, { maturity: 3, ...parameters })
  const cluster = new TestCluster({
    verify: () => true,
    founders: 2,
    parameters: { config, schemaVersion: RULES_VERSION }
  })
  // A node that has a name sends heartbeats and registers the automatic plot.
  for (const node of [0, 1]) cluster.open(node, null, `Agent ${node}`)
  for (const node of [0, 1]) cluster.give(node, { type: 'links', peers: [String(1 - node)] })
  const [core] = cluster.cores
  const thread = new PlotService({
    folderOf: async () => new MemoryFolder(),
    yieldToEventLoop: async () => undefined,
    now: () => 0,
    gpuGenerator: async () => null
  })
  const scans = []
  const answer = thread.answer.bind(thread)
  thread.answer = (...request) => (scans.unshift(answer(...request)), scans[0])
  const host = {
    core,
    now: () => cluster.now,
    submit: async intent => (cluster.submit(0, intent), { ok: true, value: { id: '' } }),
    found: (challenge, found) => cluster.give(0, { type: 'proved', challenge, answer: found }),
    count: () => undefined,
    log: () => undefined
  }
  const miner = new Miner(host, thread, 1)
  await miner.open()
  const runTo = async (height: number) => {
    while (core.tree.final.height < height) {
      cluster.run(1000)
      miner.tick()
      await Promise.all(scans.splice(0))
      await yieldToEventLoop()
    }
  }
  await runTo(8)
  if (rivalLeaves > 0) {
    const root = plotRoot(cluster.cores[1].publicKey, plotSeedAt(1), rivalLeaves, PAGE_FUNCTION)
    cluster.submit(1, { kind: 'plot', seed: plotSeedAt(1), leaves: rivalLeaves, leafFunction: PAGE_FUNCTION, root })
  }
  for (const [i, size] of sizes.entries()) await thread.make(plotSeedAt(i + 1), size)
  while ((await thread.plots()).some(({ state }) => state !== 'whole')) await yieldToEventLoop()
  await miner.runCommand({ kind: 'scan', how: scan })
  const from = 12 + 3 * sizes.length
  await runTo(from + BLOCKS)
  const blocks = Array.from({ length: BLOCKS }, (_, i) => core.tree.at(from + i)[0])
  expect(core.tree.final.state.plots()).toHaveLength((rivalLeaves > 0 ? 3 : 2) + sizes.length)
  return blocks.filter(({ header }) => equalBytes(header.proposer, core.publicKey)).length
}

it('an adaptive scan wins the same blocks as a full scan when the miner has real competition', async () => {
  // The miner has 79 % of the space.
  const wins = await mine('whole', [LEAVES], { rivalLeaves: LEAVES / 4 })
  expect(wins).toBeGreaterThan(0.65 * BLOCKS)
  expect(await mine('adaptive', [LEAVES], { rivalLeaves: LEAVES / 4 })).toBe(wins)
})

it('an adaptive scan of a dominant plot wins nearly every block', async () => {
  expect(await mine('adaptive', [2 * LEAVES])).toBeGreaterThanOrEqual(0.9 * BLOCKS)
})

it('a sample wins about as often as a sixteenth of the plot would', async () => {
  // With its automatic plot, the miner then has three quarters of the space that is read.
  const wins = await mine('sample', [LEAVES])
  expect(wins).toBeGreaterThan(0.6 * BLOCKS)
  expect(wins).toBeLessThan(0.9 * BLOCKS)
})

it('plots beyond the owner’s limit do not displace the proofs of the plot that counts', async () => {
  expect(await mine('whole', [LEAVES, LEAVES, LEAVES], { leavesPerOwner: LEAVES / 8 })).toBeGreaterThan(0.85 * BLOCKS)
})
