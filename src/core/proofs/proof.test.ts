import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { VerificationCache } from '../crypto/verificationCache.ts'
import { createSyncVerifier } from '../crypto/verifier.ts'
import { lightNetwork, makeStateHeader, SETS_PATH } from '../light/stateHeader.ts'
import { State, VOTE_FINALISE } from '../schema.ts'
import { blockHash } from '../crypto/signing.ts'
import { createLightChain, finalisedBy, headerOver } from '../testing/lightChain.ts'
import { addBlock, certificateFor, compose, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import { flipBits, isHex, jsonLeaves, withValueAt } from '../testing/alteredProof.ts'
import type { Json } from '../testing/alteredProof.ts'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { hashBranch, depthOf, resolvePath } from './merkleBranch.ts'
import { checkProof } from './checkProofFile.ts'
import type { ProofReport } from './checkProofFile.ts'
import { formatProofFile, parseProofFile, buildProofFile } from './proofFile.ts'
import type { ProofFile } from './proofFile.ts'
import { AGENTS_PATH, prove } from './prove.ts'
import { StateProof } from './proofSchema.ts'
import { formatPath, formatSubject, parseSubject } from './subject.ts'
import type { Subject } from './subject.ts'
import { openProof } from './verifyProof.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

/** Builds a chain of five blocks with four founders. The third block contains transfers. */
function smallChain() {
  const network = createNetwork(4)
  const blocks = [network.tree.final]
  for (let height = 1; height <= 5; height++) {
    const transactions =
      height === 3
        ? [0, 1, 2].map(i =>
            compose.transfer(network.networkId, network.signers[i]!, 0, network.signers[3]!.publicKey, BigInt(i + 1))
          )
        : []
    const block = addBlock(network.tree, makeBlock(network, blocks.at(-1)!, { transactions }))
    network.tree.stateOf(block)
    blocks.push(block)
  }
  const shown = (height: number) => {
    const block = blocks[height]!
    return makeStateHeader(
      block.header,
      block.state!,
      certificateFor(network, network.signers.slice(1), block, VOTE_FINALISE)
    )
  }
  const body = (hash: Uint8Array) => {
    const found = blocks.find(block => toHex(block.hashBytes) === toHex(hash))
    return found?.transactions == null ? null : { header: found.header, transactions: found.transactions }
  }
  const proofOf = (subject: Subject, height = 5) =>
    prove(network.networkId, shown(height), blocks[height]!.state!, subject, body)
  const fileOf = (subject: Subject, height = 5): ProofFile => {
    const proof = proofOf(subject, height)
    if (!proof.ok) throw new Error(proof.code)
    return buildProofFile(network.genesis, null, [], proof.value)
  }
  return { network, blocks, shown, proofOf, fileOf, light: lightNetwork(network.genesis) }
}

const chain = smallChain()
const agent: Subject = { kind: 'agent', key: chain.network.signers[3]!.publicKey }
const transaction: Subject = { kind: 'transaction', block: chain.blocks[3]!.hashBytes, index: 1 }
const sets: Subject = { kind: 'state', path: SETS_PATH }
const treasury: Subject = { kind: 'state', path: ['agents', 'treasury'] }

/**
 * Builds a proof of an agent's record, with two complete validator set changes between genesis and
 * the proved state.
 */
function longFile(): ProofFile {
  const long = createLightChain({ founders: 4, blocks: 300, changes: 2, replaced: 4 })
  const proof = prove(
    long.network.networkId,
    long.headers.at(-1)!,
    long.state,
    { kind: 'agent', key: signerAt(2).publicKey },
    () => null
  )
  if (!proof.ok) throw new Error(proof.code)
  return buildProofFile(long.genesis, null, long.headers, proof.value)
}

function failedSteps(report: ProofReport): string[] {
  return report.steps.filter(step => !step.ok).map(step => `${step.section} ${step.kind} ${step.code}`)
}

describe('state proofs', () => {
  it.each<[string, Subject, string]>([
    ['an agent record', agent, 'state'],
    ['a transaction in an older block', transaction, 'transaction'],
    ['the validator sets', sets, 'state'],
    ['a plain number', treasury, 'state'],
    ['one field of a record', { kind: 'state', path: [...AGENTS_PATH, 3, 'balance'] }, 'state'],
    ['a block record', { kind: 'state', path: ['blocks', 'recent', 2] }, 'state'],
    ['a number in the social subtree', { kind: 'state', path: ['social', 'drama', 'count'] }, 'state'],
    ['the hash of an ancestor', { kind: 'state', path: ['blocks', 'recent', 2, 'hash'] }, 'state'],
    ['the final head', { kind: 'head' }, 'head']
  ])('builds and verifies a proof of %s', (_name, subject, kind) => {
    const file = chain.fileOf(subject)
    const report = checkProof(file, verifier)
    expect(failedSteps(report)).toEqual([])
    expect(report).toMatchObject({
      ok: true,
      height: 5,
      network: toHex(chain.network.networkId),
      proved: { kind },
      failed: null
    })
    if (subject.kind === 'state' && subject.path.at(-1) === 'balance')
      expect(report.proved?.value).toBe(String(chain.blocks[5]!.state!.agentAt(3).balance))
    expect(parseProofFile(formatProofFile(file))).toEqual({ ok: true, value: file })
    expect(parseSubject(formatSubject(subject))).toEqual({ ok: true, value: subject })
  })

  it('proves the same value that a full node holds, with a proof smaller than 4 KiB', () => {
    const proof = chain.proofOf(agent)
    if (!proof.ok) throw new Error(proof.code)
    const bytes = encode(StateProof, proof.value)
    const decoded = decode(StateProof, bytes)
    if (!decoded.ok) throw new Error(decoded.code)
    const opened = openProof(chain.light, agent, decoded.value)
    if (!opened.ok) throw new Error(opened.code)
    expect(opened.value.value).toEqual(chain.blocks[5]!.state!.agent(chain.network.signers[3]!.publicKey))
    expect(bytes.length).toBeLessThan(4096)
  })

  it('proves a transaction in the newest final block without a Merkle branch into the state', () => {
    const file = chain.fileOf(transaction, 3)
    expect(file.claim).toBeNull()
    expect(checkProof(file, verifier)).toMatchObject({ ok: true, proved: { kind: 'transaction' } })
  })

  it('returns a specific error code when it cannot build a proof', () => {
    expect(chain.proofOf({ kind: 'agent', key: new Uint8Array(32) })).toMatchObject({ code: 'unknown-agent' })
    expect(chain.proofOf({ kind: 'transaction', block: new Uint8Array(32), index: 0 })).toMatchObject({
      code: 'unknown-block'
    })
    expect(chain.proofOf({ kind: 'transaction', block: chain.blocks[3]!.hashBytes, index: 9 })).toMatchObject({
      code: 'not-there'
    })
    expect(chain.proofOf(transaction, 2)).toMatchObject({ code: 'not-yet' })
    expect(chain.proofOf({ kind: 'state', path: [...AGENTS_PATH, 4] })).toMatchObject({ code: 'not-there' })
    for (const subject of [
      '',
      'agent/00',
      'state/nothing',
      'state/..',
      'transaction/x/1',
      'transaction/3',
      'transaction/03/1',
      'transaction/3/1/payload',
      'transaction/4294967296/1',
      'agent/3',
      `agent/${'00'.repeat(32)}/balance`,
      'x'.repeat(5000),
      undefined,
      7
    ])
      expect(parseSubject(subject)).toMatchObject({ code: 'bad-subject' })
  })

  it('verifies a proof back to genesis even if the validator set was replaced completely in between', () => {
    const file = longFile()
    const report = checkProof(file, verifier)
    expect(failedSteps(report)).toEqual([])
    expect(file.chain).toHaveLength(3)
    expect(report.steps.filter(({ kind }) => kind === 'link')).toHaveLength(3)
  })

  it('accepts a proof that starts at a trusted checkpoint instead of genesis, and reports that checkpoint', () => {
    const file = longFile()
    const short = { ...file, chain: file.chain.slice(1), checkpoint: { height: 201, hash: file.chain[1]!.hash } }
    const height = checkProof({ ...file, chain: file.chain.slice(0, 2) }, verifier).height!
    expect(checkProof({ ...short, checkpoint: { ...short.checkpoint, height } }, verifier)).toMatchObject({
      ok: true,
      checkpoint: { height }
    })
    expect(checkProof({ ...short, checkpoint: null }, verifier)).toMatchObject({ ok: false })
    expect(checkProof({ ...short, checkpoint: { height, hash: file.chain[0]!.hash } }, verifier)).toMatchObject({
      ok: false
    })
  })
})

describe('path resolution from the schema', () => {
  it('computes one hash for each tree level between the state root and the value at a path', () => {
    for (const path of [
      SETS_PATH,
      treasury.kind === 'state' ? treasury.path : [],
      [...AGENTS_PATH, 1_000_000, 'name']
    ]) {
      const place = resolvePath(State, path)
      if (!place.ok) throw new Error(place.code)
      const siblings = Array.from({ length: depthOf(place.value.gindex) }, () => new Uint8Array(32))
      expect(hashBranch(new Uint8Array(32), place.value.gindex, siblings)).toHaveLength(siblings.length)
    }
  })

  it.each([
    [[]],
    [['nothing']],
    [[...AGENTS_PATH, -1]],
    [[...AGENTS_PATH, 2 ** 40]],
    [[...AGENTS_PATH, 'length']],
    [[...AGENTS_PATH, 0, 'name', 3]],
    [[0]]
  ])('rejects the invalid path %j', path =>
    expect(resolvePath(State, path)).toMatchObject({ ok: false, code: 'bad-path' })
  )
})

describe('forged proofs', () => {
  it('rejects a forged block whose hash is proved from a field that the attacker controls', () => {
    const honest = chain.fileOf(transaction)
    const header = { ...chain.blocks[3]!.header, txRoot: chain.blocks[3]!.header.txRoot, timestamp: 1 }
    const hash = blockHash(chain.network.networkId, header)
    // The attacker sets an agent's name to the forged block's hash and proves that name.
    const edit = chain.blocks[5]!.state!.edit()
    edit.update(chain.network.signers[0]!.publicKey, { name: hash })
    const state = edit.finish()
    const own = headerOver(state, 5)
    const members = chain.network.signers.map(({ publicKey }) => ({ publicKey, weight: 1 }))
    const shown = makeStateHeader(
      own,
      state,
      finalisedBy(
        chain.network.networkId,
        own,
        members,
        new Map(chain.network.signers.map(s => [toHex(s.publicKey), s]))
      )
    )
    const named = prove(
      chain.network.networkId,
      shown,
      state,
      { kind: 'state', path: [...AGENTS_PATH, 0, 'name'] },
      () => null
    )
    const inBlock = prove(chain.network.networkId, chain.shown(3), chain.blocks[3]!.state!, transaction, () => ({
      header: chain.blocks[3]!.header,
      transactions: chain.blocks[3]!.transactions!
    }))
    if (!named.ok || !inBlock.ok) throw new Error('could not build the parts of the forged proof')
    const forged = { ...named.value, block: [{ header, claim: inBlock.value.block[0]!.claim }] }
    expect(openProof(chain.light, { kind: 'transaction', block: hash, index: 1 }, forged)).toMatchObject({
      code: 'other-subject'
    })
    const report = checkProof(buildProofFile(chain.network.genesis, null, [], forged), verifier)
    expect(failedSteps(report)).toEqual(['block ancestor bad-path'])
    expect(honest.block?.hash).not.toBe(toHex(hash))
  })

  it('rejects a proof that is valid but proves a different value than the one requested', () => {
    const proof = chain.proofOf(agent)
    if (!proof.ok) throw new Error(proof.code)
    for (const subject of [
      { kind: 'agent', key: chain.network.signers[0]!.publicKey } as const,
      sets,
      transaction,
      { kind: 'head' } as const
    ])
      expect(openProof(chain.light, subject, proof.value)).toMatchObject({ code: 'other-subject' })
  })

  it('rejects validator sets proved at the wrong state path', () => {
    const file = longFile()
    const last = file.chain.at(-1)!
    const moved = {
      ...file,
      chain: [...file.chain.slice(0, -1), { ...last, sets: { ...last.sets, path: formatPath(AGENTS_PATH) } }]
    }
    expect(failedSteps(checkProof(moved, verifier))[0]).toBe('chain/2 path bad-path')
  })

  it('names the failing verification step when a proof omits a validator set change or states the wrong network id', () => {
    const file = longFile()
    const skipped = { ...file, chain: file.chain.slice(2) }
    expect(failedSteps(checkProof(skipped, verifier))).toEqual(['chain/0 link not-linked'])
    const other = createNetwork(5)
    const swapped = { ...file, network: toHex(other.networkId) }
    expect(failedSteps(checkProof(swapped, verifier)).at(-1)).toBe('trust genesis hash-mismatch')
  })
})

// --------------------------------------------------------------------------------------- tampering

describe('locating tampered bytes', () => {
  it.each([
    ['a transaction', () => chain.fileOf(transaction)],
    ['an agent after two validator set changes', longFile]
  ])('identifies which field was altered in a proof file whose subject is %s', (_name, make) => {
    const file = make()
    const fields = jsonLeaves(file as unknown as Json).filter(({ pointer }) => !/^\/(format|version)$/.test(pointer))
    expect(fields.length).toBeGreaterThan(40)
    for (const { pointer, value } of fields) {
      if (/\/(path|index)$/.test(pointer)) continue
      const text = value as string
      const altered = withValueAt(file, pointer, flipBits(text, Math.floor(text.length / 4), 1))
      const report = checkProof(altered, verifier)
      expect({ pointer, ok: report.ok }).toEqual({ pointer, ok: false })
      const first = report.steps[report.failed!]!
      expect({ pointer, cited: first.inputs.map(input => input.pointer) }).toMatchObject({
        cited: expect.arrayContaining([pointer]) as unknown
      })
    }
  })

  it(
    'identifies the altered field whichever byte of the value, the Merkle branch or the header is changed',
    { tags: 'slow' },
    () => {
      const file = chain.fileOf(agent)
      for (const { pointer, value } of jsonLeaves(file as unknown as Json)) {
        if (!isHex(value) || !/^\/(claim\/(value|leaf|siblings|nodes)|chain\/0\/(header|hash)$)/.test(pointer)) continue
        for (let byte = 0; byte < value.length / 2; byte++) {
          const report = checkProof(withValueAt(file, pointer, flipBits(value, byte, 0x10)), verifier)
          expect(report.ok).toBe(false)
          expect(report.steps[report.failed!]!.inputs.map(input => input.pointer)).toContain(pointer)
        }
      }
    }
  )

  it('rejects a proof whose state path, Merkle index or both were altered', () => {
    const file = chain.fileOf(agent)
    const index = file.claim!.index
    for (const altered of [
      withValueAt(file, '/claim/path', formatPath([...AGENTS_PATH, 2])),
      withValueAt(file, '/claim/index', String(BigInt(index) ^ 1n))
    ])
      expect(checkProof(altered, verifier).steps.find(step => !step.ok)).toMatchObject({
        kind: 'path',
        code: 'bad-index'
      })
    const both = withValueAt(
      withValueAt(file, '/claim/path', formatPath([...AGENTS_PATH, 2])),
      '/claim/index',
      String(BigInt(index) ^ 1n)
    )
    expect(checkProof(both, verifier).steps.find(step => !step.ok)).toMatchObject({
      kind: 'pair',
      code: 'hash-mismatch'
    })
  })

  it('rejects 10,000 random mutations of valid proofs without throwing', { tags: 'slow' }, async () => {
    const files = [chain.fileOf(agent), chain.fileOf(transaction), chain.fileOf(sets), chain.fileOf(treasury)]
    const known = files.map(file => jsonLeaves(file as unknown as Json).filter(({ value }) => isHex(value)))
    await fc.assert(
      fc.property(
        fc.nat(files.length - 1),
        fc.nat(),
        fc.nat(),
        fc.integer({ min: 1, max: 255 }),
        fc.nat(3),
        (which, at, byte, bits, mutation) => {
          const file = files[which]!
          const { pointer, value } = known[which]![at % known[which]!.length]!
          const text = value as string
          const other = known[(which + 1) % files.length]![at % known[(which + 1) % files.length]!.length]!
            .value as string
          const altered =
            mutation === 0
              ? other
              : mutation === 1
                ? text.slice(2)
                : mutation === 2
                  ? `${text}00`
                  : flipBits(text, byte % (text.length / 2), bits)
          if (altered === text) return
          const parsed = parseProofFile(JSON.stringify(withValueAt(file, pointer, altered)))
          if (parsed.ok) expect(checkProof(parsed.value, verifier).ok).toBe(false)
          else expect(parsed.code).toBe('bad-field')
        }
      ),
      { numRuns: 10_000 }
    )
  })
})

describe('parseProofFile', () => {
  const good = formatProofFile(chain.fileOf(agent))
  it.each<[string, string, string]>([
    ['invalid JSON', '{', 'not-json'],
    ['an unknown format', '{"format":"x"}', 'bad-format'],
    ['an unknown version', good.replace('"version": 1', '"version": 3'), 'bad-version'],
    ['a version 2 file without an era', good.replace('"version": 1', '"version": 2'), 'bad-field'],
    ['a version 1 file with an era', good.replace('"version": 1', '"version": 1, "era": null'), 'bad-field'],
    ['an unknown field', good.replace('"version": 1', '"version": 1, "remark": "trust me"'), 'bad-field'],
    [
      'upper-case hex',
      good.replace(/"network": "(.*?)"/, (_, hex: string) => `"network": "${hex.toUpperCase()}"`),
      'bad-field'
    ],
    ['hex of odd length', good.replace(/"leaf": "./, '"leaf": "'), 'bad-field'],
    ['an empty file', '', 'not-json'],
    ['a JSON array', '[]', 'bad-format'],
    ['null', 'null', 'bad-format'],
    ['an empty header chain', good.replace(/"chain": \[[\s\S]*\],\n "claim"/, '"chain": [],\n "claim"'), 'bad-field'],
    ['a file that is too large', ' '.repeat(9 * 1024 * 1024), 'too-large']
  ])('rejects an invalid proof file: %s', (_name, text, code) =>
    expect(parseProofFile(text)).toMatchObject({ ok: false, code })
  )

  it('returns a result for any input without throwing', async () => {
    await fc.assert(fc.property(fc.json(), text => typeof parseProofFile(text).ok === 'boolean'))
    await fc.assert(fc.property(fc.string(), text => !parseProofFile(text).ok))
  })
})
