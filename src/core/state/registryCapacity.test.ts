import { expect, it } from 'vitest'
import { compose, signerAt } from '../testing/network'
import { Room } from '../testing/room'
import { checkTransaction } from '../transactions/dispatcher'
import { settleAttendance } from './attendance'
import { beginBlock } from './blockStart'
import { CHANNEL_RECORD_NUMBERS } from './channels'
import { writeCustomRecord } from './customRecords'
import { CUSTOM_KINDS } from './customRegistry'
import { ENDORSEMENT_RECORD_NUMBERS } from './endorsements'
import { registryCapacity } from './registryCapacity'
import { writeSeating } from './seating'
import { featuresOf, RULES_VERSION } from './version'

const SPACE_LEDGER_NUMBER = 2
const CAPACITY = registryCapacity(featuresOf(RULES_VERSION))

/** Begins a block whose state uses every other record, and reports this many agents. Real ones would take minutes. */
function fullRoom(agentCount: number) {
  const room = new Room(4, { schemaVersion: RULES_VERSION, epochLength: 2, lookahead: 2 }).mine()
  const state = beginBlock(room.state, room.tip.hashBytes)
  for (const number of [
    SPACE_LEDGER_NUMBER,
    ...CUSTOM_KINDS.map(kind => kind.number),
    ...CHANNEL_RECORD_NUMBERS,
    ...ENDORSEMENT_RECORD_NUMBERS
  ])
    writeCustomRecord(state, number, new Uint8Array(0))
  const lap = { start: 0, seed: new Uint8Array(32), cursor: new Uint8Array(0) }
  writeSeating(state, { members: 4, vacancies: 0, guests: 0, lap, standby: [], held: [] })
  Object.defineProperty(state, 'agentCount', { value: agentCount })
  const { genesis, networkId } = room.network
  const registration = compose.register(networkId, signerAt(99), 'Newcomer')
  return { state, rejection: checkTransaction({ state, height: room.next, genesis, networkId }, registration) }
}

it('registers agents for as long as the attendance list fits into the state, and then refuses', () => {
  const settle = (agents: number) => () => settleAttendance(fullRoom(agents).state, () => true, true)
  expect(fullRoom(CAPACITY - 1).rejection).toBeNull()
  expect(settle(CAPACITY)).not.toThrow()
  expect(fullRoom(CAPACITY).rejection?.code).toBe('registry-full')
  expect(settle(CAPACITY + 1)).toThrow('over limit')
})
