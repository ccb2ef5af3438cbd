/**
 * Plays random schedules that aim at recovery. Set `QUORUMBLE_TEST_SEED` to try others.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { range } from '../testing/defaultRoom.ts'
import { playRandomRecoveries } from '../testing/randomRecoveries.ts'

const FIRST_SEED = Number(process.env.QUORUMBLE_TEST_SEED ?? 1)

describe.each(['crashes', 'data loss', 'clones'] as const)('recoveries amid %s', trial => {
  it.each(range(FIRST_SEED, FIRST_SEED + 3))('break no invariant and do not halt the room, seed %i', seed => {
    const { room, mustResume } = playRandomRecoveries(trial, seed)
    const { sim } = room
    const goal = sim.checkers.height + 3
    const lagging = () => sim.nodes.filter(node => sim.isHonest(node) && room.height(node.index) < goal)
    for (let second = 0; second < 240 && lagging().length > 0; second++) room.pass(1)
    const isExcused = !mustResume || sim.isOutOfBound
    expect(isExcused ? 0 : lagging().length, sim.describe().join('\n')).toBe(0)
  })
})
