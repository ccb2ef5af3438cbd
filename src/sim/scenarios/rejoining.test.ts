/** @module-tag slow */
/**
 * Tests validators that join the surviving chain after a forced restart, while it is still shorter
 * than the chain that they signed (R6).
 */
import { describe, expect, it } from 'vitest'
import { statusView } from '#node/views/nodeViews'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

const NODES = 5
const MAJORITY = range(1, NODES - 1)

/**
 * Partitions the authority from the other validators, which finalise `lead` blocks more than it has
 * when it forces a restart. They then discard their chain and rejoin.
 */
function rejoinedRoom(family: string, lead: number) {
  const room = defaultRoom(NODES, { family, heartbeatTtl: 16, minCommittee: 4, recovery: 'proven' })
  const { sim, observer, core, height, pass } = room
  room.join(MAJORITY)
  pass(30)
  // The fork is intentional, so ignore the violation that the simulator reports.
  observer.violation = () => undefined
  const partition = sim.partition([0])
  while (!core(0).stalled || height(1) < core(0).head().height + lead) pass(1)
  sim.submit(0, { kind: 'reanchor' })
  pass(4)
  const watermark = Math.min(...MAJORITY.map(height))
  for (const node of MAJORITY) {
    sim.crash(node, null, 'kept')
    sim.nodes[node]!.store.wipe(false)
  }
  sim.heal(partition)
  room.join(MAJORITY)
  const environment = { peerId: '', name: '', role: 'full' as const, peers: [], version: '', storeSound: true }
  return {
    ...room,
    watermark,
    status: (node: number) => statusView(core(node), environment, sim.nodes[node]!.clock.at(sim.now))
  }
}

describe('validators that rejoin below their watermark', () => {
  it.each([
    ['midnight', 20],
    ['chaos', 12],
    ['vision', 12]
  ])('R6: in %s, %i blocks below it, stay out of the set until they can sign, and then all vote', (family, lead) => {
    const { core, height, pass, checkpoints, watermark } = rejoinedRoom(family, lead)
    expect(height(0)).toBeLessThan(watermark - 6)
    for (let second = 0; second < 90 && height(0) < watermark + 20; second++) {
      pass(1)
      const { rounds } = core(0)
      if (rounds.round <= watermark) expect(rounds.setAt(rounds.round)!.weights.size).toBe(1)
    }
    expect(height(0)).toBeGreaterThanOrEqual(watermark + 20)
    expect(checkpoints).toHaveLength(1)
    for (const node of MAJORITY) expect(core(node).rounds.isValidator(core(node).rounds.round)).toBe(true)
  })

  it('say which block they wait for, refuse a manual heartbeat, and keep waiting after a reload', () => {
    const { sim, core, pass, status } = rejoinedRoom('midnight', 20)
    pass(6)
    const until = core(1).rejoinHeight!
    expect(until).toBeGreaterThan(status(1).finalHeight + 10)
    expect(status(1)).toMatchObject({ reasonCode: 'below-watermark', reason: expect.stringContaining(`#${until}`) })
    expect(() => sim.submit(1, { kind: 'heartbeat' })).toThrow('below-watermark')
    sim.crash(1, 500, 'kept')
    pass(4)
    expect(core(1).rejoinHeight).toBe(until)
    pass(60)
    expect(status(1)).toMatchObject({ reasonCode: 'eligible', validator: true })
  })
})
