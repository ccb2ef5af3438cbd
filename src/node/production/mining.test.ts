/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { encodeParameters } from '#core/families/vision/parameters'
import type { VisionParameters } from '#core/families/vision/parameters'
import { vision } from '#core/families/vision/rules'
import { fail } from '#core/result'
import { ROLE_FULL } from '#core/schema'
import { compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '#core/testing/network'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import { ClaimLedger } from './claimLedger.ts'
import type { CoreEvent, Effect, Input } from '../base/messages.ts'
import { miningLogLine } from '../views/narrator.ts'
import { miningView } from '../views/miningView.ts'
import { NodeCore } from '../full/nodeCore.ts'

/**
 * A single node without a network, driven by a manual clock and a store that can be made to fail.
 */
class StandaloneNode {
  now = TEST_TIME
  readonly core: NodeCore
  readonly effects: Effect[] = []
  storeFails = false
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
        this.#unanswered.push({
          type: 'stored',
          row: effect.row,
          outcome: this.storeFails ? fail('conflicting-vote') : { ok: true }
        } as Input)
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
    return this.effects.flatMap(effect =>
      effect.type === 'event' && effect.event.kind === kind ? [effect.event as Extract<CoreEvent, { kind: K }>] : []
    )
  }

  log(): string[] {
    return this.effects.flatMap(effect => (effect.type === 'event' ? (miningLogLine(effect.event) ?? []) : []))
  }
}

