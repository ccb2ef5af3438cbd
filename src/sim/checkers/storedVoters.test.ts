import { expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Certificate } from '#core/schema'
import { Random } from '../engine/random.ts'
import { StoredVoters } from './storedVoters.ts'

const random = new Random(1)
const [known, unknown, hash] = [random.bytes(32), random.bytes(32), random.bytes(32)]
const voters = [known, unknown, known.with(31, known[31] ^ 1), known]
const bytes = encode(Certificate, {
  kind: 2,
  height: 2 ** 31 + 5,
  hash,
  signatures: voters.map(voter => ({ voter, signature: random.bytes(64) }))
})
const reader = new StoredVoters([known])

it('S3: reads all voters of an encoded certificate, including unknown keys, near-matches of known keys and duplicates', () => {
  expect(reader.read(bytes)).toEqual({ kind: 2, height: 2 ** 31 + 5, hash: toHex(hash), voters: voters.map(toHex) })
})

it('S3: rejects a certificate that is truncated or has a wrong offset for its voter list', () => {
  for (const broken of [bytes.slice(0, -1), new Uint8Array(0), bytes.with(37, 42)])
    expect(reader.read(broken)).toBeNull()
})
