/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex } from '../encoding/bytes.ts'
import {
  ALLIANCE_ACTIVE,
  ALLIANCE_BROKEN,
  ClashEvidence,
  DivergentEvidence,
  InconsistentEvidence,
  PollAction,
  State,
  STRATEGY_MAJORITY,
  STRATEGY_PERSONALITY,
  STRATEGY_SOCIAL
} from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { claimBytes, transactionId } from '../crypto/signing.ts'
import { checkCustom, customKind, customMemory } from '../state/customRegistry.ts'
import { compose } from '../testing/network.ts'
import { Room, TERMS } from '../testing/room.ts'
import {
  CHOICE_FIRST,
  CHOICE_SECOND,
  CHOICE_VOID,
  CONFLICT_CLASH,
  CONFLICT_DIVERGENT,
  CONFLICT_INCONSISTENT,
  conflictAt,
  OPINION_BLOCKS,
  outcomeOf,
  weightsOf
} from '../state/conflicts.ts'
import { poll, POLL_ANSWER, POLL_ASK, POLL_BLOCKS } from '../state/poll.ts'
import { inspectTransaction } from './dispatcher.ts'
import { branchOf } from '../proofs/merkleBranch.ts'

const ACCUSED = 3

/** Builds evidence from two transfers with the same sender and nonce. */
function divergentEvidence(room: Room): DivergentEvidence {
  const { networkId } = room.network
  const pair = [1n, 2n].map(amount => compose.transfer(networkId, room.signers[ACCUSED]!, 0, room.key(0), amount))
  const [first, second] = pair.sort((a, b) => compareBytes(transactionId(a), transactionId(b))) as [
    Transaction,
    Transaction
  ]
  return { first, second }
}

/** Returns a room in which a dispute (conflict) about agent 3 was opened at height 1. */
function roomWithConflict(strategy: number): Room {
  const room = new Room(5, { conflictStrategy: strategy })
  return room.submit(room.conflict(0, CONFLICT_DIVERGENT, DivergentEvidence, divergentEvidence(room))).mine()
}

