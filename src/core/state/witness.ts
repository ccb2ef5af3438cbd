/**
 * Creates and verifies witnesses, which let a node verify a block without holding the state.
 *
 * Two state roots and a Merkle path prove nothing about the transition between them. A *witness*
 * holds every node of the old state tree that the block reads, plus the sibling hashes. The
 * verifier builds that partial tree, compares its root with the old state root, executes the block
 * with the ordinary rules and computes the new root itself. Reading an omitted node throws, so an
 * incomplete witness can make verification fail but cannot change its result.
 */
import { blockHash, proposalBytes } from '../crypto/signing.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { executeBlock } from '../chain/execute.ts'
import type { ChainRules } from '../chain/execute.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { MAX_WITNESS_LEAVES } from '../limits.ts'
import { State } from '../schema.ts'
import type { Block } from '../schema.ts'
import { BranchNodeStruct, createNodeFromProof, Node, ProofType } from '../encoding/ssz.ts'
import type { MerkleNode } from '../encoding/ssz.ts'
import { inspectTransaction } from '../transactions/dispatcher.ts'
import type { StateWitness } from './witnessSchema.ts'
import type { KeyIndex } from './orderedList.ts'
import { StateIndex, WorldState } from './worldState.ts'
import type { StateView } from './worldState.ts'

/**
 * The `detail` text of a `bad-signature` failure when the invalid signature is the proposer's and
 * not a transaction's.
 */
export const BAD_PROPOSER_SIGNATURE = 'the signature of the proposer is invalid'

/** The reasons for which witness verification can fail. */
export const WITNESS_ERRORS = [
  'malformed-witness',
  'wrong-old-root',
  'bad-signature',
  'bad-transaction',
  'incomplete-witness',
  'rule-broken',
  'wrong-new-root'
] as const
export type WitnessError = (typeof WITNESS_ERRORS)[number]

/** A tree node wrapper that records which of its children have been accessed. */
class TracedNode extends Node {
  readonly inner: MerkleNode
  #left: MerkleNode | null = null
  #right: MerkleNode | null = null

  constructor(inner: MerkleNode) {
    super(inner.rootHashObject.h0, 0, 0, 0, 0, 0, 0, 0)
    this.inner = inner
    this.applyHash(inner.rootHashObject)
  }

