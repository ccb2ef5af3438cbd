/**
 * Measures how long a room stalls when several validators leave together and the room has to
 * recover without them (R13, R14). A server and nine visitors vote, with a block every two seconds.
 * Some visitors then leave, either with a goodbye message (a closed tab) or silently. The result is
 * the virtual time until the server finalises two more blocks.
 */
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { createScenario } from '#sim/engine/scenario'
import { Simulation } from '#sim/engine/simulation'
import { formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const VISITORS = 9
const SEEDS = [1, 2, 3]
/** The virtual time allowed for every visitor to register and become a validator. */
const JOIN_MS = 80_000
const STEP_MS = 100
/** A room without a final block for this long is reported as paused. */
const TIMEOUT_MS = 40_000
const BLOCK_MS = 2000

const platform = {
  fastVerify: createNodeFastVerifier(),
  fastSign: nodeFastSign,
  vrf: MODEL_VRF,
  trustOwn: true,
  cache: new VerificationCache()
}

/** @returns the virtual time until two more blocks are final, in ms */
function measureStall(seed: number, leavers: number, withGoodbye: boolean): number {
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed,
      nodes: VISITORS + 1,
      recovery: 'anchored',
      minCommittee: 4,
      heartbeatTtl: 16,
      membership: MEMBERSHIP_OPEN,
      transfersPerMinute: 0,
      socialPerMinute: 0,
      genesis: ([founder]) => ({ founders: [{ publicKey: founder!.publicKey, name: 'Server' }] })
    }),
    platform
  )
  const { rounds, tree } = simulation.nodes[0]!.core
  simulation.runUntil(simulation.now + JOIN_MS)
  const voters = rounds.setAt(tree.final.height + 1)?.weights.size
  if (voters !== VISITORS + 1) throw new Error(`Expected ${VISITORS + 1} validators, but the room has ${voters}.`)
  const leaving = Array.from({ length: leavers }, (_, i) => i + 1)
  if (withGoodbye) {
    for (const node of leaving) simulation.submit(node, { kind: 'leave' })
    simulation.runUntil(simulation.now + STEP_MS)
  }
  for (const node of leaving) simulation.crash(node, null)
  const [from, since] = [tree.final.height, simulation.now]
  while (tree.final.height < from + 2 && simulation.now < since + TIMEOUT_MS)
    simulation.runUntil(simulation.now + STEP_MS)
  return simulation.now - since
}

function row(leavers: number, withGoodbye: boolean): Row {
  const longest = Math.max(...SEEDS.map(seed => measureStall(seed, leavers, withGoodbye)))
  const how = withGoodbye ? 'close their tabs' : 'disappear without a goodbye'
  return {
    what: `${leavers} of ${VISITORS + 1} validators ${how}`,
    ...(longest >= TIMEOUT_MS
      ? { absolute: 'paused', ratio: '' }
      : { absolute: `${formatNumber(longest / 1000)} s`, ratio: formatRatio(longest / (2 * BLOCK_MS)) })
  }
}

export function leaving(): Report {
  return {
    title: `Virtual time until the server finalises two more blocks, worst of ${SEEDS.length} seeds`,
    ratioOf: 'vs two block intervals',
    rows: [3, 5, 6, 8, 9].flatMap(leavers => [row(leavers, true), row(leavers, false)])
  }
}
