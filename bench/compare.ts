/**
 * `npm run compare [-- --write]` compares the consensus families (the rules that rank proposers) on
 * one seed, workload and fault plan. `--write` saves the result to docs/reference/comparison.md.
 * All rows of a table use the same nodes, keys, network and transfers; only the family and its
 * variant (mode) differ.
 */
import { writeFileSync } from 'node:fs'
import { toHex } from '#core/encoding/bytes'
import { FAMILIES } from '#core/families/registry'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { planFaults } from '#sim/faults/faultPlan'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { FAULT_FREE, createScenario } from '#sim/engine/scenario'
import type { Scenario } from '#sim/engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '#sim/engine/simulation'
import { parseFlags } from '#scripts/build/parseFlags'

const FILE = new URL('../docs/reference/comparison.md', import.meta.url)
const NODES = 7
const SEED = 7
const MINUTES = 10
const SLOW_MS = 750
/**
 * From this time on, the Byzantine nodes sign conflicting blocks whenever it is their turn to
 * propose.
 */
const EQUIVOCATION_START_MS = 120_000
/** A block counts as final for the room once this many nodes have finalised it. */
const QUORUM = Math.floor((2 * NODES) / 3) + 1

/**
 * Link latencies vary slightly, as on a real network. With equal latencies, competing blocks would
 * arrive at the same instant, and the simulator's event order would decide which gets the votes.
 */
const LINKS: Partial<Scenario> = { ...FAULT_FREE, latencyMs: [40, 60], diskMs: [0, 0] }

interface Experiment {
  name: string
  scenario: Partial<Scenario>
  /** The node that is switched off after the first minute, if any. */
  dead: number | null
  /**
   * The index of the node whose links have SLOW_MS of extra latency, or null if no node is slow.
   */
  slow: number | null
}

const EXPERIMENTS: readonly Experiment[] = [
  { name: 'No faults: links of 40 to 60 ms', scenario: LINKS, dead: null, slow: null },
  { name: 'Node 3 is switched off after a minute', scenario: LINKS, dead: 3, slow: null },
  { name: 'Node 3 is slow: its links take 800 ms', scenario: LINKS, dead: null, slow: 3 },
  {
    name: 'Standard faults and two Byzantine nodes',
    scenario: { taste: false, byzantine: 2, liars: ['equivocate'] },
    dead: null,
    slow: null
  }
]

interface Row {
  family: string
  heights: number
  medianMs: number
  p95Ms: number
  /**
   * The gossip traffic per block height, in bytes. A message is counted once for each node that
   * receives it.
   */
  bytesPerHeight: number
  forkedPerMille: number
  rank0PerMille: number
  shares: number[]
}

