/** The rules of an anchored room (R23) that follow from the chain alone. Members 1 and up are one person's keys. */
import { describe, expect, it } from 'vitest'
import { checkGenesis } from '../chain/genesis.ts'
import { blockHash, configBytes, signTransaction, signVote } from '../crypto/signing.ts'
import { VerificationCache } from '../crypto/verificationCache.ts'
import { createSyncVerifier } from '../crypto/verifier.ts'
import { compareBytes, toHex } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { genesisTrust, lightNetwork, makeStateHeader } from '../light/stateHeader.ts'
import { checkProof } from '../proofs/checkProofFile.ts'
import { proofBacking } from '../proofs/proofBacking.ts'
import { buildProofFile } from '../proofs/proofFile.ts'
import { CheckpointPayload, ConfigurePayload, VOTE_FINALISE, VoteEvidencePayload } from '../schema.ts'
import { beginBlock } from '../state/blockStart.ts'
import { RULES_VERSION } from '../state/version.ts'
import { Hall } from '../testing/hall.ts'
import { headerOver, verifyStateHeader, withSets } from '../testing/lightChain.ts'
import { certificateFor, signerAt } from '../testing/network.ts'
import { checkTransaction, TX_CHECKPOINT, TX_CONFIGURE, TX_VOTE_EVIDENCE } from '../transactions/dispatcher.ts'
import { holdsStandbyRank } from './anchor.ts'
import { epochOf, MEMBERSHIP_STAKE } from './validatorSet.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: null })
const KEYS = [1, 2, 3, 4, 5, 6]

const anchoredHall = (parameters = {}) =>
  new Hall({ schemaVersion: RULES_VERSION, anchored: 1, ...parameters }).mine(1).admit(KEYS.length).mine(10)
const seatsOf = numbers => numbers.map(number => ({ publicKey: signerAt(number).publicKey, weight: 1 }))

function signedBy({ network, state }, number, kind, schema, payload) {
  const { publicKey } = signerAt(number)
  const unsigned = { kind, sender: publicKey, nonce: state.agent(publicKey).nonce, fee: 0n }
  return signTransaction(network.networkId, { ...unsigned, payload: encode(schema, payload) }, signerAt(number))
}

const checkpointOf = (hall, numbers, { height, hashBytes } = hall.tip) =>
  signedBy(hall, 0, TX_CHECKPOINT, CheckpointPayload, { height, hash: hashBytes, validators: seatsOf(numbers) })

function rejectionOf({ network: { genesis, networkId }, state, tip }, transaction) {
  const context = { state: beginBlock(state, tip.hashBytes), height: tip.height + 1, genesis, networkId }
  return checkTransaction(context, transaction)?.code ?? null
}

describe('the anchor’s seat', () => {
  it.each([
    ['without a committee', {}],
    ['with a committee', { committeeSize: 4 }]
  ])('outlasts its heartbeat in a room %s', (_, parameters) => {
    const hall = anchoredHall(parameters)
    hall.silent.add(0).add(6)
    for (let block = 0; block < 4 * hall.network.genesis.heartbeatTtl; block++)
      expect(hall.mine().validators).toContain(0)
    expect(hall.validators).not.toContain(6)
  })

  it('needs no stake', () => {
    const hall = anchoredHall({ membership: MEMBERSHIP_STAKE })
    const { genesis } = hall.network
    const agents = [0, 1, 2, 3, 4].map(number => ({
      ...genesis.agents[0],
      publicKey: signerAt(number).publicKey,
      deposit: number === 0 ? 0n : 1_000_000n
    }))
    const staked = new Hall({ ...genesis, agents }, agents.length).mine(1)
    staked.mine(1, [checkpointOf(staked, [0, 1, 2, 3, 4])])
    expect(staked.mine(12).validators).toContain(0)
  })

  it.each([{}, { committeeSize: 4 }])('does not return with a heartbeat after a handover (%o)', parameters => {
    const hall = anchoredHall(parameters)
    hall.mine(1, [checkpointOf(hall, [1, 2, 3, 4])])
    for (let block = 0; block < 30; block++) expect(hall.mine().validators).not.toContain(0)
    expect(hall.mine(1, [checkpointOf(hall, [0, 1, 2, 3])]).mine(10).validators).toContain(0)
  })

  it('cannot be taken with a handover that was left out of the block after its own', () => {
    const hall = anchoredHall()
    const { tip } = hall
    expect(rejectionOf(hall, checkpointOf(hall, KEYS, tip))).toBeNull()
    expect(rejectionOf(hall.mine(), checkpointOf(hall, KEYS, tip))).toBe('bad-anchor')
  })

  it('cannot be taken with evidence', () => {
    const hall = anchoredHall()
    const evidenceAgainst = number => {
      const [first, second] = [1, 2].map(byte => {
        const vote = { kind: VOTE_FINALISE, height: hall.tip.height, hash: new Uint8Array(32).fill(byte) }
        return signVote(hall.network.networkId, vote, signerAt(number))
      })
      return signedBy(hall, 1, TX_VOTE_EVIDENCE, VoteEvidencePayload, { first, second })
    }
    expect([0, 2].map(number => rejectionOf(hall, evidenceAgainst(number)))).toEqual(['bad-evidence', null])
  })
})

