/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { branchOf, rootOfBranch } from '../proofs/merkleBranch.ts'
import { ClashEvidence, DivergentEvidence, PollAction, ProfilePayload, State } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { transactionId } from '../crypto/signing.ts'
import { compose, signerAt } from '../testing/network.ts'
import { Room, TERMS } from '../testing/room.ts'
import { CONFLICT_CLASH, CONFLICT_DIVERGENT, conflictAt } from './conflicts.ts'
import { recentMemes } from './memes.ts'
import { poll } from './poll.ts'
import { recomputeRoot } from './recomputeRoot.ts'
import { applyTransaction, checkTransaction, TX_PROFILE } from '../transactions/dispatcher.ts'
import type { WorldState } from './worldState.ts'

const AGENTS = 5

/**
 * A random action. `who` selects the agent, `what` selects the kind of transaction, and `a` and `b`
 * determine its parameters.
 */
interface Action {
  who: number
  what: number
  a: number
  b: number
}
const arbitraryAction: fc.Arbitrary<Action> = fc.record({
  who: fc.nat(AGENTS - 1),
  what: fc.nat(12),
  a: fc.nat(1000),
  b: fc.nat(1000)
})

function memeIdAt(room: Room, number: number): Uint8Array {
  const memes = [...recentMemes(room.state)]
  return memes.length === 0 ? new Uint8Array(32) : memes[number % memes.length]!.id
}

function allianceAt(room: Room, number: number): Uint8Array {
  const { alliances } = room.state.view.social
  return alliances.length === 0 ? new Uint8Array(32) : alliances.getReadonly(number % alliances.length).toValue().id
}

function conflictIdAt(room: Room, number: number): Uint8Array {
  const { conflicts } = room.state.view.social
  return conflicts.length === 0 ? new Uint8Array(32) : conflictAt(room.state, number % conflicts.length).id
}

/** Builds the transaction for an action. The transaction may be invalid in the current state. */
function transactionOf(room: Room, { who, what, a, b }: Action): Transaction {
  const { networkId } = room.network
  const other = (who + 1 + (a % (AGENTS - 1))) % AGENTS
  const nonce = room.state.agent(room.key(who))!.nonce
  const empty = new Uint8Array(0)
  switch (what) {
    case 0:
      return compose.transfer(networkId, room.signers[who]!, nonce, room.key(other), BigInt(a), BigInt(b % 3))
    case 1:
      return room.meme(who, `deed ${a} ${b}`, {
        format: 1 + (b % 4),
        targets: [room.key(other)],
        tags: [utf8(`t${a % 4}`)],
        references: b % 2 === 0 && a > 500 ? [memeIdAt(room, a)] : []
      })
    case 2:
      return room.react(who, memeIdAt(room, a), 1 + (b % 3))
    case 3:
      return room.alliance(who, [who, other], {
        terms: { ...TERMS, durationBlocks: 1 + (a % 5), exclusive: 1, rewardShare: b % 501, memeBoost: a % 201 }
      })
    case 4:
    case 5:
      return room.join(who, allianceAt(room, a))
    case 6:
      return room.leaveAlliance(who, allianceAt(room, a))
    case 7:
      return room.social(who, other, 1 + (b % 3), b % 3 === 2 ? BigInt(a + 1) : 0n)
    case 8: {
      const pair = [1n, 2n].map(amount => compose.transfer(networkId, room.signers[who]!, a, room.key(other), amount))
      const [first, second] = pair.sort((x, y) => compareBytes(transactionId(x), transactionId(y))) as [
        Transaction,
        Transaction
      ]
      return room.conflict(other, CONFLICT_DIVERGENT, DivergentEvidence, { first, second })
    }
    case 9: {
      const [first, second] = [allianceAt(room, a), allianceAt(room, b)].sort(compareBytes) as [Uint8Array, Uint8Array]
      return room.conflict(who, CONFLICT_CLASH, ClashEvidence, { member: room.key(who), first, second })
    }
    case 10:
      return room.opinion(who, conflictIdAt(room, a), 1 + (b % 3))
    case 11:
      return room.custom(who, poll.number, PollAction, {
        step: 1 + (b % 2),
        question: b % 2 === 0 ? utf8('?!') : empty,
        options: b % 2 === 0 ? [utf8('y'), utf8('n')] : [],
        option: a % 2
      })
    default:
      return a % 2 === 0
        ? room.sign(who, TX_PROFILE, ProfilePayload, {
            status: who === 0 ? 1 : [1, 4, 5][b % 3]!,
            personality: a % 10,
            traitsHash: new Uint8Array(32)
          })
        : compose.register(networkId, signerAt(30 + (b % 20)), `Guest ${b}`)
  }
}

function recomputedRoot(state: WorldState): Uint8Array {
  const work = recomputeRoot(state, { previous: null, number: 0 })
  for (;;) {
    const step = work.next()
    if (step.done === true) return step.value
  }
}

function supplyOf(state: WorldState): bigint {
  return state.agents().reduce((sum, { balance, deposit }) => sum + balance + deposit, state.treasury)
}

