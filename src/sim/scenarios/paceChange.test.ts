/** @module-tag slow */
/**
 * Tests changes of the block interval (R10) in a running room of four nodes, one of which is
 * Byzantine.
 */
import { expect, it } from 'vitest'
import { equalBytes } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { DAY_MS, encodeParameters } from '#core/families/midnight/parameters'
import { midnight } from '#core/families/midnight/rules'
import type { ChainConfig } from '#core/schema'
import { TX_CONFIGURE } from '#core/transactions/dispatcher'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { FAULT_FREE, STANDARD, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const MINUTE_MS = 60_000
const QUICK_MS = 2000
const SLOW_MS = 20_000

function openRoom(scenario: Partial<Scenario>) {
  const platform = {
    fastVerify: createNodeFastVerifier(),
    fastSign: nodeFastSign,
    vrf: MODEL_VRF,
    trustOwn: true,
    cache: new VerificationCache()
  }
  const simulation = new Simulation(
    createScenario('standard', { seed: 9, nodes: 4, byzantine: 1, ...scenario }),
    platform
  )
  const { core } = simulation.nodes[0]!
  return { simulation, core, ask: (config: ChainConfig) => simulation.submit(0, { kind: 'configure', config }) }
}

/** The attacks on which block is proposed, and when. byzantine.test.ts runs all standard attacks. */
const PROPOSER_ATTACKS = ['equivocate', 'withhold', 'silent', 'replay', 'grind', 'ahead'] as const

it.each(PROPOSER_ATTACKS)(
  'a room switches to one block per day (at 00:00 UTC) and later back to its normal interval, although one node runs the "%s" attack',
  behaviour => {
    // Long slots keep the number of messages low over several idle days.
    const quick = { ...midnight.defaultConfig(0), slotMs: MINUTE_MS, blockIntervalMs: 5 * MINUTE_MS }
    const faultFree = { ...FAULT_FREE, transfersPerMinute: 0, socialPerMinute: 0, virtualMs: 5 * DAY_MS }
    const {
      simulation,
      core,
      ask: configure
    } = openRoom({
      ...faultFree,
      byzantine: 1,
      liars: [behaviour],
      blockIntervalMs: quick.blockIntervalMs,
      slotMs: quick.slotMs
    })
    const runToDay = (days: number) => simulation.runUntil(SIM_EPOCH_MS + days * DAY_MS)
    runToDay(0.251)
    configure({ ...quick, blockIntervalMs: DAY_MS, parameters: encodeParameters({ daily: 1 }) })
    runToDay(0.5)
    const last = core.tree.final
    expect(last.state!.config.blockIntervalMs).toBe(DAY_MS)
    runToDay(2.5)
    configure(quick)
    runToDay(3.05)
    // A Byzantine proposer may omit the configuration change from its daily block. The next daily
    // block then includes it.
    const { header } = core.tree.final
    if (
      header.timestamp === SIM_EPOCH_MS + 3 * DAY_MS &&
      equalBytes(header.proposer, simulation.nodes[3]!.signer.publicKey)
    )
      runToDay(4.05)
    expect(core.tree.final.state!.config).toEqual(quick)
    const since = core.tree.path(last, core.tree.final).map(({ header }) => (header.timestamp - SIM_EPOCH_MS) / DAY_MS)
    expect(since.slice(0, 3)).toEqual([1, 2, 3])
    expect(since.length).toBeGreaterThan(3 + 8)
  }
)

it.each(['chaos', 'midnight'])(
  'in the %s consensus family, repeated changes of the block interval break neither safety (S1–S10) nor liveness (L1–L4), despite faults and a Byzantine node',
  name => {
    const { simulation, ask: configure } = openRoom({ family: name, blockIntervalMs: SLOW_MS })
    const intervals: number[] = []
    for (let second = 30; second < 600; second += 30) {
      simulation.runUntil(SIM_EPOCH_MS + second * 1000)
      const { core, online } = simulation.nodes[0]!
      const { config, scheduled } = core.head().state!
      if (config.blockIntervalMs !== intervals.at(-1)) intervals.push(config.blockIntervalMs)
      const isChangePending =
        scheduled !== null || core.mempool.of(core.publicKey).some(({ kind }) => kind === TX_CONFIGURE)
      if (online && !isChangePending)
        configure({ ...config, blockIntervalMs: config.blockIntervalMs === SLOW_MS ? QUICK_MS : SLOW_MS })
    }
    simulation.runUntil(SIM_EPOCH_MS + STANDARD.virtualMs)
    simulation.checkEndOfRun()
    expect(intervals.length).toBeGreaterThan(3)
  }
)
