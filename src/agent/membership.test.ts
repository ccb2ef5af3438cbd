import { describe, expect, it } from 'vitest'
import { AGENT_INACTIVE, AGENT_INVITED, AGENT_LEFT, AGENT_MAINTENANCE, AGENT_PENALISED } from '#core/schema'
import { heartbeatIntervalBlocks, membershipIntent } from './membership.ts'
import type { MembershipView } from './membership.ts'
import { agentRecord } from '#core/testing/agents'

const record = agentRecord(new Uint8Array(32), { nonce: 1, registeredAt: 1, lastHeartbeat: 10 })
const view: MembershipView = {
  record,
  height: 11,
  heartbeatTtl: 15,
  producersAsk: false,
  pending: () => false,
  leaving: false
}

describe('membershipIntent', () => {
  it.each<[string, Partial<MembershipView>, string | null]>([
    ['registers an agent that has no record', { record: null }, 'register'],
    ['does not register while a registration is pending', { record: null, pending: kind => kind === 'register' }, null],
    ['sends nothing just after a heartbeat', {}, null],
    ['sends a heartbeat after a third of the TTL', { height: 15 }, 'heartbeat'],
    ['sends nothing one block before the heartbeat is due', { height: 14 }, null],
    ['sends no heartbeat while another is pending', { height: 30, pending: kind => kind === 'heartbeat' }, null],
    [
      'sends a heartbeat immediately when an agent that left returns',
      { record: { ...record, status: AGENT_LEFT } },
      'heartbeat'
    ],
    ['sends no early heartbeat for an inactive agent', { record: { ...record, status: AGENT_INACTIVE } }, null],
    [
      'keeps sending heartbeats during maintenance',
      { height: 15, record: { ...record, status: AGENT_MAINTENANCE } },
      'heartbeat'
    ],
    [
      'sends a heartbeat immediately when an invited agent arrives',
      { record: { ...record, status: AGENT_INVITED }, height: 11 },
      'heartbeat'
    ],
    ['asks to be a proposer when the family requires it', { producersAsk: true }, 'produce'],
    [
      'does not ask to be a proposer when the agent already is one',
      { producersAsk: true, record: { ...record, producer: 1 } },
      null
    ],
    [
      'does not ask to be a proposer while a request is pending',
      { producersAsk: true, pending: kind => kind === 'produce' },
      null
    ],
    ['sends a due heartbeat before asking to be a proposer', { producersAsk: true, height: 15 }, 'heartbeat'],
    ['sends nothing when the user has asked to leave', { record: null, leaving: true }, null],
    ['sends nothing for a penalised agent', { height: 99, record: { ...record, status: AGENT_PENALISED } }, null]
  ])('%s', (_, change, expected) => {
    expect(membershipIntent({ ...view, ...change })).toBe(expected)
  })

  it('fits at least three heartbeats into the heartbeat TTL whenever the TTL is three blocks or more', () => {
    for (let ttl = 1; ttl < 200; ttl++) {
      expect(heartbeatIntervalBlocks(ttl)).toBeGreaterThanOrEqual(1)
      if (ttl >= 3) expect(3 * heartbeatIntervalBlocks(ttl)).toBeLessThanOrEqual(ttl)
    }
  })
})
