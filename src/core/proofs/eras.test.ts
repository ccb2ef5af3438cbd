/**
 * Tests proofs of old blocks. The state no longer holds their records, only one Merkle root for
 * each era of 256 blocks.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { VerificationCache } from '../crypto/verificationCache.ts'
import { createSyncVerifier } from '../crypto/verifier.ts'
import { lightNetwork, makeStateHeader } from '../light/stateHeader.ts'
import { RECENT_HASHES } from '../limits.ts'
import { VOTE_FINALISE } from '../schema.ts'
import type { BlockRecord } from '../schema.ts'
import { flipBits, isHex, jsonLeaves, withValueAt } from '../testing/alteredProof.ts'
import type { Json } from '../testing/alteredProof.ts'
import { certificateFor, compose } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { checkProof } from './checkProofFile.ts'
import { formatProofFile, parseProofFile, buildProofFile } from './proofFile.ts'
import type { ProofFile } from './proofFile.ts'
import { eraOf, prove } from './prove.ts'
import type { EraLookup } from './prove.ts'
import { StateProof } from './proofSchema.ts'
import { formatSubject, parseSubject } from './subject.ts'
import type { Subject } from './subject.ts'
import { openProof } from './verifyProof.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
/** The height of the block that contains the transfers. */
const TRANSFER_AT = 3
/**
 * The height of the test chain, more than 256 blocks (one era) above the block with the transfers.
 * It must not be the last height of an epoch, whose state header cannot be verified on its own.
 */
const HEIGHT = RECENT_HASHES + 9

/** Builds a chain slightly longer than one era, with three transfers near the start. */
function oldChain() {
  const room = new Room(4)
  const blocks = [room.tip]
  while (room.tip.height < HEIGHT) {
    if (room.next === TRANSFER_AT)
      for (const i of [0, 1, 2])
        room.submit(compose.transfer(room.network.networkId, room.signers[i]!, 0, room.key(3), BigInt(i + 1)))
    blocks.push(room.mine().tip)
  }
  const { networkId } = room.network
  const records = blocks.slice(0, RECENT_HASHES).map(({ hashBytes, header, state }, height): BlockRecord => {
    const { parent, timestamp, producer, txRoot } = state!.chain
    return {
      height,
      hash: hashBytes,
      parentHash: parent,
      timestamp,
      producer,
      txRoot,
      stateRoot: height === 0 ? state!.root : header.stateRoot
    }
  })
  const header = makeStateHeader(
    room.tip.header,
    room.state,
    certificateFor(room.network, room.signers.slice(1), room.tip, VOTE_FINALISE)
  )
  const body = (hash: Uint8Array) => {
    const found = blocks.find(block => toHex(block.hashBytes) === toHex(hash))
    return found?.transactions == null ? null : { header: found.header, transactions: found.transactions }
  }
  const honest: EraLookup = era => (era === 0 ? records : null)
  const proofOf = (subject: Subject, era = honest) => prove(networkId, header, room.state, subject, body, era)
  const fileOf = (subject: Subject): ProofFile => {
    const proof = proofOf(subject)
    if (!proof.ok) throw new Error(proof.code)
    return buildProofFile(room.network.genesis, null, [], proof.value)
  }
  return { room, blocks, records, proofOf, fileOf, light: lightNetwork(room.network.genesis) }
}

const chain = oldChain()
const old: Subject = { kind: 'transaction', block: chain.blocks[TRANSFER_AT]!.hashBytes, index: 1 }
const record = (height: number): Subject => ({ kind: 'block', height })
const failed = (file: ProofFile): string[] =>
  checkProof(file, verifier).steps.flatMap(step => (step.ok ? [] : [`${step.section} ${step.kind} ${step.code}`]))

describe('proofs of old blocks and transactions against the newest state', () => {
  it("proves an old transaction, as a network message and as a file, after the state has dropped its block's record", () => {
    const proof = chain.proofOf(old)
    if (!proof.ok) throw new Error(proof.code)
    expect(proof.value.claim).toHaveLength(2)
    const decoded = decode(StateProof, encode(StateProof, proof.value))
    if (!decoded.ok) throw new Error(decoded.code)
    const opened = openProof(chain.light, old, decoded.value)
    expect(opened).toMatchObject({ ok: true, value: { value: chain.blocks[TRANSFER_AT]!.transactions![1] } })
    const file = chain.fileOf(old)
    expect(file).toMatchObject({
      version: 2,
      claim: { path: 'blocks/history/0' },
      era: { path: `${TRANSFER_AT}/hash` }
    })
    expect(failed(file)).toEqual([])
    expect(checkProof(file, verifier)).toMatchObject({ ok: true, height: HEIGHT, proved: { kind: 'transaction' } })
    expect(parseProofFile(formatProofFile(file))).toEqual({ ok: true, value: file })
  })

  it('proves the block records of genesis, of old blocks, and of blocks on either side of the limit for recent blocks', () => {
    const oldestRecent = HEIGHT - RECENT_HASHES
    for (const height of [
      0,
      1,
      oldestRecent - 2,
      oldestRecent - 1,
      oldestRecent,
      oldestRecent + 1,
      RECENT_HASHES - 1,
      RECENT_HASHES,
      HEIGHT - 1
    ]) {
      const subject = record(height)
      const proof = chain.proofOf(subject)
      if (!proof.ok) throw new Error(`${height}: ${proof.code}`)
      expect(proof.value.claim).toHaveLength(height < oldestRecent ? 2 : 1)
      const opened = openProof(chain.light, subject, proof.value)
      expect(opened).toMatchObject({ ok: true, value: { value: { height, hash: chain.blocks[height]!.hashBytes } } })
      expect(failed(chain.fileOf(subject))).toEqual([])
      expect(parseSubject(formatSubject(subject))).toEqual({ ok: true, value: subject })
      // A proof of one block must not be accepted for another.
      for (const other of [height + 1, height + RECENT_HASHES])
        expect(openProof(chain.light, record(other), proof.value)).toMatchObject({ code: 'other-subject' })
    }
  })

  it('returns a specific error code when it cannot build a proof', () => {
    expect(chain.proofOf(old, () => null)).toMatchObject({ code: 'too-old' })
    expect(chain.proofOf(record(HEIGHT))).toMatchObject({ code: 'not-yet' })
    expect(chain.proofOf(record(1), () => chain.records.with(9, { ...chain.records[9]!, timestamp: 1 }))).toMatchObject(
      { code: 'other-era' }
    )
    expect(chain.proofOf(record(1), () => chain.records.slice(1))).toMatchObject({ code: 'other-era' })
    for (const text of ['block/', 'block/-1', 'block/01', 'block/4294967296', 'block/1/2', 'block/x'])
      expect(parseSubject(text)).toMatchObject({ code: 'bad-subject' })
  })
})

