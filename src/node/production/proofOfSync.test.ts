import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { GateRules } from '#core/families/family'
import { medianLead } from '../base/peerBook.ts'
import { ProofOfSync, syncStateOf, takeSnapshot } from './proofOfSync.ts'
import type { NetworkSnapshot } from '../base/turnReports.ts'
import type { SyncFacts } from './proofOfSync.ts'

const RULES: GateRules = { minReadyPeers: 1, maxDesyncBlocks: 2, eligibleStreak: 3, snapshotMs: 1000 }
const facts = (leads: readonly number[], solo = false): SyncFacts => ({ localHeight: 100, tipHash: 'aa', leads, solo })

/**
 * Takes one sync snapshot per second. Each entry of `seconds` lists how far each peer is ahead at
 * that time.
 */
function series(seconds: readonly (readonly number[])[], rules = RULES, solo = false): NetworkSnapshot[] {
  const taken: NetworkSnapshot[] = []
  seconds.forEach((leads, second) =>
    taken.push(takeSnapshot(taken.at(-1) ?? null, facts(leads, solo), rules, 1000 * second))
  )
  return taken
}

describe('the network height', () => {
  it("stays within the range of the honest peers' heights when one of three or more peers is Byzantine", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: -3, max: 3 }), { minLength: 2, maxLength: 9 }),
        fc.integer({ min: -1_000_000, max: 1_000_000 }),
        (honest, byzantineLead) => {
          const lead = medianLead([...honest, byzantineLead])!
          expect(lead).toBeGreaterThanOrEqual(Math.min(...honest, 0))
          expect(lead).toBeLessThanOrEqual(Math.max(...honest, 0))
        }
      )
    )
  })

  it("is whichever of the two middle peer heights is closer to this node's height when the number of peers is even", () => {
    expect(medianLead([0, 1_000_000])).toBe(0)
    expect(medianLead([-500, 1])).toBe(1)
    expect(medianLead([4, 6, 5, 90])).toBe(5)
  })

  it('is unknown when there are no peers', () => {
    expect(medianLead([])).toBeNull()
    expect(takeSnapshot(null, facts([]), RULES, 0)).toMatchObject({
      networkHeight: null,
      lag: 0,
      state: 'Isolated',
      readyPeers: 0
    })
  })
})

describe('a sync snapshot', () => {
  it('contains the head, the number of responsive peers and a lag that can be positive or negative', () => {
    expect(takeSnapshot(null, facts([1, 1, 1]), RULES, 7)).toMatchObject({
      at: 7,
      localHeight: 100,
      tipHash: 'aa',
      readyPeers: 3,
      networkHeight: 101,
      lag: 1
    })
    expect(takeSnapshot(null, facts([-4]), RULES, 7)).toMatchObject({ networkHeight: 96, lag: -4 })
  })

  it.each([
    [0, 0, 'Isolated'],
    [1, 0, 'AtTip'],
    [1, 1, 'CatchingUp'],
    [1, 2, 'CatchingUp'],
    [1, 3, 'Behind'],
    [1, -1, 'AtTip'],
    [1, -2, 'AtTip'],
    [1, -3, 'TooFarAhead']
  ])('classifies a node with %i peers and a lag of %i blocks as %s', (peers, lag, state) => {
    expect(syncStateOf(peers, lag, 2)).toBe(state)
  })

  it('is immutable', () => {
    const snapshot = takeSnapshot(null, facts([0]), RULES, 0)
    expect(Object.isFrozen(snapshot) && Object.isFrozen(snapshot.failing)).toBe(true)
  })

  it('counts consecutive snapshots whose lag is within the tolerance, and restarts the count otherwise', () => {
    expect(series([[0], [0], [1], [0], [3], [0], [-3], [2]]).map(({ eligibleStreak }) => eligibleStreak)).toEqual([
      1, 2, 3, 4, 0, 1, 0, 1
    ])
  })

  it('restarts the count of in-sync snapshots after a gap of more than three intervals or when the clock moves backwards', () => {
    const inSync = takeSnapshot(series([[0], [0], [0]]).at(-1)!, facts([0]), RULES, 5000)
    expect(inSync.eligibleStreak).toBe(4)
    expect(takeSnapshot(inSync, facts([0]), RULES, 8001).eligibleStreak).toBe(1)
    expect(takeSnapshot(inSync, facts([0]), RULES, 4999).eligibleStreak).toBe(1)
  })
})

