/** @module-tag slow */
/** Tests that a large room with rules 7 saves the announcements of worse proposals without waiting longer (R2). */
import { describe, expect, it } from 'vitest'
import { CountedRoom, HOP_MS } from '../testing/countedRoom.ts'

const NODES = 10
const RULES = { rules: 7 }
const SLOT_MS = 1200
/** The time to finality of the best block: three message delays of two hops each. */
const PROMPT_MS = 6 * HOP_MS
/** Nodes that announce every proposal at once, as earlier releases do. */
const EARLIER = { announcesAll: () => true }

const announcersPerBlock = ({ copies, delays }, nodes = NODES) => copies.announce / delays.length / (nodes - 1)

function settled(room) {
  room.run(5)
  return room
}

describe('a large room in which everyone proposes', () => {
  it.each([0, 1])('announces two proposals per block, and finalises in three message delays (mode %i)', mode => {
    const traffic = settled(new CountedRoom(NODES, { ...RULES, mode })).run(8)
    expect(announcersPerBlock(traffic)).toBe(2)
    expect(Math.max(...traffic.delays)).toBeLessThanOrEqual(PROMPT_MS)
  })

  it.each([
    ['seven validators', 7, 0],
    ['votes by arrival', 8, 2]
  ])('announces every proposal with %s', (_, nodes, mode) => {
    // The first round starts after two seconds.
    expect(new CountedRoom(nodes, { ...RULES, mode }).run(2.5).copies.announce).toBe(nodes * (nodes - 1))
  })

  it('finalises as fast if some nodes announce every proposal', () => {
    const traffic = settled(new CountedRoom(NODES, RULES, { announcesAll: node => node % 2 === 0 })).run(8)
    expect(announcersPerBlock(traffic)).toBeGreaterThanOrEqual(NODES / 2)
    expect(announcersPerBlock(traffic)).toBeLessThanOrEqual(NODES / 2 + 2)
    expect(Math.max(...traffic.delays)).toBeLessThanOrEqual(PROMPT_MS)
  })

  it('lets a node announce every proposal on request', () => {
    const room = settled(new CountedRoom(NODES, RULES))
    const heights = new Set()
    const { core } = room.sim.nodes[3]
    room.isDropped = ({ kind, value }) => {
      if (kind === 'announce' && value.header.proposer.join() === core.publicKey.join())
        heights.add(value.header.height)
      return false
    }
    room.sim.give(3, { type: 'announceAll', isOn: true })
    expect(room.run(8).delays).toHaveLength(4)
    expect(heights.size).toBe(4)
  })

  it.each([1, 2, 4])('loses one slot for each of the best %i proposals if the relay drops them', dropped => {
    const room = settled(new CountedRoom(NODES, RULES))
    const height = Number(room.height) + 1
    room.isDropped = ({ kind, value }) =>
      kind === 'announce' && value.header.height === height && value.header.rank < dropped
    const [delay] = room.run(10).delays
    expect(delay).toBeGreaterThan(SLOT_MS)
    expect(delay).toBeLessThanOrEqual(dropped * SLOT_MS + PROMPT_MS)
  })

  it('finalises as many blocks as with every announcement if three validators crash', () => {
    const [held, earlier] = [{}, EARLIER].map(platform => {
      const room = settled(new CountedRoom(NODES, RULES, platform))
      for (const node of [7, 8, 9]) room.sim.crash(node, null, 'kept')
      return room.run(24).delays
    })
    expect(Math.max(...held)).toBeGreaterThan(SLOT_MS)
    expect(held).toEqual(earlier)
  })

  it('keeps finalising through requests if the relay forwards no gossip', () => {
    const [held, earlier] = [{}, EARLIER].map(platform => {
      const room = settled(new CountedRoom(NODES, RULES, platform))
      room.isDropped = () => true
      return room.run(40).delays
    })
    expect(earlier.length).toBeGreaterThan(1)
    expect(held.length).toBeGreaterThanOrEqual(earlier.length)
  })
})
