import { describe, expect, it } from 'vitest'
import { compareBytes, toHex } from '../encoding/bytes.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema.ts'
import { isQuorum, quorumWeight, validatorSet } from '../state/worldState.ts'
import { certificateFor, createNetwork, signerAt, voteFor } from '../testing/network.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import {
  certificateChecks,
  certificateWeight,
  checkCertificate,
  inspectCertificate,
  makeCertificate
} from './certificates.ts'
import { MAX_HASHES_PER_VOTER, RoundRecord } from './roundRecord.ts'

const network = createNetwork(1)
const signers = Array.from({ length: 10 }, (_, i) => signerAt(i))
const setOf = (n: number, weights: number[] = []) =>
  validatorSet(
    0,
    signers.slice(0, n).map(({ publicKey }, i) => ({ publicKey, weight: weights[i] ?? 1 }))
  )
const block = (fill: number, height = 1) => ({ height, hashBytes: new Uint8Array(32).fill(fill) })

/**
 * The minimum quorum weight for each total weight n, indexed by n and calculated by hand. A quorum
 * is strictly more than two thirds of n.
 */
const MIN_QUORUMS = [0, 1, 2, 3, 3, 4, 5, 5, 6, 7, 7]

describe('quorum threshold', () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
    'requires votes from strictly more than two thirds of a set of %i validators',
    n => {
      const minQuorum = MIN_QUORUMS[n]!
      expect(quorumWeight(n)).toBe(minQuorum)
      for (let weight = 0; weight <= n; weight++) expect(isQuorum(weight, n)).toBe(weight >= minQuorum)
      const set = setOf(n)
      expect(checkCertificate(certificateFor(network, signers.slice(0, minQuorum), block(1)), set)).toBeNull()
      expect(checkCertificate(certificateFor(network, signers.slice(0, minQuorum - 1), block(1)), set)).toMatchObject({
        code: 'certificate-weight'
      })
    }
  )

  it('measures a quorum by the signers’ fraction of the total weight, not by their number', () => {
    const set = setOf(4, [7, 1, 1, 1])
    expect(set.total).toBe(10)
    expect(checkCertificate(certificateFor(network, [signers[0]!], block(1)), set)).toBeNull()
    expect(checkCertificate(certificateFor(network, signers.slice(1, 4), block(1)), set)).toMatchObject({
      code: 'certificate-weight'
    })
  })

  it('makes any two quorums overlap in more than a third of the weight', () => {
    for (let n = 1; n <= 200; n++) expect(3 * (2 * quorumWeight(n) - n)).toBeGreaterThan(n)
  })
})

describe('certificate validation (S3)', () => {
  const good = certificateFor(network, signers.slice(0, 3), block(1))

  it('builds a certificate whose signatures are sorted by key and cover the vote kind, height and block hash', () => {
    for (let i = 1; i < good.signatures.length; i++)
      expect(compareBytes(good.signatures[i - 1]!.voter, good.signatures[i]!.voter)).toBeLessThan(0)
    expect(certificateChecks(network.networkId, good).every(check => verifyZip215(check))).toBe(true)
    for (const wrong of [
      { ...good, height: 2 },
      { ...good, kind: VOTE_FINALISE },
      { ...good, hash: new Uint8Array(32) }
    ]) {
      expect(certificateChecks(network.networkId, wrong).some(check => verifyZip215(check))).toBe(false)
    }
  })

  it('rejects a certificate with a non-member signer, even if the members form a quorum', () => {
    const mixed = certificateFor(network, signers.slice(0, 5), block(1))
    expect(certificateWeight(mixed, setOf(4))).toBeNull()
    expect(checkCertificate(mixed, setOf(4))).toMatchObject({ code: 'certificate-stranger' })
  })

  it('rejects duplicate or unsorted signers', () => {
    const [a, b, c] = good.signatures as [
      (typeof good.signatures)[0],
      (typeof good.signatures)[0],
      (typeof good.signatures)[0]
    ]
    for (const signatures of [
      [a, a, b],
      [a, b, b],
      [b, a, c],
      [c, b, a]
    ])
      expect(inspectCertificate({ ...good, signatures })).toMatchObject({ code: 'certificate-order' })
    expect(inspectCertificate(good)).toBeNull()
  })

  it('rejects unknown vote kinds and an empty signer list', () => {
    for (const kind of [0, 3, 255])
      expect(inspectCertificate({ ...good, kind })).toMatchObject({ code: 'bad-vote-kind' })
    expect(checkCertificate({ ...good, signatures: [] }, setOf(1))).toMatchObject({ code: 'certificate-weight' })
  })
})

