import { expect, it } from 'vitest'
import type { MiningStatus } from '#shared/views/production'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { nodeHealth, type HealthInput } from './nodeHealth.ts'

const { status, agents, peers, storage } = new FakeNetwork(4).slices()
const me = agents.find(({ mine }) => mine)!
const mining = {
  in_pool: true,
  eligible: true,
  failing_checks: [],
  recent_claims: [],
  ready_peers: 0,
  lag_blocks: 5,
  gate: { min_ready_peers: 1, max_desync_blocks: 2, eligible_streak: 3 }
} as Partial<MiningStatus> as MiningStatus
const HEALTHY: HealthInput = {
  status,
  me,
  agents,
  peers,
  servers: new Set(),
  storage,
  info: null,
  mining,
  serverLink: { problem: null, isIsolated: false },
  hasDiverged: false
}

it('calls a connected validator healthy, and counts a peer with two links once', () => {
  const { state, checks } = nodeHealth({ ...HEALTHY, peers: [...peers, { ...peers[0]!, transport: 'tab' }] })
  expect(state).toBe('good')
  expect(checks[0]!.text).toBe('Connected to 3 other nodes.')
})

it('calls a light node healthy although it does not vote', () => {
  const light = { ...status, role: 'light', validator: false, reasonCode: 'light' } as const
  expect(nodeHealth({ ...HEALTHY, status: light, me: { ...me, status: 'left' } }).state).toBe('good')
})

it.each<[string, Partial<HealthInput>, string, string[]]>([
  ['has no peers', { peers: [] }, 'problem', ['connection']],
  ['has cut off its peers', { peers: peers.map(peer => ({ ...peer, cut: true })) }, 'problem', ['connection']],
  ['has lost its server', { serverLink: { problem: 'server-down', isIsolated: false } }, 'problem', ['connection']],
  ['is connecting', { peers: [], serverLink: { problem: 'connecting', isIsolated: true } }, 'waiting', ['connection']],
  ['sees no new final block', { status: { ...status, stalledSince: 1 } }, 'problem', ['chain']],
  ['has diverged', { hasDiverged: true }, 'problem', ['chain']],
  ['is catching up', { status: { ...status, reasonCode: 'syncing' } }, 'waiting', ['chain']],
  ['does not vote yet', { status: { ...status, validator: false } }, 'waiting', ['voting']],
  ['is marked as away', { me: { ...me, status: 'inactive' } }, 'problem', ['voting']],
  ['was penalised', { me: { ...me, status: 'penalised' } }, 'problem', ['voting']],
  ['cannot write', { status: { ...status, reasonCode: 'store-doubtful' } }, 'problem', ['voting', 'storage']],
  ['stores nothing', { storage: { ...storage, kind: 'memory' } }, 'problem', ['storage']],
  ['is out of space', { storage: { ...storage, usedBytes: 95, quotaBytes: 100 } }, 'problem', ['storage']]
])('does not call a node healthy that %s', (_, change, state, names) => {
  const health = nodeHealth({ ...HEALTHY, ...change })
  expect(health.state).toBe(state)
  expect(health.checks.filter(check => check.state !== 'good').map(({ name }) => name)).toEqual(names)
})

it.each<[Partial<MiningStatus>, RegExp]>([
  [{ in_pool: false, failing_checks: ['streak'] }, /not yet among/],
  [{ failing_checks: ['streak', 'peers'] }, /0 of the 1 responding peer /],
  [{ failing_checks: ['lag', 'streak'] }, /5 blocks behind/],
  [{ failing_checks: ['streak'] }, /few more seconds/],
  [{}, /not proposing blocks at the moment/]
])('gives the first reason why a node with %j cannot propose', (change, reason) => {
  const { checks } = nodeHealth({ ...HEALTHY, mining: { ...mining, eligible: false, ...change } })
  expect(checks.filter(({ state }) => state !== 'good')).toEqual([
    { name: 'proposing', state: 'waiting', text: expect.stringMatching(reason) }
  ])
})
