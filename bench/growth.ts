/**
 * Measures storage growth per hour for pruning and archive nodes, in a simulated room of ten nodes
 * with a block every two seconds.
 */
import { VerificationCache } from '#core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { createScenario } from '#sim/engine/scenario'
import { Simulation } from '#sim/engine/simulation'
import type { Report } from './report.ts'

const NODES = 10
const INTERVAL_MS = 2000
/**
 * The number of blocks before the first measurement. By then three state snapshots exist and
 * pruning has begun. The second measurement is taken BLOCKS blocks later.
 */
const WARM_UP_BLOCKS = 200
const BLOCKS = 1800
const TRANSFERS_PER_MINUTE = 12
const HOUR_MS = 3_600_000

const formatKiB = (bytes: number): string => `${(bytes / 1024).toFixed(0)} KiB`

export function growth(): Report {
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed: 1,
      nodes: NODES,
      byzantine: 0,
      blockIntervalMs: INTERVAL_MS,
      transfersPerMinute: TRANSFERS_PER_MINUTE,
      virtualMs: HOUR_MS * 4
    }),
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, cache: new VerificationCache() }
  )
  const height = (): number => Math.min(...simulation.nodes.map(({ core }) => core.tree.final.height))
  const runToHeight = (wanted: number): void => {
    while (height() < wanted) simulation.runUntil(simulation.now + INTERVAL_MS * 8)
  }
  // Odd nodes prune and even nodes keep all blocks (src/sim/engine/simNode.ts).
  const usedBytesOf = (parity: number): number =>
    Math.max(...simulation.nodes.filter(({ index }) => index % 2 === parity).map(({ store }) => store.usedBytes))
  runToHeight(WARM_UP_BLOCKS)
  const [from, started, before] = [height(), simulation.now, [usedBytesOf(0), usedBytesOf(1)] as const]
  runToHeight(from + BLOCKS)
  const hours = (simulation.now - started) / HOUR_MS
  const row = (what: string, parity: 0 | 1) => ({
    what,
    absolute: formatKiB(usedBytesOf(parity)),
    ratio: `${((usedBytesOf(parity) - before[parity]) / hours / 1024 / 1024).toFixed(2)} MiB/h`
  })
  return {
    title: `Storage per node: ${NODES} nodes, ${height()} blocks, ${TRANSFERS_PER_MINUTE} transfers a minute`,
    ratioOf: 'growth',
    rows: [row('archive node (all blocks)', 0), row('full node (blocks since the oldest of three snapshots)', 1)]
  }
}
