/** @module-tag slow */
/**
 * Tests that each recovery mutant violates an invariant under faults that the real rules survive.
 */
import { expect, it } from 'vitest'
import { MEMBERSHIP_INVITED } from '../../core/consensus/validatorSet'
import { VOTE_FINALISE } from '../../core/schema'
import { RECOVERY_MUTANTS } from './recoveryMutants'
import { defaultRoom } from '../testing/defaultRoom'

function roomOfFour(mutant) {
  const room = defaultRoom(4, { mutant, latencyMs: [20, 40] })
  room.join([1, 2, 3])
  room.pass(24)
  return room
}

const FAULTS = {
  'forced-restart-by-default'(mutant) {
    const room = roomOfFour(mutant)
    room.sim.partition([0])
    room.pass(140)
  },
  'crash-safe-for-proven'(mutant) {
    const plan = [3, 4].map(node => ({ kind: 'liar', node, lie: 'clone', at: 0 }))
    const room = defaultRoom(
      5,
      {
        mutant,
        visitors: false,
        membership: MEMBERSHIP_INVITED,
        heartbeatTtl: 16,
        minCommittee: 4,
        byzantine: 1,
        clones: 1
      },
      plan
    )
    room.pass(15)
    room.sim.partition([0, 3])
    room.pass(30)
  },
  'forgotten-release'(mutant) {
    const room = roomOfFour(mutant)
    let goodbye = null
    room.observer.sent = ({ from, message }) => {
      if (from === 1 && message.reading.decoded.value.kind === 'rest') goodbye ??= message.reading.decoded.value
    }
    room.leave([1], 300)
    room.pass(2)
    room.sim.partition([0])
    room.sim.crash(0, 1000, 'kept')
    room.pass(1.5)
    room.sim.give(0, { type: 'gossip', from: '1', message: goodbye })
    room.pass(30)
  },
  'abstention-above-round'(mutant) {
    const HEIGHT = 15
    let isLossy = true
    // Node 1 stays in round HEIGHT. The server votes in the next round and then restarts below it.
    const isLost = (to, { kind, value }) => {
      const height =
        (kind === 'announce' ? value.header.height : ['vote', 'certificate'].includes(kind) && value.height) || 0
      if (!isLossy || height < HEIGHT || to > 1) return false
      if (to === 1) return kind !== 'announce' || height > HEIGHT
      return height === HEIGHT
        ? kind !== 'announce' || value.header.rank === 0
        : kind === 'vote' && value.kind === VOTE_FINALISE
    }
    const untouched = { changed: null, isSilenced: false, isDouble: false, lateMs: 0, sent: () => undefined }
    const room = defaultRoom(4, { mutant, latencyMs: [20, 40] }, [], {
      randomFor: () => room.sim.network.random,
      withholds: (_from, kind) => isLossy && kind === 'roundsReply' && room.height(0) >= HEIGHT - 1,
      intercept: (_from, to, { reading }) => ({
        ...untouched,
        random: room.sim.network.random,
        isLost: isLost(to, reading.decoded.value)
      })
    })
    room.join([1, 2, 3])
    for (let step = 0; step < 3000 && room.height(2) <= HEIGHT; step++) room.pass(0.02)
    room.sim.partition([0, 1])
    isLossy = false
    room.sim.crash(0, 1000, 'kept')
    room.pass(30)
  },
  'checkpoint-before-stored'(mutant) {
    const room = roomOfFour(mutant)
    for (const node of [2, 3]) room.sim.crash(node, null)
    room.pass(20)
    expect(room.checkpoints).toHaveLength(1)
  }
}

it.each(RECOVERY_MUTANTS)('catches $name', mutant => {
  expect(() => FAULTS[mutant.name](mutant)).toThrow(new RegExp(`^(${mutant.finds.join('|')}):`))
  expect(() => FAULTS[mutant.name](null)).not.toThrow()
})
