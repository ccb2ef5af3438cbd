/** @module-tag slow */
/** Tests that a room learns how slow its network is, and that nobody can teach a healthy room to be slow. */
import { describe, expect, it } from 'vitest'
import { cachedHex } from '#core/encoding/bytes'
import { VOTE_NOTARISE } from '#core/schema'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { slowClassRun } from '../faults/wifiMix.ts'
import { CountedRoom } from '../testing/countedRoom.ts'
import { range } from '../testing/defaultRoom.ts'
import { measureRun } from '../testing/lectures.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const SEEDS = [1, 2, 3]
const BAD_FROM_MS = 40_000
const FAULT_AT_MS = 70_000

const classOf12 = (seed: number, until: number) =>
  slowClassRun({ seed, students: 12, period: { at: BAD_FROM_MS, until } })

function start(seed: number, until: number, faults = []) {
  const { scenario, plan } = classOf12(seed, until)
  const sim = new Simulation(scenario, platform, {}, [...plan, ...faults])
  return { sim, server: () => sim.nodes[0].core, runTo: (ms: number) => sim.runUntil(SIM_EPOCH_MS + ms) }
}

function seatsOf(sim: Simulation): number[] {
  const { rounds } = sim.nodes[0].core
  const { weights } = rounds.setAt(rounds.round)
  return sim.nodes.filter(({ signer }) => weights.has(cachedHex(signer.publicKey))).map(({ index }) => index)
}

describe('a class of 12 on bad Wi-Fi', () => {
  it('is overdue for at most 5 % of the time, and recovers nobody', () => {
    const badMs = 200_000
    const results = SEEDS.map(seed => measureRun(classOf12(seed, BAD_FROM_MS + badMs), platform))
    const overdueMs = results.reduce((sum, result) => sum + result.overdueMs, 0)
    expect(overdueMs / (SEEDS.length * badMs)).toBeLessThanOrEqual(0.05)
    expect(results.map(({ recoveries }) => recoveries)).toEqual([0, 0, 0])
  })

  it('forgets the delay once the Wi-Fi is good again', () => {
    const { sim, runTo } = start(1, FAULT_AT_MS)
    const patience = () => sim.nodes.map(({ core }) => core.patience)
    runTo(BAD_FROM_MS)
    expect(Math.max(...patience())).toBe(1)
    runTo(FAULT_AT_MS)
    expect(patience().filter(factor => factor > 1).length).toBeGreaterThan(8)
    runTo(FAULT_AT_MS + 25_000)
    expect(Math.max(...patience())).toBe(1)
  })

  it.each(SEEDS)('keeps the seats of all who stay connected when six are cut off (seed %i)', seed => {
    const connected = range(0, 6)
    // This is how long the experiment "Disconnect a third" lasts on such a network.
    const until = FAULT_AT_MS + 90_000
    const { sim, runTo } = start(seed, until, [
      { kind: 'partition', left: connected, oneWay: false, at: FAULT_AT_MS, until }
    ])
    for (let ms = FAULT_AT_MS; ms < until && sim.checkpoints === 0; ms += 500) runTo(ms)
    expect(seatsOf(sim)).toEqual(connected)
  })

  it.each(SEEDS)('heals a split by votes alone, although its devices are starved (seed %i)', seed => {
    const split = { at: FAULT_AT_MS, until: FAULT_AT_MS + 30_000 }
    const { sim, server, runTo } = start(seed, split.until + 40_000, [
      { kind: 'partition', left: range(1, 6), oneWay: false, ...split },
      { kind: 'sleep', node: 0, ...split }
    ])
    runTo(split.until)
    const { height } = server().tree.final
    runTo(split.until + 40_000)
    expect(server().tree.final.height).toBeGreaterThan(height + 5)
    expect([sim.checkpoints, seatsOf(sim).length]).toEqual([0, 13])
  })
})

describe('Byzantine validators in a healthy room of 13', () => {
  const BYZANTINE = range(9, 12)
  const MISLED = range(0, 3)
  const LATE_MS = 1500
  const HELD_FINALISATION_MS = 4000
  /** With the default interval, the next final block would overtake a finalisation that is held for long enough. */
  const INTERVAL_S = 6
  const BLOCKS = 100

  /**
   * The strongest attack that we know on the estimate. Their blocks reach four honest validators too late, who vote for
   * another block as well and so cannot finalise. The round then needs the Byzantine votes, which are held back.
   */
  function attack(splitsVotes: boolean) {
    const room = new CountedRoom(13, { blockIntervalMs: 1000 * INTERVAL_S, virtualMs: 1e6 })
    room.lateMs = (from, to, { kind, value }) => {
      if (!BYZANTINE.includes(from) || BYZANTINE.includes(to)) return 0
      if (kind === 'vote') return value.kind === VOTE_NOTARISE ? LATE_MS : HELD_FINALISATION_MS
      return splitsVotes && kind !== 'presence' && MISLED.includes(to) ? LATE_MS : 0
    }
    const rounds = Array.from({ length: BLOCKS }, () => {
      const { delays } = room.run(INTERVAL_S)
      return { delays, isPatient: range(0, 8).some(node => room.sim.nodes[node].core.patience > 1) }
    })
    const delays = rounds.flatMap(round => round.delays)
    return {
      blocks: room.height,
      lateShare: delays.filter(ms => ms > LATE_MS).length / delays.length,
      patientShare: rounds.filter(({ isPatient }) => isPatient).length / BLOCKS
    }
  }

  it('change nothing by holding back every vote', () => {
    expect(attack(false)).toMatchObject({ lateShare: 0, patientShare: 0 })
  })

  it('delay only the blocks of their own turns by splitting the votes, and cannot keep the room patient', () => {
    const { blocks, lateShare, patientShare } = attack(true)
    expect(lateShare, 'the attack takes effect').toBeGreaterThan(0.1)
    expect(lateShare).toBeLessThan(0.4)
    expect(patientShare).toBeLessThan(0.25)
    expect(blocks).toBeGreaterThanOrEqual(BLOCKS - 1)
  })
})
