/**
 * Builds a chain as a light client sees it, with state headers but no blocks in between, so that
 * ten thousand heights are cheap to create. Validator sets change according to R9, and each is
 * decided `lookahead` + 1 epochs before its first height. Keys are derived from their number, so
 * never use them on a live network.
 */
import { makeCertificate } from '../consensus/certificates.ts'
import { epochOf } from '../consensus/validatorSet.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { taggedHash } from '../crypto/hash.ts'
import type { SyncVerifier } from '../crypto/verifier.ts'
import { genesisState } from '../chain/genesis.ts'
import { inspectStateHeader, lightNetwork, linkStateHeader, makeStateHeader } from '../light/stateHeader.ts'
import type { LightNetwork, TrustedState } from '../light/stateHeader.ts'
import type { StateHeader } from '../light/schema.ts'
import { toHex, u32le } from '../encoding/bytes.ts'
import { assert, fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { VOTE_FINALISE } from '../schema.ts'
import type { Genesis, Header, ValidatorEntry, ValidatorSets } from '../schema.ts'
import { blockHash, signVote } from '../crypto/signing.ts'
import { StateIndex, quorumWeight } from '../state/worldState.ts'
import type { WorldState } from '../state/worldState.ts'
import { createNetwork, signerAt, TEST_TIME } from './network.ts'

/**
 * Test keys are derived from numbers. This is the first number for validators that join after
 * genesis, above the numbers of all founders.
 */
const FIRST_NEWCOMER_NUMBER = 1000

export interface LightChainOptions {
  founders: number
  /** The height of the newest header. */
  blocks: number
  /** The number of validator set changes, spread evenly over the chain. */
  changes: number
  /** The number of validators that each change of the validator set replaces. */
  replaced: number
}

export interface LightChain {
  genesis: Genesis
  network: LightNetwork
  /** One header per set change, followed by the newest header, in ascending order. */
  headers: StateHeader[]
  /** The state of the newest header. */
  state: WorldState
  /** The signers of all validators that ever vote, by public key (hex). */
  signers: ReadonlyMap<string, Signer>
}

/** Creates a header that commits to this state but belongs to no real chain. */
export function headerOver(
  state: WorldState,
  height: number,
  parent = taggedHash('test-parent', u32le(height))
): Header {
  return {
    height,
    parent,
    timestamp: TEST_TIME + height * 1000,
    proposer: signerAt(0).publicKey,
    rank: 0,
    txRoot: new Uint8Array(32),
    stateRoot: state.root,
    vrf: new Uint8Array(80),
    seed: new Uint8Array(32),
    claim: new Uint8Array(0)
  }
}

/** Returns a copy of the state with the given validator sets and height. */
export function withSets(state: WorldState, { epoch, sets }: ValidatorSets, height: number): WorldState {
  const edit = state.edit()
  edit.decideSets(epoch, sets)
  edit.chain.height = height
  return edit.finish()
}

/**
 * Creates a finalisation certificate for `header`. The `members` sign in order until their weight
 * reaches a quorum.
 */
export function finalisedBy(
  networkId: Uint8Array,
  header: Header,
  members: readonly ValidatorEntry[],
  signers: ReadonlyMap<string, Signer>
) {
  const hash = blockHash(networkId, header)
  const needed = quorumWeight(members.reduce((sum, { weight }) => sum + weight, 0))
  let weight = 0
  const votes = new Map(
    members.flatMap(member => {
      const key = toHex(member.publicKey)
      const signer = signers.get(key)
      assert(signer !== undefined, 'every member must have a signer')
      if (weight >= needed) return []
      weight += member.weight
      return [[key, signVote(networkId, { kind: VOTE_FINALISE, height: header.height, hash }, signer)] as const]
    })
  )
  return makeCertificate(VOTE_FINALISE, header.height, hash, votes)
}

export function createLightChain({ founders, blocks, changes, replaced }: LightChainOptions): LightChain {
  const { genesis, signers: first } = createNetwork(founders)
  const { epochLength, lookahead } = genesis
  const network = lightNetwork(genesis)
  const signers = new Map(first.map(signer => [toHex(signer.publicKey), signer]))
  let members: ValidatorEntry[] = first.map(({ publicKey }) => ({ publicKey, weight: 1 }))
  const setAt = new Map<number, ValidatorEntry[]>()
  const headers: StateHeader[] = []
  let state = genesisState(genesis, new StateIndex())
  let decided = members
  const appendHeader = (height: number): void => {
    const epoch = epochOf(height, epochLength)
    // An epoch without an entry has the same set as the previous epoch.
    const sets: ValidatorEntry[][] = []
    for (let at = epoch; at <= epoch + lookahead; at++) {
      const newest = [...setAt.keys()].filter(from => from <= at).sort((a, b) => b - a)[0]
      sets.push(newest === undefined ? members : setAt.get(newest)!)
    }
    state = withSets(state, { epoch, sets }, height)
    const header = headerOver(state, height)
    headers.push(makeStateHeader(header, state, finalisedBy(network.networkId, header, sets[0]!, signers)))
  }
  members = [...members]
  for (let change = 1; change <= changes; change++) {
    const height = Math.floor((blocks * change) / (changes + 1))
    // Place the header at the first height of the next epoch. The block before it has just decided
    // the validator set that takes over `lookahead` epochs later.
    const epoch = epochOf(height, epochLength) + 1
    const newcomers = Array.from({ length: replaced }, (_, i) => signerAt(FIRST_NEWCOMER_NUMBER + change * 100 + i))
    for (const signer of newcomers) signers.set(toHex(signer.publicKey), signer)
    decided = [...decided.slice(replaced), ...newcomers.map(({ publicKey }) => ({ publicKey, weight: 1 }))]
    setAt.set(epoch + lookahead, decided)
    appendHeader(epoch * epochLength + 1)
  }
  appendHeader(blocks % epochLength === 0 ? blocks - 1 : blocks)
  return { genesis, network, headers, state, signers }
}

/** Inspects a header, links it and verifies its signatures, and returns the new trusted state. */
export function verifyStateHeader(
  network: LightNetwork,
  trusted: TrustedState,
  header: StateHeader,
  verifier: SyncVerifier
): Result<TrustedState> {
  const inspected = inspectStateHeader(network, header)
  if (!inspected.ok) return inspected
  const link = linkStateHeader(trusted, inspected.value)
  if (!link.ok) return link
  return inspected.value.checks.every(check => verifier.verify(check))
    ? ok(inspected.value.state)
    : fail('bad-signature')
}