describe('random transaction histories', () => {
  it('validates transactions without changing any state (S7), and conserves the total supply when applying them (S6)', async () => {
    const kinds = new Set<number>()
    await fc.assert(
      fc.property(fc.array(fc.array(arbitraryAction, { maxLength: 6 }), { minLength: 4, maxLength: 14 }), blocks => {
        const room = new Room(AGENTS)
        const { genesis, networkId } = room.network
        const initialSupply = supplyOf(room.state)
        for (const actions of blocks) {
          const before = room.state
          const bytes = before.encode()
          let submitted = false
          for (const each of actions) {
            const transaction = transactionOf(room, each)
            const edit = before.edit()
            const context = { state: edit, height: room.next, genesis, networkId }
            const root = toHex(edit.preview().root)
            const rejection = checkTransaction(context, transaction)
            expect(toHex(edit.preview().root), 'a check must not write').toBe(root)
            if (rejection === null) {
              applyTransaction(context, transaction)
              const after = edit.finish()
              expect(toHex(after.root)).not.toBe(toHex(before.root))
              expect(toHex(recomputedRoot(after)), 'S4: the root recomputed from the records must match').toBe(
                toHex(after.root)
              )
              // Submit one transaction per block, so that no transaction can invalidate another.
              if (!submitted && room.rejectionCode(transaction) === null) {
                room.submit(transaction)
                submitted = true
              }
              kinds.add(transaction.kind)
            }
            expect(toHex(before.root)).toBe(toHex(recomputedRoot(before)))
          }
          room.mine()
          expect(before.encode(), 'S7: the parent state must be unchanged').toEqual(bytes)
          expect(supplyOf(room.state), 'S6: the supply must be conserved').toBe(initialSupply)
        }
      }),
      { numRuns: 12, seed: 4 }
    )
    // The run must cover registrations, transfers, profiles and most social transactions. It need
    // not cover votes on disputes (conflicts), because such a vote is valid only while a dispute
    // happens to be open.
    for (const kind of [1, 2, 14, 15, 16, 17, 18, 20, 21, 23]) expect(kinds, `kind ${kind}`).toContain(kind)
  })
})

describe('Merkle proofs of state records', () => {
  const room = new Room(4)
  room.submit(room.meme(0, 'a proof of itself', { targets: [room.key(1)] }), room.alliance(1, [1, 2])).mine()
  room.submit(room.react(2, memeIdAt(room, 0), 1), room.social(3, 0, 1)).mine()
  room.submit(
    room.conflict(
      0,
      CONFLICT_DIVERGENT,
      DivergentEvidence,
      (() => {
        const pair = [1n, 2n].map(amount =>
          compose.transfer(room.network.networkId, room.signers[3]!, 0, room.key(0), amount)
        )
        const [first, second] = pair.sort((x, y) => compareBytes(transactionId(x), transactionId(y))) as [
          Transaction,
          Transaction
        ]
        return { first, second }
      })()
    )
  )
  room.submit(room.leaveAlliance(2, allianceAt(room, 0)), room.social(1, 2, 3, 500n)).mine()
  const { state } = room
  const leaves: [string, (string | number)[]][] = [
    ['an agent', ['agents', 'records', 2]],
    ['an alliance', ['social', 'alliances', 0]],
    ['a trust relation', ['social', 'relationships', state.positionOf(room.key(0))!, 0]],
    ['a drama event', ['social', 'drama', 'events', 0]],
    ['the influence of a meme', ['social', 'memeInfluence', 0]],
    ['a meme', ['memes', 'records', 0]],
    ['a block record', ['blocks', 'recent', 1]],
    ['a conflict', ['social', 'conflicts', 0]],
    ['the treasury', ['agents', 'treasury']],
    ['an agenda entry', ['social', 'agenda', 0]]
  ]

  it.each(leaves)(
    'accepts a Merkle proof of %s only if its leaf, position and sibling hashes are unchanged',
    async (_, path) => {
      const { gindex } = State.getPathInfo(path)
      const depth = gindex.toString(2).length - 1
      const branch = branchOf(state.view.node, gindex)
      expect(branch).toHaveLength(depth)
      let node = state.view.node
      for (const direction of gindex.toString(2).slice(1)) node = direction === '0' ? node.left : node.right
      const leaf = node.root
      const root = toHex(state.root)
      expect(toHex(rootOfBranch(leaf, gindex, branch)!)).toBe(root)
      await fc.assert(
        fc.property(fc.nat(depth), fc.nat(255), (at, bit) => {
          const flip = (bytes: Uint8Array) => bytes.map((byte, i) => (i === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte))
          const corrupted =
            at === depth
              ? rootOfBranch(flip(leaf), gindex, branch)
              : rootOfBranch(leaf, gindex, branch.with(at, flip(branch[at]!)))
          expect(corrupted === null ? null : toHex(corrupted)).not.toBe(root)
          const moved = rootOfBranch(leaf, gindex ^ (1n << BigInt(at % depth)), branch)
          expect(moved === null || toHex(moved) !== root || toHex(leaf) === toHex(branch[at % depth]!)).toBe(true)
        }),
        { numRuns: 100 }
      )
    }
  )

  it('encodes the state in less than half the size of its JSON form', () => {
    const json = JSON.stringify(State.toJson(state.view.toValue()))
    expect(encode(State, state.view.toValue()).length * 2).toBeLessThan(json.length)
  })
})
