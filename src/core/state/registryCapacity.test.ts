import { expect, it } from 'vitest'
import { MAX_AGENTS } from '../limits.ts'
import { compose, signerAt } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { checkTransaction } from '../transactions/dispatcher.ts'
import { settleAttendance } from './attendanceUpdate.ts'
import { beginBlock } from './blockStart.ts'
import { CHANNEL_RECORD_NUMBERS } from './channels.ts'
import { writeCustomRecord } from './customRecords.ts'
import { CUSTOM_KINDS } from './customRegistry.ts'
import { ENDORSEMENT_RECORD_NUMBERS } from './endorsements.ts'
import { registryCapacity } from './registryCapacity.ts'
import { writeSeating } from './seating.ts'
import { featuresOf, FIRST_VERSION, RULES_VERSION } from './version.ts'

const SPACE_LEDGER_NUMBER = 2

/** Begins a block whose state uses every other record, and reports this many agents. Real ones would take minutes. */
function fullRoom(schemaVersion: number, agentCount: number) {
  const room = new Room(4, { schemaVersion, epochLength: 2, lookahead: 2 }).mine()
  const state = beginBlock(room.state, room.tip.hashBytes)
  for (const number of [
    SPACE_LEDGER_NUMBER,
    ...CUSTOM_KINDS.map(kind => kind.number),
    ...CHANNEL_RECORD_NUMBERS,
    ...(state.features.backing ? ENDORSEMENT_RECORD_NUMBERS : [])
  ])
    writeCustomRecord(state, number, new Uint8Array(0))
  const lap = { start: 0, seed: new Uint8Array(32), cursor: new Uint8Array(0) }
  writeSeating(state, { members: 4, vacancies: 0, guests: 0, lap, standby: [], held: [] })
  Object.defineProperty(state, 'agentCount', { value: agentCount })
  const founder = state.agentAt(0)
  state.agentAt = () => founder
  const { genesis, networkId } = room.network
  const registration = compose.register(networkId, signerAt(99), 'Newcomer')
  return { state, rejection: checkTransaction({ state, height: room.next, genesis, networkId }, registration) }
}

const settle = (rules: number, agents: number) => () => {
  const { state } = fullRoom(rules, agents)
  state.presenceChanged.add(agents - 1)
  settleAttendance(state, () => true, true)
}

const BEFORE_BACKING = FIRST_VERSION.backing - 1

it.each([
  [BEFORE_BACKING, 229_376],
  [RULES_VERSION, MAX_AGENTS]
])('under rules %i, registers %i agents and then refuses', (rules, capacity) => {
  expect(fullRoom(rules, capacity - 1).rejection).toBeNull()
  expect(settle(rules, capacity)).not.toThrow()
  expect(fullRoom(rules, capacity).rejection?.code).toBe('registry-full')
})

it('has no record for the bit of one more agent without backing', () => {
  const capacity = registryCapacity(featuresOf(BEFORE_BACKING))
  expect(settle(BEFORE_BACKING, capacity + 1)).toThrow('over limit')
})