describe('RoundRecord vote counting', () => {
  const set = setOf(4)
  const count = (record: RoundRecord, signer: number, fill: number, kind = VOTE_NOTARISE, isKnown = false) =>
    record.count(
      voteFor(network, signers[signer]!, block(fill), kind),
      set,
      { get: () => (isKnown ? {} : undefined) },
      0
    )

  it('counts votes per block hash, so a two-two split of four votes is not a quorum', () => {
    const record = new RoundRecord(1)
    expect([count(record, 0, 1), count(record, 1, 1), count(record, 2, 2), count(record, 3, 2)]).toEqual([
      null,
      null,
      null,
      null
    ])
    expect(record.weightOf(VOTE_NOTARISE, toHex(block(1).hashBytes))).toBe(2)
    const certificate = count(record, 3, 1)
    expect(certificate).toMatchObject({ kind: VOTE_NOTARISE, height: 1 })
    expect(checkCertificate(certificate as never, set)).toBeNull()
  })

  it('reports a duplicate vote and does not count it', () => {
    const record = new RoundRecord(1)
    expect(count(record, 0, 1)).toBeNull()
    for (let i = 0; i < 5; i++) expect(count(record, 0, 1)).toBe('duplicate')
    expect(count(record, 1, 1)).toBeNull()
    expect(record.weightOf(VOTE_NOTARISE, toHex(block(1).hashBytes))).toBe(2)
  })

  it('counts notarisations and finalisations separately', () => {
    const record = new RoundRecord(1)
    for (const signer of [0, 1]) count(record, signer, 1)
    expect(count(record, 2, 1, VOTE_FINALISE)).toBeNull()
    expect(record.weightOf(VOTE_FINALISE, toHex(block(1).hashBytes))).toBe(1)
  })

  it('creates a certificate only once per block', () => {
    const record = new RoundRecord(1)
    const made = [0, 1, 2].map(signer => count(record, signer, 1)).at(-1)
    record.notarisations.set(toHex(block(1).hashBytes), made as never)
    expect(count(record, 3, 1)).toBeNull()
  })

  it('limits how many unknown block hashes one voter can vote for at a height (S10)', () => {
    const record = new RoundRecord(1)
    for (let i = 0; i < MAX_HASHES_PER_VOTER; i++) expect(count(record, 0, i + 1)).toBeNull()
    expect(count(record, 0, 200)).toBe('too-many')
    expect(record.notarise.size).toBe(MAX_HASHES_PER_VOTER)
    expect(count(record, 1, 200)).toBeNull()
    expect(count(record, 0, 200), 'a hash introduced by another voter does not count against the limit').toBeNull()
  })

  it('keeps counting a voter’s votes for known blocks after the voter has reached its limit of votes for unknown blocks (R3)', () => {
    const record = new RoundRecord(1)
    for (let i = 0; i < 2 * MAX_HASHES_PER_VOTER; i++) expect(count(record, 0, i + 1, VOTE_NOTARISE, true)).toBeNull()
    expect(count(record, 0, 200)).toBe('too-many')
  })

  it('forms a certificate even when fewer than a third of the validators send a flood of votes for other block hashes', () => {
    const members = Array.from({ length: 64 }, (_, i) => ({ publicKey: new Uint8Array(32).fill(i + 1), weight: 1 }))
    const large = validatorSet(0, members)
    const cast = (member: number, hash: number) =>
      record.count(
        {
          kind: VOTE_NOTARISE,
          height: 1,
          hash: new Uint8Array(32)
            .fill(1)
            .fill(hash & 255, 0, 1)
            .fill(hash >> 8, 1, 2),
          voter: members[member]!.publicKey,
          signature: new Uint8Array(64)
        },
        large,
        new Map(),
        0
      )
    const record = new RoundRecord(1)
    for (let adversary = 0; adversary < 21; adversary++)
      for (let i = 0; i < MAX_HASHES_PER_VOTER; i++) cast(adversary, 1000 + adversary * MAX_HASHES_PER_VOTER + i)
    let certificate: unknown = null
    for (let honest = 21; honest < 64; honest++) certificate ??= cast(honest, 7)
    expect(certificate).toMatchObject({ kind: VOTE_NOTARISE })
  })

  it('sorts the signatures by voter when it builds a certificate from a map of votes', () => {
    const votes = new Map(
      [...signers.slice(0, 4)].reverse().map(signer => [toHex(signer.publicKey), voteFor(network, signer, block(1))])
    )
    expect(inspectCertificate(makeCertificate(VOTE_NOTARISE, 1, block(1).hashBytes, votes))).toBeNull()
  })
})
