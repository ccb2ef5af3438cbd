import { describe, expect, it } from 'vitest'
import { playgroundConfig } from '../chain/genesis.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { LeafNode, setNode } from '../encoding/ssz.ts'
import { midnight, MODE_BACKED } from '../families/midnight/rules.ts'
import { MAX_AGENTS } from '../limits.ts'
import { State } from '../schema.ts'
import { compose, signerAt } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { expectedAgents, expectedPositions, isListed } from './attendance.ts'
import { settleAttendance } from './attendanceUpdate.ts'
import { beginBlock } from './blockStart.ts'
import { checkWitness, makeWitness } from './witness.ts'
import { WorldState } from './worldState.ts'

const FOUNDERS = 4
/** The most agents whose bitmap fits beside the endorsements. */
const BITMAP_AGENTS = 163_840
const MAX_LISTED = 16_362

/** Returns a room with backing whose registry has this length. Reading an agent that is no founder throws. */
function roomOf(agentCount: number): Room {
  const config = playgroundConfig(midnight.defaultConfig(MODE_BACKED))
  const room = new Room(FOUNDERS, { config, epochLength: 2, lookahead: 2 }).mine()
  let { node } = room.state.view
  for (const path of [
    ['agents', 'records'],
    ['social', 'relationships']
  ])
    node = setNode(node, State.getPathInfo(path).gindex * 2n + 1n, LeafNode.fromUint32(agentCount))
  room.tip.state = new WorldState(State.getViewDU(node), room.state.index)
  return room
}

describe('the attendance list of a room with backing', () => {
  it.each([BITMAP_AGENTS - 1, 229_376, MAX_AGENTS - 2])('follows two newcomers after %i agents', agentCount => {
    const room = roomOf(agentCount)
    const { networkId, rules } = room.network
    const newcomers = [signerAt(98), signerAt(99)]
    const areListed = () => newcomers.map(({ publicKey }) => isListed(room.state, publicKey))
    for (const newcomer of newcomers) {
      const parent = room.state
      const { header, signature, transactions } = room.submit(compose.register(networkId, newcomer, 'New')).mine().tip
      const block = { header, signature, transactions: transactions! }
      const witness = makeWitness(rules, parent, block)
      expect(witness.ok && checkWitness(rules, parent.root, block, witness.value, () => true).ok).toBe(true)
    }
    expect(expectedPositions(room.state)).toEqual([0, 1, 2, 3, agentCount, agentCount + 1])
    expect(areListed()).toEqual([true, true])

    room
      .submit(compose.leave(networkId, newcomers[0]!, 1))
      .mine()
      .mine()
    expect(areListed()).toEqual([false, true])
    expect(expectedAgents(room.state)).toHaveLength(FOUNDERS + 1)
    room.signers.push(newcomers[1]!)
    const { sets } = room.mine().mine().state.decidedSets()
    expect(sets.at(-1)!.some(({ publicKey }) => equalBytes(publicKey, newcomers[1]!.publicKey))).toBe(true)
  })

  /** Lists the founders and these agents, whose heartbeats are newer than theirs. Returns who stays on the list. */
  function afterHeartbeats(agentCount: number, positions: number[], heightOf: (position: number) => number) {
    const room = roomOf(agentCount)
    const edit = beginBlock(room.state, room.tip.hashBytes)
    const founders = room.signers.map((_, position) => edit.agentAt(position))
    const stranger = { ...founders[0]!, publicKey: new Uint8Array(32) }
    edit.agentAt = position => founders[position] ?? { ...stranger, lastHeartbeat: 1 + heightOf(position) }
    for (const position of positions) edit.presenceChanged.add(position)
    settleAttendance(edit, () => true, false)
    edit.presenceChanged.clear()
    return expectedPositions(edit)!
  }

  const lastPositions = (agentCount: number, length: number): number[] =>
    Array.from({ length }, (_, index) => agentCount - length + index)

  it('stores gaps of every length exactly', () => {
    const positions = [FOUNDERS]
    for (let gap = 1; gap <= 1024; gap++) positions.push(positions.at(-1)! + gap)
    expect(afterHeartbeats(MAX_AGENTS, positions, () => 1).slice(FOUNDERS)).toEqual(positions)
  })

  it('has no limit while the bitmap fits', () => {
    const positions = lastPositions(BITMAP_AGENTS, MAX_LISTED + 1)
    expect(afterHeartbeats(BITMAP_AGENTS, positions, () => 1).slice(FOUNDERS)).toEqual(positions)
  })

  it('keeps the validators and the newest heartbeats in a flood', () => {
    const flood = lastPositions(MAX_AGENTS, MAX_LISTED)
    const silent = flood.slice(100, 100 + FOUNDERS)
    const listed = afterHeartbeats(MAX_AGENTS, flood, position => (silent.includes(position) ? 1 : 2))
    expect(listed).toEqual([0, 1, 2, 3, ...flood.filter(position => !silent.includes(position))])
  })
})