describe('forged era proofs', () => {
  it('rejects a block record proved at the wrong position in the state, and names the verification step that failed', () => {
    const file = chain.fileOf(record(1))
    const two = chain.fileOf(record(2))
    // A valid proof of another record cannot be passed off under this record's path.
    expect(failed({ ...file, era: { ...two.era!, path: file.era!.path } })[0]).toBe('era path bad-index')
    expect(checkProof({ ...file, claim: null }, verifier).ok).toBe(false)
    expect(
      failed({ ...file, claim: chain.fileOf({ kind: 'state', path: ['blocks', 'chain', 'parent'] }).claim })
    ).toContain('era ancestor bad-path')
    // Combine a transaction's proof with the Merkle branch that belongs to a different old block.
    const transaction = chain.fileOf(old)
    const other = chain.proofOf(record(2))
    if (!other.ok) throw new Error(other.code)
    expect(failed({ ...transaction, era: two.era })).toContain('block ancestor bad-path')
    const proof = chain.proofOf(old)
    if (!proof.ok) throw new Error(proof.code)
    expect(
      openProof(chain.light, old, { ...proof.value, claim: [proof.value.claim[0]!, other.value.claim[1]!] })
    ).toMatchObject({ ok: false })
    expect(
      openProof(chain.light, old, { ...proof.value, claim: [proof.value.claim[1]!, proof.value.claim[0]!] })
    ).toMatchObject({ ok: false })
    expect(openProof(chain.light, old, { ...proof.value, claim: proof.value.claim.slice(0, 1) })).toMatchObject({
      code: 'other-subject'
    })
  })

  it("rejects a proof that carries an old block's Merkle branch although its subject is not a block or a transaction", () => {
    const agent: Subject = { kind: 'agent', key: chain.room.key(3) }
    const proof = chain.proofOf(agent)
    const era = chain.proofOf(old)
    if (!proof.ok || !era.ok) throw new Error('could not build both proofs')
    expect(openProof(chain.light, agent, proof.value)).toMatchObject({ ok: true })
    expect(
      openProof(chain.light, agent, { ...proof.value, claim: [proof.value.claim[0]!, era.value.claim[1]!] })
    ).toMatchObject({ code: 'other-subject' })
    expect(failed({ ...chain.fileOf(agent), version: 2, era: chain.fileOf(record(1)).era })).not.toEqual([])
  })

  it.each([
    ['a transaction', () => chain.fileOf(old)],
    ['a block record', () => chain.fileOf(record(5))]
  ])('identifies which field was altered in a proof file whose subject is %s', (_name, make) => {
    const file = make()
    const fields = jsonLeaves(file as unknown as Json).filter(({ value }) => isHex(value))
    expect(fields.filter(({ pointer }) => pointer.startsWith('/era/')).length).toBeGreaterThan(8)
    for (const { pointer, value } of fields) {
      if (/\/(path|index)$/.test(pointer)) continue
      const text = value as string
      const report = checkProof(withValueAt(file, pointer, flipBits(text, Math.floor(text.length / 4), 1)), verifier)
      expect({ pointer, ok: report.ok }).toEqual({ pointer, ok: false })
      expect(report.steps[report.failed!]!.inputs.map(input => input.pointer)).toContain(pointer)
    }
  })

  it('rejects 4,000 randomly mutated proofs without throwing', async () => {
    const files = [chain.fileOf(old), chain.fileOf(record(4))]
    const known = files.map(file => jsonLeaves(file as unknown as Json).filter(({ value }) => isHex(value)))
    await fc.assert(
      fc.property(
        fc.nat(1),
        fc.nat(),
        fc.nat(),
        fc.nat(),
        fc.integer({ min: 1, max: 255 }),
        fc.nat(3),
        (which, at, from, byte, bits, mutation) => {
          const { pointer, value } = known[which]![at % known[which]!.length]!
          const text = value as string
          const other = known[1 - which]![from % known[1 - which]!.length]!.value as string
          const altered =
            mutation === 0
              ? other
              : mutation === 1
                ? text.slice(2)
                : mutation === 2
                  ? `${text}00`
                  : flipBits(text, byte % (text.length / 2), bits)
          if (altered === text) return
          const parsed = parseProofFile(formatProofFile(withValueAt(files[which]!, pointer, altered)))
          if (parsed.ok) expect(checkProof(parsed.value, verifier).ok).toBe(false)
          else expect(parsed.code).toBe('bad-field')
        }
      ),
      { numRuns: 4000 }
    )
  })

  it('maps each height to its era of 256 blocks', () => {
    expect([0, 255, 256, 511, 512].map(eraOf)).toEqual([0, 0, 1, 1, 2])
  })
})
