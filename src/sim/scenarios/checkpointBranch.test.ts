import { expect, it } from 'vitest'
import { defaultRoom } from '../testing/defaultRoom'

it('a node fetches the missing ancestors of a recovery checkpoint’s block even when its quota of orphan blocks is used up', () => {
  // With a limit of zero, every proposer has already used up its quota of orphan blocks.
  const mutant = { limits: { orphans: { blocks: 256, parentsPerProposer: 0 } } }
  const room = defaultRoom(4, { mutant, visitors: false, recovery: 'none' }, [], {
    randomFor: () => room.sim.network.random,
    // Withhold `roundsReply` messages. They would deliver a short branch in parent-first order, and
    // no block would be an orphan.
    withholds: (_from, kind) => kind === 'roundsReply',
    intercept: () => ({
      changed: null,
      isSilenced: false,
      isDouble: false,
      isLost: false,
      lateMs: 0,
      sent: () => undefined,
      random: room.sim.network.random
    })
  })
  room.pass(6)
  for (const node of [2, 3]) room.sim.crash(node, null)
  const cut = room.sim.partition([0])
  room.pass(60)
  room.sim.heal(cut)
  room.pass(5)
  expect(room.core(1).tree.get(room.core(0).head().hash)).toBeUndefined()
  room.sim.submit(0, { kind: 'reanchor' })
  room.pass(20)
  expect(room.height(1)).toBeGreaterThan(room.checkpoints[0])
})
