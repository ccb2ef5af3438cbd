import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { epochOf } from '#core/consensus/validatorSet'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { genesisTrust, inspectStateHeader, linkStateHeader, makeStateHeader } from '#core/light/stateHeader'
import type { StateHeader } from '#core/light/schema'
import { checkProof } from '#core/proofs/checkProofFile'
import { buildProofFile } from '#core/proofs/proofFile'
import type { ValidatorEntry } from '#core/schema'
import { createLightChain, finalisedBy, headerOver, withSets } from '#core/testing/lightChain'
import { HeaderChain } from './headerChain.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: null })

const chain = createLightChain({ founders: 4, blocks: 100, changes: 1, replaced: 2 })
const { genesis, network, signers } = chain
const [change] = chain.headers as [StateHeader]
/**
 * The current validator set. It has two of the four founders, and two newcomers who replaced the
 * other founders. The tests vary whether the founders or the newcomers sign first.
 */
const members = chain.state.sets[0]!
const validators: ValidatorEntry[] = [...members.weights].map(([key, weight]) => ({
  publicKey: signers.get(key)!.publicKey,
  weight
}))
const founders = new Set(genesisTrust(genesis).sets.flatMap(({ weights }) => [...weights.keys()]))
const isFounder = ({ publicKey }: ValidatorEntry): boolean => founders.has(toHex(publicKey))
const foundersFirst = [...validators.filter(isFounder), ...validators.filter(entry => !isFounder(entry))]

/**
 * Returns the state header of the block at `height`, finalised by the first three validators in
 * `order`.
 */
function certifiedHeader(height: number, order: readonly ValidatorEntry[]): StateHeader {
  const epoch = epochOf(height, genesis.epochLength)
  const sets = Array.from({ length: genesis.lookahead + 1 }, () => validators)
  const state = withSets(chain.state, { epoch, sets }, height)
  const header = headerOver(state, height)
  return makeStateHeader(header, state, finalisedBy(network.networkId, header, order, signers))
}

/** Returns true if each header links to the previous one, starting from genesis. */
function links(steps: readonly StateHeader[]): boolean {
  let at = genesisTrust(genesis)
  for (const step of steps) {
    const inspected = inspectStateHeader(network, step)
    if (!inspected.ok || !linkStateHeader(at, inspected.value).ok) return false
    at = inspected.value.state
  }
  return true
}

describe('HeaderChain.stepsTo', () => {
  const twoOfFour = certifiedHeader(101, foundersFirst)
  const oneOfFour = certifiedHeader(101, foundersFirst.toReversed())

  it('starts from two state headers for one block that have different signers, of which only one is verifiable from genesis', () => {
    expect(twoOfFour.header).toEqual(oneOfFour.header)
    expect(links([twoOfFour])).toBe(true)
    expect(links([oneOfFour])).toBe(false)
  })

  it('returns the header that it has already verified when it is given the same block with a different certificate', () => {
    const headerChain = new HeaderChain(network, genesisTrust(genesis))
    expect(headerChain.take(twoOfFour)).toEqual({ ok: true, value: true })
    expect(headerChain.take(oneOfFour), 'the block is already known').toEqual({ ok: true, value: false })
    const path = headerChain.stepsTo(oneOfFour)!
    expect(path.at(-1)!.header).toEqual(oneOfFour.header)
    expect(links(path)).toBe(true)
    // The proof file built from these headers also verifies.
    const file = buildProofFile(genesis, null, path, { header: oneOfFour, claim: [], block: [] })
    expect(checkProof(file, verifier)).toMatchObject({ ok: true, failed: null })
  })

  it('includes the intermediate headers that an older block needs, even if the newest header no longer needs them', () => {
    const headerChain = new HeaderChain(network, genesisTrust(genesis))
    const between = certifiedHeader(98, foundersFirst.toReversed())
    for (const header of [change, between, twoOfFour])
      expect(headerChain.take(header)).toEqual({ ok: true, value: true })
    expect(headerChain.steps.map(({ header }) => header.height)).toEqual([101])
    const path = headerChain.stepsTo(between)!
    expect(path.map(({ header }) => header.height)).toEqual([change.header.height, 98])
    expect(links(path)).toBe(true)
  })

  it('returns null when the necessary headers are not retained', () => {
    const headerChain = new HeaderChain(network, genesisTrust(genesis))
    expect(headerChain.take(twoOfFour)).toEqual({ ok: true, value: true })
    expect(headerChain.stepsTo(certifiedHeader(98, foundersFirst.toReversed()))).toBeNull()
  })
})