describe('a node that must be in sync with its peers before it proposes', () => {
  it('starts producing a block every two seconds once enough consecutive sync checks have passed', () => {
    const node = new StandaloneNode()
    node.run(1500)
    expect(miningView(node.core, node.now)).toMatchObject({
      eligible: false,
      eligible_streak: 2,
      failing_checks: ['streak']
    })
    node.run(18_500)
    expect(miningView(node.core, node.now)).toMatchObject({ eligible: true, failing_checks: [] })
    // Nine blocks fit into twenty seconds, but the random proposal delay may push the last one past
    // the end.
    expect(node.core.tree.final.height).toBeGreaterThanOrEqual(8)
    expect(new Set(node.events('final').map(({ rank }) => rank))).toEqual(new Set([0]))
  })

  it('produces no block and reports the failing checks when the other validators are unreachable', () => {
    const node = new StandaloneNode(4)
    node.run(10_000)
    expect(node.events('claim').filter(({ receipt }) => receipt.height === 1)).toEqual([])
    expect(miningView(node.core, node.now)).toMatchObject({
      eligible: false,
      in_pool: true,
      sync_state: 'Isolated',
      network_height: null,
      failing_checks: ['peers', 'streak']
    })
  })

  it('produces blocks without peers if the room sets minReadyPeers to 0', () => {
    const node = new StandaloneNode(4, { minReadyPeers: 0 })
    node.run(20_000)
    expect(node.events('claim').some(({ receipt }) => receipt.height === 1 && receipt.status === 'produced')).toBe(true)
  })

  it('keeps producing blocks although unregistered peers still report the lower height that they had on connecting', () => {
    const node = new StandaloneNode()
    node.run(20_000)
    const before = node.core.tree.final.height
    node.give({ type: 'links', peers: ['1', '2', '3', '4'] })
    const asked = node.effects.filter(
      effect => effect.type === 'request' && effect.message.kind === 'helloRequest'
    ) as Extract<Effect, { type: 'request' }>[]
    for (const { id, to } of asked) {
      const { networkId, tree } = node.core
      const { publicKey } = signerAt(Number(to))
      const hello = {
        protocolMajor: PROTOCOL_MAJOR,
        role: ROLE_FULL,
        networkId,
        publicKey,
        height: 0,
        finalHeight: 0,
        finalHash: tree.final.hashBytes
      }
      node.give({
        type: 'reply',
        id,
        from: to,
        result: { ok: true, value: { kind: 'helloReply', value: hello } }
      } as Input)
    }
    node.run(20_000)
    expect(node.core.tree.final.height).toBeGreaterThanOrEqual(before + 8)
    expect(miningView(node.core, node.now)).toMatchObject({ sync_state: 'AtTip', ready_peers: 4, eligible: true })
  })

  it('proposes after its scheduled time, within the allowed random delay', () => {
    const node = new StandaloneNode()
    node.run(30_000)
    const claims = node.events('claim').filter(({ receipt }) => receipt.status === 'claimed')
    for (const { receipt } of claims.slice(1)) {
      const parent = node.core.tree.get(receipt.tipHash)!
      const late = receipt.claimedAt - parent.header.timestamp - 2000 - receipt.slotIndex * 1200
      expect(late).toBeGreaterThanOrEqual(50)
      expect(late).toBeLessThan(400)
    }
    expect(claims.length).toBeGreaterThan(8)
  })

  it('records its proposer turn, then stores the vote record, then publishes the block', () => {
    const node = new StandaloneNode()
    node.run(6000)
    const steps = node.effects.flatMap(effect => {
      if (effect.type === 'event' && effect.event.kind === 'claim') return [effect.event.receipt.status]
      if (effect.type === 'store' && effect.row.kind === 'propose') return ['stored']
      return effect.type === 'publish' && effect.topic === 'announce' ? ['published'] : []
    })
    expect(steps.slice(0, 5)).toEqual(['claimed', 'stored', 'published', 'produced', 'accepted'])
  })

  it('takes a proposer turn at most once per height and parent block', () => {
    const node = new StandaloneNode()
    node.run(40_000)
    const claimKeys = node
      .events('claim')
      .flatMap(({ receipt }) => (receipt.status === 'claimed' ? [`${receipt.height}/${receipt.tipHash}`] : []))
    expect(new Set(claimKeys).size).toBe(claimKeys.length)
  })

  it('records its proposer turn as failed, with the reason, when the store rejects the vote record', () => {
    const node = new StandaloneNode()
    node.storeFails = true
    node.run(6000)
    expect(node.core.claims.recent()[0]).toMatchObject({ height: 1, status: 'failed', reason: 'conflicting-vote' })
    expect(node.core.claims.totals).toEqual({ claimed: 1, produced: 0 })
  })

  it('logs the steps of proposing a block in order', () => {
    const node = new StandaloneNode()
    node.run(6000)
    const hash = node.core.tree.at(1)[0]!.hash
    expect(node.log().map(line => line.replace(/waiting \d+ ms/, 'waiting'))).toEqual(
      expect.arrayContaining([
        'height=0, lag=0, peers=0, state=Isolated, streak=3: may use its turns',
        'primary for height 1, waiting',
        'proposing block 1',
        `block 1 made and published: 0 transactions, hash ${hash}`,
        'produced block 1'
      ])
    )
    expect(node.log().indexOf('proposing block 1')).toBeLessThan(node.log().indexOf('produced block 1'))
  })

  it('logs when it waits as a backup proposer, when its block loses, and when a changed head makes its proposal fail', () => {
    const receipt = { winnerId: 'me', height: 9, tipHash: 'a', claimedAt: 0, slotIndex: 2, hash: null, reason: null }
    expect(miningLogLine({ kind: 'turn', height: 9, rank: 2, waitMs: 2523 })).toBe(
      'backup 2 for height 9, waiting 2523 ms'
    )
    expect(miningLogLine({ kind: 'claim', transactions: null, receipt: { ...receipt, status: 'lost' } })).toBe(
      'block 9 was produced by another node'
    )
    expect(
      miningLogLine({
        kind: 'claim',
        transactions: null,
        receipt: { ...receipt, status: 'failed', reason: 'tip-changed' }
      })
    ).toBe('failed to produce block 9: tip-changed')
  })

  it("does not produce a burst of catch-up blocks after an hour's suspension without a quorum", () => {
    const node = new StandaloneNode(4, { minReadyPeers: 0 })
    node.run(30_000)
    const before = node.core.head().height
    expect(before, 'a tentative chain').toBeGreaterThan(2)
    node.now += 3_600_000
    node.run(10_000)
    // One block is produced immediately, and then one per interval.
    expect(node.core.head().height - before).toBeLessThanOrEqual(6)
    expect(node.now - node.core.head().header.timestamp).toBeLessThan(20_000)
  })

  it('logs the outcome of a proposal, including the reason for a failure', () => {
    const [healthy, broken] = [new StandaloneNode(), new StandaloneNode()]
    broken.storeFails = true
    for (const node of [healthy, broken]) node.run(6000)
    expect(healthy.log()).toContain('produced block 1')
    expect(broken.log().find(line => line.startsWith('failed to produce block 1'))).toMatch(/: .+/)
    expect(broken.log()).not.toContain('produced block 1')
  })

  it('rechecks its sync state every 250 ms while being out of sync stops it from proposing', () => {
    const node = new StandaloneNode(4, { minReadyPeers: 2 })
    node.run(2000)
    const turn = node.core.rounds.turnOn(node.core.tree.final)!
    node.run(turn.rank * 1200 + 1500)
    const wakes = (): number[] => node.effects.flatMap(effect => (effect.type === 'wake' ? [effect.at] : []))
    const before = wakes().length
    const from = node.now
    node.run(2000)
    const gaps = wakes()
      .slice(before)
      .filter(at => at > from && at < from + 2000)
    expect(gaps.length, 'at least as often as the tick').toBeGreaterThanOrEqual(7)
    expect(node.core.claims.totals).toEqual({ claimed: 0, produced: 0 })
    expect(node.core.head().height).toBe(0)
  })

  it('keeps its history of proposer turns and its rate of timer wake-ups bounded over a day of block production', () => {
    const ledger = new ClaimLedger()
    for (let height = 1; height <= 43_200; height++) {
      ledger.recordClaim({
        height,
        tipHash: 'ab'.repeat(32),
        winnerId: 'cd'.repeat(32),
        claimedAt: height,
        slotIndex: height % 7
      })
      ledger.markProduced(height, 'ab'.repeat(32), 'ef'.repeat(32))
    }
    const retained = ledger.recent(1_000_000)
    expect(retained.length).toBeLessThanOrEqual(100)
    expect(JSON.stringify(retained).length).toBeLessThan(64 * 1024)
    const waiting = new StandaloneNode(4)
    waiting.run(10_000)
    const from = waiting.effects.length
    waiting.run(60_000)
    const ticks = waiting.effects.slice(from).filter(({ type }) => type === 'wake').length
    expect(ticks / 60).toBeLessThan(12)
  })

  it('derives the proposer ranking deterministically from the branch of the tip', () => {
    const network = createNetwork(6, { heartbeatTtl: 100_000, config: vision.defaultConfig(0) })
    const family = network.rules.familyOf(network.tree.final.state!)
    const rankingAfter = (rank: number): string => {
      const first = makeBlock(network, network.tree.final, { rank })
      const tip = makeBlock(network, makeBlock(network, first))
      return family
        .ranking(tip.state!)
        .map(({ publicKey }) => toHex(publicKey))
        .join()
    }
    expect(rankingAfter(0)).toBe(rankingAfter(0))
    expect(new Set([0, 1, 2, 3].map(rankingAfter)).size).toBeGreaterThan(1)
  })

  it('does not let a proposer influence later rankings through the contents of its block', () => {
    const network = createNetwork(6, { heartbeatTtl: 100_000, config: vision.defaultConfig(0) })
    const family = network.rules.familyOf(network.tree.final.state!)
    const rankingsAfter = (amount: bigint): string[] => {
      const transactions =
        amount === 0n
          ? []
          : [compose.transfer(network.networkId, network.signers[0]!, 0, network.signers[1]!.publicKey, amount)]
      const first = makeBlock(network, network.tree.final, { transactions })
      return [first, makeBlock(network, first)].map(tip =>
        family
          .ranking(tip.state!)
          .map(({ publicKey }) => toHex(publicKey))
          .join()
      )
    }
    const plain = rankingsAfter(0n)
    for (let amount = 1n; amount <= 8n; amount++) expect(rankingsAfter(amount)).toEqual(plain)
  })

  it('gossips only its periodic presence announcements while it waits to propose', () => {
    const node = new StandaloneNode(4)
    node.run(7000)
    const topics = new Set(node.effects.flatMap(effect => (effect.type === 'publish' ? [effect.topic] : [])))
    expect([...topics]).toEqual(['presence'])
  })
})

