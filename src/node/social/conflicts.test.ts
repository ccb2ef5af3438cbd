import { describe, expect, it } from 'vitest'
import type { ConflictView } from '#shared/social/conflicts'
import { compareBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { decode, encode } from '#core/encoding/codec'
import type { Transaction } from '#core/schema'
import {
  AgentRecord,
  ConflictPayload,
  DivergentEvidence,
  RecordClaim,
  STRATEGY_MAJORITY,
  STRATEGY_PERSONALITY,
  STRATEGY_SOCIAL
} from '#core/schema'
import { claimBytes, transactionId } from '#core/crypto/signing'
import { CHOICE_FIRST, CHOICE_SECOND, CHOICE_VOID, CONFLICT_DIVERGENT, conflictAt } from '#core/state/conflicts'
import { TX_CONFLICT } from '#core/transactions/dispatcher'
import type { WorldState } from '#core/state/worldState'
import { compose } from '#core/testing/network'
import { Room, TERMS } from '#core/testing/room'
import { conflictViews, findDisputable, WeighingCache } from './conflictView.ts'
import type { ConflictSource } from './conflictView.ts'
import { parseIntent } from '../intents/intents.ts'
import type { Requester } from '../intents/intents.ts'

const ADVERSARY = 3

/** A test room that records its state at each height. */
class RecordedRoom {
  readonly room: Room
  readonly states = new Map<number, WorldState>()
  readonly weighings = new WeighingCache()

  constructor(strategy: number, founders = 5) {
    this.room = new Room(founders, { conflictStrategy: strategy })
  }

  mine(blocks = 1): this {
    for (let i = 0; i < blocks; i++) {
      this.room.mine()
      this.states.set(this.room.tip.height, this.room.state)
    }
    return this
  }

  source(who: number): ConflictSource {
    const { room, states } = this
    return {
      state: room.state,
      self: room.key(who),
      nameOf: key => `agent ${toHex(key).slice(0, 6)}`,
      stateAt: height => states.get(height) ?? null
    }
  }

  view(who = 0): ConflictView {
    return conflictViews(this.source(who), this.weighings)[0]!
  }
}

function roomWithConflict(strategy: number): RecordedRoom {
  const recorded = new RecordedRoom(strategy)
  const { room } = recorded
  room.submit(room.conflict(0, CONFLICT_DIVERGENT, DivergentEvidence, divergentTransfers(room)))
  return recorded.mine()
}

/** Returns two transfers from the adversary with the same nonce. */
function divergentTransfers(room: Room): { first: Transaction; second: Transaction } {
  const [first, second] = [1n, 2n]
    .map(amount => compose.transfer(room.network.networkId, room.signers[ADVERSARY]!, 0, room.key(0), amount))
    .sort((a, b) => compareBytes(transactionId(a), transactionId(b)))
  return { first: first!, second: second! }
}

const askerWith = (stateAt: Requester['stateAt']): Requester => ({
  publicKey: new Uint8Array(32),
  record: null,
  stateAt
})

describe('views of disputes between agents', () => {
  it('shows the remaining voting time, the tally and the current outcome of an open dispute', () => {
    const recorded = roomWithConflict(STRATEGY_MAJORITY)
    const { room } = recorded
    expect(recorded.view()).toMatchObject({
      kind: 'divergent',
      strategy: 'majority',
      place: 0,
      openedAt: 1,
      closesAt: 17,
      // Blocks 2 to 16 can include a vote.
      blocksLeft: 15,
      stake: 100,
      opinions: [],
      tally: { keepFirst: 0, keepSecond: 0, void: 0 },
      validators: 5,
      voicesNeeded: 2,
      standing: 'void',
      decided: false,
      mayJudge: 'yes'
    })
    expect(recorded.view(ADVERSARY).mayJudge).toBe('subject')
    expect(conflictViews({ ...recorded.source(0), self: new Uint8Array(32) }, recorded.weighings)[0]!.mayJudge).toBe(
      'stranger'
    )
    const { id, closesAt } = conflictAt(room.state, 0)
    room.submit(room.opinion(0, id, CHOICE_FIRST))
    expect(recorded.mine().view()).toMatchObject({
      standing: 'void',
      mayJudge: 'said',
      tally: { keepFirst: 1 },
      blocksLeft: 14
    })
    room.submit(room.opinion(1, id, CHOICE_FIRST), room.opinion(2, id, CHOICE_SECOND))
    expect(recorded.mine().view(4)).toMatchObject({
      standing: 'keepFirst',
      mayJudge: 'yes',
      tally: { keepFirst: 2, keepSecond: 1, void: 0 }
    })
    recorded.mine(closesAt - 1 - room.tip.height)
    // A vote sent now would arrive too late, so the screen does not offer to vote.
    expect(recorded.view(4)).toMatchObject({ blocksLeft: 0, decided: false, mayJudge: 'closed' })
    expect(room.rejectionCode(room.opinion(4, id, CHOICE_FIRST))).toBe('opinions-closed')
    expect(recorded.mine().view()).toMatchObject({
      decided: true,
      standing: 'keepFirst',
      tally: { keepFirst: 2, keepSecond: 1 },
      voicesNeeded: 2
    })
    expect(recorded.view().opinions.map(({ choice, weight }) => [choice, weight])).toEqual([
      ['keepFirst', 1],
      ['keepFirst', 1],
      ['keepSecond', 1]
    ])
  })

  it("shows each vote's weight, and also its original weight if it was capped", () => {
    const social = roomWithConflict(STRATEGY_SOCIAL)
    const { room } = social
    const { id } = conflictAt(room.state, 0)
    room.submit(
      room.opinion(0, id, CHOICE_FIRST),
      room.opinion(1, id, CHOICE_SECOND),
      room.opinion(2, id, CHOICE_SECOND)
    )
    social.mine()
    const edit = room.state.edit()
    edit.update(room.key(0), { reputation: 1000 })
    for (const who of [1, 2]) edit.update(room.key(who), { reputation: 100 })
    const view = conflictViews({ ...social.source(0), state: edit.finish() }, social.weighings)[0]!
    const [first, ...others] = view.opinions
    const median = [...view.opinions.map(({ weight }) => weight!)].sort((a, b) => a - b)[1]!
    expect(median).toBeGreaterThan(0)
    expect(first!.uncapped).toBeGreaterThan(3 * median)
    expect(first!.weight).toBe(3 * median)
    expect(view).toMatchObject({
      strategy: 'social',
      standing: 'keepFirst',
      tally: { keepFirst: 3 * median, keepSecond: 2 * median }
    })
    expect(others.every(({ uncapped }) => uncapped === null)).toBe(true)

    const personality = roomWithConflict(STRATEGY_PERSONALITY)
    personality.room.submit(personality.room.opinion(0, conflictAt(personality.room.state, 0).id, CHOICE_VOID))
    expect(personality.mine().view().opinions).toMatchObject([{ weight: 500, uncapped: null }])
  })

  it('still shows the vote weights of a decided dispute, from a cache, after the state of that height has left memory', () => {
    const recorded = roomWithConflict(STRATEGY_MAJORITY)
    const { room } = recorded
    const { id, closesAt } = conflictAt(room.state, 0)
    room.submit(room.opinion(0, id, CHOICE_FIRST), room.opinion(1, id, CHOICE_FIRST))
    recorded.mine(closesAt - room.tip.height)
    const seen = recorded.view()
    recorded.states.clear()
    expect(recorded.view()).toEqual(seen)
    const [late] = conflictViews(recorded.source(0), new WeighingCache())
    expect(late).toMatchObject({
      decided: true,
      standing: 'keepFirst',
      tally: null,
      validators: null,
      opinions: [{ weight: null }, { weight: null }]
    })
  })

  it('suggests a dispute against an agent that belongs to two mutually exclusive alliances', () => {
    const recorded = new RecordedRoom(STRATEGY_MAJORITY)
    const { room } = recorded
    const form = (other: number): Uint8Array => {
      room.submit(
        room.alliance(ADVERSARY, [ADVERSARY, other], { terms: { ...TERMS, durationBlocks: 100, exclusive: 1 } })
      )
      recorded.mine()
      const { alliances, allianceCount } = room.state.view.social
      const { id } = alliances.getReadonly(allianceCount - 1).toValue()
      room.submit(room.join(other, id))
      recorded.mine()
      return id
    }
    const tree = room.network.tree
    const one = form(0)
    expect(findDisputable(recorded.source(0), tree)).toEqual([])
    const ids = [one, form(1)].sort(compareBytes)
    const [fact] = findDisputable(recorded.source(0), tree)
    expect(fact).toMatchObject({
      kind: 'clash',
      subject: { publicKey: toHex(room.key(ADVERSARY)) },
      first: { id: toHex(ids[0]!) },
      second: { id: toHex(ids[1]!) }
    })
  })

  it('suggests opening a dispute while a transaction in a losing block contradicts a final one and no such dispute exists', () => {
    const recorded = new RecordedRoom(STRATEGY_MAJORITY)
    const { room } = recorded
    const { first, second } = divergentTransfers(room)
    room.submit(first)
    recorded.mine()
    const lost = { transactions: [second], height: 1 } as BlockEntry
    const tree = {
      all: () => [room.tip, lost].values(),
      final: room.tip,
      isAncestor: (entry: BlockEntry) => entry !== lost
    }
    const [fact] = findDisputable(recorded.source(0), tree)
    if (fact?.kind !== 'divergent') throw new Error('expected the two divergent transactions to be found')
    expect(fact).toMatchObject({ height: 1, subject: { publicKey: toHex(room.key(ADVERSARY)) } })
    // The two transactions produce the same dispute in either order.
    for (const [one, other] of [fact.evidence, fact.evidence.toReversed() as [string, string]]) {
      const parsed = parseIntent(
        { kind: 'dispute-divergent', first: one, second: other },
        askerWith(() => null)
      )
      if (!parsed.ok || parsed.value.kind !== 'compose') throw new Error('composed')
      expect(parsed.value.transaction).toBe(TX_CONFLICT)
      expect(decode(ConflictPayload, parsed.value.payload)).toMatchObject({
        ok: true,
        value: { kind: CONFLICT_DIVERGENT }
      })
      expect(parsed.value.payload).toEqual(
        encode(ConflictPayload, { kind: CONFLICT_DIVERGENT, evidence: encode(DivergentEvidence, { first, second }) })
      )
    }
    room.submit(room.conflict(0, CONFLICT_DIVERGENT, DivergentEvidence, { first, second }))
    recorded.mine()
    expect(findDisputable(recorded.source(0), tree)).toEqual([])
    expect(recorded.view().kind).toBe('divergent')
    // A losing block that holds the same transaction as the final block is no reason for a dispute.
    expect(
      findDisputable(recorded.source(0), {
        ...tree,
        all: () => [room.tip, { ...lost, transactions: [first] }].values()
      })
    ).toEqual([])
  })

  it('builds a dispute that refutes an agent’s false signed statement about itself by proving the agent’s actual record', () => {
    const recorded = new RecordedRoom(STRATEGY_MAJORITY).mine(2)
    const { room } = recorded
    const statement = { agent: room.key(ADVERSARY), height: 2, record: new Uint8Array(32).fill(1) }
    const claim = {
      ...statement,
      signature: room.signers[ADVERSARY]!.sign(claimBytes(room.network.networkId, statement))
    }
    const asker = askerWith(height => recorded.states.get(height) ?? null)
    const parseDispute = (value: RecordClaim) =>
      parseIntent({ kind: 'dispute-claim', claim: toHex(encode(RecordClaim, value)) }, asker)
    recorded.mine()
    const parsed = parseDispute(claim)
    if (!parsed.ok || parsed.value.kind !== 'compose') throw new Error('composed')
    const payload = decode(ConflictPayload, parsed.value.payload)
    if (!payload.ok) throw new Error(payload.code)
    room.submit(room.sign(0, parsed.value.transaction, ConflictPayload, payload.value))
    expect(recorded.mine().view()).toMatchObject({
      kind: 'inconsistent',
      stake: 150,
      subject: { publicKey: toHex(room.key(ADVERSARY)) },
      second: { id: toHex(AgentRecord.hashTreeRoot(recorded.states.get(2)!.agent(room.key(ADVERSARY))!)) }
    })
    expect(parseDispute({ ...claim, height: 99 })).toMatchObject({ ok: false, code: 'state-gone' })
    expect(parseDispute({ ...claim, agent: new Uint8Array(32) })).toMatchObject({ ok: false, code: 'bad-conflict' })
    for (const text of ['', 'zz', 'ab'.repeat(40)]) {
      expect(parseIntent({ kind: 'dispute-claim', claim: text }, asker)).toMatchObject({
        ok: false,
        code: 'bad-conflict'
      })
      expect(parseIntent({ kind: 'dispute-divergent', first: text, second: text }, asker)).toMatchObject({
        ok: false,
        code: 'bad-conflict'
      })
    }
  })
})
