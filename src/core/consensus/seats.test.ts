/**
 * Tests the queue for seats of rules 9 (R20). Where rules 8 differ, they are the control.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { cachedHex } from '../encoding/bytes.ts'
import { nameToBytes } from '../names.ts'
import { expectedAgents } from '../state/attendance.ts'
import { seatingOf } from '../state/seating.ts'
import { checkWitness, makeWitness } from '../state/witness.ts'
import { RULES_VERSION } from '../state/version.ts'
import { Hall } from '../testing/hall.ts'
import { signerAt } from '../testing/network.ts'
import { awakeFrom, committeeTurns } from './committeeTurns.ts'
import { MEMBERSHIP_STAKE } from './validatorSet.ts'

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i)
const turnsOf = hall => committeeTurns(hall.state, hall.network.genesis)
const mineTo = (hall: Hall, height: number) => hall.mine(height - hall.tip.height)

/** Returns a queued member whose turn is at least this many blocks away, and the height of its first vote. */
function memberDueIn(hall: Hall, blocks: number): [number, number] {
  const due = [...turnsOf(hall)].filter(
    ([, { stage, height }]) => stage === 'queued' && height >= hall.tip.height + blocks
  )
  const [key, { height }] = due.sort(([, a], [, b]) => a.height - b.height)[0]
  return [hall.numberOf(key), height]
}

/** Returns the first height at which the member votes, or null if there is none up to `limit`. */
function firstVote(hall: Hall, member: number, limit: number) {
  while (hall.tip.height < limit) if (hall.mine().validators.includes(member)) return hall.tip.height + 1
  return null
}

function stakeHall(schemaVersion, committeeSize, depositors, weightless) {
  const agents = range(0, depositors).map(i => ({
    publicKey: signerAt(i).publicKey,
    name: nameToBytes(`n${i}`),
    balance: 0n,
    deposit: 1_000_000n
  }))
  const hall = new Hall({ schemaVersion, committeeSize, membership: MEMBERSHIP_STAKE, agents }, depositors)
  return hall.admit(weightless).mine(12)
}