it.each([
  ['an anchored room', 1, 'not-authority'],
  ['any other room', 0, null]
])('a quorum’s change to the configuration of %s', (_, anchored, rejection) => {
  const hall = anchoredHall({ anchored })
  const change = { epoch: hall.state.sets.at(-1).epoch + 2, config: { ...hall.state.config, blockIntervalMs: 60_000 } }
  const approvals = KEYS.map(signerAt)
    .map(signer => ({ voter: signer.publicKey, signature: signer.sign(configBytes(hall.network.networkId, change)) }))
    .sort((a, b) => compareBytes(a.voter, b.voter))
  const sentBy = number => signedBy(hall, number, TX_CONFIGURE, ConfigurePayload, { ...change, approvals })
  expect([rejectionOf(hall, sentBy(1)), rejectionOf(hall, sentBy(0))]).toEqual([rejection, null])
})

describe('a light node, a snapshot or a proof file', () => {
  const hall = anchoredHall()
  const { network } = hall
  const light = lightNetwork(network.genesis)
  const certified = (header, numbers) => {
    const block = { height: header.height, hashBytes: blockHash(network.networkId, header) }
    return certificateFor(network, numbers.map(signerAt), block, VOTE_FINALISE)
  }
  const real = makeStateHeader(hall.tip.header, hall.state, certified(hall.tip.header, [0, ...KEYS]))
  const trusted = verifyStateHeader(light, genesisTrust(network.genesis), real, verifier).value

  /** Returns a header above the real one, whose state names `set` and which `signers` have finalised. */
  function headerAbove(blocks, set, signers, checkpoint = null) {
    const height = hall.tip.height + blocks
    const sets = { epoch: epochOf(height, light.epochLength), sets: trusted.sets.map(() => seatsOf(set)) }
    const state = withSets(hall.state, sets, height)
    const header = headerOver(state, height)
    return makeStateHeader(header, state, certified(header, signers), [], checkpoint)
  }
  const proofOf = header => buildProofFile(network.genesis, null, [real, header], { header, claim: [], block: [] })
  const recovery = checkpointOf(hall, [0, 1, 2, 3])
  const handover = checkpointOf(hall, KEYS)

  it.each([
    ['all other validators of the real set', headerAbove(2, [0, ...KEYS], KEYS), 'certificate-anchor'],
    ['the anchor without a quorum', headerAbove(2, [0, ...KEYS], [0, 1, 2]), 'certificate-weight'],
    ['a set without the anchor, in a known epoch', headerAbove(2, KEYS, KEYS), 'different-set'],
    ['a set without the anchor, far ahead', headerAbove(100, KEYS, KEYS), 'not-linked'],
    ['validators that a recovery named beside the anchor', headerAbove(100, KEYS, KEYS, recovery), 'not-linked']
  ])('rejects a header signed by %s', (_, header, code) => {
    expect(verifyStateHeader(light, trusted, header, verifier).code).toBe(code)
    expect(checkProof(proofOf(header), verifier).steps.map(step => step.code)).toContain(code)
  })

  it.each([
    ['a quorum with the anchor', headerAbove(100, [0, ...KEYS], [0, 1, 2, 3, 4]), null],
    ['the set of a handover', headerAbove(2, KEYS, KEYS, handover), 2]
  ])('accepts a header signed by %s, and counts the keys that could forge it', (_, header, keys) => {
    expect(verifyStateHeader(light, trusted, header, verifier).ok).toBe(true)
    expect(checkProof(proofOf(header), verifier).steps.filter(({ ok }) => !ok)).toEqual([])
    expect(proofBacking(proofOf(header))).toMatchObject({ authority: toHex(signerAt(0).publicKey) })
    expect(proofBacking(proofOf(header)).weakestLink?.keys ?? null).toBe(keys)
  })
})

it.each([
  [{ schemaVersion: 10 }, /needs rules version 11/],
  [{ authority: signerAt(1).publicKey }, /must be its first founder/],
  [{ anchored: 2 }, /must be 0 or 1/]
])('an anchored genesis with %o is invalid', (change, reason) => {
  const { genesis } = new Hall({ schemaVersion: RULES_VERSION, anchored: 1 }).network
  expect(checkGenesis(genesis).ok).toBe(true)
  expect(checkGenesis({ ...genesis, ...change }).detail).toMatch(reason)
})

describe('a standby turn', () => {
  const holds = (number, rank, parameters = {}) =>
    holdsStandbyRank(anchoredHall(parameters).network.genesis, { proposer: signerAt(number).publicKey, rank })

  it('belongs to the anchor from rank 2, so that it never displaces the first two proposers', () => {
    expect([0, 1, 2, 900].map(rank => holds(0, rank))).toEqual([false, false, true, true])
  })

  it('belongs to no other member, and to no authority of a room without an anchor', () => {
    expect([holds(1, 2), holds(0, 2, { anchored: 0 })]).toEqual([false, false])
  })
})
