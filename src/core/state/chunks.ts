/**
 * Splits a state into content-addressed chunks and reassembles it. This is the only form in which a
 * state is stored, sent over the network or exported.
 *
 * Each long list in the schema is cut into aligned runs of 2ᵏ elements. Such a run, a *chunk*, is a
 * subtree of the list's Merkle tree, so it is identified by its root and can be verified in
 * isolation. The *manifest* holds everything else: the short fields, the list lengths and the chunk
 * roots. It hashes to the state root under the ordinary SSZ rules. A node that knows a state root
 * from a finality certificate can therefore verify the manifest, and so learn the root of every
 * chunk, before it fetches any chunk.
 *
 * Two states share every chunk in which nothing differs. A snapshot therefore stores only what has
 * changed, and a returning node fetches only the chunks that it lacks.
 *
 * All input is untrusted. Every function that reads bytes returns a value or a typed failure, in
 * time and memory bounded by the constants below.
 */
import { equalBytes, toHex } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { assert, fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import { State } from '../schema.ts'
import {
  BranchNode,
  ByteListType,
  ByteVectorType,
  ContainerType,
  getNode,
  getNodesAtDepth,
  LeafNode,
  ListCompositeType,
  setNode,
  UintNumberType,
  zeroNode
} from '../encoding/ssz.ts'
import type { MerkleNode, ValueOf } from '../encoding/ssz.ts'
import { WorldState } from './worldState.ts'
import type { StateIndex } from './worldState.ts'

/**
 * Target chunk size. A chunk holds as many maximum-size elements as fit into this many bytes.
 * Smaller chunks would mean less to write for each snapshot, but the manifest of a million agents
 * must fit in one message, and every database row has a cost.
 */
const CHUNK_BYTES = 8 * 1024
/**
 * A list whose encoding can exceed this size is cut into chunks. Shorter lists stay in the
 * manifest.
 */
const LONG_LIST_BYTES = 16 * 1024
/**
 * Hard limit on the size of a chunk. A chunk can exceed the target size if one element is large, or
 * if its list would otherwise need too many chunks.
 */
export const MAX_CHUNK_BYTES = 64 * 1024
/**
 * Maximum number of chunks per list. Their roots take 512 KiB of the manifest and cover a million
 * agents at 64 per chunk.
 */
const MAX_CHUNKS_PER_LIST = 16 * 1024
/**
 * The maximum number of lists in the state that are cut into chunks. It is more than twice as many
 * as the current schema has.
 */
const MAX_LONG_LISTS = 32
/**
 * The maximum size of the part of the state that is not cut into chunks, in bytes. That part holds
 * counters, configuration and short ring buffers.
 */
const MAX_REMAINDER_BYTES = 64 * 1024
/**
 * Maximum size of a manifest, which is sent in one message. A million agents and their relation
 * lists take 1 MiB of it.
 */
export const MAX_MANIFEST_BYTES = 1536 * 1024

const Bytes32 = new ByteVectorType(32)

/**
 * Describes a state that is split into chunks. `remainder` is the encoded state with its long lists
 * emptied. `lists` describes those lists, in schema order.
 */
const Manifest = new ContainerType({
  remainder: new ByteListType(MAX_REMAINDER_BYTES),
  lists: new ListCompositeType(
    new ContainerType({ length: new UintNumberType(4), chunks: new ListCompositeType(Bytes32, MAX_CHUNKS_PER_LIST) }),
    MAX_LONG_LISTS
  )
})
type Manifest = ValueOf<typeof Manifest>

// -------------------------------------------------------------------------------------- long lists

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- the element types vary, and the library uses the same bound
type AnyList = ListCompositeType<any>

/** A list in the state schema that is cut into chunks. */
interface LongList {
  /** The list's path in the schema, for error messages. */
  readonly name: string
  /** The generalised index of the list's node in the state tree. */
  readonly gindex: bigint
  readonly limit: number
  /** The maximum size of the list's encoding. */
  readonly bytes: number
  /**
   * `depth` is the height of the tree of elements, without the length node. `chunkDepth` is the
   * height of one chunk's subtree.
   */
  readonly depth: number
  readonly chunkDepth: number
  /** The number of list elements in a full chunk, which is 2^chunkDepth. */
  readonly elementsPerChunk: number
  /**
   * The SSZ list type of one chunk. Its encoding is the chunk's bytes, and its tree without the
   * length node is the chunk's subtree.
   */
  readonly chunk: AnyList
}

function longList(
  name: string,
  gindex: bigint,
  { elementType, limit, maxSize: longest, chunkDepth: depth }: AnyList
): LongList {
  const { fixedSize, maxSize } = elementType as { fixedSize: number | null; maxSize: number }
  const elementBytes = fixedSize ?? maxSize + 4
  let chunkDepth = 0
  // Put as many elements into a chunk as fit the target size. Use larger chunks if the list would
  // otherwise have too many.
  while (
    chunkDepth < depth &&
    (elementBytes * 2 ** (chunkDepth + 1) <= CHUNK_BYTES || limit / 2 ** chunkDepth > MAX_CHUNKS_PER_LIST)
  )
    chunkDepth++
  const chunk = new ListCompositeType(elementType, 2 ** chunkDepth)
  assert(chunk.maxSize <= MAX_CHUNK_BYTES, `a chunk of ${name} must not exceed ${MAX_CHUNK_BYTES} bytes`)
  return { name, gindex, limit, bytes: longest, depth, chunkDepth, elementsPerChunk: 2 ** chunkDepth, chunk }
}

interface Walkable {
  fields?: Record<string, unknown>
  getPathInfo(path: string[]): { gindex: bigint }
}

/**
 * Finds the long lists of a schema by walking its containers depth-first. A list nested in another
 * list counts as part of its element.
 */
function longListsOf(schema: Walkable): LongList[] {
  const visit = (type: unknown, path: string[]): LongList[] => {
    if (type instanceof ContainerType)
      return Object.entries((type as Walkable).fields ?? {}).flatMap(([name, field]) => visit(field, [...path, name]))
    if (!(type instanceof ListCompositeType) || type.maxSize <= LONG_LIST_BYTES) return []
    return [longList(path.join('.'), schema.getPathInfo(path).gindex, type as AnyList)]
  }
  return visit(schema, [])
}

const LISTS: readonly LongList[] = longListsOf(State)
assert(LISTS.length <= MAX_LONG_LISTS, 'all long lists must fit into a manifest')
assert(
  longestRemainder(State.maxSize) <= MAX_REMAINDER_BYTES,
  'the state outside the long lists must fit into a manifest'
)

function longestRemainder(stateBytes: number): number {
  return LISTS.reduce((bytes, { bytes: listBytes }) => bytes - listBytes, stateBytes)
}

function chunkCount({ elementsPerChunk }: LongList, length: number): number {
  return Math.ceil(length / elementsPerChunk)
}

// --------------------------------------------------------------------------------------- splitting

/** Identifies chunk number `index` of long list number `list`. The chunk holds `count` elements. */
export interface ChunkRef {
  /** The root of the chunk's subtree, in hex. */
  root: string
  list: number
  index: number
  count: number
}

/** A decoded manifest that is known to hash to `stateRoot`. */
export interface StateManifest {
  /** The canonical encoding, as it is stored and sent. */
  bytes: Uint8Array
  stateRoot: Uint8Array
  lengths: readonly number[]
  /** All chunks, in manifest order. */
  chunkRefs: readonly ChunkRef[]
  /** The state tree, in which each chunk may be represented by its root alone. */
  outline: MerkleNode
}

/**
 * Builds the manifest of a state. Only the short remainder is encoded, and the tree caches the
 * roots of unchanged subtrees, so the cost depends mainly on how much has changed.
 */
export function manifestOf(state: WorldState): StateManifest {
  const { node } = state.view
  const lists = LISTS.map(list => {
    const at = getNode(node, list.gindex)
    const length = list.chunk.tree_getLength(at)
    return {
      length,
      chunks: getNodesAtDepth(at.left, list.depth - list.chunkDepth, 0, chunkCount(list, length)).map(
        ({ root }) => root
      )
    }
  })
  const remainder = State.getViewDU(
    LISTS.reduce((tree, list) => setNode(tree, list.gindex, emptyList(list)), node)
  ).serialize()
  const value = { remainder, lists }
  return {
    bytes: encode(Manifest, value),
    stateRoot: state.root,
    lengths: lists.map(({ length }) => length),
    chunkRefs: chunkRefsOf(value),
    outline: node
  }
}

/** Encodes one chunk of a state. The chunk reference must come from that state's manifest. */
export function chunkOf(state: WorldState, { list: number, index, count }: ChunkRef): Uint8Array {
  const list = LISTS[number]
  assert(list !== undefined, 'a chunk reference must name a long list of the schema')
  const [subtree] = getNodesAtDepth(getNode(state.view.node, list.gindex).left, list.depth - list.chunkDepth, index, 1)
  assert(subtree !== undefined, 'a chunk reference must be within the bounds of its list')
  return list.chunk.getViewDU(listNode(subtree, count)).serialize()
}

function chunkRefsOf({ lists }: Manifest): ChunkRef[] {
  return lists.flatMap(({ length, chunks }, list) =>
    chunks.map((root, index) => {
      const { elementsPerChunk } = LISTS[list]!
      return { root: toHex(root), list, index, count: Math.min(elementsPerChunk, length - index * elementsPerChunk) }
    })
  )
}

function emptyList(list: LongList): MerkleNode {
  return listNode(zeroNode(list.depth), 0)
}

function listNode(contents: MerkleNode, length: number): MerkleNode {
  return new BranchNode(contents, LeafNode.fromUint32(length))
}

// -------------------------------------------------------------------------------------- reassembly

/**
 * Decodes and verifies an untrusted manifest.
 * @param stateRoot the root that the manifest must hash to, from a trusted source
 * @returns the manifest, or a failure: `too-large`, `malformed`, `not-canonical`, `bad-manifest` if
 *   its lists do not match the schema, or `other-state` if it belongs to a different state
 */
export function readManifest(bytes: Uint8Array, stateRoot: Uint8Array): Result<StateManifest> {
  const decoded = decode(Manifest, bytes, MAX_MANIFEST_BYTES)
  if (!decoded.ok) return decoded
  const { value } = decoded
  if (value.lists.length !== LISTS.length)
    return fail('bad-manifest', `${value.lists.length} lists, ${LISTS.length} expected`)
  for (const [i, list] of LISTS.entries()) {
    const { length, chunks } = value.lists[i]!
    if (length > list.limit || chunks.length !== chunkCount(list, length))
      return fail('bad-manifest', `${list.name}: ${chunks.length} chunks for ${length} elements`)
  }
  const outline = outlineOf(value)
  if (!outline.ok) return outline
  if (!equalBytes(outline.value.root, stateRoot))
    return fail('other-state', 'the manifest does not hash to the state root')
  return ok({
    bytes,
    stateRoot,
    lengths: value.lists.map(({ length }) => length),
    chunkRefs: chunkRefsOf(value),
    outline: outline.value
  })
}

function outlineOf({ remainder, lists }: Manifest): Result<MerkleNode> {
  let node: MerkleNode
  let reencoded: Uint8Array
  try {
    const view = State.deserializeToViewDU(remainder)
    node = view.node
    reencoded = view.serialize()
  } catch (error) {
    return fail('malformed', error instanceof Error ? error.message : String(error))
  }
  if (!equalBytes(reencoded, remainder)) return fail('not-canonical')
  if (LISTS.some(list => list.chunk.tree_getLength(getNode(node, list.gindex)) !== 0))
    return fail('bad-manifest', 'the remainder contains a long list that is not empty')
  const contents = lists.map(({ chunks }) => chunks.map(root => LeafNode.fromRoot(root)))
  const lengths = lists.map(({ length }) => length)
  return ok(fillLists(node, lengths, contents))
}

/**
 * Puts the long lists into a state tree.
 * @param chunks the chunk subtrees of each list
 */
function fillLists(
  node: MerkleNode,
  lengths: readonly number[],
  chunks: readonly (readonly MerkleNode[])[]
): MerkleNode {
  return LISTS.reduce(
    (tree, list, i) => setNode(tree, list.gindex, listNode(treeOver(chunks[i]!, list), lengths[i]!)),
    node
  )
}

/**
 * Builds a list's tree from its chunks, level by level, padding on the right with zero subtrees.
 */
function treeOver(chunks: readonly MerkleNode[], { chunkDepth, depth }: LongList): MerkleNode {
  let level = chunks
  for (let height = chunkDepth; height < depth; height++) {
    if (level.length === 0) break
    const above: MerkleNode[] = []
    for (let i = 0; i < level.length; i += 2) above.push(new BranchNode(level[i]!, level[i + 1] ?? zeroNode(height)))
    level = above
  }
  return level[0] ?? zeroNode(depth)
}

/** A chunk whose contents hash to its expected root. */
interface VerifiedChunk {
  bytes: Uint8Array
  subtree: MerkleNode
}

/**
 * Decodes and verifies one untrusted chunk.
 * @returns the chunk, or a failure: `too-large`, `malformed`, `not-canonical`, `bad-chunk` if it
 *   has the wrong number of elements, or `other-chunk` if it has the wrong root
 */
export function readChunk(ref: ChunkRef, bytes: Uint8Array): Result<VerifiedChunk> {
  const list = LISTS[ref.list]
  assert(list !== undefined, 'a chunk reference must name a long list of the schema')
  if (bytes.length > MAX_CHUNK_BYTES) return fail('too-large', `${bytes.length} bytes`)
  let node: MerkleNode
  let reencoded: Uint8Array
  try {
    const view = list.chunk.deserializeToViewDU(bytes)
    node = view.node
    reencoded = view.serialize()
  } catch (error) {
    return fail('malformed', error instanceof Error ? error.message : String(error))
  }
  if (!equalBytes(reencoded, bytes)) return fail('not-canonical')
  const count = list.chunk.tree_getLength(node)
  if (count !== ref.count) return fail('bad-chunk', `${count} elements, ${ref.count} expected`)
  if (toHex(node.left.root) !== ref.root) return fail('other-chunk', 'the chunk does not hash to the expected root')
  return ok({ bytes, subtree: node.left })
}

/**
 * Reassembles a state from its manifest. It accepts chunks in any order, verifies each of them and
 * tracks which are still missing.
 */
export class StateAssembly {
  readonly manifest: StateManifest
  readonly #byRoot = new Map<string, ChunkRef>()
  readonly #subtrees = new Map<string, MerkleNode>()
  #bytes = 0

  constructor(manifest: StateManifest) {
    this.manifest = manifest
    for (const ref of manifest.chunkRefs) this.#byRoot.set(ref.root, ref)
  }

  /** The number of distinct chunks in the state. `done` counts those that are already present. */
  get total(): number {
    return this.#byRoot.size
  }

  get done(): number {
    return this.#subtrees.size
  }

  /** The total size of the chunks accepted through `take`. */
  get bytes(): number {
    return this.#bytes
  }

  get complete(): boolean {
    return this.done === this.total
  }

  /** Returns the roots of the missing chunks, in manifest order. */
  missing(): string[] {
    return [...this.#byRoot.keys()].filter(root => !this.#subtrees.has(root))
  }

  isMissing(root: string): boolean {
    return this.#byRoot.has(root) && !this.#subtrees.has(root)
  }

  /**
   * Verifies and adds a chunk. A chunk that is already present is ignored.
   * @returns null on success, `unknown-chunk` if the state has no such chunk, or the failure from
   *   `readChunk`
   */
  take(root: string, bytes: Uint8Array): Failure | null {
    const ref = this.#byRoot.get(root)
    if (ref === undefined) return fail('unknown-chunk')
    if (this.#subtrees.has(root)) return null
    const chunk = readChunk(ref, bytes)
    if (!chunk.ok) return chunk
    this.#subtrees.set(root, chunk.value.subtree)
    this.#bytes += bytes.length
    return null
  }

  /**
   * Copies the chunks that a local state shares with this state. They are already hashed and need
   * no verification.
   */
  reuse(state: WorldState): void {
    const { node } = state.view
    for (const list of LISTS) {
      const at = getNode(node, list.gindex)
      for (const subtree of getNodesAtDepth(
        at.left,
        list.depth - list.chunkDepth,
        0,
        chunkCount(list, list.chunk.tree_getLength(at))
      ))
        this.#adopt(subtree)
    }
  }

  /**
   * Copies the chunks that this state shares with another partly assembled state, so that they need
   * not be fetched again.
   */
  inherit(other: StateAssembly): void {
    for (const subtree of other.#subtrees.values()) this.#adopt(subtree)
  }

  #adopt(subtree: MerkleNode): void {
    const root = toHex(subtree.root)
    if (this.isMissing(root)) this.#subtrees.set(root, subtree)
  }

  /**
   * Builds the state. Call this only when no chunk is missing.
   * @param index the index in which the positions of the state's records are registered
   */
  finish(index: StateIndex): WorldState {
    assert(this.complete, 'a state cannot be assembled while chunks are missing')
    const { manifest } = this
    const chunks = LISTS.map((): MerkleNode[] => [])
    for (const { root, list } of manifest.chunkRefs) chunks[list]!.push(this.#subtrees.get(root)!)
    const node = fillLists(manifest.outline, manifest.lengths, chunks)
    assert(equalBytes(node.root, manifest.stateRoot), 'the verified chunks must hash to the state root')
    return WorldState.of(State.getViewDU(node), index)
  }
}

/**
 * Rebuilds a whole state from a manifest and chunks that were read from a store or a file.
 * @returns the state, `missing-chunk`, or a failure from `readManifest` or `readChunk`
 */
export function joinState(
  manifest: Uint8Array,
  stateRoot: Uint8Array,
  chunks: ReadonlyMap<string, Uint8Array>,
  index: StateIndex
): Result<WorldState> {
  const read = readManifest(manifest, stateRoot)
  if (!read.ok) return read
  const assembly = new StateAssembly(read.value)
  for (const root of assembly.missing()) {
    const bytes = chunks.get(root)
    if (bytes === undefined) return fail('missing-chunk', root)
    const failure = assembly.take(root, bytes)
    if (failure !== null) return failure
  }
  return ok(assembly.finish(index))
}
