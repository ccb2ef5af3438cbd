import { describe, expect, it } from 'vitest'
import { toHex } from '../../core/bytes'
import { encodeParameters } from '../../core/families/vision/parameters'
import type { VisionParameters } from '../../core/families/vision/parameters'
import { vision } from '../../core/families/vision/rules'
import { fail } from '../../core/result'
import { ROLE_FULL } from '../../core/schema'
import { compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '../../core/testing/network'
import { PROTOCOL_MAJOR } from '../../core/wire'
import { ClaimLedger } from './claimLedger'
import type { CoreEvent, Effect, Input } from '../messages'
import { miningLine } from '../views/narrator'
import { miningView } from '../views/miningView'
import { NodeCore } from '../nodeCore'

/**
 * A single node without a network, driven by a manual clock and a store that can be made to fail.
 */
class Alone {
  now = TEST_TIME
  readonly core: NodeCore
  readonly effects: Effect[] = []
  diskFails = false
  #wakeAt = TEST_TIME
  #unanswered: Input[] = []

  constructor(founders = 1, changes: Partial<VisionParameters> = {}, family: 'vision' | 'midnight' = 'vision') {
    const config = { ...vision.defaultConfig(0), parameters: encodeParameters(changes) }
    const { genesis } = createNetwork(founders, { heartbeatTtl: 100_000, ...(family === 'vision' ? { config } : {}) })
    const opened = NodeCore.open({ genesis, signer: signerAt(0), name: null }, null, this.now)
    if (!opened.ok) throw new Error(opened.detail)
    this.core = opened.value
  }

  give(input: Input): void {
    for (const effect of this.core.handle(input, this.now)) {
      this.effects.push(effect)
      if (effect.type === 'wake') this.#wakeAt = effect.at
      if (effect.type === 'store')
        this.#unanswered.push({ type: 'stored', row: effect.row, outcome: this.diskFails ? fail('conflicting-vote') : { ok: true } } as Input)
    }
    for (const answer of this.#unanswered.splice(0)) this.give(answer)
  }

  run(ms: number): void {
    const until = this.now + ms
    while (this.#wakeAt <= until) {
      this.now = Math.max(this.now, this.#wakeAt)
      this.#wakeAt = Infinity
      this.give({ type: 'tick' })
    }
    this.now = until
  }

  events<K extends CoreEvent['kind']>(kind: K): Extract<CoreEvent, { kind: K }>[] {
    return this.effects.flatMap(effect => (effect.type === 'event' && effect.event.kind === kind ? [effect.event as Extract<CoreEvent, { kind: K }>] : []))
  }

  log(): string[] {
    return this.effects.flatMap(effect => (effect.type === 'event' ? (miningLine(effect.event) ?? []) : []))
  }
}

describe('a node in a family that requires proof of sync', () => {
  it('becomes eligible after its sync streak, then produces a block every two seconds', () => {
    const alone = new Alone()
    alone.run(1500)
    expect(miningView(alone.core, alone.now)).toMatchObject({ eligible: false, eligible_streak: 2, failing_checks: ['streak'] })
    alone.run(18_500)
    expect(miningView(alone.core, alone.now)).toMatchObject({ eligible: true, failing_checks: [] })
    // Twenty seconds allow nine heights, but jitter may delay the last one.
    expect(alone.core.tree.final.height).toBeGreaterThanOrEqual(8)
    expect(new Set(alone.events('final').map(({ rank }) => rank))).toEqual(new Set([0]))
  })

  it('produces no block and reports the failing checks when the other validators are unreachable', () => {
    const alone = new Alone(4)
    alone.run(10_000)
    expect(alone.events('claim').filter(({ receipt }) => receipt.height === 1)).toEqual([])
    expect(miningView(alone.core, alone.now)).toMatchObject({
      eligible: false,
      in_pool: true,
      sync_state: 'Isolated',
      network_height: null,
      failing_checks: ['peers', 'streak']
    })
  })

  it('produces blocks without peers if the room sets minReadyPeers to 0', () => {
    const alone = new Alone(4, { minReadyPeers: 0 })
    alone.run(20_000)
    expect(alone.events('claim').some(({ receipt }) => receipt.height === 1 && receipt.status === 'produced')).toBe(true)
  })

  it('keeps producing when unregistered peers, who send no height updates, were behind at the handshake', () => {
    const alone = new Alone()
    alone.run(20_000)
    const before = alone.core.tree.final.height
    alone.give({ type: 'links', peers: ['1', '2', '3', '4'] })
    const asked = alone.effects.filter(effect => effect.type === 'request' && effect.message.kind === 'helloRequest') as Extract<Effect, { type: 'request' }>[]
    for (const { id, to } of asked) {
      const { networkId, tree } = alone.core
      const { publicKey } = signerAt(Number(to))
      const hello = { protocolMajor: PROTOCOL_MAJOR, role: ROLE_FULL, networkId, publicKey, height: 0, finalHeight: 0, finalHash: tree.final.hashBytes }
      alone.give({ type: 'reply', id, from: to, result: { ok: true, value: { kind: 'helloReply', value: hello } } } as Input)
    }
    alone.run(20_000)
    expect(alone.core.tree.final.height).toBeGreaterThanOrEqual(before + 8)
    expect(miningView(alone.core, alone.now)).toMatchObject({ sync_state: 'AtTip', ready_peers: 4, eligible: true })
  })

  it('proposes in its slot, within the jitter range and never early', () => {
    const alone = new Alone()
    alone.run(30_000)
    const claims = alone.events('claim').filter(({ receipt }) => receipt.status === 'claimed')
    for (const { receipt } of claims.slice(1)) {
      const parent = alone.core.tree.get(receipt.tipHash)!
      const late = receipt.claimedAt - parent.header.timestamp - 2000 - receipt.slotIndex * 1200
      expect(late).toBeGreaterThanOrEqual(50)
      expect(late).toBeLessThan(400)
    }
    expect(claims.length).toBeGreaterThan(8)
  })

  it('records the claim, then stores the signing record, then publishes the block', () => {
    const alone = new Alone()
    alone.run(6000)
    const steps = alone.effects.flatMap(effect => {
      if (effect.type === 'event' && effect.event.kind === 'claim') return [effect.event.receipt.status]
      if (effect.type === 'store' && effect.row.kind === 'propose') return ['stored']
      return effect.type === 'publish' && effect.topic === 'announce' ? ['published'] : []
    })
    expect(steps.slice(0, 5)).toEqual(['claimed', 'stored', 'published', 'produced', 'accepted'])
  })

  it('claims each height at most once per parent', () => {
    const alone = new Alone()
    alone.run(40_000)
    const places = alone.events('claim').flatMap(({ receipt }) => (receipt.status === 'claimed' ? [`${receipt.height}/${receipt.tipHash}`] : []))
    expect(new Set(places).size).toBe(places.length)
  })

  it('closes the claim as failed, with the reason, when the store rejects the signing record', () => {
    const alone = new Alone()
    alone.diskFails = true
    alone.run(6000)
    expect(alone.core.claims.recent()[0]).toMatchObject({ height: 1, status: 'failed', reason: 'conflicting-vote' })
    expect(alone.core.claims.totals).toEqual({ claimed: 1, produced: 0 })
  })

  it('logs the steps of a turn in order', () => {
    const alone = new Alone()
    alone.run(6000)
    const hash = alone.core.tree.at(1)[0]!.hash
    expect(alone.log().map(line => line.replace(/waiting \d+ ms/, 'waiting'))).toEqual(
      expect.arrayContaining([
        'height=0, lag=0, peers=0, state=Isolated, streak=3: may use its turns',
        'primary for height 1, waiting',
        'proposing block 1',
        `block 1 made and published: 0 transactions, hash ${hash}`,
        'produced block 1'
      ])
    )
    expect(alone.log().indexOf('proposing block 1')).toBeLessThan(alone.log().indexOf('produced block 1'))
  })

  it('logs a backup turn, a lost turn and a changed tip', () => {
    const receipt = { winnerId: 'me', height: 9, tipHash: 'a', claimedAt: 0, slotIndex: 2, hash: null, reason: null }
    expect(miningLine({ kind: 'turn', height: 9, rank: 2, waitMs: 2523 })).toBe('backup 2 for height 9, waiting 2523 ms')
    expect(miningLine({ kind: 'claim', transactions: null, receipt: { ...receipt, status: 'lost' } })).toBe('height 9 was produced by another')
    expect(miningLine({ kind: 'claim', transactions: null, receipt: { ...receipt, status: 'failed', reason: 'tip-changed' } })).toBe(
      'failed to produce block 9: tip-changed'
    )
  })

  it('does not produce a burst of catch-up blocks after an hour\'s suspension without a quorum', () => {
    const alone = new Alone(4, { minReadyPeers: 0 })
    alone.run(30_000)
    const before = alone.core.head().height
    expect(before, 'a tentative chain').toBeGreaterThan(2)
    alone.now += 3_600_000
    alone.run(10_000)
    // One block is produced immediately, and then one per interval.
    expect(alone.core.head().height - before).toBeLessThanOrEqual(6)
    expect(alone.now - alone.core.head().header.timestamp).toBeLessThan(20_000)
  })

  it('logs the outcome of a proposal, including the reason for a failure', () => {
    const [fine, broken] = [new Alone(), new Alone()]
    broken.diskFails = true
    for (const alone of [fine, broken]) alone.run(6000)
    expect(fine.log()).toContain('produced block 1')
    expect(broken.log().find(line => line.startsWith('failed to produce block 1'))).toMatch(/: .+/)
    expect(broken.log()).not.toContain('produced block 1')
  })

  it('rechecks its eligibility every 250 ms while it has a turn that it may not use', () => {
    const alone = new Alone(4, { minReadyPeers: 2 })
    alone.run(2000)
    const turn = alone.core.rounds.turnOn(alone.core.tree.final)!
    alone.run(turn.rank * 1200 + 1500)
    const wakes = (): number[] => alone.effects.flatMap(effect => (effect.type === 'wake' ? [effect.at] : []))
    const before = wakes().length
    const from = alone.now
    alone.run(2000)
    const gaps = wakes()
      .slice(before)
      .filter(at => at > from && at < from + 2000)
    expect(gaps.length, 'at least as often as the tick').toBeGreaterThanOrEqual(7)
    expect(alone.core.claims.totals).toEqual({ claimed: 0, produced: 0 })
    expect(alone.core.head().height).toBe(0)
  })

  it('retains at most 100 receipts after a day of turns, and wakes fewer than 12 times a second while waiting', () => {
    const ledger = new ClaimLedger()
    for (let height = 1; height <= 43_200; height++) {
      ledger.recordClaim({ height, tipHash: 'ab'.repeat(32), winnerId: 'cd'.repeat(32), claimedAt: height, slotIndex: height % 7 })
      ledger.markProduced(height, 'ab'.repeat(32), 'ef'.repeat(32))
    }
    const kept = ledger.recent(1_000_000)
    expect(kept.length).toBeLessThanOrEqual(100)
    expect(JSON.stringify(kept).length).toBeLessThan(64 * 1024)
    const waiting = new Alone(4)
    waiting.run(10_000)
    const from = waiting.effects.length
    waiting.run(60_000)
    const ticks = waiting.effects.slice(from).filter(({ type }) => type === 'wake').length
    expect(ticks / 60).toBeLessThan(12)
  })

  it('derives the proposer ranking deterministically from the branch of the tip', () => {
    const network = createNetwork(6, { heartbeatTtl: 100_000, config: vision.defaultConfig(0) })
    const family = network.rules.familyOf(network.tree.final.state!)
    const lineOn = (rank: number): string => {
      const first = makeBlock(network, network.tree.final, { rank })
      const tip = makeBlock(network, makeBlock(network, first))
      return family
        .ranking(tip.state!)
        .map(({ publicKey }) => toHex(publicKey))
        .join()
    }
    expect(lineOn(0)).toBe(lineOn(0))
    expect(new Set([0, 1, 2, 3].map(lineOn)).size).toBeGreaterThan(1)
  })

  it('does not let a proposer influence later rankings through the contents of its block', () => {
    const network = createNetwork(6, { heartbeatTtl: 100_000, config: vision.defaultConfig(0) })
    const family = network.rules.familyOf(network.tree.final.state!)
    const lines = (amount: bigint): string[] => {
      const transactions = amount === 0n ? [] : [compose.transfer(network.networkId, network.signers[0]!, 0, network.signers[1]!.publicKey, amount)]
      const first = makeBlock(network, network.tree.final, { transactions })
      return [first, makeBlock(network, first)].map(tip =>
        family
          .ranking(tip.state!)
          .map(({ publicKey }) => toHex(publicKey))
          .join()
      )
    }
    const plain = lines(0n)
    for (let amount = 1n; amount <= 8n; amount++) expect(lines(amount)).toEqual(plain)
  })

  it('publishes only its presence while it waits', () => {
    const alone = new Alone(4)
    alone.run(7000)
    const topics = new Set(alone.effects.flatMap(effect => (effect.type === 'publish' ? [effect.topic] : [])))
    expect([...topics]).toEqual(['presence'])
  })
})

describe('the mining status', () => {
  it('reports the winner, the backups, the node\'s own slot and the pool from the chain state', () => {
    const alone = new Alone(9, { minReadyPeers: 0 })
    alone.run(500)
    const { core } = alone
    const state = core.tree.final.state!
    const ranking = core.rules
      .familyOf(state)
      .ranking(state)
      .map(({ publicKey }) => toHex(publicKey))
    const me = toHex(core.publicKey)
    const slot = ranking.indexOf(me)
    expect(miningView(core, alone.now)).toMatchObject({
      next_height: 1,
      current_winner: ranking[0],
      backups: ranking.slice(1, 7),
      my_node_id: me,
      my_slot: slot === -1 ? null : slot,
      local_height: 0,
      lag_blocks: 0,
      eligible_pool_size: 9,
      in_pool: true,
      ready_peers: 0,
      recent_claims: []
    })
  })

  it('reports the node\'s own claims and the winning slots', () => {
    const alone = new Alone()
    alone.run(40_000)
    const view = miningView(alone.core, alone.now)
    expect(view.recent_claims).toHaveLength(10)
    const [height, newest] = view.recent_claims[1]!
    expect(newest).toMatchObject({ winner_id: view.my_node_id, slot_idx: 0, status: 'accepted', reason: null })
    expect(alone.core.tree.at(height)[0]!.parent).toBe(newest.tip_hash)
    expect(view.blocks_produced).toBe(view.claims_total)
    expect(view.winning_slots).toEqual([alone.core.tree.final.height, 0, 0, 0, 0, 0, 0, 0])
  })

  it('survives structured cloning and JSON serialisation', () => {
    const alone = new Alone()
    alone.run(10_000)
    const view = miningView(alone.core, alone.now)
    expect(structuredClone(view)).toEqual(view)
    expect(JSON.parse(JSON.stringify(view))).toEqual(view)
  })

  it('has the same fields, but no checks, snapshots or log lines, in a family without proof of sync', () => {
    const alone = new Alone(1, {}, 'midnight')
    alone.run(10_000)
    const view = miningView(alone.core, alone.now)
    expect(view).toMatchObject({ my_slot: 0, current_winner: view.my_node_id, backups: [], eligible: true, failing_checks: [], eligible_pool_size: 1 })
    expect(view.claims_total).toBeGreaterThan(2)
    expect(alone.core.sync.latest).toBeNull()
    expect(alone.log()).toEqual([])
  })
})