  get left(): MerkleNode {
    return (this.#left ??= traced(this.inner.left))
  }

  get right(): MerkleNode {
    return (this.#right ??= traced(this.inner.right))
  }

  get rootHashObject(): MerkleNode {
    return this
  }

  get root(): Uint8Array {
    return this.inner.root
  }

  isLeaf(): boolean {
    return false
  }

  /** Adds the accessed part of this subtree to the multiproof, from left to right. */
  describe(into: MultiproofBuilder): void {
    if (this.#left === null && this.#right === null) return into.hash(this)
    into.branch()
    describe(this.#left ?? this.inner.left, into)
    describe(this.#right ?? this.inner.right, into)
  }
}

/** Traces a record node, which is either read as a whole or not read at all. */
class TracedRecord extends TracedNode {
  #read = false

  get value(): unknown {
    this.#read = true
    return (this.inner as unknown as { value: unknown }).value
  }

  override describe(into: MultiproofBuilder): void {
    if (this.#read) describeAll(this.inner, into)
    else into.hash(this)
  }
}

function traced(node: MerkleNode): MerkleNode {
  if (node.isLeaf()) return node
  return node instanceof BranchNodeStruct ? new TracedRecord(node) : new TracedNode(node)
}

function describe(node: MerkleNode, into: MultiproofBuilder): void {
  if (node instanceof TracedNode) node.describe(into)
  else into.hash(node)
}

function describeAll(node: MerkleNode, into: MultiproofBuilder): void {
  if (node.isLeaf()) return into.hash(node)
  into.branch()
  describeAll(node.left, into)
  describeAll(node.right, into)
}

/** Collects the two parts of a compact multiproof: the descriptor bits and the leaves. */
class MultiproofBuilder {
  readonly leaves: Uint8Array[] = []
  #bits: number[] = []

  branch(): void {
    this.#bits.push(0)
  }

  hash(node: MerkleNode): void {
    this.#bits.push(1)
    this.leaves.push(node.root)
  }

  descriptor(): Uint8Array {
    const bytes = new Uint8Array(Math.ceil(this.#bits.length / 8))
    this.#bits.forEach((bit, i) => {
      if (bit === 1) bytes[i >>> 3]! |= 0x80 >>> (i & 7)
    })
    return bytes
  }
}

/**
 * Executes the block on its parent's state and records every node that it reads.
 * @returns the witness, the execution failure if the block is invalid, or `too-large`
 */
export function makeWitness(rules: ChainRules, parent: WorldState, block: Block): Result<StateWitness> {
  // Hash the tree first. Every node then has a cached hash, so later hashing is not traced as a
  // read.
  parent.view.hashTreeRoot()
  const top = new TracedNode(parent.view.node)
  const index = new StateIndex()
  const seen: Record<'agents' | 'memes' | 'alliances', Set<number>> = {
    agents: new Set(),
    memes: new Set(),
    alliances: new Set()
  }
  for (const list of ['agents', 'memes', 'alliances'] as const)
    index[list].follow(parent.index[list], position => seen[list].add(position))
  const state = new WorldState(State.getViewDU(top), index)
  const done = executeBlock(rules, state, block.header.parent, block.header, block.transactions)
  if (!done.ok) return done
  const builder = new MultiproofBuilder()
  top.describe(builder)
  if (builder.leaves.length > MAX_WITNESS_LEAVES) return fail('too-large', `${builder.leaves.length} nodes`)
  const positions = (list: keyof typeof seen): number[] => [...seen[list]].sort((a, b) => a - b)
  const { leaves } = builder
  return ok({
    descriptor: builder.descriptor(),
    leaves,
    agents: positions('agents'),
    memes: positions('memes'),
    alliances: positions('alliances')
  })
}

/**
 * Whether the descriptor has the canonical encoding: 2n − 1 bits for a tree of n leaves, followed
 * by zero padding.
 */
function isCanonical(descriptor: Uint8Array, leaves: number): boolean {
  const nodes = 2 * leaves - 1
  const padding = 8 * descriptor.length - nodes
  return padding >= 0 && padding < 8 && (descriptor.at(-1)! & ((1 << padding) - 1)) === 0
}

/**
 * Adds the record positions that the witness lists as hints to the lookup index. Wrong hints are
 * harmless, because a failed lookup falls back to walking the records in key order.
 */
function indexHints(index: StateIndex, view: StateView, witness: StateWitness): void {
  const note = (keys: KeyIndex, positions: readonly number[], keyAt: (position: number) => Uint8Array): void => {
    for (const position of positions) {
      try {
        keys.note(keyAt(position), position)
      } catch {
        continue
      }
    }
  }
  note(index.agents, witness.agents, position => view.agents.records.getReadonly(position).publicKey)
  note(index.memes, witness.memes, position => view.memes.records.getReadonly(position).toValue().id)
  note(index.alliances, witness.alliances, position => view.social.alliances.getReadonly(position).toValue().id)
}

/**
 * Builds the partial state that a witness contains, or returns an error code if the witness is
 * malformed or does not match `oldRoot`.
 */
function partialState(witness: StateWitness, oldRoot: Uint8Array): WorldState | WitnessError {
  try {
    const { descriptor, leaves } = witness
    if (!isCanonical(descriptor, leaves.length)) return 'malformed-witness'
    const proof = { type: ProofType.compactMulti, leaves, descriptor } as const
    // Check the root before decoding any records, because decoding discards the unused bytes of
    // their leaves.
    if (!equalBytes(createNodeFromProof(proof).root, oldRoot)) return 'wrong-old-root'
    const view = State.getViewDU(State.createFromProof(proof).node)
    const index = new StateIndex()
    indexHints(index, view, witness)
    return new WorldState(view, index)
  } catch {
    // The SSZ library throws if the proof is not a valid tree or has invalid leaves.
    return 'malformed-witness'
  }
}

function rejected(code: WitnessError, detail = ''): Result<never> {
  return fail(code, detail)
}

/**
 * Verifies that the block transforms the state with `oldRoot` into the state root in its header. No
 * witness can make this function throw.
 * @param oldRoot the parent's state root, from the parent's header or another trusted source
 * @param verify verifies one signature. It is called for all transaction signatures and for the
 *   proposer's signature.
 * @returns the new root, or a failure with a code from `WITNESS_ERRORS`
 */
export function checkWitness(
  rules: ChainRules,
  oldRoot: Uint8Array,
  block: Block,
  witness: StateWitness,
  verify: (check: SignatureCheck) => boolean
): Result<Uint8Array> {
  const state = partialState(witness, oldRoot)
  if (typeof state === 'string') return rejected(state)
  const { header, signature, transactions } = block
  for (const transaction of transactions) {
    const checks = inspectTransaction(rules.networkId, transaction)
    if (!checks.ok) return rejected('bad-transaction', checks.code)
    if (!checks.value.every(verify)) return rejected('bad-signature', 'a transaction has an invalid signature')
  }
  try {
    const done = executeBlock(
      { genesis: rules.genesis, networkId: rules.networkId, familyOf: rules.familyOf, vrf: rules.vrf },
      state,
      header.parent,
      header,
      transactions
    )
    if (!done.ok)
      return done.code === 'bad-state-root' ? rejected('wrong-new-root') : rejected('rule-broken', done.code)
    const message = proposalBytes(rules.networkId, blockHash(rules.networkId, header))
    return verify({ publicKey: header.proposer, message, signature })
      ? ok(done.value.root)
      : rejected('bad-signature', BAD_PROPOSER_SIGNATURE)
  } catch {
    // A rule tried to read a node that the witness omits.
    return rejected('incomplete-witness')
  }
}
