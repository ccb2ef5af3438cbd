/** @module-tag slow */
import { beforeAll, describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import type { BlockEntry } from '../chain/blockTree.ts'
import { decode, encode } from '../encoding/codec.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import type { Block } from '../schema.ts'
import { Room } from '../testing/room.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import type { Step } from '../testing/socialHistory.ts'
import { checkWitness, makeWitness, WITNESS_ERRORS } from './witness.ts'
import { StateWitness } from './witnessSchema.ts'

const verify = (check: SignatureCheck) => verifyZip215(check)
/** Returns a deterministic generator of integers below a bound (xorshift32, Marsaglia 2003). */
function seededRandom(seed: number): (below: number) => number {
  let x = seed
  return below => {
    x ^= x << 13
    x ^= x >>> 17
    x ^= x << 5
    return (x >>> 0) % below
  }
}
const blockOf = ({ header, signature, transactions }: BlockEntry): Block => ({
  header,
  signature,
  transactions: transactions!
})

describe('block verification with a witness', () => {
  let room: Room
  let steps: Step[]
  beforeAll(() => {
    ;({ room, steps } = socialHistory())
  })

  const witnessOf = ({ parent, block }: Step) => {
    const made = makeWitness(room.network.rules, parent.state!, blockOf(block))
    if (!made.ok) throw new Error(`${made.code}: ${made.detail}`)
    return made.value
  }
  const check = ({ parent, block }: Step, witness: StateWitness, change: Partial<Block> = {}) =>
    checkWitness(room.network.rules, parent.header.stateRoot, { ...blockOf(block), ...change }, witness, verify)

  it('verifies blocks with every kind of transaction from their witnesses, and computes the state root in each block header', () => {
    for (const step of steps) {
      const witness = witnessOf(step)
      const bytes = encode(StateWitness, witness)
      const read = decode(StateWitness, bytes)
      expect(read.ok).toBe(true)
      const result = check(step, read.ok ? read.value : witness)
      expect(result.ok && toHex(result.value), `height ${step.block.height}`).toBe(toHex(step.block.header.stateRoot))
    }
  })

  it("keeps a block's witness about the same size when parts of the state that the block does not read grow larger", () => {
    const sizeAfter = (memes: number): number => {
      const other = new Room(4)
      for (let i = 0; i < memes; i++) other.submit(other.meme(0, `meme number ${i}`))
      const parent = other.mine().tip
      other.submit(other.social(1, 2, 1)).mine()
      const made = makeWitness(other.network.rules, parent.state!, blockOf(other.tip))
      return made.ok ? made.value.leaves.length : 0
    }
    const few = sizeAfter(1)
    expect(few).toBeGreaterThan(0)
    expect(sizeAfter(60) - few).toBeLessThanOrEqual(8)
  })

  it('rejects an invalid transaction signature or proposer signature', () => {
    const step = steps[0]!
    const witness = witnessOf(step)
    const [first, ...others] = step.block.transactions!
    const corrupted = { ...first!, signature: first!.signature.map((byte, i) => (i === 5 ? byte ^ 1 : byte)) }
    expect(check(step, witness, { transactions: [corrupted, ...others] })).toMatchObject({ code: 'bad-signature' })
    expect(
      check(step, witness, { signature: step.block.signature.map((byte, i) => (i === 5 ? byte ^ 1 : byte)) })
    ).toMatchObject({ code: 'bad-signature' })
  })

  it('fails verification if the block breaks a rule, or if the state root before or after the block is wrong', () => {
    const step = steps[1]!
    const witness = witnessOf(step)
    const { header } = step.block
    const forged = { ...header, stateRoot: header.stateRoot.map((byte, i) => (i === 0 ? byte ^ 1 : byte)) }
    expect(check(step, witness, { header: forged })).toMatchObject({ code: 'wrong-new-root' })
    expect(check(step, witness, { header: { ...header, height: header.height + 1 } })).toMatchObject({
      code: 'rule-broken',
      detail: 'bad-height'
    })
    expect(check(step, witness, { transactions: step.block.transactions!.slice(1) })).toMatchObject({
      code: 'rule-broken',
      detail: 'bad-transaction-root'
    })
    expect(checkWitness(room.network.rules, new Uint8Array(32), blockOf(step.block), witness, verify)).toMatchObject({
      code: 'wrong-old-root'
    })
    expect(check(steps[2]!, witness)).toMatchObject({ code: 'wrong-old-root' })
  })

  it("never treats a registered agent as unregistered, even if the witness omits or misstates the agent's registry position", () => {
    const step = steps[0]!
    const witness = witnessOf(step)
    // Without position hints, the lookup walks the agents in key order. It either finds the agent
    // or reports that the witness is incomplete.
    const withoutHints = check(step, { ...witness, agents: [], memes: [], alliances: [] })
    expect(withoutHints.ok ? toHex(withoutHints.value) : withoutHints.code).toSatisfy(
      (outcome: string) => outcome === toHex(step.block.header.stateRoot) || outcome === 'incomplete-witness'
    )
    expect(check(step, { ...witness, agents: [999_999, 3] }).ok, 'wrong hints must not cause an exception').toBeTypeOf(
      'boolean'
    )
  })

  // The ten seeds cover 10,000 corrupted witnesses in total.
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
    'rejects 1,000 corrupted witnesses with known error codes (seed %i)',
    seed => {
      const below = seededRandom(seed)
      const counts = new Map<string, number>()
      const prepared = steps.map(step => ({ step, witness: witnessOf(step) }))
      for (let i = 0; i < 1000; i++) {
        const { step, witness } = prepared[below(prepared.length)]!
        const descriptor = witness.descriptor.slice()
        let leaves = witness.leaves
        const way = below(5)
        if (way === 0) descriptor[below(descriptor.length)]! ^= 1 << below(8)
        else if (way === 1) leaves = leaves.filter((_, at) => at !== i % leaves.length)
        else {
          const at = below(leaves.length)
          const corrupted = leaves[at]!.slice()
          corrupted[below(32)]! ^= 1 << below(8)
          leaves = leaves.with(at, corrupted)
        }
        const result = check(step, { ...witness, descriptor, leaves })
        expect(result.ok).toBe(false)
        if (!result.ok) counts.set(result.code, (counts.get(result.code) ?? 0) + 1)
      }
      for (const code of counts.keys()) expect(WITNESS_ERRORS).toContain(code)
      expect([...counts.values()].reduce((sum, count) => sum + count, 0)).toBe(1000)
    }
  )
})
