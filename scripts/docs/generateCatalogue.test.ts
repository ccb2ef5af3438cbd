/**
 * Checks that the message catalogue matches the schemas, is complete, and has valid examples.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat, fromUtf8, toHex, u32le, u64le } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import type { Schema } from '#core/encoding/codec'
import { certificateChecks, inspectCertificate } from '#core/consensus/certificates'
import { verifyZip215 } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import * as lightSchema from '#core/light/schema'
import { genesisTrust, lightNetwork } from '#core/light/stateHeader'
import { verifyStateHeader } from '#core/testing/lightChain'
import { reexecuteBlock, openBlockWitness } from '#core/proofs/blockWitness'
import * as proofSchema from '#core/proofs/proofSchema'
import { parseSubject } from '#core/proofs/subject'
import { openProof } from '#core/proofs/verifyProof'
import * as witnessReplySchema from '#core/proofs/blockWitnessSchema'
import * as coreSchema from '#core/schema'
import { blockHash, opinionBytes, presenceBytes, proposalBytes, voteBytes } from '#core/crypto/signing'
import { readChunk, readManifest } from '#core/state/chunks'
import { inspectTransaction, transactionKinds } from '#core/transactions/dispatcher'
import * as witnessSchema from '#core/state/witnessSchema'
import * as syncSchema from '#core/sync/messages'
import { sampleOf } from '#core/testing/sample'
import type { Draw } from '#core/testing/sample'
import { decodeMessage, encodeMessage, MESSAGES } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { buildCatalogue, MESSAGE_NAMES, RECORD_NAMES, TRANSACTION_NAMES } from './catalogue/buildCatalogue.ts'
import { buildExamples } from './catalogue/examples.ts'
import { isContainer, OFFSET, spansOf } from './catalogue/schemaLayout.ts'
import { RECORD_MEANINGS } from './catalogue/meanings.ts'
import { renderCatalogueJson, renderMessagesPage } from './catalogue/renderCatalogue.ts'

const examples = buildExamples()
const catalogue = buildCatalogue(examples)
const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const entryOf = (name: string) => catalogue.entries.find(entry => entry.name === name)!

/** Every exported container schema, with its name. */
const exportedSchemas = Object.entries({
  ...lightSchema,
  ...proofSchema,
  ...witnessReplySchema,
  ...coreSchema,
  ...witnessSchema,
  ...syncSchema
}).filter(([, schema]) => isContainer(schema))
const payloads = transactionKinds().flatMap(({ payload }) => (payload === null ? [] : [payload as unknown]))
const messages = MESSAGE_NAMES.map(name => MESSAGES[name].schema as unknown)
const records = RECORD_NAMES.map(name => RECORD_MEANINGS[name].schema as unknown)

const drawArbitrary = fc.gen().map(
  (g): Draw =>
    below =>
      g(fc.nat, { max: below - 1 })
)

describe('message catalogue', () => {
  it('matches the committed files that `npm run catalogue -- --write` generates', () => {
    expect(
      read('docs/reference/messages.md') === renderMessagesPage(catalogue),
      'docs/reference/messages.md is out of date: run "npm run catalogue -- --write"'
    ).toBe(true)
    expect(
      read('src/app/course/learn/catalogue.json') === renderCatalogueJson(catalogue),
      'catalogue.json is out of date: run "npm run catalogue -- --write"'
    ).toBe(true)
  })

  it('has an entry for every message, transaction kind and exported schema, and for nothing else', () => {
    expect(catalogue.entries.map(({ name }) => name).sort()).toEqual(
      [...MESSAGE_NAMES, ...TRANSACTION_NAMES, ...RECORD_NAMES].sort()
    )
    const kinds = TRANSACTION_NAMES.map(name => entryOf(name).number)
    expect(kinds.sort((a, b) => a - b)).toEqual(transactionKinds().map(({ kind }) => kind))
    const known = new Set([...messages, ...payloads, ...records])
    expect(exportedSchemas.filter(([, schema]) => !known.has(schema)).map(([name]) => name)).toEqual([])
    const named = new Set(exportedSchemas.map(([, schema]) => schema as unknown))
    expect(RECORD_NAMES.filter(name => !named.has(RECORD_MEANINGS[name].schema))).toEqual([])
    for (const name of RECORD_NAMES)
      expect(
        exportedSchemas.find(([, schema]) => schema === RECORD_MEANINGS[name].schema)?.[0],
        'the entry has the name of its schema'
      ).toBe(name)
  })

  it('describes each entry and its sender, and cites only rules that docs/internals/protocol.md defines', () => {
    const protocol = readFileSync(new URL('../../docs/internals/protocol.md', import.meta.url), 'utf8')
    for (const { name, what, who, rules } of catalogue.entries) {
      expect(what, name).toMatch(/\w.*\.$/)
      expect(who, name).toMatch(/\w.*\.$/)
      for (const rule of rules) expect(protocol, name).toMatch(new RegExp(`^(\\*\\*${rule}, |\\| ${rule} \\|)`, 'm'))
    }
  })

  it('links field types only to entries that exist', () => {
    const names = new Set(catalogue.entries.map(({ name }) => name))
    for (const { fields } of catalogue.entries)
      for (const { entry } of fields) if (entry !== null) expect(names).toContain(entry)
    expect(entryOf('announce').fields.map(({ name, entry }) => [name, entry])).toEqual([
      ['header', 'Header'],
      ['signature', null],
      ['parentCertificate', 'certificate'],
      ['body', 'transaction']
    ])
  })

  it('lists sizes that are consistent with each entry’s example and, for fixed-size entries, with the sum of the field sizes', () => {
    for (const { name, min, max, fields, example } of catalogue.entries) {
      const size = example?.size ?? 0
      expect(size, name).toBeGreaterThanOrEqual(min)
      expect(size, name).toBeLessThanOrEqual(max)
      const sum = fields.filter(({ depth }) => depth === 0).reduce((all, field) => all + field.max, 0)
      if (min === max) expect(sum, name).toBe(max)
    }
    expect(entryOf('vote')).toMatchObject({ number: 2, topic: 'vote', min: 133, max: 133, cap: MESSAGES.vote.maxBytes })
  })
})

