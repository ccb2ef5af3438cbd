/**
 * Measures how fast the simulator advances virtual time on one thread, with real nodes that encode,
 * sign and verify every message.
 */
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { createScenario } from '#sim/engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '#sim/engine/simulation'
import { timeOnce } from './measure.ts'
import { formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const SIZES = [4, 10, 30, 50]
/**
 * How long each room size is benchmarked, in wall-clock time. That is enough to simulate a few
 * minutes with four nodes, or a few blocks with fifty.
 */
const BUDGET_MS = 2_000
/** Virtual time between two checks of the wall clock. */
const STEP_MS = 1_000
/**
 * The virtual time that is simulated before timing starts, so that the nodes can connect and the
 * JIT compiler can warm up.
 */
const START_UP_MS = 6_000

/** Uses honest nodes and no faults, to measure normal operation rather than fault handling. */
function createFaultFreeSimulation(nodes: number): Simulation {
  const scenario = createScenario('standard', {
    seed: 1,
    nodes,
    byzantine: 0,
    healAtMs: 0,
    lossMilli: 0,
    duplicateMilli: 0,
    partitionMilli: 0,
    crashMilli: 0,
    freezeMilli: 0
  })
  return new Simulation(scenario, { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign })
}

function measure(nodes: number): Row {
  const simulation = createFaultFreeSimulation(nodes)
  simulation.runUntil(SIM_EPOCH_MS + START_UP_MS)
  const { messages: messagesBefore, now: before } = simulation
  let wallMs = 0
  while (wallMs < BUDGET_MS) wallMs += timeOnce(() => simulation.runUntil(simulation.now + STEP_MS))
  const { finalHeight } = simulation.result()
  if (finalHeight === 0) throw new Error(`the run with ${nodes} nodes finalised no block`)
  const messages = simulation.messages - messagesBefore
  return {
    what: `${nodes} nodes, ${finalHeight} final blocks`,
    absolute: `${formatNumber((messages / wallMs) * 1000)} messages/s`,
    ratio: formatRatio((simulation.now - before) / wallMs)
  }
}

export function simulator(): Report {
  return { title: 'Simulator: one thread', ratioOf: 'virtual s per real s', rows: SIZES.map(measure) }
}