function measure(family: string, mode: number, experiment: Experiment): Row {
  const scenario = createScenario('standard', {
    nodes: NODES,
    byzantine: 0,
    ...experiment.scenario,
    seed: SEED,
    family,
    mode,
    blockIntervalMs: 2000,
    // Disable social transactions, such as memes and alliances. They depend on each run's state, so
    // the compared runs would get different workloads.
    socialPerMinute: 0,
    virtualMs: MINUTES * 60_000,
    healAtMs: experiment.scenario.byzantine ? MINUTES * 42_000 : 0
  })
  const delays: number[] = []
  const shares = Array.from({ length: NODES }, () => 0)
  const finalisedBy = new Map<number, Set<number>>()
  let bytes = 0
  let forked = 0
  let rank0Wins = 0
  const plan = planFaults(scenario).map(fault =>
    fault.kind === 'liar' ? { ...fault, at: EQUIVOCATION_START_MS } : fault
  )
  const simulation: Simulation = new Simulation(
    scenario,
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF },
    {
      sent: ({ message }) => void (bytes += message.bytes.length),
      event(node, event, now) {
        if (event.kind !== 'final') return
        const nodes = finalisedBy.getOrInsert(event.height, new Set())
        if (nodes.has(node)) return
        nodes.add(node)
        const { core } = simulation.nodes[node]!
        if (nodes.size === QUORUM) delays.push(now - simulation.checkers.timestampAt(event.height))
        if (nodes.size > 1) return
        if ((core.rounds.peek(event.height)?.notarisations.size ?? 0) > 1) forked++
        if (event.rank === 0) rank0Wins++
        const proposerIndex = simulation.nodes.findIndex(
          ({ signer }) => toHex(signer.publicKey) === toHex(event.proposer)
        )
        shares[proposerIndex] = (shares[proposerIndex] ?? 0) + 1
      }
    },
    plan
  )
  if (experiment.slow !== null) simulation.slow(experiment.slow, SLOW_MS)
  if (experiment.dead !== null) {
    simulation.runUntil(SIM_EPOCH_MS + 60_000)
    simulation.crash(experiment.dead, null)
  }
  simulation.runUntil(SIM_EPOCH_MS + scenario.virtualMs)
  delays.sort((a, b) => a - b)
  const heights = finalisedBy.size
  const at = (permille: number): number =>
    delays[Math.min(delays.length - 1, Math.floor((delays.length * permille) / 1000))] ?? 0
  return {
    family: `${family} ${FAMILIES.find(({ name }) => name === family)?.modes[mode] ?? ''}`.trim(),
    heights,
    medianMs: at(500),
    p95Ms: at(950),
    bytesPerHeight: Math.round(bytes / Math.max(1, heights)),
    forkedPerMille: Math.round((1000 * forked) / Math.max(1, heights)),
    rank0PerMille: Math.round((1000 * rank0Wins) / Math.max(1, heights)),
    shares
  }
}

function renderTable(experiment: Experiment): string {
  const lines = [
    `## ${experiment.name}`,
    '',
    '| Family, mode | Final heights | Median (ms) | 95th percentile (ms) | Gossip (kB) | Two notarised (%) | Rank 0 (%) | Blocks per node |',
    '|---|---|---|---|---|---|---|---|'
  ]
  for (const { name, modes } of FAMILIES) {
    // These runs have no alliances or reactions, without which backing draws as `lowestHash` does.
    for (const mode of [...modes.keys()].filter(each => modes[each] !== 'backed')) {
      const row = measure(name, mode, experiment)
      lines.push(
        `| ${row.family} | ${row.heights} | ${row.medianMs} | ${row.p95Ms} | ${(row.bytesPerHeight / 1000).toFixed(1)} | ${row.forkedPerMille / 10} | ${row.rank0PerMille / 10} | ${Math.min(...row.shares)}–${Math.max(...row.shares)} |`
      )
    }
  }
  return lines.join('\n')
}

const { values } = parseFlags({ options: { write: { type: 'boolean', default: false } } })
const text = `# Comparison of the families

\`npm run compare -- --write\` simulates each family with ${NODES} nodes for ${MINUTES} minutes, with seed ${SEED}, a block every 2 s, slots of
1.2 s and 12 transfers a minute. The rows of a table share their keys, network and faults.

- **Median** and **95th percentile** are the time from a block's timestamp until ${QUORUM} nodes have finalised it.
- **Gossip** is the traffic per height.
- **Two notarised** counts the heights at which two blocks got a quorum. Only one becomes final.
- **Rank 0** counts the blocks from the top-ranked proposer.
- **Blocks per node** is the fewest and most final blocks from one proposer.

Finality takes at least three message delays: the proposal and two votes. Spacetime needs two, because it announces blocks
early. Vision adds a random wait, and under firstToQuorum nodes rarely pick the same block first.

In the last table, two nodes equivocate from minute ${EQUIVOCATION_START_MS / 60_000} until they are convicted.

${EXPERIMENTS.map(renderTable).join('\n\n')}
`
console.log(text)
if (values.write) writeFileSync(FILE, text)
