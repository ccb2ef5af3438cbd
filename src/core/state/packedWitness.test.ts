/** @module-tag slow */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { equalBytes, fromHex, toHex, u32le } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { MAX_WITNESS_LEAVES } from '../limits.ts'
import type { Block } from '../schema.ts'
import { signerAt } from '../testing/network.ts'
import type { Room } from '../testing/room.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import type { Step } from '../testing/socialHistory.ts'
import { packWitness, unpackWitness } from './packedWitness.ts'
import { checkWitness, makeWitness, WITNESS_ERRORS } from './witness.ts'
import { PackedWitness, StateWitness } from './witnessSchema.ts'
import { STATE_VERSION } from './version.ts'

/**
 * After a deliberate protocol change, regenerate this file with `UPDATE_VECTORS=1 npx vitest run
 * src/core/state/packedWitness.test.ts`.
 */
const FILE = new URL('../../../vectors/witness.json', import.meta.url)

const sha256 = (...parts: Uint8Array[]): Uint8Array =>
  new Uint8Array(createHash('sha256').update(Buffer.concat(parts)).digest())
const chunk = (number: number): Uint8Array => new Uint8Array([...u32le(number), ...new Uint8Array(28)])

let room: Room
let steps: Step[]
beforeAll(() => {
  ;({ room, steps } = socialHistory())
})

const blockOf = ({ block: { header, signature, transactions } }: Step): Block => ({
  header,
  signature,
  transactions: transactions!
})

function witnessOf(step: Step, { network } = room): StateWitness {
  const made = makeWitness(network.rules, step.parent.state!, blockOf(step))
  if (!made.ok) throw new Error(made.code)
  return made.value
}

/**
 * Decodes, unpacks and verifies a witness as a light node does.
 * @returns the new root, or the error code
 */
function check(step: Step, packed: PackedWitness, oldRoot = step.parent.header.stateRoot): string {
  const read = decode(PackedWitness, encode(PackedWitness, packed))
  const witness = read.ok ? unpackWitness(read.value) : read
  const result = witness.ok
    ? checkWitness(room.network.rules, oldRoot, blockOf(step), witness.value, each => verifyZip215(each))
    : witness
  return result.ok ? toHex(result.value) : result.code
}

