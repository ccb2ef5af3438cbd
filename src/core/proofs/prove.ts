/** Builds Merkle proofs from a state and, for transactions, from a block body. */
import { equalBytes, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import type { StateHeader } from '../light/schema.ts'
import { RECENT_HASHES } from '../limits.ts'
import { fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import { RecentBlocks, State, TransactionList } from '../schema.ts'
import type { BlockRecord, Header, Transaction } from '../schema.ts'
import { blockHash } from '../crypto/signing.ts'
import { getNode } from '../encoding/ssz.ts'
import type { MerkleNode } from '../encoding/ssz.ts'
import type { WorldState } from '../state/worldState.ts'
import { branchOf, resolvePath } from './merkleBranch.ts'
import type { Path, CompositeSchema } from './merkleBranch.ts'
import { MAX_VALUE_BYTES } from './proofSchema.ts'
import type { Claim, StateProof } from './proofSchema.ts'
import { formatPath } from './subject.ts'
import type { Subject } from './subject.ts'

/**
 * The path of the state's recent block records, which are indexed by height modulo `RECENT_HASHES`.
 */
const RECENT_PATH: Path = ['blocks', 'recent']

/** Returns the state path of a recent ancestor's hash. */
export function recentHashPath(height: number): Path {
  return [...recentRecordPath(height), 'hash']
}

/**
 * Returns the state path of an ancestor's record. The path is valid only while the ancestor is
 * recent.
 */
export function recentRecordPath(height: number): Path {
  return [...RECENT_PATH, height % RECENT_HASHES]
}

/**
 * Returns the state path of the root of the era that contains `height`. An era is `RECENT_HASHES`
 * consecutive blocks, starting at a multiple of that number.
 */
export function eraPath(height: number): Path {
  return ['blocks', 'history', eraOf(height)]
}

/** Returns the path of a block's record, or of a part of it, within its era's list. */
export function pathInEra(height: number, part: Path = []): Path {
  return [height % RECENT_HASHES, ...part]
}

export function eraOf(height: number): number {
  return Math.floor(height / RECENT_HASHES)
}

/**
 * Returns true if the state at `stateHeight` still holds this ancestor's record, and false if it
 * holds only the root of the ancestor's era.
 */
export function isRecent(height: number, stateHeight: number): boolean {
  return height >= stateHeight - RECENT_HASHES
}

/**
 * Returns all block records of an era in ascending order, or null if they are unavailable. The
 * result need not be trusted, because it is checked against the era root in the state.
 */
export type EraLookup = (era: number) => readonly BlockRecord[] | null

/** The path of the agent registry. */
export const AGENTS_PATH: Path = ['agents', 'records']

/**
 * Proves the value at `path`.
 * @param root the Merkle tree of a value of `schema`
 * @returns the claim, or `bad-path`, `not-there` for an index beyond the end of a list, or
 *   `too-large` for a value that must be proved in parts
 */
export function proveValue(schema: CompositeSchema, root: MerkleNode, path: Path): Result<Claim> {
  const target = resolvePath(schema, path)
  if (!target.ok) return target
  const { gindex, type } = target.value
  const outOfBounds = checkListBounds(schema, root, path)
  if (outOfBounds !== null) return outOfBounds
  const node = getNode(root, gindex)
  const value = encode(type, type.tree_toValue(node))
  if (value.length > MAX_VALUE_BYTES)
    return fail('too-large', `the value is too large to prove (${value.length} bytes); request a part of it`)
  return ok({ path: utf8(formatPath(path)), value, siblings: branchOf(root, gindex) })
}

/**
 * Fails if an index in the path is beyond the end of its list. The tree holds zero padding there,
 * which must not be proved as a value.
 */
function checkListBounds(schema: CompositeSchema, root: MerkleNode, path: Path): Failure | null {
  for (const [i, step] of path.entries()) {
    if (typeof step !== 'number') continue
    const found = resolvePath(schema, path.slice(0, i))
    const list = found.ok ? found.value : { gindex: 1n, type: schema }
    const { tree_getLength: lengthOf } = list.type as { tree_getLength?: (node: MerkleNode) => number }
    const length = lengthOf?.call(list.type, getNode(root, list.gindex)) ?? Infinity
    if (step >= length)
      return fail('not-there', `index ${step} is beyond the end of the list, which has ${length} items`)
  }
  return null
}

const NOT_YET = fail('not-yet', 'the block is newer than the latest state that can be proved')

export interface BlockBody {
  header: Header
  transactions: readonly Transaction[]
}

/**
 * Builds a proof of `subject` against a state header. It can fail with:
 * - `unknown-agent`, `unknown-alliance`, `unknown-meme`, `unknown-block` or `not-there` if the
 *   subject does not exist
 * - `not-yet` if the block is newer than the state
 * - `too-old` if the block is not recent and its era's records are unavailable
 * - `other-era` if the era's records do not match the era root
 * - any error of `proveValue`
 * @param state the state of `header`
 * @param body looks up a final block by hash or height, for transaction proofs
 * @param era looks up the records of blocks that are no longer recent
 */
export function prove(
  networkId: Uint8Array,
  header: StateHeader,
  state: WorldState,
  subject: Subject,
  body: (block: Uint8Array | number) => BlockBody | null,
  era: EraLookup = () => null
): Result<StateProof> {
  if (subject.kind === 'head') return ok({ header, claim: [], block: [] })
  if (subject.kind === 'transaction') {
    if (typeof subject.block === 'number' && subject.block > header.header.height) return NOT_YET
    const found = body(subject.block)
    return found === null
      ? fail('unknown-block', 'this node has no final block with this hash or height')
      : proveTransaction(networkId, header, state, found, subject.index, era)
  }
  if (subject.kind === 'block') {
    const claims = proveAncestor(state, header.header.height, subject.height, [], era)
    return claims.ok ? ok({ header, claim: claims.value, block: [] }) : claims
  }
  const path = subject.kind === 'state' ? subject.path : recordPath(state, subject)
  if (path === null) return fail(`unknown-${subject.kind}`, 'no record has this key or id')
  const claim = proveValue(State, state.view.node, path)
  return claim.ok ? ok({ header, claim: [claim.value], block: [] }) : claim
}

/**
 * For each kind of record that is requested by key, the path of its list and the field that holds
 * the key.
 */
export const KEYED_RECORDS = {
  agent: { path: ['agents', 'records'], key: 'publicKey' },
  alliance: { path: ['social', 'alliances'], key: 'id' },
  meme: { path: ['memes', 'records'], key: 'id' }
} as const

function recordPath(state: WorldState, { kind, key }: Extract<Subject, { key: Uint8Array }>): Path | null {
  const index = kind === 'agent' ? state.positionOf(key) : indexById(state, kind, key)
  return index === null ? null : [...KEYED_RECORDS[kind].path, index]
}

function indexById(state: WorldState, kind: 'alliance' | 'meme', id: Uint8Array): number | null {
  const records = kind === 'meme' ? state.view.memes.records : state.view.social.alliances
  const candidates = kind === 'meme' ? state.index.memes.positions(id) : state.index.alliances.positions(id)
  return candidates.find(index => index < records.length && equalBytes(records.getReadonly(index).id, id)) ?? null
}

/**
 * Proves all or part of an ancestor block's record. A recent record needs one Merkle branch, to the
 * state root. An older record needs two: one from the record to the root of its era (256 blocks),
 * and one from there to the state root.
 */
function proveAncestor(
  state: WorldState,
  stateHeight: number,
  height: number,
  part: Path,
  era: EraLookup
): Result<Claim[]> {
  if (height >= stateHeight) return NOT_YET
  if (isRecent(height, stateHeight)) {
    const claim = proveValue(State, state.view.node, [...recentRecordPath(height), ...part])
    return claim.ok ? ok([claim.value]) : claim
  }
  const records = era(eraOf(height))
  const root = proveValue(State, state.view.node, eraPath(height))
  if (records === null) return fail('too-old', "this node does not have the records of the block's era")
  if (!root.ok) return root
  const list = RecentBlocks.toViewDU([...records])
  if (!equalBytes(list.hashTreeRoot(), root.value.value))
    return fail('other-era', "the era's records do not match the era root in the state")
  const claim = proveValue(RecentBlocks, list.node, pathInEra(height, part))
  return claim.ok ? ok([root.value, claim.value]) : claim
}

function proveTransaction(
  networkId: Uint8Array,
  stateHeader: StateHeader,
  state: WorldState,
  { header, transactions }: BlockBody,
  index: number,
  era: EraLookup
): Result<StateProof> {
  if (index >= transactions.length) return fail('not-there', `the block has only ${transactions.length} transactions`)
  const inner = proveValue(TransactionList, TransactionList.toViewDU([...transactions]).node, [index])
  if (!inner.ok) return inner
  const block = [{ header, claim: inner.value }]
  const hash = blockHash(networkId, header)
  if (equalBytes(hash, blockHash(networkId, stateHeader.header))) return ok({ header: stateHeader, claim: [], block })
  const outer = proveAncestor(state, stateHeader.header.height, header.height, ['hash'], era)
  if (!outer.ok) return outer
  return equalBytes(outer.value.at(-1)!.value, hash)
    ? ok({ header: stateHeader, claim: outer.value, block })
    : fail('unknown-block', 'a different block is final at this height')
}
