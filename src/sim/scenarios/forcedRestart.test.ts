/** @module-tag slow */
/** Tests that a room resumes after a forced restart, at whatever moment the operator asks for it. */
import { describe, expect, it, vi } from 'vitest'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

const MEMBERS = 7

/** A room without automatic recovery, so that nothing but the forced restart can end its pause. */
function roomOf(changes) {
  const room = defaultRoom(MEMBERS, { recovery: 'none', ...changes })
  room.join(range(1, MEMBERS - 1))
  room.pass(40)
  expect(room.core(0).presence(room.sim.now).validators).toBe(MEMBERS)
  return room
}

/** Runs until `afterMs` after the authority has next begun to store a proposal. */
function awaitProposal({ sim, pass }, afterMs) {
  const castVote = vi.spyOn(sim.nodes[0].store, 'castVote')
  const deadline = sim.now + 60_000
  while (!castVote.mock.calls.some(([row]) => row.kind === 'propose') && sim.now < deadline) pass(0.001)
  expect(sim.now).toBeLessThan(deadline)
  pass(afterMs / 1000)
}

function expectToResume(room, present) {
  room.sim.submit(0, { kind: 'reanchor' })
  room.pass(30)
  expect(room.checkpoints).toHaveLength(1)
  expect(room.growth(0, 30)).toBeGreaterThan(5)
  for (const node of present) expect(room.height(node)).toBeGreaterThan(room.checkpoints[0])
}

describe.each(['midnight', 'chaos', 'vision'])('a forced restart in %s', family => {
  // In vision, an authority without peers proposes nothing.
  const fewest = family === 'vision' ? [0, 1] : [0]

  describe.each([
    ['before the round has stalled', 0],
    ['while tentative blocks are built', 30]
  ])('%s', (_, waitSeconds) => {
    it.each([
      [0, fewest],
      [0, range(0, 3)],
      [30, range(0, 3)],
      [300, fewest]
    ])('resumes %i ms after the authority proposes, with the nodes %j', (afterMs, present) => {
      const room = roomOf({ family })
      for (const node of range(present.length, MEMBERS - 1)) room.sim.crash(node, null)
      room.pass(waitSeconds)
      awaitProposal(room, afterMs)
      expectToResume(room, present)
    })
  })

  it('loses no block of a room that was working', () => {
    const room = roomOf({ family })
    awaitProposal(room, 20)
    expectToResume(room, range(0, MEMBERS - 1))
  })
})

it('resumes although the clock has been set back behind the authority’s tentative blocks', () => {
  const room = roomOf({})
  for (const node of range(1, MEMBERS - 1)) room.sim.crash(node, null)
  room.pass(200)
  room.sim.nodes[0].clock.step(-150_000)
  room.pass(15)
  expectToResume(room, [0])
})