describe('packed witness', () => {
  it('unpacks to the original witness and is less than a fifth of its size', () => {
    for (const step of steps.slice(0, 5)) {
      const witness = witnessOf(step)
      const packed = packWitness(witness)
      expect(unpackWitness(packed)).toEqual({ ok: true, value: witness })
      expect(encode(StateWitness, witness).length / encode(PackedWitness, packed).length).toBeGreaterThan(5)
      expect(check(step, packed)).toBe(toHex(step.block.header.stateRoot))
    }
  })

  it('matches the stored golden vectors, both packed and unpacked', () => {
    const golden = socialHistory({ schemaVersion: STATE_VERSION })
    const witness = witnessOf(golden.steps[0]!, golden.room)
    const whole = encode(StateWitness, witness)
    const made = {
      whole: { bytes: whole.length, sha256: toHex(sha256(whole)) },
      packed: toHex(encode(PackedWitness, packWitness(witness)))
    }
    const fresh = `${JSON.stringify(made, null, 1)}\n`
    if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, fresh)
    const stored = readFileSync(FILE, 'utf8')
    expect(fresh).toBe(stored)
    const read = decode(PackedWitness, fromHex((JSON.parse(stored) as typeof made).packed)!)
    expect(read.ok && unpackWitness(read.value)).toEqual({ ok: true, value: witness })
  })

  it('rejects a packed witness whose encoding is not canonical', () => {
    const { nodes, ...rest } = packWitness(witnessOf(steps[0]!))
    const codeOf = (bytes: readonly number[]) => {
      const read = unpackWitness({ ...rest, nodes: Uint8Array.from(bytes) })
      return read.ok ? read.value.leaves.length : read.code
    }
    expect(codeOf([])).toBe(0)
    expect([codeOf([128]), codeOf([1, 7, 255]), codeOf([33, 95])]).toEqual([1, 129, 2])
    for (const other of [[0], [128, 128], [2, 7, 0], [1], [32, 1, 2], [32, ...sha256(new Uint8Array(64))]])
      expect(codeOf(other)).toBe('malformed-witness')
    expect(codeOf([...nodes.subarray(0, -1)])).toBe('malformed-witness')
    expect(codeOf(Array.from({ length: MAX_WITNESS_LEAVES / 128 }, () => 255))).toBe(MAX_WITNESS_LEAVES)
    expect(codeOf([...Array.from({ length: MAX_WITNESS_LEAVES / 128 }, () => 255), 128])).toBe('malformed-witness')
  })

  describe('verification after unpacking', () => {
    /** The last block of an epoch, which reads every entry of the validator sets. */
    const last = () => steps.find(({ block }) => block.height === 4)!
    /**
     * Returns the index of the witness leaf that holds a validator's key in the last validator set.
     * The next leaf holds that validator's weight.
     */
    const memberAt = ({ leaves }: StateWitness): number =>
      leaves.findLastIndex((leaf, i: number) => equalBytes(leaf, room.key(1)) && equalBytes(leaves[i + 1]!, chunk(1)))

    /** Replaces the two leaves of the validator's entry with a single node. */
    function withEntry(witness: StateWitness, node: Uint8Array): StateWitness {
      const at = memberAt(witness)
      const bits = [...witness.descriptor].flatMap(byte => Array.from({ length: 8 }, (_, i) => (byte >>> (7 - i)) & 1))
      const bit = bits.flatMap((each, i) => (each === 1 ? [i] : []))[at]!
      bits.splice(bit - 1, 3, 1)
      const bytes = new Uint8Array(Math.ceil((2 * witness.leaves.length - 3) / 8))
      for (let i = 0; i < 8 * bytes.length; i++) bytes[i >>> 3]! |= (bits[i] ?? 0) << (7 - (i & 7))
      return { ...witness, descriptor: bytes, leaves: witness.leaves.toSpliced(at, 2, node) }
    }

    it('rejects a witness that belongs to another state or that forges, reweights, removes or hides a validator', () => {
      const step = last()
      const witness = witnessOf(step)
      const at = memberAt(witness)
      expect(at).toBeGreaterThan(0)
      const { leaves } = witness
      const codeOf = (changed: Partial<StateWitness>) => check(step, packWitness({ ...witness, ...changed }))
      expect(codeOf({})).toBe(toHex(step.block.header.stateRoot))
      expect(codeOf({ leaves: leaves.with(at, signerAt(99).publicKey) })).toBe('wrong-old-root')
      expect(codeOf({ leaves: leaves.with(at + 1, chunk(2)) })).toBe('wrong-old-root')
      expect(codeOf(withEntry(witness, new Uint8Array(32)))).toBe('wrong-old-root')
      // The root still matches, but the rule that needs the validator's entry cannot read it.
      expect(codeOf(withEntry(witness, sha256(room.key(1), chunk(1))))).toBe('incomplete-witness')
      expect(check(step, packWitness(witness), steps[0]!.parent.header.stateRoot)).toBe('wrong-old-root')
      expect(check(steps[0]!, packWitness(witness))).toBe('wrong-old-root')
    })

    it('returns a known error code when a bit of the packed Merkle nodes is flipped', () => {
      const step = last()
      const packed = packWitness(witnessOf(step))
      const reasons = new Set<string>()
      for (let at = 0; at < packed.nodes.length; at += 17) {
        const nodes = packed.nodes.with(at, packed.nodes[at]! ^ (1 << (at % 8)))
        reasons.add(check(step, { ...packed, nodes }))
      }
      for (const reason of reasons) expect(WITNESS_ERRORS).toContain(reason)
    })
  })
})
