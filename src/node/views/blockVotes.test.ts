import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { findInTree } from '../queries/findBlock.ts'
import type { FoundBlock } from '../queries/findBlock.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { checkFinalisation, validatorVotes } from './blockVotes.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

/** Four validators, of which the last is down from the start. */
function roomWithAbsentee() {
  const nodes = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 4,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  nodes.kill(3)
  nodes.run(20_000)
  const core = nodes.cores[0]!
  return { core, found: findInTree(core, 1)! }
}

describe('the votes for a block', () => {
  const { core, found } = roomWithAbsentee()
  const certificate = found.finalisation!
  const check = (changed: Partial<FoundBlock>) => checkFinalisation(core, { ...found, ...changed })

  it('lists every validator, including the one that did not vote', () => {
    const votes = new Map(validatorVotes(core, found).map(({ publicKey, vote }) => [publicKey, vote]))
    expect([0, 1, 2, 3].map(i => votes.get(toHex(signerAt(i).publicKey)))).toEqual([
      'commit',
      'commit',
      'commit',
      'none'
    ])
  })

  it('accepts the certificate that finalised the block', () => {
    expect(check({})).toEqual({
      ok: true,
      value: {
        certifiedHeight: 1,
        signatures: 3,
        validSigners: 3,
        weight: { signed: 3, total: 4, needed: 3 },
        coversBlock: true
      }
    })
  })

  it('counts neither an altered signature nor a repeated signer', () => {
    const [first, second, third] = certificate.signatures
    const altered = { ...third!, signature: third!.signature.map((byte, i) => (i === 0 ? byte ^ 1 : byte)) }
    for (const last of [altered, second!])
      expect(check({ finalisation: { ...certificate, signatures: [first!, second!, last] } })).toMatchObject({
        value: { signatures: 3, validSigners: 2, weight: { signed: 2, needed: 3 } }
      })
  })

  it('follows parent hashes from a descendant’s certificate, and notices an altered header', () => {
    const { finalisation } = findInTree(core, 2)!
    expect(check({ finalisation })).toMatchObject({ value: { certifiedHeight: 2, coversBlock: true } })
    const block = { ...found.block, header: { ...found.block.header, rank: 99 } }
    expect(check({ block })).toMatchObject({ value: { coversBlock: false } })
    expect(check({ block, finalisation })).toMatchObject({ value: { coversBlock: false } })
  })

  it('reports that it has no certificate', () => {
    expect(check({ finalisation: null })).toMatchObject({ ok: false, code: 'no-certificate' })
  })
})
