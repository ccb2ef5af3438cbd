/** Tests the standings against blocks that the production rules build and execute. */
import { describe, expect, it } from 'vitest'
import type { StandingsView } from '#shared/social/standings'
import { playgroundConfig } from '#core/chain/genesis'
import { toHex, utf8 } from '#core/encoding/bytes'
import { chaos } from '#core/families/chaos/rules'
import type { AllianceTerms, Genesis, Transaction } from '#core/schema'
import { memeId } from '#core/state/memes'
import { influenceOf, trustIn } from '#core/state/trust'
import { addBlock, compose, signerAt } from '#core/testing/network'
import { Room, TERMS } from '#core/testing/room'
import type { NodeCore } from '../../full/nodeCore.ts'
import { OpinionIndex } from '../../voting/opinionIndex.ts'
import { LEAD_BLOCKS } from './goalTracker.ts'
import { STANDINGS_BLOCKS, StandingsLedger } from './standingsLedger.ts'

const [LOVE, DISLIKE] = [1, 3]
const [SUPPORT, OPPOSE, PAY] = [1, 2, 3]

/** A room whose blocks become final at once, with the ledger of agent 0. */
class Game {
  readonly room: Room
  readonly ledger: StandingsLedger

  constructor(parameters: Partial<Genesis> = {}) {
    this.room = new Room(4, { config: playgroundConfig(), ...parameters })
    this.ledger = this.ledgerOf(this.room.key(0))
    this.ledger.follow()
  }

  ledgerOf(publicKey: Uint8Array): StandingsLedger {
    const { tree, rules } = this.room.network
    return new StandingsLedger({ tree, rules, publicKey, opinions: new OpinionIndex() } as NodeCore)
  }

  block(...transactions: Transaction[]): StandingsView {
    const { tree } = this.room.network
    const { tip } = this.room.submit(...transactions).mine()
    const entry = addBlock(tree, tip)
    tree.adoptState(entry, tip.state!)
    tree.finalise(entry)
    return this.ledger.view()
  }

  blocks(count: number): StandingsView {
    for (let i = 0; i < count; i++) this.block()
    return this.ledger.view()
  }

  offer(to: number, terms: Partial<AllianceTerms> = {}): Uint8Array {
    this.block(this.room.alliance(0, [0, to], { terms: { ...TERMS, ...terms } }))
    const { alliances, allianceCount } = this.room.state.view.social
    return alliances.getReadonly(allianceCount - 1).toValue().id
  }

  ally(to: number, terms: Partial<AllianceTerms> = {}): Uint8Array {
    const id = this.offer(to, terms)
    this.block(this.room.join(to, id))
    return id
  }

  hex(agent: number): string {
    return toHex(this.room.key(agent))
  }

  influence(agent = 0): number {
    return influenceOf(this.room.state, this.room.agentIndex(agent), this.room.state.height)
  }

  balance(agent: number): number {
    return Number(this.room.state.agent(this.room.key(agent))!.balance)
  }
}

const total = ({ changes }: StandingsView): number => changes.reduce((sum, { points }) => sum + points, 0)

