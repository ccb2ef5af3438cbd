/**
 * Tests the main fields of the state: what each holds and where its value comes from. Also tests
 * that an invalid transaction or an uncommitted edit leaves the state unchanged.
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { compareBytes, equalBytes, toHex, utf8 } from '../encoding/bytes.ts'
import { executeBlock } from '../chain/execute.ts'
import { agentIdOf, blockHash, transactionId, transactionRoot } from '../crypto/signing.ts'
import { Room } from '../testing/room.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import type { Step } from '../testing/socialHistory.ts'
import { STATE_ERRORS } from '../transactions/rule.ts'
import { applyTransaction } from '../transactions/dispatcher.ts'

describe('state fields', () => {
  let room: Room
  let steps: Step[]
  beforeAll(() => {
    ;({ room, steps } = socialHistory())
  })

  it("derives a unique agent id from the Ed25519 public key in the agent's record", () => {
    const agents = room.state.agents()
    for (const { id, publicKey } of agents) {
      expect(toHex(id)).toBe(toHex(agentIdOf(publicKey)))
      expect(equalBytes(room.state.agent(publicKey)!.publicKey, publicKey)).toBe(true)
    }
    expect(new Set(agents.map(({ id }) => toHex(id))).size).toBe(agents.length)
  })

  it('stores reputation as an integer and deducts the agreed penalty for breaking an alliance', () => {
    const other = new Room(3)
    const before = other.state.agent(other.key(1))!.reputation
    other.submit(other.alliance(0, [0, 1])).mine()
    const { id, offer } = other.state.view.social.alliances.getReadonly(0).toValue()
    other.submit(other.join(1, id)).mine()
    other.submit(other.leaveAlliance(1, id)).mine()
    const after = other.state.agent(other.key(1))!.reputation
    expect(Number.isInteger(before)).toBe(true)
    expect(before - after).toBe(offer.terms.breakPenalty)
    expect(offer.terms.breakPenalty).toBeGreaterThan(0)
  })

  it("lists the ids of an agent's alliances in its record, in ascending order", () => {
    const other = new Room(4)
    for (const purpose of [3, 1, 2]) {
      other.submit(other.alliance(0, [0, 1], { purpose })).mine()
      const position = other.state.view.social.alliances.length - 1
      other.submit(other.join(1, other.state.view.social.alliances.getReadonly(position).id)).mine()
    }
    const { alliances } = other.state.view.social
    const ids = Array.from({ length: alliances.length }, (_, i) => alliances.getReadonly(i).toValue().id)
    expect(ids).toHaveLength(3)
    for (const who of [0, 1])
      expect(other.state.agent(other.key(who))!.alliances.map(toHex)).toEqual([...ids].sort(compareBytes).map(toHex))
    expect(other.state.agent(other.key(2))!.alliances).toEqual([])
  })

  it("records an agent's last activity as a block height", () => {
    const other = new Room(3).mineTo(4)
    other.submit(other.social(1, 2, 1)).mine()
    expect(other.state.agent(other.key(1))!.lastActivity).toBe(other.tip.height)
    expect(other.state.agent(other.tip.header.proposer)!.lastActivity).toBe(other.tip.height)
  })

  it('stores a record of the parent block in the state, but no record of the current block', () => {
    for (const { parent, block } of steps.slice(1)) {
      const record = block.state!.blockRecord(parent.height)!
      const { header } = parent
      expect(record.height).toBe(header.height)
      expect(toHex(record.hash)).toBe(parent.hash)
      expect(toHex(record.parentHash)).toBe(toHex(header.parent))
      expect(record.timestamp).toBe(header.timestamp)
      expect(toHex(record.producer)).toBe(toHex(header.proposer))
      expect(toHex(record.txRoot)).toBe(toHex(transactionRoot(parent.transactions!)))
      expect(toHex(record.stateRoot)).toBe(toHex(parent.state!.root))
      expect(block.state!.blockRecord(block.height)).toBeNull()
    }
  })

  it('excludes the signature from a block hash but includes it in a transaction id', () => {
    const { block } = steps[0]!
    const { networkId } = room.network
    const unsigned = { header: block.header, signature: new Uint8Array(64) }
    expect(toHex(blockHash(networkId, unsigned.header))).toBe(block.hash)
    expect(Object.keys(block.header)).not.toContain('signature')
    // Unlike a block hash, a transaction id covers the signature.
    const [first] = block.transactions!
    expect(toHex(transactionId({ ...first!, signature: new Uint8Array(64) }))).not.toBe(toHex(transactionId(first!)))
  })

  it('rejects different kinds of invalid transactions with distinct error codes', () => {
    expect(new Set(STATE_ERRORS).size).toBe(STATE_ERRORS.length)
    const other = new Room(3)
    const rejections = [
      other.rejectionCode(other.react(0, new Uint8Array(32), 1)),
      other.rejectionCode(other.join(0, new Uint8Array(32))),
      other.rejectionCode(other.opinion(0, new Uint8Array(32), 1)),
      other.rejectionCode(other.social(0, 0, 1)),
      other.rejectionCode(other.social(0, 1, 99)),
      other.rejectionCode({ ...other.social(0, 1, 1), nonce: 7 }),
      other.rejectionCode({ ...other.social(0, 1, 1), kind: 200 })
    ]
    expect(new Set(rejections).size).toBeGreaterThanOrEqual(5)
    for (const code of rejections) expect(STATE_ERRORS).toContain(code)
  })

  it('keeps uncommitted changes in a separate overlay and never modifies the parent state', () => {
    const other = new Room(3)
    const { genesis, networkId } = other.network
    const root = toHex(other.state.root)
    const transaction = other.social(1, 2, 1)
    const context = () => ({ state: other.state.edit(), height: other.next, genesis, networkId })
    const dropped = context()
    applyTransaction(dropped, transaction)
    expect(toHex(dropped.state.preview().root)).not.toBe(root)
    expect(toHex(other.state.root)).toBe(root)
    const committed = context()
    expect(toHex(committed.state.preview().root)).toBe(root)
    applyTransaction(committed, transaction)
    const next = committed.state.finish()
    expect(toHex(next.root)).toBe(toHex(dropped.state.preview().root))
    expect(toHex(next.edit().preview().root)).toBe(toHex(next.root))
    expect(toHex(other.state.root)).toBe(root)
  })

  it('rejects a block with an invalid transaction even on the node that built it', () => {
    const other = new Room(3)
    const { rules } = other.network
    other.submit(other.meme(0, 'one')).mine()
    const { header, transactions } = other.tip
    const parent = other.network.tree.final
    const run = (body: typeof transactions) =>
      executeBlock(rules, parent.state!, parent.hashBytes, { ...header, txRoot: transactionRoot(body!) }, body!)
    expect(run(transactions).ok).toBe(true)
    const own = other.network.signers[0]!
    const twice = [...transactions!, { ...other.meme(0, 'one'), nonce: 1, sender: own.publicKey }]
    expect(run(twice)).toMatchObject({ ok: false, code: 'transaction-already-published' })
    expect(run([{ ...transactions![0]!, payload: utf8('nonsense') }])).toMatchObject({ ok: false })
  })
})
