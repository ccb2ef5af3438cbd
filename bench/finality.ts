/**
 * Measures the virtual time from the start of a block's period to its finality, on a network with
 * 50 ms latency. A block from the first-ranked proposer needs at least three consecutive messages:
 * proposal, notarisation vote and commit vote. The reported ratio compares the measured time
 * with that minimum.
 */
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { STANDARD } from '#sim/engine/scenario'
import type { Scenario } from '#sim/engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '#sim/engine/simulation'
import { median } from './measure.ts'
import { formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const LATENCY_MS = 50
const MIN_FINALITY_MS = 3 * LATENCY_MS
const VIRTUAL_MS = 120_000

const FAULT_FREE_SCENARIO: Omit<Scenario, 'nodes' | 'diskMs'> = {
  ...STANDARD,
  recovery: 'anchored',
  seed: 1,
  byzantine: 0,
  virtualMs: VIRTUAL_MS,
  healAtMs: 0,
  latencyMs: [LATENCY_MS, LATENCY_MS],
  extraDelayMs: 0,
  lossMilli: 0,
  duplicateMilli: 0,
  partitionMilli: 0,
  crashMilli: 0,
  freezeMilli: 0,
  clockOffsetMs: 0,
  clockDriftMilli: 0,
  taste: false
}

/**
 * @returns the times to finality in virtual ms, one for each block of a first-ranked proposer and
 *   each node that finalised it
 */
function measureFinalityTimes(nodes: number, diskMs: readonly [number, number]): number[] {
  const finals: { height: number; at: number }[] = []
  const simulation = new Simulation(
    { ...FAULT_FREE_SCENARIO, nodes, diskMs },
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign },
    {
      event: (_node, event, at) => {
        if (event.kind === 'final' && event.rank === 0) finals.push({ height: event.height, at })
      }
    }
  )
  simulation.runUntil(SIM_EPOCH_MS + VIRTUAL_MS)
  return finals.map(({ height, at }) => at - simulation.checkers.timestampAt(height))
}

function row(nodes: number, diskMs: readonly [number, number]): Row {
  const all = measureFinalityTimes(nodes, diskMs)
  const medianMs = median(all)
  const disk = diskMs[1] === 0 ? 'no disk latency' : `disk ${diskMs[0]}–${diskMs[1]} ms`
  return {
    what: `${nodes} nodes, ${disk}, ${all.length} samples`,
    absolute: `${formatNumber(medianMs)} ms`,
    ratio: formatRatio(medianMs / MIN_FINALITY_MS)
  }
}

export function finality(): Report {
  return {
    title: 'Time to finality at 50 ms latency, virtual time',
    ratioOf: `vs ${MIN_FINALITY_MS} ms`,
    rows: [row(4, [0, 0]), row(4, STANDARD.diskMs), row(10, STANDARD.diskMs)]
  }
}
