/** @module-tag slow */
/** Tests that one client with free keys cannot halt an anchored room, even while it keeps trying (R23). */
import { describe, expect, it } from 'vitest'
import { defaultRoomConfig } from '#core/chain/genesis'
import { MAX_PROPOSALS_PER_HEIGHT } from '#core/limits'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

const KEYS = 500
const START_SECONDS = 20

/** The crowd sends through one more node, which stays offline. */
function attackedRoom(members, tactic, seconds, changes = { mode: defaultRoomConfig().mode }) {
  const span = { at: 1000 * START_SECONDS, until: 1000 * (START_SECONDS + seconds) }
  const room = defaultRoom(members + 1, changes, [{ kind: 'crowd', node: members, keys: KEYS, tactic, ...span }])
  room.join(range(1, members - 1))
  room.pass(START_SECONDS)
  return room
}

/** Returns the longest time, in seconds, in which no certificate made a block final for a node. Light nodes need one. */
function longestWait(room, node, seconds, inspect = () => undefined) {
  let certified = { height: 0, at: 0 }
  let longest = 0
  for (let at = 1; at <= seconds; at++) {
    room.pass(1)
    inspect()
    const { height, checkpointHeight } = room.core(node).tree.final
    if (height > certified.height && checkpointHeight === undefined) certified = { height, at }
    longest = Math.max(longest, at - certified.at)
  }
  return longest
}

describe.each([1, 5])('a room of %i', members => {
  const last = members - 1

  it.each(['bodiless', 'postdated'])('finalises while %s blocks fill a height', tactic => {
    const room = attackedRoom(members, tactic, 40)
    const { rounds, tree } = room.core(0)
    let fullest = 0
    const inspect = () => (fullest = Math.max(fullest, tree.at(rounds.round).length))
    expect(longestWait(room, last, 60, inspect)).toBeLessThan(25)
    expect(fullest).toBeGreaterThanOrEqual(MAX_PROPOSALS_PER_HEIGHT)
  })

  it.each(['silent', 'orphans'])('finalises while absent keys outrank it (%s), and keeps its voters', tactic => {
    const room = attackedRoom(members, tactic, 30)
    expect(longestWait(room, last, 80)).toBeLessThan(25)
    expect(room.checkpoints).not.toEqual([])
    expect(room.core(0).presence(room.sim.now).validators).toBe(members)
  })

  it('finalises while keys with seats answer every call and vote for no real block', () => {
    const room = attackedRoom(members, 'seated', 200)
    expect(longestWait(room, last, 200)).toBeLessThan(50)
    expect(room.checkpoints.length).toBeGreaterThan(3)
  })
})

it.each(['chaos', 'vision'])('a room in %s finalises while bodiless blocks outrank it', family => {
  expect(longestWait(attackedRoom(5, 'bodiless', 30, { family }), 4, 60)).toBeLessThan(30)
})
