/** @module-tag slow */
/** Tests that few members of a large room build a block, and that the others step in on time (R2). */
import { describe, expect, it } from 'vitest'
import { encode } from '#core/encoding/codec'
import { TransferPayload } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { CountedRoom, HOP_MS } from '../testing/countedRoom.ts'
import { range } from '../testing/defaultRoom.ts'

const NODES = 10
const SLOT_MS = 1200
/** The time to finality of the best block: three message delays of two hops each. */
const PROMPT_MS = 6 * HOP_MS

const blocksBuilt = ({ sim }) =>
  sim.nodes.reduce((sum: number, { core }) => sum + Number(core.production.metrics(0).blocksMade), 0)

/** Returns a room between two rounds, and its nodes in the order of their ranks in the next. */
function settled(changes = {}, nodes = NODES) {
  const room = new CountedRoom(nodes, changes)
  room.run(5)
  const rankOf = (node: number): number => {
    const { rounds, tree } = room.sim.nodes[node].core
    return rounds.turnOn(tree.final).rank
  }
  return { room, ranked: range(0, nodes - 1).sort((a, b) => rankOf(a) - rankOf(b)) }
}

describe('a large midnight room', () => {
  it.each([0, 1, 2])('builds two blocks per height (mode %i)', mode => {
    const room = new CountedRoom(NODES, { mode })
    room.run(3)
    expect(blocksBuilt(room)).toBe(2)
    room.run(18)
    expect(room.height).toBeGreaterThanOrEqual(8)
    expect(blocksBuilt(room)).toBeLessThanOrEqual(2 * 10)
  })

  it.each([
    ['seven validators', 7, {}],
    ['rules 7', 8, { rules: 7 }]
  ])('lets every node build with %s', (_, nodes, changes) => {
    const room = new CountedRoom(nodes, changes)
    room.run(3)
    expect(blocksBuilt(room)).toBe(nodes)
  })

  it.each([1, 2, 3])('loses one slot for each of the best %i proposers that has crashed', crashed => {
    const { room, ranked } = settled()
    for (const node of ranked.slice(0, crashed)) room.sim.crash(node, null, 'kept')
    const { core } = room.sim.nodes[ranked.at(-1)]
    const [before, height] = [blocksBuilt(room), core.tree.final.height]
    const { copies } = room.run((1000 + crashed * SLOT_MS + PROMPT_MS) / 1000)
    expect(core.tree.final.height).toBeGreaterThan(height)
    expect(copies.bodiesReply).toBeUndefined()
    // The first proposer in reserve, the authority, and the first two of the next round.
    expect(blocksBuilt(room) - before).toBeLessThanOrEqual(4)
  })

  it('lets the authority propose within two slots, so that recovery finds a block (R14)', () => {
    const isRankedLow = ({ ranked }): boolean => ranked.indexOf(0) > 3
    const { room } = [1, 2, 3, 4, 5, 6].map(seed => settled({ seed })).find(isRankedLow)
    for (const node of range(1, NODES - 1)) room.sim.crash(node, null, 'kept')
    room.run((1000 + 2 * SLOT_MS) / 1000)
    const { tree, rounds } = room.sim.nodes[0].core
    expect(tree.at(rounds.round)).toHaveLength(1)
  })

  it('starts a tentative chain on the side of the worst ranks soon after the round stalls', () => {
    const { room, ranked } = settled({ recovery: 'none' }, 16)
    const worst = ranked.filter(node => node !== 0).slice(-2)
    room.sim.partition(worst)
    room.run((1000 + 8.5 * SLOT_MS) / 1000)
    const { core } = room.sim.nodes[worst[0]]
    expect(core.head().height).toBeGreaterThan(core.tree.final.height)
  })

  it('lets a node propose in every round on request', () => {
    const { room } = settled()
    const { production } = room.sim.nodes[3].core
    const before = production.metrics(0).blocksMade
    room.sim.give(3, { type: 'announceAll', isOn: true })
    expect(room.run(8).delays).toHaveLength(4)
    expect(production.metrics(0).blocksMade - before).toBe(4)
  })

  it('publishes an attached transaction without waiting for a turn', () => {
    const { room, ranked } = settled()
    const node = ranked.at(-1)
    const { core } = room.sim.nodes[node]
    const payload = encode(TransferPayload, { to: room.sim.nodes[ranked[0]].core.publicKey, amount: 1n })
    const intent = { kind: 'compose', transaction: TX_TRANSFER, payload, fee: 1n, attach: true }
    expect(room.sim.give(node, { type: 'submit', intent }).ok).toBe(true)
    room.run(2)
    expect(core.memeAttached).toBe(false)
    room.run(2)
    expect(core.tree.final.state.agent(core.publicKey).nonce).toBe(1)
  })

  it('keeps finalising through polls if the relay forwards no gossip', () => {
    const [current, earlier] = [{}, { rules: 7 }].map(changes => {
      const { room } = settled(changes)
      room.isDropped = () => true
      return room.run(40).delays
    })
    expect(earlier.length).toBeGreaterThan(1)
    expect(current.length).toBeGreaterThanOrEqual(earlier.length)
  })
})
