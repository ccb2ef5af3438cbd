import { describe, expect, it } from 'vitest'
import { toHex, utf8 } from '../encoding/bytes'
import { State } from '../schema'
import { Room } from '../testing/room'
import { memeId } from './memes'
import { recomputeRoot } from './recomputeRoot'
import { StateIndex, WorldState } from './worldState'

/** Runs `recomputeRoot` to completion and counts its steps. */
function run(state: WorldState): { root: Uint8Array; steps: number } {
  const work = recomputeRoot(state, { previous: null, number: 0 })
  for (let steps = 0; ; steps++) {
    const step = work.next()
    if (step.done === true) return { root: step.value, steps }
  }
}

describe('recomputeRoot', () => {
  it('computes the same root as incremental hashing and as hashing the serialised state', () => {
    const room = new Room(40)
    expect(toHex(run(room.state).root)).toBe(toHex(room.state.root))
    room
      .submit(
        room.meme(0, 'one two', { tags: [utf8('a')], targets: [room.key(3)] }),
        room.alliance(1, [1, 2, 3]),
        room.social(4, 5, 1)
      )
      .mine()
    room.submit(room.react(6, memeId(1, utf8('one two')), 3)).mine()
    const { root, steps } = run(room.state)
    expect(toHex(root)).toBe(toHex(room.state.root))
    expect(toHex(State.hashTreeRoot(State.deserialize(room.state.encode())))).toBe(toHex(root))
    expect(steps, 'the computation yields between steps').toBeGreaterThan(3)
  })

  it('detects a record that does not match its cached hash', () => {
    const { state } = new Room(4)
    const corrupted = WorldState.decode(state.encode(), new StateIndex())
    const expected = toHex(corrupted.root)
    // Simulate memory corruption or a bug in the tree: the record changes but its cached hash does
    // not.
    const { value } = corrupted.view.agents.records.getReadonly(2).node as unknown as { value: { balance: bigint } }
    value.balance += 1n
    expect(toHex(corrupted.root)).toBe(expected)
    expect(toHex(run(corrupted).root)).not.toBe(expected)
  })
})
