/** @module-tag slow */
import { expect, it } from 'vitest'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

/** A paused room whose authority has a long tentative branch that no other node knows. */
function roomWithPrivateBranch(nodes, absent, mutant = null) {
  const room = defaultRoom(nodes, { mutant, visitors: false, recovery: 'none' }, [], {
    randomFor: () => room.sim.network.random,
    // Withhold `roundsReply` messages. They would deliver a short branch in parent-first order, and
    // no block would be an orphan. They resume once node 1 has the checkpoint's branch.
    withholds: (_from, kind) => kind === 'roundsReply' && room.core(1).lastCheckpoint === null,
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
  for (const node of absent) room.sim.crash(node, null)
  const cut = room.sim.partition([0])
  room.pass(60)
  room.sim.heal(cut)
  return room
}

it('a node fetches the missing ancestors of a recovery checkpoint’s block even when its quota of orphan blocks is used up', () => {
  // With a limit of zero, every proposer has already used up its quota of orphan blocks.
  const room = roomWithPrivateBranch(4, [2, 3], { limits: { orphans: { blocks: 256, parentsPerProposer: 0 } } })
  room.pass(5)
  expect(room.core(1).tree.get(room.core(0).head().hash)).toBeUndefined()
  room.sim.submit(0, { kind: 'reanchor' })
  room.pass(20)
  expect(room.height(1)).toBeGreaterThan(room.checkpoints[0])
})

it('a node asks the peer that supplied a block for its parent, although most peers lack it', () => {
  const room = roomWithPrivateBranch(7, range(4, 6))
  const { tree } = room.core(0)
  const branch = new Set(tree.path(tree.final, room.core(0).head()).map(({ hash }) => hash))
  const handle = room.core(1).handle.bind(room.core(1))
  let requests = 0
  room.core(1).handle = (...input) => {
    const effects = handle(...input)
    const asked = effects.flatMap(({ message }) => (message?.kind === 'bodiesRequest' ? message.value.hashes : []))
    requests += asked.filter(hash => branch.has(Buffer.from(hash).toString('hex'))).length
    return effects
  }
  room.sim.submit(0, { kind: 'reanchor' })
  room.pass(30)
  expect(room.height(1)).toBeGreaterThan(room.checkpoints[0])
  expect(branch.size).toBeGreaterThan(15)
  expect(requests).toBeLessThan(1.5 * branch.size)
})
