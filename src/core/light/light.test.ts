import { describe, expect, it } from 'vitest'
import { decode, encode } from '../encoding/codec.ts'
import { fromHex, toHex } from '../encoding/bytes.ts'
import { createSyncVerifier } from '../crypto/verifier.ts'
import { VerificationCache } from '../crypto/verificationCache.ts'
import { VOTE_FINALISE } from '../schema.ts'
import { blockHash } from '../crypto/signing.ts'
import { createLightChain, finalisedBy, headerOver, verifyStateHeader, withSets } from '../testing/lightChain.ts'
import type { LightChain } from '../testing/lightChain.ts'
import { addBlock, certificateFor, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import { HeaderSync } from './headerSync.ts'
import type { HeaderQuery } from './headerSync.ts'
import { StateHeader } from './schema.ts'
import {
  genesisTrust,
  inspectStateHeader,
  lightNetwork,
  linkStateHeader,
  makeStateHeader,
  trustCheckpoint
} from './stateHeader.ts'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

/** Returns the state header that an honest peer would send in reply to this query. */
function answerOf(headers: readonly StateHeader[], { above, height }: HeaderQuery): StateHeader | null {
  const later = headers.filter(({ header }) => header.height > above)
  return later.filter(({ header }) => header.height <= height).at(-1) ?? later[0] ?? null
}

function synchronise(chain: LightChain): { sync: HeaderSync; bytes: number; queries: number } {
  const sync = new HeaderSync(chain.network, genesisTrust(chain.genesis))
  let bytes = 0
  let queries = 0
  for (let query = sync.nextQuery; query !== null; query = sync.nextQuery) {
    const answer = answerOf(chain.headers, query)
    queries++
    if (answer !== null) bytes += encode(StateHeader, answer).length
    expect(sync.handleAnswer(answer)).toMatchObject({ ok: true })
  }
  return { sync, bytes, queries }
}

describe('state header verification', () => {
  const network = createNetwork(4)
  const light = lightNetwork(network.genesis)
  const trusted = genesisTrust(network.genesis)
  const first = addBlock(network.tree, makeBlock(network, network.tree.final))
  network.tree.stateOf(first)
  const good = makeStateHeader(
    first.header,
    first.state!,
    certificateFor(network, network.signers.slice(0, 3), first, VOTE_FINALISE)
  )

  it('accepts a valid header when only genesis is trusted, and decodes the header unchanged from its encoding', () => {
    expect(verifyStateHeader(light, trusted, good, verifier)).toMatchObject({
      ok: true,
      value: { height: 1, stateRoot: first.header.stateRoot }
    })
    const bytes = encode(StateHeader, good)
    expect(decode(StateHeader, bytes)).toEqual({ ok: true, value: good })
  })

  it("needs a descendant's certificate to prove the last block of an epoch, whose state no longer lists its signers", () => {
    let block = first
    while (block.height < network.genesis.epochLength) {
      block = addBlock(network.tree, makeBlock(network, block))
      network.tree.stateOf(block)
    }
    const alone = makeStateHeader(
      block.header,
      block.state!,
      certificateFor(network, network.signers.slice(0, 3), block, VOTE_FINALISE)
    )
    expect(inspectStateHeader(light, alone)).toMatchObject({ ok: false, code: 'unknown-set' })
    const child = addBlock(network.tree, makeBlock(network, block))
    const certificate = certificateFor(network, network.signers.slice(0, 3), child, VOTE_FINALISE)
    const both = makeStateHeader(block.header, block.state!, certificate, [child.header])
    expect(verifyStateHeader(light, trusted, both, verifier)).toMatchObject({
      ok: true,
      value: { height: block.height }
    })
    const stranger = makeStateHeader(block.header, block.state!, certificate, [
      { ...child.header, parent: new Uint8Array(32) }
    ])
    expect(inspectStateHeader(light, stranger)).toMatchObject({ ok: false, code: 'bad-descendants' })
  })

  it('rejects each kind of invalid certificate or validator set with its own error code (S3)', () => {
    const { certificate } = good
    const verify = (header: StateHeader) => verifyStateHeader(light, trusted, header, verifier)
    const sign = (signers: Parameters<typeof certificateFor>[1], kind?: number) =>
      certificateFor(network, signers, first, kind ?? VOTE_FINALISE)
    expect(verify({ ...good, certificate: sign(network.signers.slice(0, 2)) })).toMatchObject({
      code: 'certificate-weight'
    })
    expect(verify({ ...good, certificate: sign([...network.signers, signerAt(77)]) })).toMatchObject({
      code: 'certificate-stranger'
    })
    expect(verify({ ...good, certificate: sign(network.signers, 1) })).toMatchObject({ code: 'bad-vote-kind' })
    expect(verify({ ...good, certificate: { ...certificate, hash: new Uint8Array(32) } })).toMatchObject({
      code: 'certificate-block'
    })
    const other = { ...good.validators, lists: [good.validators.lists[0]!.map(entry => ({ ...entry, weight: 2 }))] }
    expect(verify({ ...good, validators: other })).toMatchObject({ code: 'bad-branch' })
    const forged = certificate.signatures.map(({ voter, signature }) => ({
      voter,
      signature: signature.with(3, signature[3]! ^ 1)
    }))
    expect(verify({ ...good, certificate: { ...certificate, signatures: forged } })).toMatchObject({
      code: 'bad-signature'
    })
  })

  it('trusts a header only if its block hash matches the trusted checkpoint', () => {
    expect(trustCheckpoint(light, { height: 1, hash: first.hashBytes }, good)).toMatchObject({
      ok: true,
      value: { height: 1 }
    })
    expect(trustCheckpoint(light, { height: 1, hash: new Uint8Array(32) }, good)).toMatchObject({ code: 'other-block' })
  })
})

describe('HeaderSync', () => {
  it('syncs with a single header if its signers include a third of a trusted validator set', () => {
    const chain = createLightChain({ founders: 30, blocks: 10_000, changes: 10, replaced: 1 })
    const { sync, queries } = synchronise(chain)
    expect(queries).toBe(1)
    expect(sync.outcome.trusted.stateRoot).toEqual(chain.state.root)
  })

  it('needs one header for each complete replacement of the validator set', () => {
    const chain = createLightChain({ founders: 30, blocks: 10_000, changes: 10, replaced: 30 })
    const { sync, bytes } = synchronise(chain)
    expect(sync.outcome.trusted.hash).toEqual(blockHash(chain.network.networkId, chain.headers.at(-1)!.header))
    expect(sync.outcome.steps).toHaveLength(11)
    expect(bytes).toBeLessThanOrEqual(64 * 1024)
  })

  it('returns a chain of headers in which each header passes full verification against the previous one', () => {
    const chain = createLightChain({ founders: 8, blocks: 600, changes: 5, replaced: 8 })
    let trusted = genesisTrust(chain.genesis)
    for (const step of synchronise(chain).sync.outcome.steps) {
      const next = verifyStateHeader(chain.network, trusted, step, verifier)
      if (!next.ok) throw new Error(next.code)
      trusted = next.value
    }
    expect(trusted.stateRoot).toEqual(chain.state.root)
  })

  it('does not trust a self-consistent chain signed by forged validators', () => {
    const chain = createLightChain({ founders: 4, blocks: 100, changes: 1, replaced: 1 })
    const strangers = Array.from({ length: 4 }, (_, i) => signerAt(500 + i))
    const keys = new Map(strangers.map(signer => [toHex(signer.publicKey), signer]))
    const members = strangers.map(({ publicKey }) => ({ publicKey, weight: 1 }))
    const forge = (height: number) => {
      const { epochLength, lookahead } = chain.genesis
      const epoch = Math.floor((height - 1) / epochLength)
      const state = withSets(chain.state, { epoch, sets: Array.from({ length: lookahead + 1 }, () => members) }, height)
      const header = headerOver(state, height)
      return makeStateHeader(header, state, finalisedBy(chain.network.networkId, header, members, keys))
    }
    const trusted = genesisTrust(chain.genesis)
    const far = inspectStateHeader(chain.network, forge(97))
    const near = inspectStateHeader(chain.network, forge(5))
    if (!far.ok || !near.ok) throw new Error('the forged headers should be self-consistent')
    expect(linkStateHeader(trusted, far.value)).toMatchObject({ code: 'not-linked' })
    expect(linkStateHeader(trusted, near.value)).toMatchObject({ code: 'different-set' })
    // The Byzantine peer keeps forging lower headers. The session must end without trusting any of
    // them.
    const sync = new HeaderSync(chain.network, trusted)
    let height = 97
    for (let query = sync.nextQuery; query !== null; query = sync.nextQuery) {
      while ((--height - 1) % 4 === 3) height--
      const result = sync.handleAnswer(forge(height))
      if (!result.ok) expect(['different-set', 'useless-answer', 'unlinked']).toContain(result.code)
    }
    expect(sync.outcome).toMatchObject({ trusted, steps: [] })
  })

  it('needs an intermediate header only if less than a third of a trusted validator set signed the newest header', () => {
    const linked = [4, 5].map(replaced => {
      const chain = createLightChain({ founders: 6, blocks: 400, changes: 1, replaced })
      const far = inspectStateHeader(chain.network, chain.headers.at(-1)!)
      if (!far.ok) throw new Error(far.code)
      return {
        direct: linkStateHeader(genesisTrust(chain.genesis), far.value),
        steps: synchronise(chain).sync.outcome.steps.length
      }
    })
    expect(linked[0]).toMatchObject({ direct: { ok: true, value: { kind: 'third' } }, steps: 1 })
    expect(linked[1]).toMatchObject({ direct: { code: 'not-linked' }, steps: 2 })
  })

  it('completes when the peer has nothing newer, and fails when it lacks an intermediate header', () => {
    const chain = createLightChain({ founders: 4, blocks: 400, changes: 2, replaced: 4 })
    const idle = new HeaderSync(chain.network, genesisTrust(chain.genesis))
    expect(idle.handleAnswer(null)).toEqual({ ok: true, value: 'done' })
    const gap = new HeaderSync(chain.network, genesisTrust(chain.genesis))
    expect(gap.handleAnswer(chain.headers.at(-1)!)).toEqual({ ok: true, value: 'more' })
    expect(gap.handleAnswer(null)).toMatchObject({ code: 'unlinked' })
    expect(gap.nextQuery).toBeNull()
  })

  it('rejects a certificate signed by the old validator set after the set has changed (R9)', () => {
    const chain = createLightChain({ founders: 4, blocks: 400, changes: 1, replaced: 4 })
    const newest = chain.headers.at(-1)!
    const founders = genesisTrust(chain.genesis).sets[0]!
    const votes = finalisedBy(
      chain.network.networkId,
      newest.header,
      [...founders.weights].map(([key, weight]) => ({ publicKey: fromHex(key)!, weight })),
      chain.signers
    )
    expect(inspectStateHeader(chain.network, { ...newest, certificate: votes })).toMatchObject({
      code: 'certificate-stranger'
    })
  })
})
