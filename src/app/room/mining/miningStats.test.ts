import { describe, expect, it } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import type { BlockView } from '#shared/views/chain'
import type { MiningStatus } from '#shared/views/production'
import { oddsOf, winShares, diagnoseDelivery, winnersOf } from './miningStats.ts'

const block = (height: number, proposer: string, change: Partial<BlockView> = {}): BlockView => ({
  hash: `h${height}${proposer}`,
  height,
  parent: `h${height - 1}`,
  status: 'final',
  proposer,
  proposerName: proposer.toUpperCase(),
  rank: 0,
  timestamp: height * 1000,
  transactions: 0,
  notarisedWeight: 4,
  finalisedWeight: 4,
  totalWeight: 4,
  acceptance: 'accepted',
  ...change
})

/** Builds a chain of heights 1 to n with these proposers. */
const chainOf = (proposers: readonly string[]): BlockView[] =>
  proposers.map((proposer, i) => block(i + 1, proposer, { hash: `h${i + 1}`, parent: `h${i}` }))

const agent = (publicKey: string, change: Partial<AgentView> = {}): AgentView => ({
  publicKey,
  agentId: publicKey,
  name: publicKey.toUpperCase(),
  status: 'active',
  validator: true,
  balance: '100000',
  deposit: '0',
  producer: false,
  registeredAt: 0,
  lastHeartbeat: 0,
  blocksFinal: 0,
  mine: false,
  online: true,
  ...change
})

const mining = (change: Partial<MiningStatus> = {}): MiningStatus => ({
  next_height: 9,
  current_winner: 'a',
  backups: ['b', 'c'],
  my_node_id: 'b',
  my_slot: 1,
  eligible: true,
  sync_state: 'AtTip',
  local_height: 8,
  network_height: 8,
  lag_blocks: 0,
  eligible_pool_size: 4,
  ready_peers: 3,
  eligible_streak: 3,
  recent_claims: [],
  in_pool: true,
  my_turn_at: 0,
  gate: { min_ready_peers: 1, max_desync_blocks: 2, eligible_streak: 3 },
  failing_checks: [],
  claims_total: 0,
  blocks_produced: 0,
  winning_slots: [8, 0, 0, 0, 0, 0, 0, 0],
  ...change
})

describe('winnersOf', () => {
  it('returns the head block and its ancestors oldest first, and omits undecided and stale blocks', () => {
    const chain = chainOf(['a', 'b', 'a'])
    const blocks = [
      ...chain,
      block(2, 'c', { status: 'stale', parent: 'h1' }),
      block(4, 'b', { hash: 'h4', parent: 'h3', status: 'proposed' })
    ]
    expect(winnersOf({ headHash: 'h4', blocks }).map(({ height, proposer }) => [height, proposer])).toEqual([
      [1, 'a'],
      [2, 'b'],
      [3, 'a']
    ])
    expect(winnersOf({ headHash: 'gone', blocks })).toEqual([])
  })
})

describe('winShares', () => {
  it('ranks past winners and active agents by blocks won, and reports each agent’s win percentage and balance', () => {
    const wins = winnersOf({ headHash: 'h4', blocks: chainOf(['a', 'b', 'a', 'x']) })
    const shares = winShares(wins, [
      agent('a'),
      agent('b', { mine: true, balance: '7' }),
      agent('c'),
      agent('x', { status: 'left' }),
      agent('y', { status: 'left' })
    ])
    expect(shares.map(({ publicKey, blocks, percent }) => [publicKey, blocks, percent])).toEqual([
      ['a', 2, 50],
      ['b', 1, 25],
      ['x', 1, 25],
      ['c', 0, 0]
    ])
    expect(shares[1]).toMatchObject({ mine: true, balance: '7' })
    expect(winShares([], [agent('a')])).toMatchObject([{ blocks: 0, percent: 0 }])
  })
})

describe('oddsOf', () => {
  const wins = (proposers: readonly string[]) =>
    winnersOf({ headHash: `h${proposers.length}`, blocks: chainOf(proposers) })

  it('computes the number of eligible proposers, the average wait for a win, and the chance of having waited this long', () => {
    expect(oddsOf(mining(), wins(['b', 'a', 'a', 'c']), 2000)).toEqual({
      pool: 4,
      everyMs: 8000,
      blocksSinceWin: 3,
      waitProbabilityPercent: 42
    })
    expect(oddsOf(mining(), wins(['a', 'a']), 2000)).toMatchObject({ blocksSinceWin: 2, waitProbabilityPercent: 56 })
    expect(oddsOf(mining(), wins(['a', 'b']), 2000)).toMatchObject({ blocksSinceWin: 0, waitProbabilityPercent: 100 })
    expect(oddsOf(mining({ eligible_pool_size: 1 }), wins(['b']), 2000)).toMatchObject({
      everyMs: 2000,
      blocksSinceWin: 0
    })
  })

  it('returns no odds of winning a block for a node that is not eligible to propose', () => {
    expect(oddsOf(mining({ in_pool: false }), wins(['a']), 2000)).toBeNull()
    expect(oddsOf(mining({ eligible_pool_size: 0 }), [], 2000)).toBeNull()
  })
})

describe('diagnoseDelivery', () => {
  const claim = (status: 'accepted' | 'lost' | 'failed', rank = 0): MiningStatus['recent_claims'][number] => [
    5,
    { winner_id: 'b', tip_hash: `t${status}`, claimed_at: 0, slot_idx: rank, status, reason: null }
  ]

  it('reports no problem when blocks lose to better-ranked ones, or when ranks do not decide', () => {
    const direct = [{ transport: 'webrtc' as const }]
    const fairShare = [claim('accepted'), claim('lost', 1), claim('lost', 2), claim('lost', 3)]
    expect(diagnoseDelivery(mining({ recent_claims: fairShare }), direct, [])).toEqual([])
    expect(diagnoseDelivery(mining({ recent_claims: [claim('lost'), claim('lost')] }), direct, [], false)).toEqual([])
  })

  it('lists likely causes of block delivery problems only when most of the node’s proposals fail', () => {
    const lost = mining({ recent_claims: [claim('lost'), claim('lost'), claim('failed'), claim('accepted')] })
    expect(
      diagnoseDelivery(mining({ recent_claims: [claim('accepted'), claim('accepted'), claim('lost')] }), [], [])
    ).toEqual([])
    expect(diagnoseDelivery(mining(), [], [])).toEqual([])
    expect(diagnoseDelivery({ ...lost, ready_peers: 0 }, [], [{ state: 'failed' }])).toEqual(['no-peers', 'no-relay'])
    expect(diagnoseDelivery(lost, [{ transport: 'relayed' }], [{ state: 'connected' }])).toEqual(['no-direct-link'])
    expect(diagnoseDelivery(lost, [{ transport: 'webrtc' }], [])).toEqual(['lost-turns'])
  })
})
