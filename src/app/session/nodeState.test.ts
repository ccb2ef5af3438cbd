import { describe, expect, it } from 'vitest'
import { facesOf } from '#shared/social/faces'
import type { AgentView } from '#shared/views/agents'
import { FakeNetwork } from '../testing/fakeBackend.ts'
import { avatarAt } from './avatars/avatars.ts'
import { MAX_DEPARTED_SHOWN } from './agentRoster.ts'
import { NodeState } from './nodeState.svelte.ts'

const HEIGHT = 10_000
const VISITORS = 600
const { status, agents: members } = new FakeNetwork(4).slices()
const keyOf = (number: number): string => number.toString(16).padStart(4, '0').padEnd(64, 'f')

const visitor = (number: number, more: Partial<AgentView> = {}): AgentView => ({
  ...members[0]!,
  publicKey: keyOf(number),
  name: `Visitor ${number}`,
  lastHeartbeat: number,
  validator: false,
  online: false,
  mine: false,
  ...more
})

function oldRoom(departed = Array.from({ length: VISITORS }, (_, number) => visitor(number))) {
  const node = new NodeState()
  const show = (agents: AgentView[], role = status.role) =>
    node.apply({
      version: 1,
      slices: { status: { ...status, role, height: HEIGHT }, agents },
      events: [],
      pulses: [],
      droppedPulses: 0
    })
  const all = [...members, ...departed]
  show(all)
  return { node, all, show }
}

describe('the agents of an old room', () => {
  it('are those present and those that departed last, until one returns', () => {
    const { node, all, show } = oldRoom()
    expect(node.agents).toEqual([...members, ...all.slice(-MAX_DEPARTED_SHOWN)])
    show(all.with(members.length + 7, visitor(7, { online: true })))
    expect(node.others.map(({ name }) => name)).toContain('Visitor 7')
    show(all)
    expect(node.others.map(({ name }) => name)).not.toContain('Visitor 7')
  })

  it('keep their names and faces after departing, and can still be paid', () => {
    const { node, all } = oldRoom()
    expect(node.registry).toHaveLength(members.length + VISITORS)
    expect(node.names.get(keyOf(7))).toBe('Visitor 7')
    expect(node.agentOf(keyOf(7))).toEqual(visitor(7))
    expect(node.recipients).toEqual(all.filter(({ mine }) => !mine))
    expect(all.map(({ publicKey }) => node.avatarOf(publicKey))).toEqual(facesOf(all).map(avatarAt))
  })

  it('follow a branch on which another agent has registered', () => {
    const { node, all, show } = oldRoom()
    show([...all, visitor(5000, { name: 'Visitor 7', lightNodeSeenAt: HEIGHT })])
    expect([node.namesakeTagOf(keyOf(7)), node.lightNodes]).toEqual(['0007', 1])
    show([...all, visitor(5001)])
    expect([node.namesakeTagOf(keyOf(7)), node.lightNodes]).toEqual([undefined, 0])
    expect([node.names.has(keyOf(5000)), node.names.has(keyOf(5001))]).toEqual([false, true])
  })

  it('are not read again for a block, or when a newcomer registers', () => {
    const read = new Set<number>()
    const watched = (number: number) =>
      new Proxy(visitor(number), { get: (row, field: keyof AgentView) => (read.add(number), row[field]) })
    const { node, all, show } = oldRoom(Array.from({ length: VISITORS }, (_, number) => watched(number)))
    read.clear()
    show([...all.with(0, { ...members[0]!, balance: '1' }), visitor(5000, { online: true })])
    expect(node.names.get(keyOf(5000))).toBe('Visitor 5000')
    expect(node.others.at(-1)).toMatchObject({ name: 'Visitor 5000' })
    expect(node.namesakeTagOf(keyOf(5000))).toBeUndefined()
    expect(read.size).toBeLessThanOrEqual(MAX_DEPARTED_SHOWN)
  })
})