describe('a member that is away', () => {
  const smallHall = (schemaVersion = RULES_VERSION) =>
    new Hall({ schemaVersion, committeeSize: 4 }).admit(24).mine(schemaVersion === 8 ? 12 : 48)

  it.each([
    [RULES_VERSION, 'says goodbye'],
    [RULES_VERSION, 'falls silent'],
    [8, 'falls silent']
  ])('under rules %i %s, and gets its seat if it is awake from the announced height', (rules, how) => {
    const hall = smallHall(rules)
    const [member, turn] = memberDueIn(hall, 44)
    if (how === 'says goodbye') hall.stepAside([member])
    else hall.silent.add(member)
    mineTo(hall, awakeFrom(turn, hall.network.genesis)).silent.clear()
    expect(firstVote(hall, member, turn + 20)).toBe(turn)
    expect(turn - awakeFrom(turn, hall.network.genesis)).toBe(rules === 8 ? 37 : 13)
  })

  it('keeps its turn through a glance at any moment before it', () => {
    for (const early of [44, 40, 38, 36, 30, 12, 10, 9, 8, 7, 6]) {
      const hall = smallHall()
      const [member, turn] = memberDueIn(hall, 44)
      mineTo(hall, turn - early)
        .stepAside([member])
        .mine(5)
        .silent.clear()
      expect(firstVote(hall, member, turn + 9), `${early} blocks before its turn`).not.toBeNull()
    }
  })

  it('keeps its place for longer than a waiting member’s heartbeat lasts', () => {
    const hall = new Hall({ committeeSize: 4, heartbeatTtl: 8 }).admit(70).mine(48)
    const [member, turn] = memberDueIn(hall, 180)
    mineTo(hall.stepAside([member]), awakeFrom(turn, hall.network.genesis)).silent.clear()
    expect(firstVote(hall, member, turn + 20)).toBe(turn)
  })

  it('cannot save its turn for later, to be seated with its friends', () => {
    const hall = smallHall()
    const [member, turn] = memberDueIn(hall, 20)
    mineTo(hall.stepAside([member]), turn + 4).silent.clear()
    expect(firstVote(hall, member, turn + 36)).toBeNull()
  })

  it('leaves the attendance list in the end', () => {
    const hall = new Hall({ committeeSize: 4, heartbeatTtl: 4 }).admit(12).mine(12)
    expect(expectedAgents(hall.stepAside([5, 6]).mine(4).state)).toHaveLength(13)
    hall.mine(80 * 4 + 28)
    expect(expectedAgents(hall.state)).toHaveLength(11)
    expect(seatingOf(hall.state).held).toEqual([])
  })

  it('delays nobody, although 260 of 300 are away', () => {
    const hall = new Hall().admit(299).mine(12).stepAside(range(40, 300)).mine(10)
    for (let block = 0; block < 24; block++) expect(hall.mine().validators).toHaveLength(32)
    expect(hall.validators.filter(number => number >= 40)).toEqual([])
    expect(seatingOf(hall.state).members).toBe(40)
  })

  it('is in the witness from which a light node executes each block', () => {
    const hall = new Hall({ committeeSize: 4 }).admit(20).mine(8).stepAside(range(8, 16))
    let mostHeld = 0
    for (let block = 0; block < 40; block++) {
      if (block === 24) hall.silent.clear()
      const parent = hall.tip
      const { header, signature, transactions } = hall.mine().tip
      const whole = { header, signature, transactions }
      const { value: witness } = makeWitness(hall.network.rules, parent.state, whole)
      const checked = checkWitness(hall.network.rules, parent.header.stateRoot, whole, witness, verifyZip215)
      expect(checked.value).toEqual(header.stateRoot)
      mostHeld = Math.max(mostHeld, seatingOf(hall.state).held.length)
    }
    expect(mostHeld).toBeGreaterThan(2)
  })
})

describe('a fair queue', () => {
  it.each([
    [RULES_VERSION, true],
    [8, false]
  ])('under rules %i, old members get seats while a new key arrives for each rotation: %s', (schemaVersion, isFair) => {
    const hall = new Hall({ schemaVersion, committeeSize: 6 }).admit(23).mine(8)
    const seated = new Set()
    for (let rotation = 0; rotation < 110; rotation++) {
      hall.admit(1).mine(4)
      if (rotation >= 40) for (const number of hall.validators) seated.add(number)
    }
    const oldMembers = range(1, 24).filter(number => seated.has(number))
    expect(oldMembers.length).toBeGreaterThanOrEqual(isFair ? 12 : 0)
    expect(oldMembers.length > 0).toBe(isFair)
  })

  it('seats returning depositors at once while seats are empty, past 150 keys without a deposit', () => {
    const hall = stakeHall(9, 32, 10, 150)
    const away = [1, 2, 3]
    hall.stepAside(away).mine(12).silent.clear()
    const back = hall.tip.height
    const announced = away.map(number =>
      turnsOf(hall.mine(number === 1 ? 1 : 0)).get(cachedHex(signerAt(number).publicKey))
    )
    expect(mineTo(hall, back + 6).validators).toEqual(expect.arrayContaining(away))
    expect(Math.max(...announced.map(({ height }) => height)) - back).toBeLessThanOrEqual(9)
  })

  it.each([
    [RULES_VERSION, true],
    [8, false]
  ])('under rules %i, equal deposits take turns at full pace among 150 keys without one: %s', (rules, isPrompt) => {
    const hall = stakeHall(rules, 4, 12, 150).mine(8)
    let changes = 0
    for (let rotation = 0; rotation < 20; rotation++) {
      const before = hall.validators
      changes += hall.mine(4).validators.filter(number => !before.includes(number)).length
    }
    expect(changes === 20).toBe(isPrompt)
  })
})