describe('eligibility to propose', () => {
  /**
   * Returns a snapshot with the given lag and peer count that follows `streak - 1` snapshots in
   * sync.
   */
  const afterStreak = (streak: number, lag: number, peers: number): NetworkSnapshot => {
    const before = streak <= 1 ? null : { ...takeSnapshot(null, facts([0]), RULES, 0), eligibleStreak: streak - 1 }
    return takeSnapshot(before, facts(Array.from({ length: peers }, () => lag)), RULES, 1000)
  }

  it('has the expected value for each combination of peer count, lag and number of consecutive in-sync snapshots', () => {
    for (const peers of [0, 1, 2])
      for (const lag of [-3, -2, 0, 2, 3])
        for (const streak of [1, 2, 3, 4]) {
          const { eligible, failing } = afterStreak(streak, lag, peers)
          const within = peers > 0 && Math.abs(lag) <= 2
          const expected = { lag: peers > 0 && !within, peers: peers < 1, streak: !within || streak < 3 }
          expect(failing, `${peers} peers, lag ${lag}, streak ${streak}`).toEqual(
            (['lag', 'peers', 'streak'] as const).filter(check => expected[check])
          )
          expect(eligible).toBe(peers >= 1 && within && streak >= 3)
        }
  })

  it('begins once the node has been in sync for three consecutive snapshots', () => {
    expect(series([[0], [0], [0], [0]]).map(({ eligible }) => eligible)).toEqual([false, false, true, true])
  })

  it('begins as soon as the peer count reaches minReadyPeers, if the node was already in sync before that', () => {
    const rules = { ...RULES, minReadyPeers: 2 }
    const taken = series([[0], [0], [0], [0, 0]], rules)
    expect(taken.map(({ eligible }) => eligible)).toEqual([false, false, false, true])
    expect(taken[2]!.failing).toEqual(['peers'])
  })

  it('is never lost through height fluctuations of up to two blocks', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: -2, max: 2 }), { minLength: 3, maxLength: 60 }), lags => {
        expect(
          series(lags.map(lag => [lag]))
            .slice(2)
            .every(({ eligible }) => eligible)
        ).toBe(true)
      })
    )
  })

  it('is kept when a peer is one block ahead in every third snapshot', () => {
    const fluctuatingLags = Array.from({ length: 300 }, (_, second) => (second % 3 === 0 ? 1 : 0))
    let streak = 0
    const underFlawedRule = fluctuatingLags.filter(lag => (streak = lag === 0 ? streak + 1 : 0) >= 3).length
    const underSoundRule = series(fluctuatingLags.map(lag => [lag])).filter(({ eligible }) => eligible).length
    expect([underFlawedRule, underSoundRule]).toEqual([0, 298])
  })

  it('ends when the node is disconnected, and resumes three sync snapshots after the node has caught up', () => {
    const taken = series([[0], [0], [0], [], [], [5], [1], [0], [0]])
    expect(taken.map(({ eligible }) => eligible)).toEqual([false, false, true, false, false, false, false, false, true])
    expect(taken.map(({ state }) => state)).toEqual([
      'AtTip',
      'AtTip',
      'AtTip',
      'Isolated',
      'Isolated',
      'Behind',
      'CatchingUp',
      'AtTip',
      'AtTip'
    ])
  })

  it('needs no peers if none are required or the node is the only validator', () => {
    expect(series([[], [], []], { ...RULES, minReadyPeers: 0 }).map(({ eligible }) => eligible)).toEqual([
      false,
      false,
      true
    ])
    expect(series([[], [], []], RULES, true).map(({ eligible }) => eligible)).toEqual([false, false, true])
    expect(series([[], [], []]).map(({ eligible }) => eligible)).toEqual([false, false, false])
  })

  it('is never reached by a node that falls behind in every third snapshot', () => {
    expect(
      series(Array.from({ length: 30 }, (_, second) => (second % 3 === 2 ? [9] : [0]))).some(({ eligible }) => eligible)
    ).toBe(false)
  })
})

describe('the snapshot schedule', () => {
  const observeAt = (sync: ProofOfSync, times: readonly number[], rules: GateRules | undefined = RULES): number[] =>
    times.filter(now => {
      if (!sync.isDue(now)) return false
      sync.observe(rules, () => facts([0]), now)
      return true
    })

  it('takes one snapshot per second however often it is polled', () => {
    const pollTimes = Array.from({ length: 41 }, (_, i) => i * 250)
    expect(observeAt(new ProofOfSync(), pollTimes)).toEqual([
      0, 1000, 2000, 3000, 4000, 5000, 6000, 7000, 8000, 9000, 10_000
    ])
  })

  it('uses the configured interval', () => {
    expect(observeAt(new ProofOfSync(), [0, 200, 500, 700, 1000], { ...RULES, snapshotMs: 500 })).toEqual([
      0, 500, 1000
    ])
  })

  it('continues after the clock moves backwards', () => {
    const sync = new ProofOfSync()
    observeAt(sync, [10_000])
    expect(sync.isDue(10_500)).toBe(false)
    expect(observeAt(sync, [4000, 4500, 5000])).toEqual([4000, 5000])
  })

  it('takes snapshots only while the consensus rules require proposers to be in sync', () => {
    const sync = new ProofOfSync()
    sync.observe(undefined, () => facts([0]), 0)
    expect([sync.latest, sync.wakeAt]).toEqual([null, Infinity])
    sync.observe(RULES, () => facts([0]), 1000)
    expect([sync.latest?.eligibleStreak, sync.wakeAt]).toEqual([1, 2000])
    sync.observe(undefined, () => facts([0]), 2000)
    expect(sync.latest).toBeNull()
  })

  it("returns a snapshot only when the node's sync state or its eligibility to propose changes", () => {
    const sync = new ProofOfSync()
    const reported = [[0], [0], [0], [0], [1], [1], []].map(
      (leads, second) => sync.observe(RULES, () => facts(leads), 1000 * second)?.state ?? null
    )
    expect(reported).toEqual(['AtTip', null, 'AtTip', null, 'CatchingUp', null, 'Isolated'])
  })
})