describe('disputes between agents (conflicts)', () => {
  it('opens a dispute over two transactions with the same sender and nonce only if both are validly signed', () => {
    const room = new Room(4)
    const evidence = divergentEvidence(room)
    const report = room.conflict(0, CONFLICT_DIVERGENT, DivergentEvidence, evidence)
    const checks = inspectTransaction(room.network.networkId, report)
    expect(checks.ok && checks.value.map(({ publicKey }) => toHex(publicKey))).toEqual(
      [room.key(0), room.key(ACCUSED), room.key(ACCUSED)].map(toHex)
    )
    expect(room.rejectionCode(report)).toBeNull()
    const rejectionOf = (change: Partial<DivergentEvidence>) =>
      room.rejectionCode(room.conflict(0, CONFLICT_DIVERGENT, DivergentEvidence, { ...evidence, ...change }))
    expect(rejectionOf({ second: evidence.first })).toBe('bad-conflict')
    expect(rejectionOf({ first: evidence.second, second: evidence.first }), 'non-canonical order').toBe('bad-conflict')
    expect(rejectionOf({ second: { ...evidence.second, nonce: 1 } })).toBe('bad-conflict')
    room.submit(report).mine()
    expect(conflictAt(room.state, 0)).toMatchObject({
      subject: room.key(ACCUSED),
      openedAt: 1,
      closesAt: 1 + OPINION_BLOCKS,
      outcome: 0
    })
    expect(room.rejectionCode(room.conflict(1, CONFLICT_DIVERGENT, DivergentEvidence, evidence))).toBe('already-open')
  })

  it('opens a dispute when a Merkle proof contradicts what an agent has signed about its own record', () => {
    const room = new Room(4).mine().mine()
    const { networkId } = room.network
    const height = 1
    const before = room.state.blockRecord(height)!
    // A real node would still hold the state at that height. The test rebuilds it.
    const earlierState = new Room(4).mine().state
    expect(toHex(earlierState.root)).toBe(toHex(before.stateRoot))
    const place = earlierState.positionOf(room.key(ACCUSED))!
    const record = earlierState.view.agents.records.getReadonly(place).hashTreeRoot()
    const claimed = new Uint8Array(32).fill(1)
    const unsigned = { agent: room.key(ACCUSED), height, record: claimed }
    const claim = { ...unsigned, signature: room.signers[ACCUSED]!.sign(claimBytes(networkId, unsigned)) }
    const branch = branchOf(earlierState.view.node, State.getPathInfo(['agents', 'records', place]).gindex)
    const reportOf = (evidence: InconsistentEvidence) =>
      room.conflict(0, CONFLICT_INCONSISTENT, InconsistentEvidence, evidence)
    const evidence = { claim, place, record, branch }
    expect(room.rejectionCode(reportOf(evidence))).toBeNull()
    expect(room.rejectionCode(reportOf({ ...evidence, claim: { ...claim, record } })), 'a true claim').toBe(
      'bad-conflict'
    )
    expect(room.rejectionCode(reportOf({ ...evidence, place: (place + 1) % 4 }))).toBe('bad-conflict')
    expect(room.rejectionCode(reportOf({ ...evidence, branch: branch.slice(1) }))).toBe('bad-conflict')
    expect(room.rejectionCode(reportOf({ ...evidence, record: new Uint8Array(32).fill(2) }))).toBe('bad-conflict')
    expect(room.rejectionCode(reportOf({ ...evidence, claim: { ...claim, height: 2 } })), 'a different height').toBe(
      'bad-conflict'
    )
    room.submit(reportOf(evidence)).mine()
    for (const who of [0, 1, 2]) room.submit(room.opinion(who, conflictAt(room.state, 0).id, CHOICE_SECOND))
    room.mine().mineTo(conflictAt(room.state, 0).closesAt)
    expect(conflictAt(room.state, 0).outcome).toBe(CHOICE_SECOND)
    expect(room.state.agent(room.key(ACCUSED))!.reputation).toBe(350)
  })

  it("settles a dispute over an agent's two exclusive alliances by breaking the alliance that loses the vote", () => {
    const room = new Room(5)
    const exclusive = { ...TERMS, durationBlocks: 100, exclusive: 1 }
    const form = (other: number): Uint8Array => {
      room.submit(room.alliance(ACCUSED, [ACCUSED, other], { terms: exclusive })).mine()
      const { alliances, allianceCount } = room.state.view.social
      const { id } = alliances.getReadonly(allianceCount - 1).toValue()
      room.submit(room.join(other, id)).mine()
      return id
    }
    const [first, second] = [form(0), form(1)].sort(compareBytes) as [Uint8Array, Uint8Array]
    const evidence = { member: room.key(ACCUSED), first, second }
    expect(
      room.rejectionCode(room.conflict(0, CONFLICT_CLASH, ClashEvidence, { ...evidence, member: room.key(0) }))
    ).toBe('bad-conflict')
    expect(
      room.rejectionCode(room.conflict(0, CONFLICT_CLASH, ClashEvidence, { ...evidence, first: second, second: first }))
    ).toBe('bad-conflict')
    room.submit(room.conflict(0, CONFLICT_CLASH, ClashEvidence, evidence)).mine()
    const { id, closesAt } = conflictAt(room.state, 0)
    for (const who of [0, 1, 2]) room.submit(room.opinion(who, id, CHOICE_SECOND))
    room.mine().mineTo(closesAt)
    expect(room.state.alliance(first)).toMatchObject({ status: ALLIANCE_BROKEN, brokenBy: room.key(ACCUSED) })
    expect(room.state.alliance(second)!.status).toBe(ALLIANCE_ACTIVE)
    expect(room.state.agent(room.key(ACCUSED))!.reputation).toBe(400)
  })

  it('collects votes on a dispute from transactions and decides the outcome when the voting period ends', () => {
    const room = roomWithConflict(STRATEGY_MAJORITY)
    const { id, closesAt } = conflictAt(room.state, 0)
    expect(room.rejectionCode(room.opinion(1, new Uint8Array(32), CHOICE_VOID))).toBe('unknown-conflict')
    expect(room.rejectionCode(room.opinion(1, id, 4))).toBe('bad-conflict')
    expect(room.rejectionCode(room.opinion(ACCUSED, id, CHOICE_VOID)), 'the accused agent cannot vote').toBe(
      'bad-conflict'
    )
    room
      .submit(room.opinion(0, id, CHOICE_FIRST), room.opinion(1, id, CHOICE_FIRST), room.opinion(2, id, CHOICE_SECOND))
      .mine()
    expect(room.rejectionCode(room.opinion(0, id, CHOICE_VOID))).toBe('already-voted')
    room.mineTo(closesAt - 1)
    expect(room.rejectionCode(room.opinion(4, id, CHOICE_VOID))).toBe('opinions-closed')
    expect(conflictAt(room.state, 0).outcome).toBe(0)
    expect(room.state.agent(room.key(ACCUSED))!.reputation).toBe(500)
    room.mine()
    expect(conflictAt(room.state, 0).outcome).toBe(CHOICE_FIRST)
    expect(room.state.agent(room.key(ACCUSED))!.reputation).toBe(400)
  })

  it('does not change balances, nonces, validator sets or configuration when a dispute is decided', () => {
    const room = roomWithConflict(STRATEGY_MAJORITY)
    const { id, closesAt } = conflictAt(room.state, 0)
    room
      .submit(room.opinion(0, id, CHOICE_FIRST), room.opinion(1, id, CHOICE_FIRST))
      .mine()
      .mineTo(closesAt - 1)
    const withoutOpinions = roomWithConflict(STRATEGY_MAJORITY)
    withoutOpinions.mineTo(closesAt - 1)
    const facts = (of: Room) => {
      const { agents, blocks } = of.mine().state.view
      return {
        money: agents.records.getAllReadonlyValues().map(({ balance, deposit, status }) => [balance, deposit, status]),
        treasury: agents.treasury,
        sets: blocks.validators.toValue(),
        config: blocks.config.toValue()
      }
    }
    expect(facts(room)).toEqual(facts(withoutOpinions))
    expect(conflictAt(room.state, 0).outcome).toBe(CHOICE_FIRST)
    expect(conflictAt(withoutOpinions.state, 0).outcome).toBe(CHOICE_VOID)
    expect(room.state.agent(room.key(ACCUSED))!.nonce, 'neither of the two transactions was executed').toBe(0)
  })

  it("weights the votes on a dispute equally, by personality or by social influence, as the room's strategy specifies", () => {
    const edit = new Room(5).state.edit()
    const ballots = [0, 1, 2, 4].map(agent => ({ agent, choice: CHOICE_FIRST }))
    const rational = edit.agentAt(0).publicKey
    edit.update(rational, { personality: 7, reputation: 1000, fame: 300 })
    edit.update(edit.agentAt(1).publicKey, { personality: 8, reputation: 100 })
    edit.update(edit.agentAt(2).publicKey, { personality: 10, reputation: 100 })
    const weigh = (strategy: number) => weightsOf(edit, { strategy, ballots }, 0)
    expect(weigh(STRATEGY_MAJORITY)).toEqual([1, 1, 1, 1])
    // The first two voters (Rational and Emotional) weigh 500 plus half of their `reason` trait.
    // The other two have no known traits and weigh 500.
    expect(weigh(STRATEGY_PERSONALITY)).toEqual([1000, 550, 500, 500])
    // The voters' influences are 800, 50, 50 and 250. Each ballot weight is capped at three times
    // their median of 50.
    expect(weigh(STRATEGY_SOCIAL)).toEqual([150, 50, 50, 150])
  })

  it('lets a choice win a dispute only if it has most of the weight cast and the turnout is at least a third', () => {
    const [A, B, V] = [CHOICE_FIRST, CHOICE_SECOND, CHOICE_VOID]
    expect(outcomeOf([A, A, B], [1, 1, 1], 9)).toEqual({ outcome: A, share: 666 })
    expect(outcomeOf([A, A, B], [1, 1, 1], 10), 'turnout too low').toMatchObject({ outcome: V })
    expect(outcomeOf([A, B], [1, 1], 2), 'a tie has no winner').toMatchObject({ outcome: V })
    expect(outcomeOf([A, B, B], [5, 2, 2], 3)).toMatchObject({ outcome: A })
    expect(outcomeOf([], [], 3)).toEqual({ outcome: V, share: 0 })
    expect(outcomeOf([A], [0], 1), 'zero total weight').toMatchObject({ outcome: V })
  })
})

