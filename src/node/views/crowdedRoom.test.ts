/** @module-tag slow */
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import type { NodeCore } from '../full/nodeCore.ts'
import { expectsOwnBlock } from '../queries/ownSeat.ts'
import { StandingsLedger } from '../social/standings/standingsLedger.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { agentsView } from './agentViews.ts'
import { miningView } from './miningView.ts'
import { Narrator } from './narrator.ts'
import { chainView, roundView, statusView } from './nodeViews.ts'
import { onlineAgents } from './onlineAgents.ts'

const [SEATS, MEMBERS] = [4, 12]
const ENVIRONMENT = { peerId: '', name: '', role: 'full', peers: [], version: '', storeSound: true } as const
const cluster = new TestCluster({
  verify: () => true,
  founders: 1,
  guests: Array.from({ length: MEMBERS - 1 }, (_, i) => `Guest ${i}`),
  parameters: {
    epochLength: 2,
    lookahead: 2,
    committeeSize: SEATS,
    authority: signerAt(0).publicKey
  }
})
// Only a node with a name sends heartbeats.
cluster.open(0, null, 'Founder')
cluster.give(0, { type: 'links', peers: cluster.others(0).map(String) })
const statusOf = (core: NodeCore) => statusView(core, { ...ENVIRONMENT, peers: [] }, cluster.now)
const queued = () => cluster.cores.findLast(core => statusOf(core).committee?.turn?.stage === 'queued')!

const narrators = cluster.cores.map(() => new Narrator('owner'))
function runTo(height: number): void {
  while (cluster.cores[0]!.tree.final.height < height) {
    cluster.run(500)
    for (const [i, core] of cluster.cores.entries())
      for (const event of cluster.events[i]!.splice(0)) narrators[i]!.narrate(core, event, cluster.now)
  }
}

beforeAll(() => runTo(20))
afterEach(() => void vi.restoreAllMocks())

describe('the views of a room with more members than seats (R20)', () => {
  it('counts every member, in the status and in the standings', () => {
    const core = queued()
    expect(statusOf(core).registration.members).toBe(MEMBERS)
    expect(new StandingsLedger(core).view().rows).toHaveLength(MEMBERS)
  })

  it('gives a waiting member no turn to propose, and keeps no meme back for one', () => {
    const core = queued()
    expect(statusOf(core)).toMatchObject({ eligible: false, validator: false, reasonCode: 'no-seat' })
    expect(miningView(core, cluster.now).my_turn_at).toBeNull()
    expect(expectsOwnBlock(core)).toBe(false)
  })

  it('shows a follower the signers, and takes nobody for absent because it hears nothing', () => {
    const core = queued()
    vi.spyOn(core, 'isFollowing', 'get').mockReturnValue(true)
    vi.spyOn(core, 'isPresent').mockReturnValue(false)
    vi.spyOn(core, 'stalled', 'get').mockReturnValue(true)
    expect(onlineAgents(core, [], cluster.now, false).size).toBe(MEMBERS)
    expect(statusOf(core)).toMatchObject({ isFollowing: true, paused: null, reasonCode: 'no-seat' })
    expect(roundView(core)).toBeNull()
    expect(chainView(core).signers!.length).toBeGreaterThanOrEqual(3)
  })

  it('misses nobody just after it has stopped following, before it can have heard them', () => {
    // A member that has only just left its seat has heard the validators, and rightly misses a silent one.
    const hadSeat = ({ rounds, publicKey }: NodeCore) => rounds.setAt(rounds.round - 2)!.weights.has(publicKey.toHex())
    const core = cluster.cores.findLast(each => statusOf(each).committee?.turn?.stage === 'queued' && !hadSeat(each))!
    vi.spyOn(core, 'isPresent').mockReturnValue(false)
    expect(onlineAgents(core, [], cluster.now, false).size).toBe(MEMBERS)
  })

  it('still misses a silent validator on a node that hears the votes, and a silent member on a server', () => {
    const core = cluster.cores[0]!
    vi.spyOn(core, 'isPresent').mockReturnValue(false)
    vi.spyOn(core, 'stalled', 'get').mockReturnValue(true)
    expect(onlineAgents(core, [], cluster.now, false).size).toBe(MEMBERS - SEATS)
    expect(onlineAgents(core, [], cluster.now, true).size).toBe(0)
    const follower = {
      peerId: 'a',
      transport: 'websocket',
      publicKey: 'ab',
      name: null,
      finalHeight: null,
      sinceS: 600,
      cut: false
    } as const
    expect([...onlineAgents(core, [follower], cluster.now, true)]).toEqual(['ab'])
  })

  it('derives no new list of agents while nothing changes', () => {
    const core = queued()
    const list = agentsView(core, new Set())
    expect(agentsView(core, new Set())).toBe(list)
    const changed = agentsView(core, new Set([toHex(signerAt(0).publicKey)]))
    expect(changed.filter((view, i) => view !== list[i])).toEqual([{ ...list[0], online: true }])
  })

  it('sums up the arrivals once the room is crowded', () => {
    const [core, narrator] = [cluster.cores[0]!, new Narrator('onlooker')]
    const { height, hash, header } = core.tree.final
    for (let block = 0; block < 2; block++) {
      for (let i = 1; i < MEMBERS; i++)
        narrator.narrate(core, { kind: 'registered', height, agent: signerAt(i).publicKey }, 0)
      narrator.narrate(core, { kind: 'final', height, hash, rank: 0, proposer: header.proposer, transactions: 0 }, 0)
    }
    expect(narrator.since(0).flatMap(({ kind, text }) => (kind === 'joined' ? text : []))).toEqual([
      'Guest 10, Guest 9, Guest 8 and 8 more joined.'
    ])
  })

  it('seats a member at the promised height, and tells it when its turn begins and ends', () => {
    const core = queued()
    const narrator = narrators[cluster.cores.indexOf(core)]!
    const seen = narrator.since(0).at(-1)!.seq
    const votesFrom = statusOf(core).registration.votesFrom!
    runTo(votesFrom + SEATS * 4)
    expect(narrator.since(seen).filter(({ kind }) => kind === 'seat')).toMatchObject([
      { height: votesFrom - 1, text: expect.stringContaining('It is your turn') },
      { text: expect.stringContaining('is over') }
    ])
  })
})
