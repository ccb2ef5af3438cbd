/** @module-tag slow */
/** Tests that sleep and steps of the wall clock neither stop a room nor count as anyone's silence. */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { pauseOf } from '../engine/simNode.ts'
import { Simulation } from '../engine/simulation.ts'
import type { Fault } from '../faults/faultPlan.ts'

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const DAY_MS = 24 * HOUR_MS

const PLATFORM = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

/** Node 0 is the server and the authority. */
function openRoom(changes: Partial<Scenario>, plan: Fault[] = []) {
  const events: { node: number; kind: string }[] = []
  const simulation = new Simulation(
    createScenario('fault-free', { seed: 1, clockOffsetMs: 20, transfersPerMinute: 0, socialPerMinute: 0, ...changes }),
    { ...PLATFORM, cache: new VerificationCache() },
    {
      event: (node, { kind }) => void events.push({ node, kind }),
      // While most clocks are fast, blocks are ahead of true time (R10).
      violation: ({ message }) => expect(message).toMatch(/^R10/)
    },
    plan
  )
  const { nodes } = simulation
  const pass = (ms: number): void => simulation.runUntil(simulation.now + ms)
  const heights = (): number[] => nodes.map(({ core }) => core.tree.final.height)
  return {
    simulation,
    pass,
    count: (kind: string) => events.filter(event => event.kind === kind).length,
    step(indices: readonly number[], ms: number): void {
      for (const index of indices) nodes[index]!.clock.step(ms)
      for (const index of indices) simulation.give(index, { type: 'tick' })
    },
    /** Returns the number of blocks that the slowest node finalises in this time. */
    blocksIn(ms: number): number {
      const before = heights()
      pass(ms)
      return Math.min(...heights().map((height, index) => height - before[index]!))
    },
    /** Returns the time until `isDone` holds, in whole seconds, or Infinity beyond the limit. */
    msUntil(isDone: () => boolean, limitMs: number): number {
      for (let ms = 0; ms <= limitMs; ms += 1000, pass(1000)) if (isDone()) return ms
      return Infinity
    },
    /** Returns how long the server says that the room has been paused, or 0 if it is not. */
    pausedMs(): number {
      const paused = pauseOf(nodes[0]!, simulation.now)
      return paused === null ? 0 : nodes[0]!.clock.at(simulation.now) - paused.since
    }
  }
}

describe('an unattended server', () => {
  it('does not report its sleep as a pause when a newcomer connects before the members', () => {
    const [at, until] = [MINUTE_MS, 4 * MINUTE_MS]
    const { simulation, pass, msUntil, pausedMs, blocksIn } = openRoom({ nodes: 6, visitors: true }, [
      { kind: 'sleep', node: 0, at, until },
      { kind: 'partition', left: [0, 5], oneWay: false, closesLinks: true, at, until: until + 30_000 }
    ])
    for (const member of [1, 2, 3, 4]) simulation.restart(member)
    pass(until)
    simulation.restart(5)
    expect(msUntil(() => pausedMs() > MINUTE_MS, 50_000)).toBe(Infinity)
    expect(blocksIn(10_000)).toBeGreaterThan(2)
  })

  it.each([
    ['sleeps for an hour', 0],
    ['has its clock set forward an hour', HOUR_MS],
    ['has its clock set back an hour', -HOUR_MS]
  ])('measures a pause afresh after it %s', (_, stepMs) => {
    const sleep: Fault = { kind: 'sleep', node: 0, at: 2 * MINUTE_MS, until: 2 * MINUTE_MS + HOUR_MS }
    const room = openRoom({ nodes: 6, visitors: true, recovery: 'proven' }, stepMs === 0 ? [sleep] : [])
    const { simulation, pass } = room
    for (const member of [1, 2, 3, 4]) simulation.restart(member)
    pass(MINUTE_MS)
    for (const member of [1, 2, 3, 4]) simulation.crash(member, null)
    pass(MINUTE_MS)
    if (stepMs === 0) pass(HOUR_MS)
    else room.step([0], stepMs)
    simulation.restart(5)
    const waitedMs = room.msUntil(() => room.pausedMs() >= MINUTE_MS, 2 * MINUTE_MS)
    expect(waitedMs).toBeGreaterThanOrEqual(MINUTE_MS)
    expect(waitedMs).toBeLessThan(MINUTE_MS + 30_000)
  })
})

