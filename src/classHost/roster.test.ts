import { describe, expect, it } from 'vitest'
import { defaultName } from '#agent/names'
import { fromHex } from '#core/encoding/bytes'
import { faceOf, facesOf } from '#shared/social/faces'
import { MAX_GROUP, MAX_STUDENTS, NODE_START_MS, Roster } from './roster.ts'

const key = (n: number): string => n.toString(16).padStart(64, '0')
const keys = (from: number, count: number): string[] => Array.from({ length: count }, (_, i) => key(from + i))
const ANNA = key(1)
const MUCH_LATER = 600_000

function rosterOf(members: readonly string[], nodes: readonly string[] = []): Roster {
  const roster = new Roster(0)
  roster.recordNodes(nodes)
  for (const member of members) expect(roster.checkIn(member, 0)).toBe(true)
  return roster
}

describe('Roster', () => {
  it('does not count a student as present while the page reports a blocked WebSocket', () => {
    const roster = rosterOf([ANNA])
    roster.recordBlock(ANNA, 'dropped')
    expect(roster.isPresent(ANNA, 0)).toBe(false)
    expect(roster.list([], 0)[0]).toMatchObject({ state: 'asleep', blocked: 'dropped' })
    expect(roster.list([], MUCH_LATER)[0], 'the page has closed').not.toHaveProperty('blocked')
    roster.recordBlock(ANNA, undefined)
    expect(roster.isPresent(ANNA, 0)).toBe(true)
  })

  it('lists a hidden phone as asleep while it reports, and its place as taken', () => {
    const roster = rosterOf([ANNA])
    roster.recordAway(ANNA, true)
    roster.checkIn(ANNA, 1000)
    expect(roster.list([], 1000)[0]).toMatchObject({ state: 'asleep' })
    expect(roster.isVacant(ANNA, 1000)).toBe(false)
    roster.recordAway(ANNA, false)
    expect(roster.list([], 1000)[0]).toMatchObject({ state: 'here' })
  })

  it.each([
    ['María del Carmen Fernández de la Torre', 'María del Carmen Fernández de la Torre'],
    ['علی\u200Cرضا', 'علی\u200Cرضا'],
    ['\u3164', undefined]
  ])('knows a student who typed %j as %j, but lists the name on the chain, also after a restart', (called, typed) => {
    const roster = new Roster(0)
    roster.checkIn(ANNA, 0, { called })
    for (const each of [roster, new Roster(0, roster.saved)]) {
      expect(each.typedNameOf(ANNA)).toBe(typed)
      expect(each.list([], 0), 'before the node has registered').toMatchObject([{ name: defaultName(fromHex(ANNA)) }])
      expect(each.list([{ publicKey: ANNA, name: 'Moth' }], 0)).toMatchObject([{ name: 'Moth' }])
    }
  })

  it('keeps the number of a second Anna when the first is removed', () => {
    const roster = rosterOf(keys(1, 2))
    for (const member of keys(1, 2)) roster.rename(member, 'Anna')
    roster.remove(ANNA)
    expect(keys(1, 2).map(each => roster.typedNameOf(each))).toEqual(['Anna', 'Anna 2'])
  })

  it('numbers names that differ only in case or in invisible characters', () => {
    const roster = rosterOf(keys(1, 3))
    for (const [i, name] of ['Anna', 'Anna\u3164', 'an\u200Dna'].entries()) roster.rename(key(i + 1), name)
    expect(keys(1, 3).map(each => roster.typedNameOf(each))).toEqual(['Anna', 'Anna 2', 'an\u200Dna 3'])
  })

  it('admits a whole class with nodes after throw-away keys have taken every place', () => {
    const students = keys(1, MAX_STUDENTS)
    const roster = rosterOf(keys(1000, MAX_STUDENTS))
    expect(roster.refusalOf(ANNA, 0), 'her node has not connected yet').toBe('class-full')
    roster.recordNodes([...students, key(500)])
    for (const student of students)
      expect([roster.refusalOf(student, 0), roster.checkIn(student, 0)]).toEqual([null, true])
    expect([...roster.members.keys()]).toEqual(students)
    expect(roster.checkIn(key(500), 0), 'a node does not displace a student who is present').toBe(false)
    expect(roster.checkIn(key(500), MUCH_LATER)).toBe(true)
  })

  it('keeps the place of a student whose node has disconnected from a throw-away key', () => {
    const roster = rosterOf(keys(1, MAX_STUDENTS))
    roster.recordNodes(keys(1, MAX_STUDENTS))
    roster.recordNodes([])
    expect(roster.checkIn(key(1000), MUCH_LATER)).toBe(false)
  })

  it('lets nobody who has answered give way in a full class, also after a restart', () => {
    const before = rosterOf(keys(1, MAX_STUDENTS))
    for (const member of keys(1, MAX_STUDENTS - 1)) before.keepForResults(member)
    for (const roster of [new Roster(0, before.saved), before]) {
      roster.recordNodes(keys(1000, 2))
      expect(keys(1000, 2).map(each => roster.checkIn(each, MUCH_LATER))).toEqual([true, false])
      expect([...roster.members.keys()]).toEqual([...keys(1, MAX_STUDENTS - 1), key(1000)])
    }
  })

  it('lists and removes the entries without a node, but gives a new node time to start', () => {
    const roster = rosterOf([ANNA, key(1000), key(1001)], [ANNA])
    roster.remove(key(1001))
    roster.checkIn(key(2), NODE_START_MS)
    expect(roster.list([], NODE_START_MS).map(({ lacksNode }) => lacksNode === true)).toEqual([
      false,
      true,
      true,
      false
    ])
    roster.removeWithoutNode(NODE_START_MS)
    expect([roster.attending, roster.removedKeys]).toEqual([[ANNA, key(2)], keys(1000, 2)])
  })

  it('lets only members into a closed class, also after a restart', () => {
    const before = rosterOf([ANNA])
    before.isClosed = true
    const roster = new Roster(0, JSON.parse(JSON.stringify(before.saved)))
    roster.recordNodes([key(2)])
    expect([roster.refusalOf(key(2), 0), roster.checkIn(key(2), 0)]).toEqual(['class-closed', false])
    expect([roster.refusalOf(ANNA, 0), roster.checkIn(ANNA, 0)]).toEqual([null, true])
    expect(new Roster(0, { members: [] }).isClosed, 'a class saved by an older version is open').toBe(false)
  })

  it('remembers a removed student however many throw-away keys are removed afterwards', () => {
    const roster = rosterOf([ANNA], [ANNA])
    roster.remove(ANNA)
    for (const other of keys(1000, 2 * MAX_GROUP)) {
      roster.checkIn(other, 0)
      roster.remove(other)
    }
    expect([roster.isRemoved(ANNA), roster.members.size]).toEqual([true, MAX_GROUP])
  })

  it('gives students the faces that their nodes work out from the registry', () => {
    const roster = new Roster(0)
    const agents = Array.from({ length: 30 }, (_, index) => ({ publicKey: key(index + 1), name: `Ada ${index % 10}` }))
    for (const { publicKey, name } of agents.toReversed()) roster.checkIn(publicKey, 0, { called: name })
    expect(roster.list(agents, 0).map(({ face }) => face)).toEqual(facesOf(agents))
  })

  it('gives a student with a new key that key’s face, but saves the student in the same position', () => {
    const agents = keys(1, 3).map((publicKey, index) => ({ publicKey, name: `Moth-${index}` }))
    const roster = rosterOf(keys(1, 3))
    roster.merge(key(3), ANNA)
    expect(roster.list(agents, 0)[0]).toMatchObject({ publicKey: key(3), place: 0, face: facesOf(agents)[2] })
    expect(roster.saved.members.map(([publicKey]) => publicKey)).toEqual([key(3), key(2)])
  })

  it('admits a simulated student to a closed class, marks it and does not save it', () => {
    const roster = rosterOf([])
    roster.isClosed = true
    expect(roster.checkIn(ANNA, 0, { called: 'Anna', isSimulated: true })).toBe(true)
    expect(roster.list([], NODE_START_MS)).toEqual([
      { publicKey: ANNA, name: 'Anna', place: 0, face: faceOf('Anna'), state: 'asleep', isSimulated: true }
    ])
    expect(roster.saved.members).toEqual([])
  })
})
