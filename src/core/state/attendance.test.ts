/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { FAMILIES } from '../families/registry.ts'
import { AGENT_ACTIVE } from '../schema.ts'
import { compose } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { expectedAgents } from './attendance.ts'
import { FIRST_VERSION, RULES_VERSION } from './version.ts'
import { makeWitness } from './witness.ts'

const REMAINING_AGENTS = 4

/**
 * Builds a room in which all but `REMAINING_AGENTS` founders have left, adds a block with one
 * `support` transaction, and returns the room and the size of that block's witness.
 */
function afterLeaving(founders: number, config: Room['network']['genesis']['config'], schemaVersion = RULES_VERSION) {
  const room = new Room(founders, { schemaVersion, config, epochLength: 2, lookahead: 2 })
  for (let who = REMAINING_AGENTS; who < founders; who++)
    room.submit(compose.leave(room.network.networkId, room.signers[who]!, 0))
  room.mine().mineTo(8)
  const parent = room.state
  const { header, signature, transactions } = room.submit(room.social(1, 2, 1)).mine().tip
  const made = makeWitness(room.network.rules, parent, { header, signature, transactions: transactions! })
  if (!made.ok) throw new Error(made.code)
  return { room, nodes: made.value.leaves.length }
}

describe.each(
  FAMILIES.flatMap(module =>
    module.modes.map((mode, number) => [`${module.name} ${mode}`, module.defaultConfig(number)] as const)
  )
)('list of present agents (attendance list) under the consensus configuration "%s"', (_, config) => {
  it("leaves agents that have left out of a block's witness, so that the witness barely grows with the number of registered agents", () => {
    const [few, many] = [afterLeaving(8, config), afterLeaving(128, config)]
    // Allow a few extra Merkle nodes. A larger registry has a deeper tree, and looking up a key may
    // read a different neighbouring record.
    expect(many.nodes - few.nodes).toBeLessThan(16)
    expect(expectedAgents(many.room.state).map(({ status }) => status)).toEqual(
      Array.from({ length: REMAINING_AGENTS }, () => AGENT_ACTIVE)
    )
  })
})

it("includes every registered agent in a block's witness if the rules version predates the list of present agents", () => {
  const { defaultConfig } = FAMILIES[1]!
  const [few, many] = [8, 128].map(
    founders => afterLeaving(founders, defaultConfig(0), FIRST_VERSION.attendanceList - 1).nodes
  )
  expect(many! - few!).toBeGreaterThan(120)
})