describe('--anchor-after', () => {
  const anchorAfterMs = MINUTE_MS
  it.each([
    ['is frozen', []],
    ['has its clock set forward', [HOUR_MS]],
    ['has its clock set forward and corrected', [DAY_MS, -DAY_MS]]
  ])('starts to count again after the server %s', (_, steps) => {
    const freeze: Fault = { kind: 'freeze', node: 0, at: MINUTE_MS, until: 3 * MINUTE_MS }
    const room = openRoom({ nodes: 7, anchorAfterMs }, steps.length === 0 ? [freeze] : [])
    room.pass(20_000)
    for (const member of [2, 3, 4, 5, 6]) room.simulation.crash(member, null)
    room.pass(steps.length === 0 ? 160_000 : 35_000)
    for (const ms of steps) {
      room.pass(5000)
      room.step([0, 1], ms)
    }
    const waitedMs = room.msUntil(() => room.count('anchored') > 0, 2 * anchorAfterMs)
    expect(waitedMs).toBeGreaterThanOrEqual(anchorAfterMs)
    expect(waitedMs).toBeLessThan(anchorAfterMs + 30_000)
  })
})

describe('a step of the wall clock', () => {
  const EVERY_NODE = [0, 1, 2, 3]
  const cases = [
    { family: 'midnight', stepped: [0], ms: DAY_MS },
    { family: 'chaos', stepped: [2], ms: -HOUR_MS },
    { family: 'vision', stepped: [0, 1], ms: HOUR_MS },
    { family: 'midnight', stepped: EVERY_NODE, ms: -MINUTE_MS },
    { family: 'midnight', stepped: EVERY_NODE, ms: DAY_MS },
    { family: 'chaos', stepped: EVERY_NODE, ms: MINUTE_MS },
    { family: 'vision', stepped: EVERY_NODE, ms: -DAY_MS },
    { family: 'spacetime', stepped: EVERY_NODE, ms: HOUR_MS }
  ]
  it.each(cases)(
    'by $ms ms on nodes $stepped, and its correction, do not stop a $family room',
    ({ family, stepped, ms }) => {
      const room = openRoom({ nodes: 4, family, plots: true })
      room.pass(10_000)
      for (const stepMs of [ms, -ms]) {
        room.step(stepped, stepMs)
        expect(room.blocksIn(30_000), `after a step of ${stepMs} ms`).toBeGreaterThanOrEqual(6)
      }
      expect(room.count('anchored')).toBe(0)
    }
  )

  it.each([
    { family: 'midnight', seed: 5, atMs: 8000, lastsMs: 200 },
    { family: 'midnight', seed: 6, atMs: 8000, lastsMs: 300 },
    { family: 'spacetime', seed: 31, atMs: 6700, lastsMs: 1400 },
    { family: 'spacetime', seed: 32, atMs: 6700, lastsMs: 2100 }
  ])(
    'that is corrected within a round does not stop a $family room (seed $seed)',
    ({ family, seed, atMs, lastsMs }) => {
      const room = openRoom({ nodes: 4, family, plots: true, seed })
      const ms = DAY_MS + 777
      room.pass(atMs)
      room.step(EVERY_NODE, ms)
      room.pass(lastsMs)
      room.step(EVERY_NODE, -ms)
      room.pass(10_000)
      expect(room.blocksIn(20_000)).toBeGreaterThanOrEqual(6)
    }
  )

  it('does not silence a node whose fast clock was corrected', () => {
    const room = openRoom({ nodes: 4 })
    const { nodes } = room.simulation
    room.pass(10_000)
    room.step([3], DAY_MS)
    room.pass(10_000)
    room.step([3], -DAY_MS)
    // Without a quorum there are no votes, so only presence messages show that the node is online.
    for (const member of [1, 2]) room.simulation.crash(member, null)
    room.pass(MINUTE_MS)
    const missing = (index: number) => pauseOf(nodes[index]!, room.simulation.now)?.missing.length
    expect([missing(0), missing(3)]).toEqual([2, 2])
  })

  it.each(['midnight', 'vision'])('does not start a leak in a stalled %s room (R12)', family => {
    const room = openRoom({ nodes: 5, family, minCommittee: 1, leakAfter: 40 })
    room.pass(10_000)
    for (const member of [3, 4]) room.simulation.crash(member, null)
    room.pass(20_000)
    room.step([0, 1, 2], DAY_MS)
    room.pass(30_000)
    expect(room.count('leaked')).toBe(0)
    room.step([0, 1, 2], -DAY_MS)
    for (const member of [3, 4]) room.simulation.restart(member)
    room.pass(20_000)
    expect(room.blocksIn(20_000)).toBeGreaterThanOrEqual(6)
  })
})
