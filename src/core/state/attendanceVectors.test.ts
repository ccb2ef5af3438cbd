import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { FAMILIES } from '../families/registry.ts'
import { Transaction } from '../schema.ts'
import { compose } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { expectedAgents } from './attendance.ts'
import { FIRST_VERSION } from './version.ts'

/**
 * After a deliberate protocol change, regenerate this file with `UPDATE_VECTORS=1 npx vitest run
 * src/core/state/attendanceVectors.test.ts`.
 */
const FILE = new URL('../../../vectors/attendance.json', import.meta.url)
const FOUNDERS = 9
const HEIGHTS = 12
/** The agents that leave, and the agents that return, by block height. */
const LEAVES = new Map([
  [2, [4, 5, 6]],
  [5, [8]]
])
const RETURNS = new Map([[8, [5]]])

interface Vectors {
  family: string
  networkId: string
  /**
   * `listed` holds the registry positions of the agents that may be present after the block (the
   * attendance list).
   */
  blocks: { height: number; maker: string; transactions: string[]; listed: number[]; stateRoot: string }[]
}

function vectorsFor({ name, defaultConfig }: (typeof FAMILIES)[number]): Vectors {
  const room = new Room(FOUNDERS, {
    schemaVersion: FIRST_VERSION.attendanceList,
    config: defaultConfig(0),
    epochLength: 2,
    lookahead: 2
  })
  const { networkId, signers } = room.network
  const blocks = Array.from({ length: HEIGHTS }, () => {
    const { next, tip } = room
    for (const who of LEAVES.get(next) ?? []) room.submit(compose.leave(networkId, signers[who]!, 0))
    for (const who of RETURNS.get(next) ?? [])
      room.submit(compose.heartbeat(networkId, signers[who]!, 1, tip.height, tip.hashBytes))
    const { header, transactions } = room.mine().tip
    const listed = expectedAgents(room.state).map(({ publicKey }) => room.state.positionOf(publicKey)!)
    const encoded = transactions!.map(transaction => toHex(encode(Transaction, transaction)))
    return {
      height: header.height,
      maker: toHex(header.proposer),
      transactions: encoded,
      listed,
      stateRoot: toHex(header.stateRoot)
    }
  })
  return { family: name, networkId: toHex(networkId), blocks }
}

const fresh = `${JSON.stringify(FAMILIES.map(vectorsFor), null, 1)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, fresh)
const stored = readFileSync(FILE, 'utf8')

it('reproduces the golden vectors for the list of present agents byte for byte', () => {
  expect(fresh).toBe(stored)
})

it.each(JSON.parse(stored) as Vectors[])(
  'in the $family family, lists a returning agent as present immediately and removes a departed agent from the list when the epoch ends',
  ({ blocks }) => {
    const all = Array.from({ length: FOUNDERS }, (_, place) => place)
    const without = (...gone: number[]) => all.filter(place => !gone.includes(place))
    expect(blocks.map(({ listed }) => listed)).toEqual([
      all,
      ...Array.from({ length: 4 }, () => without(4, 5, 6)),
      ...Array.from({ length: 2 }, () => without(4, 5, 6, 8)),
      ...Array.from({ length: 5 }, () => without(4, 6, 8))
    ])
  }
)