describe('custom transactions', () => {
  const ask = (room: Room, question = 'Tea?') =>
    room.custom(0, poll.number, PollAction, {
      step: POLL_ASK,
      question: new TextEncoder().encode(question),
      options: [Uint8Array.of(121), Uint8Array.of(110)],
      option: 0
    })
  const answer = (room: Room, who: number, option: number) =>
    room.custom(who, poll.number, PollAction, { step: POLL_ANSWER, question: new Uint8Array(0), options: [], option })

  it('runs a poll, records the answers and allows a new poll once it has closed', () => {
    const room = new Room(4)
    expect(room.rejectionCode(answer(room, 1, 0)), 'no poll is open').toBe('custom-refused')
    room.submit(ask(room)).mine()
    expect(room.rejectionCode(ask(room, 'Coffee?'))).toBe('custom-refused')
    expect(room.rejectionCode(answer(room, 1, 2))).toBe('custom-refused')
    room.submit(answer(room, 1, 0), answer(room, 2, 0), answer(room, 3, 1)).mine()
    room.submit(answer(room, 2, 1)).mine()
    const memory = customMemory(room.state, poll)
    expect(memory.answers.map(({ option }) => option).sort()).toEqual([0, 1, 1])
    room.mineTo(1 + POLL_BLOCKS)
    expect(room.rejectionCode(ask(room, 'Coffee?'))).toBeNull()
    expect(room.rejectionCode(answer(room, 1, 0))).toBe('custom-refused')
  })

  it('rejects a custom transaction whose kind is unknown or whose action is malformed', () => {
    const room = new Room(4)
    expect(
      room.rejectionCode(
        room.custom(0, 99, PollAction, { step: 1, question: new Uint8Array(0), options: [], option: 0 })
      )
    ).toBe('unknown-custom-kind')
    expect(checkCustom(room.state, customKind(poll.number)!, new Uint8Array(3), { sender: 0, height: 1 })).toBe(
      'malformed'
    )
  })
})
