import { beforeEach, describe, expect, it } from 'vitest'
import { ClassState } from '../classState.ts'
import { MAX_STUDENTS } from '../roster.ts'
import { MAX_SIMULATED_STUDENTS, SimulatedClass } from './simulatedClass.ts'

const key = n => n.toString(16).padStart(64, '0')
const [SERVER, ADA] = [key(0), key(1)]
const NOW = 1_000_000

class FakePool {
  keys = []
  volunteers = []
  obstacle = null
  failure = null
  isSociable = false
  #added = 0
  add = () => this.keys.push(key(1000 + this.#added++)) > 0
  dismiss = gone => void (this.keys = this.keys.filter(other => other !== gone))
  volunteer = chosen => void this.volunteers.push(chosen)
}

const snapshot = (voters, convicted = []) => ({
  networkId: key(77),
  address: '',
  family: 'midnight',
  blockIntervalMs: 1000,
  roomAheadMs: 0,
  hasEqualVotes: true,
  recovery: 'anchored',
  hasLeak: false,
  hasTurns: true,
  agents: voters.map(publicKey => ({ publicKey, name: 'Moth', online: true })),
  self: SERVER,
  missing: null,
  weights: new Map(voters.map(voter => [voter, 1])),
  decidedSets: [],
  convicted,
  alive: voters,
  pending: [],
  leading: null,
  finals: []
})

describe('SimulatedClass', () => {
  let pool, state, simulated
  beforeEach(() => {
    pool = new FakePool()
    state = new ClassState(snapshot([SERVER]), () => 0, NOW)
    simulated = new SimulatedClass(() => pool)
  })

  /** Executes a command in the order in which the host does. */
  function teach(command) {
    const result = simulated.execute(state, state.board(NOW), command) ?? state.execute(command, NOW)
    simulated.follow(state, state.board(NOW))
    simulated.forgetDeparted(state)
    return result
  }
  /** Adds three simulated students, who vote together with these people. */
  function addVoters(people = []) {
    teach({ kind: 'simulate', count: 3 })
    for (const student of pool.keys) state.checkIn(student, NOW, { isSimulated: true })
    for (const person of people) state.checkIn(person, NOW)
    state.update(snapshot([SERVER, ...people, ...pool.keys]), NOW)
    return [...pool.keys]
  }

  it('makes the students sociable on request, until the class ends', () => {
    expect(teach({ kind: 'sociable', on: true })).toMatchObject({ ok: true })
    expect(simulated.view(state).isSociable).toBe(true)
    simulated.dismissAll()
    expect(simulated.view(state).isSociable).toBe(false)
  })

  it('treats the count as a target, so a repeated command adds nobody', () => {
    const students = addVoters()
    teach({ kind: 'simulate', count: 3 })
    expect(pool.keys).toEqual(students)
    teach({ kind: 'simulate', count: 1 })
    expect(state.board(NOW).pupils).toMatchObject([{ publicKey: students[0], isSimulated: true }])
  })

  it.each([-1, 1.5, NaN, '3', null, undefined, MAX_SIMULATED_STUDENTS + 1])('rejects the count %s', count => {
    expect(teach({ kind: 'simulate', count })).toMatchObject({ code: 'bad-count' })
    expect(pool.keys).toEqual([])
  })

  it('takes no place from a person', () => {
    for (let i = 1; i <= MAX_STUDENTS - 2; i++) state.checkIn(key(i), NOW)
    expect(teach({ kind: 'simulate', count: 3 })).toMatchObject({ detail: expect.stringContaining('0 to 2') })
  })

  it('explains why a host or a room cannot have them', () => {
    pool.obstacle = 'stake'
    expect(teach({ kind: 'simulate', count: 1 }).detail).toContain('deposit')
    pool = null
    expect(teach({ kind: 'simulate', count: 1 }).detail).toContain('open more tabs')
    expect(simulated.view(state)).toMatchObject({ max: 0, obstacle: 'no-server' })
  })

  it('lets nobody join or leave during an experiment', () => {
    const students = addVoters()
    teach({ kind: 'begin', name: 'split' })
    expect(teach({ kind: 'simulate', count: 0 })).toMatchObject({ code: 'busy' })
    expect(teach({ kind: 'remove', who: students[0], back: false })).toMatchObject({ code: 'busy' })
    expect(pool.keys).toEqual(students)
  })

  it('dismisses a removed student instead of cutting it off', () => {
    const [first, ...others] = addVoters()
    teach({ kind: 'remove', who: first, back: false })
    expect(pool.keys).toEqual(others)
    expect(state.networkCommand(NOW)).toBeNull()
  })

  it('volunteers by itself only if no person could', () => {
    const students = addVoters([ADA])
    teach({ kind: 'begin', name: 'lie' })
    expect(pool.volunteers).toEqual([])
    state.update(snapshot([SERVER, ...students]), NOW)
    simulated.follow(state, state.board(NOW))
    expect(pool.volunteers).toEqual([students[0]])
  })

  it('volunteers when the teacher asks, unless a person already has', () => {
    const students = addVoters([ADA])
    expect(teach({ kind: 'volunteer' })).toMatchObject({ code: 'no-volunteer-needed' })
    teach({ kind: 'begin', name: 'lie' })
    teach({ kind: 'volunteer' })
    state.setParticipation(ADA, true)
    expect(teach({ kind: 'volunteer' })).toMatchObject({ code: 'no-volunteer-needed' })
    expect(pool.volunteers).toEqual([students[0]])
  })

  it('replaces a convicted student once the experiment has ended', () => {
    const students = addVoters()
    teach({ kind: 'begin', name: 'lie' })
    state.update(snapshot([SERVER, ...students], [students[0]]), NOW)
    simulated.follow(state, state.board(NOW))
    expect(pool.keys).toEqual(students)
    teach({ kind: 'normal' })
    expect(pool.keys).toHaveLength(3)
    expect(pool.keys).not.toContain(students[0])
  })

  it('leaves them out of the results, and dismisses them when the class ends', () => {
    addVoters([ADA])
    expect(state.results(NOW).students).toMatchObject([{ publicKey: ADA }])
    teach({ kind: 'end', back: false })
    expect(pool.keys).toEqual([])
    expect(teach({ kind: 'simulate', count: 1 })).toMatchObject({ code: 'class-over' })
  })
})
