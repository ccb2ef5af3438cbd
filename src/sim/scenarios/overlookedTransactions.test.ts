/**
 * After a class's split, the server reconnects a moment before the validators do. It then gossips its
 * followers' waiting transactions to nobody, and holds the only copies that a proposer could use.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { transferOf } from '#node/transactions/payloads'
import { sent, watchedRoom } from '../testing/watchedRoom.ts'

const PAYMENTS = 20

function roomWithFollower(seed: number) {
  const room = watchedRoom(16, { seed })
  const { sim, core } = room
  sim.setLoss(0)
  room.pass(5)
  room.join(room.visitors)
  room.pass(30)
  // On a committee of 32, the server's own turn is a minute away.
  core(0).production.earliestStart = () => Infinity
  // A member that has just given up its seat follows for the longest time.
  const seated = room.seated()
  const findSender = () => room.followers().find(node => seated.includes(node))
  for (let seconds = 0; seconds < 120 && findSender() === undefined; seconds++) room.pass(1)
  const sender = findSender()!
  const pay = () => {
    for (let i = 0; i < PAYMENTS; i++) sim.submit(sender, transferOf(core(0).publicKey, 1n))
  }
  return { ...room, sender, pay, heldBy: (node: number) => core(node).mempool.of(core(sender).publicKey).length }
}

it.each([1, 2, 3])('L2: a follower’s transactions become final although the validators missed them (seed %i)', seed => {
  const { sim, core, pass, pay, heldBy, seated, sender } = roomWithFollower(seed)
  const finalNonce = () => sim.checkers.nonceOf(core(sender).publicKey)
  const before = finalNonce()
  sim.partition([0, sender])
  pay()
  pass(1)
  sim.heal('all')
  expect(heldBy(0)).toBeGreaterThanOrEqual(PAYMENTS)
  expect(Math.max(...seated().map(heldBy))).toBeLessThan(PAYMENTS)
  pass(20)
  expect(core(sender).isFollowing).toBe(true)
  expect(finalNonce()).toBeGreaterThanOrEqual(before + PAYMENTS)
})

it('does not repeat the gossip while no block becomes final', () => {
  const { sim, pass, pay, sender, watch } = roomWithFollower(1)
  sim.partition([0, sender])
  pay()
  pass(1)
  const steps = watch(0)
  pass(30)
  const resubmissions = steps.filter(({ input }) => input.message?.kind === 'submitRequest')
  expect(resubmissions.length).toBeGreaterThan(2)
  expect(sent(resubmissions)).not.toContain('transaction')
})
