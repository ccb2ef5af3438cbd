/** @module-tag slow */
/** Tests which presence messages the authority of a room forwards, and what the other nodes conclude. */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { RULES_VERSION } from '#core/state/version'
import { CountedRoom } from '../testing/countedRoom.ts'

const SLOT_MS = 1200

/** Records when node 0 accepts, and so forwards, a presence message of node 1. */
function watchedRoom(nodes, blockIntervalMs, rules = RULES_VERSION) {
  const room = new CountedRoom(nodes, { blockIntervalMs, rules, recovery: 'none' })
  const { core } = room.sim.nodes[0]
  const handle = core.handle.bind(core)
  const presence = { received: 0, forwardedAt: [] }
  core.handle = (input, now) => {
    const effects = handle(input, now)
    if (input.type !== 'gossip' || input.message.kind !== 'presence' || input.from !== '1') return effects
    presence.received++
    if (effects.some(({ verdict }) => verdict === 'accept')) presence.forwardedAt.push(now)
    return effects
  }
  return { room, presence, core }
}

const gapsOf = times => times.slice(1).map((time, i) => time - times[i])

describe('the authority', () => {
  it.each([
    ['at the default pace', 8, 2000],
    ['in a small room', 7, 10_000]
  ])('forwards every presence message %s', (_, nodes, intervalMs) => {
    const { room, presence } = watchedRoom(nodes, intervalMs)
    room.run(16)
    expect(presence.received).toBeGreaterThan(2)
    expect(presence.forwardedAt).toHaveLength(presence.received)
  })

  it.each([
    [6000, 2],
    [30_000, 5]
  ])('with blocks every %i ms forwards one in %i, soon enough that nobody seems absent', (intervalMs, share) => {
    const { room, presence, core } = watchedRoom(8, intervalMs)
    room.run(35)
    expect(presence.forwardedAt).toHaveLength(Math.ceil(presence.received / share))
    const presentForMs = core.now - core.presentSince(core.now)
    expect(Math.max(...gapsOf(presence.forwardedAt)) + 2 * SLOT_MS).toBeLessThan(presentForMs)
    expect(core.isPresent(toHex(room.sim.nodes[1].core.publicKey), core.now - 2 * SLOT_MS - 100)).toBe(true)
  })

  it('forwards the next presence message of each agent when a peer joins', () => {
    const { room, presence } = watchedRoom(8, 30_000)
    room.sim.crash(7, 5000, 'kept')
    room.run(4.9)
    const before = presence.forwardedAt.length
    room.run(3)
    expect(presence.forwardedAt).toHaveLength(before + 1)
  })

  it.each([
    [7, 1],
    [RULES_VERSION, 2]
  ])('under rules %i forwards one presence message in %i by the time that a round stalls', (rules, share) => {
    const { room, presence, core } = watchedRoom(8, 10_000, rules)
    room.run(12)
    for (const node of [5, 6, 7]) room.sim.crash(node, null, 'kept')
    while (!core.stalled && room.height < 3) room.run(0.5)
    expect(core.stalled).toBe(true)
    expect(core.now - presence.forwardedAt.at(-1)).toBeLessThan(share * 2 * SLOT_MS + 100)
    Object.assign(presence, { received: 0, forwardedAt: [] })
    room.run(9.6)
    expect(presence.forwardedAt).toHaveLength(presence.received / share)
  })
})
