import { describe, expect, it } from 'vitest'
import { taggedHash } from '../crypto/hash.ts'
import { toHex, u32le, utf8 } from '../encoding/bytes.ts'
import { State } from '../schema.ts'
import { Room } from '../testing/room.ts'
import { newAgent } from './agentRecord.ts'
import { memeId } from './memes.ts'
import { RECORDS_PER_PAGE, recomputeRoot } from './recomputeRoot.ts'
import type { Pass } from './recomputeRoot.ts'
import { StateIndex, WorldState } from './worldState.ts'

/** Runs `recomputeRoot` to completion and counts its steps. */
function run(state: WorldState, pass: Pass = { previous: null, number: 0 }): { root: Uint8Array; steps: number } {
  const work = recomputeRoot(state, pass)
  for (let steps = 0; ; steps++) {
    const step = work.next()
    if (step.done === true) return { root: step.value, steps }
  }
}

/** Simulates memory corruption or a bug in the tree: the record changes but its cached hash does not. */
function corrupt(state: WorldState, position: number): void {
  const { value } = state.view.agents.records.getReadonly(position).node as unknown as { value: { balance: bigint } }
  value.balance += 1n
}

function withVisitors(state: WorldState, count: number): WorldState {
  const edit = state.edit()
  for (let i = 0; i < count; i++)
    edit.append(newAgent(taggedHash('visitor', u32le(edit.agentCount)), new Uint8Array(32), 0n, 1))
  return edit.finish()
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
    corrupt(corrupted, 2)
    expect(toHex(corrupted.root)).toBe(expected)
    expect(toHex(run(corrupted).root)).not.toBe(expected)
  })

  it('reaches any unchanged record of a long list within one round of passes', () => {
    const state = withVisitors(new Room(4).state, 3 * RECORDS_PER_PAGE)
    const expected = toHex(state.root)
    corrupt(state, 2 * RECORDS_PER_PAGE + 5)
    const isSound = (number: number) => toHex(run(state, { previous: state, number }).root) === expected
    expect([0, 1, 2, 3, 4, 5, 6].map(isSound)).toEqual([true, true, false, true, true, true, false])
  })

  it('covers the records that have changed since the last pass, whichever page is due', () => {
    const previous = withVisitors(new Room(4).state, 3 * RECORDS_PER_PAGE)
    const state = withVisitors(previous, RECORDS_PER_PAGE)
    const expected = toHex(state.root)
    expect(toHex(run(state, { previous, number: 1 }).root)).toBe(expected)
    expect(toHex(run(previous, { previous: state, number: 1 }).root), 'a shorter list').toBe(toHex(previous.root))
    corrupt(state, state.agentCount - 1)
    expect(toHex(run(state, { previous, number: 1 }).root)).not.toBe(expected)
  })
})
