/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_INVITED } from '#core/consensus/validatorSet'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { roomMixRun } from './roomMix.ts'
import { decodeRun, encodeRun } from '../engine/runFile.ts'
import { STANDARD } from '../engine/scenario.ts'
import { Simulation } from '../engine/simulation.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

const options = {
  family: 'midnight',
  mode: 0,
  liars: STANDARD.liars,
  virtualMs: 240_000,
  mutant: null,
  blockIntervalMs: 2000,
  nodes: null,
  byzantine: null
}

describe('the plan of randomised room faults', () => {
  const runs = range(1, 300).map(seed => roomMixRun({ ...options, seed }))

  it('can be saved as a run file', () => {
    for (const run of runs) expect(decodeRun(encodeRun(run))).toEqual(run)
  })

  it('includes partitions that last from seconds to more than half an hour', () => {
    const lengths = runs.flatMap(({ plan }) =>
      plan.filter(({ kind }) => kind === 'partition').map(({ at, until }) => until - at)
    )
    expect(Math.min(...lengths)).toBeLessThan(5000)
    expect(Math.max(...lengths)).toBeGreaterThan(1_800_000)
  })

  it('mixes free keys, held recoveries and restores in anchored rooms, and also has rooms without an anchor', () => {
    const onServer = (plan, kind) => plan.some(fault => fault.kind === kind && fault.node === 0)
    const captured = runs.filter(({ scenario }) => 2 * scenario.byzantine > scenario.nodes - scenario.clones)
    expect(captured.some(({ plan }) => plan.some(({ kind }) => kind === 'hold') && onServer(plan, 'wipe'))).toBe(true)
    expect(captured.some(({ scenario }) => scenario.clones > 0)).toBe(true)
    expect(captured.every(({ scenario }) => scenario.recovery === 'anchored')).toBe(true)
    expect(runs.some(({ scenario }) => scenario.recovery === 'proven' && scenario.byzantine > 0)).toBe(true)
  })

  it('includes a forced restart by the operator only if the authority was restored', () => {
    for (const { plan } of runs)
      expect(plan.some(({ kind }) => kind === 'anchor')).toBe(
        plan.some(({ kind, restores }) => kind === 'wipe' || restores)
      )
  })

  it.each([
    ['an empty database for the authority', ({ kind, backup }) => kind === 'wipe' && !backup],
    ['an empty database during a recovery', ({ kind, empty }) => kind === 'interrupt' && empty],
    [
      'a sleep of the authority that outlasts two minutes',
      ({ kind, node, at, until }) => kind === 'sleep' && node === 0 && until - at > 120_000
    ],
    ['a crowd of keys that announce blocks without bodies', ({ tactic }) => tactic === 'bodiless'],
    ['a clock that is set forwards', ({ kind, ms }) => kind === 'step' && ms > 0],
    ['a clock that is set backwards', ({ kind, ms }) => kind === 'step' && ms < 0],
    ['a delay of every message', ({ kind, milli }) => kind === 'delay' && milli === 1000]
  ])('includes %s', (_, matches) => {
    expect(runs.some(({ plan }) => plan.some(matches))).toBe(true)
  })
})

it.each([
  ['midnight', 20016],
  ['chaos', 20038],
  ['vision', 117]
])(
  'a stalled room recovers promptly even if an earlier recovery attempt has left some validators abstaining (%s family, seed %i)',
  (family, seed) => {
    const { scenario, plan } = roomMixRun({ ...options, family, seed, byzantine: 0 })
    const simulation = new Simulation(scenario, { vrf: MODEL_VRF, trustOwn: true }, {}, plan)
    expect(() => simulation.run()).not.toThrow()
  }
)

it('R10: a sole validator that proposes before its slot does not move room time (seed 78876744)', () => {
  const { scenario, plan } = roomMixRun({
    ...options,
    family: 'vision',
    mode: 1,
    nodes: 7,
    seed: 78_876_744,
    byzantine: 0
  })
  const simulation = new Simulation(scenario, { vrf: MODEL_VRF, trustOwn: true }, {}, plan)
  expect(() => simulation.runUntil(simulation.now + 150_000)).not.toThrow()
})

it('ends a run in which a lone authority has lost blocks that no other node has (seed 247983837)', () => {
  const { scenario, plan } = roomMixRun({ ...options, nodes: 5, seed: 247_983_837, byzantine: 0, rules: 9 })
  const simulation = new Simulation(scenario, { vrf: MODEL_VRF, trustOwn: true }, {}, plan)
  simulation.run()
  expect(simulation.isOutOfBound).toBe(true)
  expect(simulation.nodes.map(({ core }) => core.tree.final.height)).toEqual([0, 0, 0, 0, 0])
})

describe('a simulation with randomised room faults', () => {
  const founders = { visitors: false, membership: MEMBERSHIP_INVITED, heartbeatTtl: 16, minCommittee: 4 }

  it('closes the links across a partition and later reopens them', () => {
    const room = defaultRoom(4, founders, [
      { kind: 'partition', left: [0], oneWay: false, closesLinks: true, at: 1000, until: 3000 }
    ])
    const peers = () => range(0, 3).map(node => room.core(node).peers.size)
    room.pass(2)
    expect(peers()).toEqual([0, 2, 2, 2])
    room.pass(2)
    expect(peers()).toEqual([3, 3, 3, 3])
  })

  it('crashes the room’s authority exactly once, at the moment when the authority asks the validators to abstain', () => {
    const interrupt = {
      kind: 'interrupt',
      on: 'call',
      afterMs: 0,
      downMs: 1000,
      writes: 'lost',
      restores: false,
      at: 0,
      until: 60_000
    }
    const room = defaultRoom(5, founders, [interrupt])
    room.pass(6)
    for (const node of [3, 4]) room.sim.crash(node, null)
    for (let step = 0; step < 100 && room.sim.nodes[0].online; step++) room.pass(0.2)
    expect([room.sim.nodes[0].online, room.checkpoints]).toEqual([false, []])
    expect(room.growth(0, 20)).toBeGreaterThan(0)
    expect(room.sim.nodes[0].life).toBe(1)
  })

  it('ends early when the validator set shrinks so far that a Byzantine node holds a third of the votes', () => {
    const room = defaultRoom(4, { ...founders, minCommittee: 1, byzantine: 1, stopsAtBound: true }, [
      { kind: 'liar', node: 3, lie: 'replay', at: 0 }
    ])
    room.pass(6)
    expect(room.sim.isOutOfBound).toBe(false)
    room.leave([2])
    room.pass(20)
    expect(room.sim.isOutOfBound).toBe(true)
  })
})
