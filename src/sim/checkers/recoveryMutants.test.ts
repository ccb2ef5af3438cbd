/** @module-tag slow */
/**
 * Tests that each deliberate bug in the recovery rules violates an invariant under faults that the
 * real rules survive.
 */
import { expect, it } from 'vitest'
import { RECOVERY_MUTANTS } from './recoveryMutants.ts'
import {
  forgetCheckpoint,
  loseCheckpointInCrash,
  partitionWithClones,
  PROVEN,
  replayReleasedGoodbye,
  restartBelowOwnVote,
  votingRoom
} from '../testing/recoverySchedules.ts'

const roomOfFour = (mutant, changes = {}) => votingRoom(4, { mutant, latencyMs: [20, 40], ...changes })

const FAULTS = {
  'forced-restart-by-default'(mutant) {
    const room = roomOfFour(mutant, PROVEN)
    room.sim.partition([0])
    room.pass(140)
  },
  'crash-safe-for-proven': mutant => partitionWithClones(4, 1, { mutant }).pass(30),
  'forgotten-release': mutant => replayReleasedGoodbye({ mutant }).pass(30),
  'forgotten-checkpoint': mutant => forgetCheckpoint(store => store.wipe(true), { mutant }).pass(30),
  'abstention-above-round': mutant => restartBelowOwnVote({ mutant }),
  'final-before-stored': mutant => loseCheckpointInCrash({ mutant }),
  'checkpoint-before-stored'(mutant) {
    const room = roomOfFour(mutant)
    for (const node of [2, 3]) room.sim.crash(node, null)
    room.pass(20)
    expect(room.checkpoints).toHaveLength(1)
  }
}

it.each(RECOVERY_MUTANTS)('the checkers catch the deliberate recovery bug $name', mutant => {
  expect(() => FAULTS[mutant.name](mutant)).toThrow(new RegExp(`^(${mutant.finds.join('|')}):`))
  expect(() => FAULTS[mutant.name](null)).not.toThrow()
})