describe('the standings', () => {
  it('attribute every point of influence to an event, also within one block', () => {
    const game = new Game()
    const { room } = game
    const before = game.influence()
    const meme = memeId(1, utf8('a first meme'))
    const betrayed = game.ally(2)
    game.ally(1, { durationBlocks: 3 })
    game.block(room.meme(0, 'a first meme'))
    game.block(room.react(1, meme, LOVE), room.react(2, meme, DISLIKE), room.social(3, 0, SUPPORT))
    const view = game.block(room.social(1, 0, OPPOSE), room.social(0, 3, PAY, 5000n), room.leaveAlliance(2, betrayed))
    expect(total(view)).toBe(game.influence() - before)
    expect(Object.fromEntries(view.changes.map(({ cause, agents }) => [cause, agents]))).toEqual({
      formed: [game.hex(1), game.hex(2)],
      meme: [],
      praise: [game.hex(1)],
      dislike: [game.hex(2)],
      support: [game.hex(3)],
      oppose: [game.hex(1)],
      payment: [],
      betrayed: [game.hex(2)],
      completed: [game.hex(1)],
      fading: []
    })
    for (const agent of [0, 1, 2, 3])
      expect(view.rows.find(({ publicKey }) => publicKey === game.hex(agent))?.influence).toBe(game.influence(agent))
  })

  it.each([
    ['the default family', playgroundConfig()],
    ['chaos', playgroundConfig(chaos.defaultConfig(0))]
  ])('count the blocks and the shared rewards that the state shows, in %s', (_, config) => {
    const game = new Game({ config })
    const before = [0, 1, 2, 3].map(agent => game.balance(agent))
    game.ally(1, { rewardShare: 333 })
    const { rows, alliances } = game.blocks(12)
    for (const [agent, balance] of before.entries())
      expect(rows.find(({ publicKey }) => publicKey === game.hex(agent))).toMatchObject({
        rewards: game.balance(agent) - balance,
        blocks: game.room.state.agent(game.room.key(agent))!.blocksMade
      })
    const [own] = alliances
    const [allys] = game.ledgerOf(game.room.key(1)).view().alliances
    expect(own!.rewardsGiven + own!.rewardsReceived).toBeGreaterThan(0)
    expect([own!.rewardsGiven, own!.rewardsReceived]).toEqual([allys!.rewardsReceived, allys!.rewardsGiven])
  })

  it('give equal influence the same rank, and count from a newcomer’s registration', () => {
    const game = new Game()
    const newcomer = signerAt(4)
    game.blocks(3)
    game.block(compose.register(game.room.network.networkId, newcomer, 'Fern'))
    game.block(game.room.meme(1, 'fame'))
    const { heights, startsAt, rows } = game.ledgerOf(newcomer.publicKey).view()
    expect({ heights, startsAt }).toEqual({ heights: [4, 5], startsAt: 'joining' })
    expect(rows.map(({ rank }) => rank)).toEqual([1, 2, 2, 2, 2])
    expect(rows.reduce((sum, { blocks }) => sum + blocks, 0)).toBe(1)
  })

  it('cover a limited period, and say where a restarted node’s history begins', { tags: 'slow' }, () => {
    const game = new Game()
    game.block(game.room.meme(0, 'fame'))
    const view = game.blocks(STANDINGS_BLOCKS + 4)
    const own = view.rows.find(({ publicKey }) => publicKey === game.hex(0))!
    expect([view.startsAt, view.heights[0]]).toEqual(['limit', 5])
    expect(view.heights.length).toBeLessThan(55)
    expect(view.rows.reduce((sum, { blocks }) => sum + blocks, 0)).toBe(STANDINGS_BLOCKS)
    expect(total(view)).toBe(own.influence - own.history.influence[0]!)
    const restarted = game.ledgerOf(game.room.key(0)).view()
    expect([restarted.startsAt, restarted.heights[0]]).toEqual(['memory', game.room.tip.height - 64])
  })
})

describe('an alliance’s record', () => {
  it('previews exactly what breaking then costs', () => {
    const game = new Game()
    const { room } = game
    game.ally(2)
    const id = game.ally(1, { breakPenalty: 120 })
    const recordIn = ({ alliances }: StandingsView) => alliances.find(record => record.id === toHex(id))!
    const preview = recordIn(game.block(room.meme(0, 'fame'))).ifBroken
    const record = recordIn(game.block(room.leaveAlliance(0, id)))
    expect(record).toMatchObject({ end: preview, ifBroken: null })
    expect(preview).toMatchObject({
      influence: { after: game.influence() },
      reputation: { before: 500, after: room.state.agent(room.key(0))!.reputation },
      trust: [{ before: 200, after: trustIn(room.state, room.agentIndex(1), room.agentIndex(0), room.state.height) }]
    })
    expect(preview!.influence.after).toBeLessThan(preview!.influence.before)
  })

  it('credits the signing and the meme boost', () => {
    const game = new Game()
    game.ally(1, { memeBoost: 200 })
    const allied = game.influence()
    const [record] = game.block(game.room.meme(0, 'fame')).alliances
    const plain = new Game()
    plain.block(plain.room.meme(0, 'fame'))
    expect(record!.start).toMatchObject({ influence: { before: 250, after: allied }, trust: [{ after: 200 }] })
    expect(record!.boostedFame).toBe(game.influence() - allied - (plain.influence() - 250))
    expect(record!.boostedFame).toBeGreaterThan(0)
  })

  it('counts opinions only from a restart, and everything else from the replayed blocks', () => {
    const game = new Game()
    game.ally(1)
    game.blocks(2)
    expect(game.ledger.view().alliances).toMatchObject([{ since: 2, opinions: { since: 2 } }])
    expect(game.ledgerOf(game.room.key(0)).view().alliances).toMatchObject([{ since: 2, opinions: { since: 5 } }])
  })

  it('names the member that declined an offer', () => {
    const game = new Game()
    const id = game.offer(1)
    expect(game.block(game.room.leaveAlliance(1, id))).toMatchObject({
      declined: [{ id: toHex(id), by: game.hex(1) }],
      alliances: []
    })
  })
})

describe('the goals', () => {
  it('need an active alliance, love for an own meme, and a lead that lasts', () => {
    const game = new Game()
    const { room } = game
    const id = game.offer(1)
    game.block(room.meme(2, 'theirs'))
    expect(game.block(room.react(3, memeId(1, utf8('theirs')), LOVE)).goals.reached).toEqual([])
    expect(game.block(room.join(1, id), room.meme(0, 'my own')).goals.reached).toEqual(['ally'])
    expect(game.block(room.react(1, memeId(1, utf8('my own')), LOVE)).goals.reached).toEqual(['ally', 'loved'])
    expect(game.blocks(LEAD_BLOCKS - 3).goals.reached).not.toContain('lead')
    expect(game.block().goals.reached).toContain('lead')
  })
})
