/** Counts the gossip of a fault-free simulated room, in which each node gets each message once. */
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { FAULT_FREE, createScenario } from '#sim/engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '#sim/engine/simulation'

/** The start of a run is not counted, because the nodes exchange handshakes then. */
const WARM_UP_MS = 10_000
/** The counted time, which covers several heartbeat transactions of each node. */
const MEASURED_MS = 64_000

export interface SimulatedTraffic {
  /** The bytes of all messages per final block, counted once for each receiver. */
  bytesPerBlock: number
  /** The CPU time that the simulator needs per node and block. Its nodes share signature checks. */
  msPerBlock: number
}

export function simulateTraffic(nodes: number, blockIntervalMs: number): SimulatedTraffic {
  const scenario = createScenario('standard', {
    ...FAULT_FREE,
    nodes,
    byzantine: 0,
    seed: 1,
    family: 'midnight',
    blockIntervalMs,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    virtualMs: WARM_UP_MS + MEASURED_MS,
    healAtMs: 0
  })
  let [bytes, height] = [0, 0]
  const simulation = new Simulation(
    scenario,
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF },
    {
      sent: ({ message }) => void (bytes += message.bytes.length),
      event(_node, event) {
        if (event.kind === 'final') height = Math.max(height, event.height)
      }
    }
  )
  simulation.runUntil(SIM_EPOCH_MS + WARM_UP_MS)
  const before = { bytes, height, cpu: process.cpuUsage() }
  simulation.runUntil(SIM_EPOCH_MS + scenario.virtualMs)
  const blocks = height - before.height
  const { user, system } = process.cpuUsage(before.cpu)
  return { bytesPerBlock: (bytes - before.bytes) / blocks, msPerBlock: (user + system) / 1000 / blocks / nodes }
}