/**
 * Encodes a leaf value. It deliberately avoids the codec, so that the test is an independent check.
 */
function referenceEncoding(value: unknown, size: number): Uint8Array {
  if (value instanceof Uint8Array) return value
  if (typeof value === 'bigint') return u64le(value)
  if (typeof value === 'number') return size === 8 ? u64le(value) : u32le(value).subarray(0, size)
  expect(value).toEqual([])
  return new Uint8Array(0)
}

const valueAtPath = (value: unknown, path: string): unknown =>
  path.split('/').reduce((part, step) => (part as Record<string, unknown>)[step], value)

describe('the byte ranges of a catalogue example', () => {
  it.each(exportedSchemas)(
    'cover every byte of the encoded %s example, and each range holds the value of the field that it names',
    async (_, schema) => {
      const codec = schema as unknown as Schema<unknown>
      await fc.assert(
        fc.property(drawArbitrary, draw => {
          const value = sampleOf(schema, draw)
          const bytes = encode(codec, value)
          const spans = spansOf(schema, bytes, new Map())
          expect(toHex(concat(...spans.map(span => span.bytes)))).toBe(toHex(bytes))
          for (const { path, type, bytes: spanBytes } of spans)
            if (type !== OFFSET)
              expect(toHex(spanBytes), path).toBe(toHex(referenceEncoding(valueAtPath(value, path), spanBytes.length)))
        }),
        { numRuns: 20 }
      )
    }
  )
})

describe('catalogue examples', () => {
  it.each(MESSAGE_NAMES)('include a %s message that decodes within its size limit', name => {
    const bytes = encodeMessage(name, examples.messages[name] as never)
    expect(decodeMessage(bytes, MESSAGE_NAMES)).toMatchObject({ ok: true, value: { kind: name } })
  })

  const { rules, messages: traffic } = examples
  const { networkId, genesis } = rules
  const light = lightNetwork(genesis)
  const verifies = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) =>
    verifyZip215({ publicKey, message, signature })

  it('have valid signatures on all signed messages', () => {
    const { announce, vote, presence, opinion, certificate } = traffic
    const { header } = announce
    expect(verifies(header.proposer, proposalBytes(networkId, blockHash(networkId, header)), announce.signature)).toBe(
      true
    )
    expect(verifies(vote.voter, voteBytes(networkId, vote), vote.signature)).toBe(true)
    expect(verifies(presence.sender, presenceBytes(networkId, presence), presence.signature)).toBe(true)
    expect(verifies(opinion.agent, opinionBytes(networkId, opinion), opinion.signature)).toBe(true)
    for (const each of [certificate, ...announce.parentCertificate, ...traffic.rangeReply.certificate]) {
      expect(inspectCertificate(each)).toBeNull()
      expect(certificateChecks(networkId, each).map(check => verifyZip215(check))).toEqual([true, true, true])
    }
  })

  it('include a valid state header, a valid proof of an agent’s record, and a valid witness of the state that a block reads', () => {
    const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
    const [header] = traffic.stateHeaderReply.headers
    expect(verifyStateHeader(light, genesisTrust(genesis), header!, verifier).ok).toBe(true)
    const subject = parseSubject(fromUtf8(traffic.proofRequest.subject))
    const opened = subject.ok && openProof(light, subject.value, traffic.proofReply.proof[0]!)
    expect(opened).toMatchObject({ ok: true, value: { value: { nonce: 1, publicKey: traffic.transaction.sender } } })
    const found = examples.records.BlockWitness
    expect(openBlockWitness(rules, traffic.packedWitnessRequest, found).ok).toBe(true)
    expect(reexecuteBlock(rules, found, check => verifyZip215(check))).toMatchObject({
      ok: true,
      value: { height: 1, transactions: 1, finding: null }
    })
  })

  it('include a state snapshot chunk that matches the snapshot’s manifest', () => {
    const { headers, manifest } = traffic.manifestReply
    const opened = readManifest(manifest, headers[0]!.header.stateRoot)
    if (!opened.ok) throw new Error(opened.code)
    const [chunk] = opened.value.chunkRefs
    expect(chunk!.root).toBe(toHex(traffic.chunksRequest.roots[0]!))
    expect(readChunk(chunk!, traffic.chunksReply.chunks[0]!).ok).toBe(true)
  })

  it.each(TRANSACTION_NAMES)('include a %s transaction with the right kind and valid signatures', name => {
    const transaction = examples.transactions[name]
    expect(transaction.kind).toBe(entryOf(name).number)
    const signed = examples.networkIds.some(network => {
      const checks = inspectTransaction(network, transaction)
      return checks.ok && checks.value.length > 0 && checks.value.every(check => verifyZip215(check))
    })
    expect(signed).toBe(true)
  })

  it.each(RECORD_NAMES)('include a %s record that survives an encoding round trip', name => {
    const schema = RECORD_MEANINGS[name].schema as unknown as Schema<unknown>
    const bytes = encode(schema, examples.records[name])
    const decoded = decode(schema, bytes)
    expect(decoded.ok && toHex(encode(schema, decoded.value))).toBe(toHex(bytes))
  })
})