describe('the mining status', () => {
  it("reports the next proposer, the backup proposers, the node's own rank and the proposer candidates", () => {
    const node = new StandaloneNode(9, { minReadyPeers: 0 })
    node.run(500)
    const { core } = node
    const state = core.tree.final.state!
    const ranking = core.rules
      .familyOf(state)
      .ranking(state)
      .map(({ publicKey }) => toHex(publicKey))
    const me = toHex(core.publicKey)
    const slot = ranking.indexOf(me)
    expect(miningView(core, node.now)).toMatchObject({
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

  it("reports the node's own proposer turns and the number of final blocks per rank", () => {
    const node = new StandaloneNode()
    node.run(40_000)
    const view = miningView(node.core, node.now)
    expect(view.recent_claims).toHaveLength(10)
    const [height, newest] = view.recent_claims[1]!
    expect(newest).toMatchObject({ winner_id: view.my_node_id, slot_idx: 0, status: 'accepted', reason: null })
    expect(node.core.tree.at(height)[0]!.parent).toBe(newest.tip_hash)
    expect(view.blocks_produced).toBe(view.claims_total)
    expect(view.winning_slots).toEqual([node.core.tree.final.height, 0, 0, 0, 0, 0, 0, 0])
  })

  it('survives structured cloning and JSON serialisation', () => {
    const node = new StandaloneNode()
    node.run(10_000)
    const view = miningView(node.core, node.now)
    expect(structuredClone(view)).toEqual(view)
    expect(JSON.parse(JSON.stringify(view))).toEqual(view)
  })

  it('keeps the same fields but omits the sync data in a room where proposers need not be in sync', () => {
    const node = new StandaloneNode(1, {}, 'midnight')
    node.run(10_000)
    const view = miningView(node.core, node.now)
    expect(view).toMatchObject({
      my_slot: 0,
      current_winner: view.my_node_id,
      backups: [],
      eligible: true,
      failing_checks: [],
      eligible_pool_size: 1
    })
    expect(view.claims_total).toBeGreaterThan(2)
    expect(node.core.sync.latest).toBeNull()
    expect(node.log()).toEqual([])
  })
})
