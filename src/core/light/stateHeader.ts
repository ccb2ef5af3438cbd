/**
 * Decides which state headers a light client trusts. The security argument is in docs/internals/protocol.md.
 *
 * Verification has two independent steps. First, the header must be self-consistent: its
 * certificate must be signed by a quorum of the set that its own state names for the certified
 * height. An attacker can forge all of that with new keys, so the header must also link to a
 * trusted state. It links if its signing set is one of the trusted sets, or if its signers hold at
 * least a third of one of them. In both cases an honest member of a real set has signed, and honest
 * members sign only the real chain. While a trusted set seats an anchor (R23), the other members count
 * for nothing: the anchor must have signed the header, or handed the room over to its signers.
 */
import { equalBytes, cachedHex } from '../encoding/bytes.ts'
import { decode } from '../encoding/codec.ts'
import { anchorOf, checkAnchorVote, hasSeat } from '../consensus/anchor.ts'
import { certificateChecks, checkCertificate, inspectCertificate } from '../consensus/certificates.ts'
import { epochOf } from '../consensus/validatorSet.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { genesisState, isZeroKey } from '../chain/genesis.ts'
import { memo } from '../memo.ts'
import { branchOf, resolvePath, rootOfBranch } from '../proofs/merkleBranch.ts'
import type { Path } from '../proofs/merkleBranch.ts'
import { assert, fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { CheckpointPayload, State, ValidatorList, ValidatorSets, VOTE_FINALISE } from '../schema.ts'
import type { Certificate, Genesis, Header, Transaction, ValidatorEntry } from '../schema.ts'
import { blockHash, networkIdOf } from '../crypto/signing.ts'
import { inspectTransaction, TX_CHECKPOINT } from '../transactions/dispatcher.ts'
import { ByteVectorType, ContainerType, getNode, ListCompositeType } from '../encoding/ssz.ts'
import { featuresOf } from '../state/version.ts'
import type { Features } from '../state/version.ts'
import { StateIndex, validatorSet } from '../state/worldState.ts'
import type { ValidatorSet, WorldState } from '../state/worldState.ts'
import { packSets, unpackSets } from './schema.ts'
import type { StateHeader } from './schema.ts'

/**
 * The network parameters that a light client needs. They all come from the genesis, whose hash is
 * the network id.
 */
export interface LightNetwork {
  networkId: Uint8Array
  epochLength: number
  /** The key whose recovery checkpoints may replace validator sets, or null if there is none. */
  authority: Uint8Array | null
  /** The authority's key in hex if it is the room's anchor, and otherwise null. */
  anchor: string | null
  /** What the rules of the genesis have. The room may have upgraded since, up to `HIGHEST_UPGRADE`. */
  features: Features
}

export function lightNetwork(genesis: Genesis): LightNetwork {
  const { epochLength, authority } = genesis
  return {
    networkId: networkIdOf(genesis),
    epochLength,
    authority: isZeroKey(authority) ? null : authority,
    anchor: anchorOf(genesis),
    features: featuresOf(genesis.schemaVersion)
  }
}

/** A block that the light client trusts to be final, and the validator sets in its state. */
export interface TrustedState {
  height: number
  hash: Uint8Array
  stateRoot: Uint8Array
  /** The block's timestamp in Unix milliseconds. */
  timestamp: number
  /** The validator sets of consecutive epochs, in ascending order of epoch. */
  sets: readonly ValidatorSet[]
}

/**
 * A trusted checkpoint, which a user, a link or a build supplies as a starting point in place of
 * genesis. The block hash covers the state root and therefore the validator sets.
 */
export interface Checkpoint {
  height: number
  hash: Uint8Array
}

/** A state header that is self-consistent. Its signatures have not been verified yet. */
export interface InspectedHeader {
  header: StateHeader
  state: TrustedState
  /** The validator set of the certified height, according to the header's own state. */
  signedBy: ValidatorSet
  signers: readonly string[]
  /** The anchor's key if the room has one and it is not among the signers. */
  absentAnchor: string | null
  /**
   * The recovery checkpoint, if any, with the height that the authority declared final and the
   * replacement set.
   */
  recovery: { height: number; set: ValidatorSet } | null
  /** The signatures that the caller must verify. */
  checks: SignatureCheck[]
}

/**
 * Finds the path to a type within a schema by a depth-first search through containers, so that this
 * file does not depend on the layout of the state.
 */
function pathTo(type: unknown, wanted: unknown): (string | number)[] | null {
  const { fields } = type as { fields?: Record<string, unknown> }
  for (const [name, field] of Object.entries(fields ?? {})) {
    const subpath = field === wanted ? [] : pathTo(field, wanted)
    if (subpath !== null) return [name, ...subpath]
  }
  return null
}

/** The path of the validator sets within the state. */
export const SETS_PATH: Path = pathTo(State, ValidatorSets) ?? []
const SETS_GINDEX = (() => {
  const place = resolvePath(State, SETS_PATH)
  assert(place.ok, 'the state schema must contain the validator sets')
  return place.value.gindex
})()

/**
 * Returns the trusted state for genesis. It needs no certificate, because the genesis hash is the
 * network id.
 */
export const genesisTrust = memo((genesis: Genesis): TrustedState => {
  const state = genesisState(genesis, new StateIndex())
  return { height: 0, hash: networkIdOf(genesis), stateRoot: state.root, timestamp: genesis.time, sets: state.sets }
})

const setsProofOf = memo(({ view: { node } }: WorldState) => ({
  validators: packSets(ValidatorSets.tree_toValue(getNode(node, SETS_GINDEX))),
  branch: branchOf(node, SETS_GINDEX)
}))

/** Has the Merkle tree of `ValidatorSets`, given the root of each set. */
const SetRoots = new ContainerType({
  epoch: ValidatorSets.fields.epoch,
  sets: new ListCompositeType(new ByteVectorType(32), ValidatorSets.fields.sets.limit)
})

/** Successive headers from a feed share their lists, so each list is hashed and indexed once. */
const digestOf = memo((entries: ValidatorEntry[]) => ({
  root: ValidatorList.hashTreeRoot(entries),
  set: validatorSet(0, entries)
}))

const unpackedSetsOf = memo((packed: StateHeader['validators']) => {
  const unpacked = unpackSets(packed)
  if (unpacked === null) return null
  const { epoch } = unpacked
  const digests = unpacked.sets.map(digestOf)
  return {
    root: SetRoots.hashTreeRoot({ epoch, sets: digests.map(({ root }) => root) }),
    sets: digests.map(({ set }, i): ValidatorSet => ({ ...set, epoch: epoch + i }))
  }
})

/**
 * @param state The state after `header`.
 * @param certificate Finalises the last of `descendants`, or `header` if there are none.
 * @param checkpoint The recovery checkpoint transaction, if one replaced the sets since the previous
 *   state header.
 */
export function makeStateHeader(
  header: Header,
  state: WorldState,
  certificate: Certificate,
  descendants: readonly Header[] = [],
  checkpoint: Transaction | null = null
): StateHeader {
  return {
    header,
    descendants: [...descendants],
    certificate,
    ...setsProofOf(state),
    anchor: checkpoint === null ? [] : [checkpoint]
  }
}

/** Checks that a state header is self-consistent and collects the signatures to verify. */
export function inspectStateHeader(network: LightNetwork, header: StateHeader): Result<InspectedHeader> {
  const blocks = [header.header, ...header.descendants]
  for (const [i, block] of blocks.entries()) {
    const parent = blocks[i - 1]
    if (parent === undefined) continue
    if (block.height !== parent.height + 1 || !equalBytes(block.parent, blockHash(network.networkId, parent)))
      return fail('bad-descendants', 'a descendant header is not the child of the previous header')
  }
  const last = blocks.at(-1)!
  const { certificate } = header
  if (certificate.kind !== VOTE_FINALISE)
    return fail('bad-vote-kind', 'the certificate is not a finalisation certificate')
  if (certificate.height !== last.height || !equalBytes(certificate.hash, blockHash(network.networkId, last)))
    return fail('certificate-block', 'the certificate is for another block')
  const order = inspectCertificate(certificate)
  if (order !== null) return order
  const sets = unpackedSetsOf(header.validators)
  if (sets === null) return fail('bad-sets', 'the validator sets are not packed canonically')
  const root = rootOfBranch(sets.root, SETS_GINDEX, header.branch)
  if (root === null || !equalBytes(root, header.header.stateRoot))
    return fail('bad-branch', 'the Merkle branch of the validator sets does not match the state root')
  const state: TrustedState = {
    height: header.header.height,
    hash: blockHash(network.networkId, header.header),
    stateRoot: header.header.stateRoot,
    timestamp: header.header.timestamp,
    sets: sets.sets
  }
  const signedBy = setOf(state, epochOf(last.height, network.epochLength))
  if (signedBy === null) return fail('unknown-set', 'the state does not name the set of the certified height')
  const votes = checkCertificate(certificate, signedBy) ?? checkAnchorVote(certificate, signedBy, network.anchor)
  if (votes !== null) return votes
  const recovery = inspectRecoveryCheckpoint(network, header)
  if (!recovery.ok) return recovery
  return ok({
    header,
    state,
    signedBy,
    signers: certificate.signatures.map(({ voter }) => cachedHex(voter)),
    absentAnchor: hasSeat(network.anchor, signedBy) ? null : network.anchor,
    recovery: recovery.value?.recovery ?? null,
    checks: [...certificateChecks(network.networkId, certificate), ...(recovery.value?.checks ?? [])]
  })
}

function inspectRecoveryCheckpoint(
  network: LightNetwork,
  header: StateHeader
): Result<{ recovery: InspectedHeader['recovery']; checks: SignatureCheck[] } | null> {
  const [transaction] = header.anchor
  if (transaction === undefined) return ok(null)
  if (
    transaction.kind !== TX_CHECKPOINT ||
    network.authority === null ||
    !equalBytes(transaction.sender, network.authority)
  )
    return fail('not-authority', 'the recovery checkpoint is not from the authority of this network')
  const payload = decode(CheckpointPayload, transaction.payload)
  const checks = inspectTransaction(network.networkId, transaction)
  if (!payload.ok || !checks.ok) return fail('bad-anchor', 'the recovery checkpoint is malformed')
  const { height, validators } = payload.value
  if (height >= header.header.height)
    return fail('bad-anchor', `the recovery checkpoint at height ${height} is not below the block`)
  return ok({
    recovery: { height, set: validatorSet(epochOf(height + 1, network.epochLength), validators) },
    checks: checks.value
  })
}

function setOf({ sets }: Pick<TrustedState, 'sets'>, epoch: number): ValidatorSet | null {
  return sets.find(set => set.epoch === epoch) ?? null
}

const comparedWith = memo((a: ValidatorSet) =>
  memo(
    (b: ValidatorSet) =>
      a.weights.size === b.weights.size && [...a.weights].every(([key, weight]) => b.weights.get(key) === weight)
  )
)

/** Returns whether two sets have the same members and weights. */
export const equalSets = (a: ValidatorSet, b: ValidatorSet): boolean => a.weights === b.weights || comparedWith(a)(b)

/** Returns the total weight of the signers that are members of `set`. */
export function weightIn(set: ValidatorSet, signers: readonly string[]): number {
  return signers.reduce((sum, signer) => sum + (set.weights.get(signer) ?? 0), 0)
}

/**
 * Whether `weight` is at least a third of `total`. Byzantine validators hold less than a third, so
 * signers with this much weight include an honest validator. A higher threshold would break light
 * clients after an inactivity leak (R12), when the chain may continue with only a third of the
 * weight.
 */
export function holdsThird(weight: number, total: number): boolean {
  return 3 * weight >= total
}

/** Whether a header's signers include an honest member of `set`: a third of it, and its anchor if that has a seat. */
export const isVouchedFor = ({ signers, absentAnchor }: InspectedHeader, set: ValidatorSet): boolean =>
  !hasSeat(absentAnchor, set) && holdsThird(weightIn(set, signers), set.total)

/**
 * The reason why a header is trusted. There are three: its validator set was already trusted, a
 * third of a trusted set signed it, or the authority appointed its signers.
 */
export interface Link {
  kind: 'known-set' | 'third' | 'anchor'
  set: ValidatorSet
  weight: number
}

/**
 * Determines why the header `next` can be trusted, given the state `trusted`. It fails with:
 * - `not-later` if `next` is not higher than `trusted`
 * - `different-set` if `next` contradicts a trusted validator set
 * - `not-linked` if `next` is either forged or too far ahead, which does not prove misbehaviour
 */
export function linkStateHeader(trusted: TrustedState, next: InspectedHeader): Result<Link> {
  if (next.state.height <= trusted.height)
    return fail('not-later', `height ${next.state.height} is not above ${trusted.height}`)
  const known = setOf(trusted, next.signedBy.epoch)
  if (known !== null && equalSets(known, next.signedBy))
    return ok({ kind: 'known-set', set: known, weight: weightIn(known, next.signers) })
  const { recovery } = next
  if (recovery !== null && recovery.height >= trusted.height && isVouchedFor(next, recovery.set))
    return ok({ kind: 'anchor', set: recovery.set, weight: weightIn(recovery.set, next.signers) })
  // Reject a header that contradicts a trusted validator set, even if a third of that set signed
  // it.
  if (known !== null) return fail('different-set', `the trusted state names a different set for epoch ${known.epoch}`)
  const set = trusted.sets.findLast(each => isVouchedFor(next, each))
  if (set !== undefined) return ok({ kind: 'third', set, weight: weightIn(set, next.signers) })
  if (trusted.sets.some(each => hasSeat(next.absentAnchor, each)))
    return fail('not-linked', 'the room’s anchor has neither signed nor handed the room over')
  return fail('not-linked', 'the signers hold less than a third of every trusted set')
}

/**
 * Trusts a header that matches a trusted checkpoint. Signatures are not verified, because the block
 * hash already covers the state root.
 */
export function trustCheckpoint(
  network: LightNetwork,
  checkpoint: Checkpoint,
  header: StateHeader
): Result<TrustedState> {
  const inspected = inspectStateHeader(network, header)
  if (!inspected.ok) return inspected
  const { state } = inspected.value
  return state.height === checkpoint.height && equalBytes(state.hash, checkpoint.hash)
    ? ok(state)
    : fail('other-block', 'the block does not match the trusted checkpoint')
}
