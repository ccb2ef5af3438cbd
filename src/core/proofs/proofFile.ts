/**
 * Writes and parses proof files. A proof file is JSON, with bytes as lower-case hex, and contains
 * everything needed to check a proof back to its network's genesis. It also states every
 * intermediate hash, although a checker recomputes them, so that the checker can locate an altered
 * byte rather than merely detect it.
 *
 * The format is strict: some step checks every field. There is no field for comments, because
 * readers might trust text that nothing verifies.
 */
import { equalBytes, fromHex, fromUtf8, toHex } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import type { Schema } from '../encoding/codec.ts'
import { MAX_DESCENDANTS, unpackSets } from '../light/schema.ts'
import type { StateHeader } from '../light/schema.ts'
import { SETS_PATH } from '../light/stateHeader.ts'
import type { Checkpoint } from '../light/stateHeader.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import { extractPastedJson } from '../encoding/pastedText.ts'
import { assert, fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import { Genesis, Header, RecentBlocks, State, Transaction, TransactionList, ValidatorSets } from '../schema.ts'
import { blockHash, networkIdOf } from '../crypto/signing.ts'
import { hashBranch, MAX_BRANCH_DEPTH, resolvePath } from './merkleBranch.ts'
import type { Path, CompositeSchema } from './merkleBranch.ts'
import { MAX_REQUESTED_AGENTS, MAX_VALUE_BYTES } from './proofSchema.ts'
import type { Claim, StateProof } from './proofSchema.ts'
import { formatPath, parsePath } from './subject.ts'

export const PROOF_FORMAT = 'quorumble-proof'
/**
 * The versions of the file format. Version 2 is used only for proofs of old blocks, which need the
 * `era` field. Version 1 readers can read all other files.
 */
export const PROOF_VERSION = 1
export const PROOF_VERSION_ERA = 2
/**
 * The maximum number of state headers in a file. It is enough for a year of daily validator set
 * changes.
 */
const MAX_CHAIN = 512
/**
 * The maximum length of a proof file. A proof whose header chain would exceed it must start at a
 * checkpoint instead.
 */
const MAX_FILE_CHARS = 8 * 1024 * 1024
/** The maximum size of one header or transaction in a file. */
const MAX_PART_BYTES = 32 * 1024

/**
 * A value and its Merkle branch. `index` is the generalised index in decimal. `nodes[i]` is the
 * parent hash of the pair that includes `siblings[i]`, so the last node is the root.
 */
export interface FileClaim {
  path: string
  index: string
  value: string
  leaf: string
  siblings: string[]
  nodes: string[]
}

export interface FileBlock {
  header: string
  hash: string
}

/**
 * A state header. `certificate` finalises the last of `descendants`, or the block itself if there
 * are none.
 */
export interface FileHeader extends FileBlock {
  descendants: FileBlock[]
  certificate: { voter: string; signature: string }[]
  /** The state's validator sets, proved against its state root. */
  sets: FileClaim
  /** The state header's recovery checkpoint transaction in hex, under the name that the format gives it. */
  anchor: string | null
}

export interface ProofFile {
  format: typeof PROOF_FORMAT
  version: typeof PROOF_VERSION | typeof PROOF_VERSION_ERA
  /** The network id, which is the hash of the genesis. */
  network: string
  genesis: string
  /**
   * The trusted checkpoint, which is the first block in `chain`, or null if the proof starts at
   * genesis.
   */
  checkpoint: { height: number; hash: string } | null
  /**
   * State headers in ascending order of height. The file's value is proved against the state of the
   * last header.
   */
  chain: FileHeader[]
  claim: FileClaim | null
  /**
   * The proof of an old block's record or hash within its era (a run of 256 blocks). `claim` proves
   * the root of that era.
   */
  era: FileClaim | null
  block: (FileBlock & { claim: FileClaim }) | null
  /** Agents' records in the same state, which prove the names of a transaction's parties. */
  agents?: FileClaim[]
}

// ----------------------------------------------------------------------------------------- writing

function fileClaim(schema: CompositeSchema, path: Path, value: Uint8Array, siblings: readonly Uint8Array[]): FileClaim {
  const target = resolvePath(schema, path)
  assert(target.ok, 'a claim must have a path that exists in the schema')
  const { gindex, type } = target.value
  const leaf = type.hashTreeRoot(type.deserialize(value))
  const nodes = hashBranch(leaf, gindex, siblings).map(({ parent }) => toHex(parent))
  return {
    path: formatPath(path),
    index: String(gindex),
    value: toHex(value),
    leaf: toHex(leaf),
    siblings: siblings.map(toHex),
    nodes
  }
}

function claimFromWire(schema: CompositeSchema, { path, value, siblings }: Claim): FileClaim {
  const steps = parsePath(fromUtf8(path) ?? '')
  assert(steps !== null, 'a verified claim must have a valid path')
  return fileClaim(schema, steps, value, siblings)
}

function fileBlock(networkId: Uint8Array, header: Header): FileBlock {
  return { header: toHex(encode(Header, header)), hash: toHex(blockHash(networkId, header)) }
}

function fileHeader(networkId: Uint8Array, header: StateHeader): FileHeader {
  const sets = unpackSets(header.validators)
  assert(sets !== null, 'a verified header must have valid validator sets')
  return {
    ...fileBlock(networkId, header.header),
    descendants: header.descendants.map(block => fileBlock(networkId, block)),
    certificate: header.certificate.signatures.map(({ voter, signature }) => ({
      voter: toHex(voter),
      signature: toHex(signature)
    })),
    sets: fileClaim(State, SETS_PATH, encode(ValidatorSets, sets), header.branch),
    anchor: header.anchor[0] === undefined ? null : toHex(encode(Transaction, header.anchor[0]))
  }
}

/**
 * Builds a proof file from a proof and the header chain that leads to it.
 * @param checkpoint the trusted checkpoint, or null for genesis. If set, its header must be the
 *   first of `steps`.
 * @param steps state headers from genesis or the checkpoint onwards, each linked to the previous
 *   one. The last may be the proof's own header.
 * @param proof a proof that has already been verified
 */
export function buildProofFile(
  genesis: Genesis,
  checkpoint: Checkpoint | null,
  steps: readonly StateHeader[],
  proof: StateProof
): ProofFile {
  const networkId = networkIdOf(genesis)
  const { height } = proof.header.header
  const hash = blockHash(networkId, proof.header.header)
  // The header chain and the proof may hold different certificates for this block. Prefer the
  // chain's certificate, which has already been verified against the previous header.
  const linked = steps.find(
    step => step.header.height === height && equalBytes(blockHash(networkId, step.header), hash)
  )
  const own = fileHeader(networkId, linked ?? proof.header)
  const before = steps.filter(step => step.header.height < height).map(step => fileHeader(networkId, step))
  const [claim, era] = proof.claim
  const [block] = proof.block
  return {
    format: PROOF_FORMAT,
    version: era === undefined ? PROOF_VERSION : PROOF_VERSION_ERA,
    network: toHex(networkId),
    genesis: toHex(encode(Genesis, genesis)),
    checkpoint: checkpoint === null ? null : { height: checkpoint.height, hash: toHex(checkpoint.hash) },
    chain: [...before, own],
    claim: claim === undefined ? null : claimFromWire(State, claim),
    era: era === undefined ? null : claimFromWire(RecentBlocks, era),
    block:
      block === undefined
        ? null
        : { ...fileBlock(networkId, block.header), claim: claimFromWire(TransactionList, block.claim) }
  }
}

export function formatProofFile({ era, ...file }: ProofFile): string {
  return `${JSON.stringify(era === null ? file : { ...file, era }, null, 1)}\n`
}

// ----------------------------------------------------------------------------------------- reading

class ProofFileError extends Error {
  readonly failure: Failure

  constructor(failure: Failure) {
    super(failure.detail)
    this.failure = failure
  }
}

function rejectField(pointer: string, expected: string): never {
  throw new ProofFileError(fail('bad-field', `${pointer === '' ? 'the file' : pointer}: expected ${expected}`))
}

function readObject<K extends string>(value: unknown, pointer: string, keys: readonly K[]): Record<K, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) rejectField(pointer, 'an object')
  const found = Object.keys(value)
  const badKey = found.find(key => !keys.includes(key as K)) ?? keys.find(key => !found.includes(key))
  if (badKey !== undefined)
    rejectField(
      pointer,
      `the fields ${keys.join(', ')}; ${badKey} is ${found.includes(badKey) ? 'unknown' : 'missing'}`
    )
  return value as Record<K, unknown>
}

function readList<T>(value: unknown, pointer: string, max: number, read: (item: unknown, pointer: string) => T): T[] {
  if (!Array.isArray(value) || value.length > max) rejectField(pointer, `a list of at most ${max} items`)
  return value.map((item, i) => read(item, `${pointer}/${i}`))
}

/** Reads a hex string of exactly `length` bytes or, if `length` is omitted, at most `max` bytes. */
function readHex(
  value: unknown,
  pointer: string,
  { length, max = length ?? MAX_PART_BYTES }: { length?: number; max?: number } = {}
): string {
  const fits =
    typeof value === 'string' && value.length <= 2 * max && (length === undefined || value.length === 2 * length)
  if (!fits || !/^(?:[0-9a-f]{2})*$/.test(value))
    rejectField(pointer, `${length ?? `at most ${max}`} bytes as lower-case hex`)
  return value
}

const hash = (value: unknown, pointer: string): string => readHex(value, pointer, { length: 32 })

function readClaim(value: unknown, pointer: string): FileClaim {
  const claim = readObject(value, pointer, ['path', 'index', 'value', 'leaf', 'siblings', 'nodes'])
  const { path, index } = claim
  if (typeof path !== 'string' || parsePath(path) === null) rejectField(`${pointer}/path`, 'a path')
  if (typeof index !== 'string' || !/^[1-9]\d{0,30}$/.test(index))
    rejectField(`${pointer}/index`, 'a generalised index')
  return {
    path,
    index,
    value: readHex(claim.value, `${pointer}/value`, { max: MAX_VALUE_BYTES }),
    leaf: hash(claim.leaf, `${pointer}/leaf`),
    siblings: readList(claim.siblings, `${pointer}/siblings`, MAX_BRANCH_DEPTH, hash),
    nodes: readList(claim.nodes, `${pointer}/nodes`, MAX_BRANCH_DEPTH, hash)
  }
}

function readBlock(value: unknown, pointer: string): FileBlock {
  const block = readObject(value, pointer, ['header', 'hash'])
  return { header: readHex(block.header, `${pointer}/header`), hash: hash(block.hash, `${pointer}/hash`) }
}

function readHeader(value: unknown, pointer: string): FileHeader {
  const entry = readObject(value, pointer, ['header', 'hash', 'descendants', 'certificate', 'sets', 'anchor'])
  return {
    header: readHex(entry.header, `${pointer}/header`),
    hash: hash(entry.hash, `${pointer}/hash`),
    descendants: readList(entry.descendants, `${pointer}/descendants`, MAX_DESCENDANTS, readBlock),
    certificate: readList(entry.certificate, `${pointer}/certificate`, MAX_VALIDATORS, (item, at) => {
      const { voter, signature } = readObject(item, at, ['voter', 'signature'])
      return { voter: hash(voter, `${at}/voter`), signature: readHex(signature, `${at}/signature`, { length: 64 }) }
    }),
    sets: readClaim(entry.sets, `${pointer}/sets`),
    anchor: entry.anchor === null ? null : readHex(entry.anchor, `${pointer}/anchor`)
  }
}

function readFile(value: unknown): ProofFile {
  const { format, version, agents, ...otherFields } =
    typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
  if (format !== PROOF_FORMAT) throw new ProofFileError(fail('bad-format', `this is not a ${PROOF_FORMAT} file`))
  if (version !== PROOF_VERSION && version !== PROOF_VERSION_ERA)
    throw new ProofFileError(
      fail(
        'bad-version',
        `version ${String(version)} is not supported (expected ${PROOF_VERSION} or ${PROOF_VERSION_ERA})`
      )
    )
  const fields = ['network', 'genesis', 'checkpoint', 'chain', 'claim', 'block'] as const
  const file: Partial<Record<'era', unknown>> & Record<(typeof fields)[number], unknown> = readObject(
    otherFields,
    '',
    version === PROOF_VERSION ? fields : [...fields, 'era' as const]
  )
  const chain = readList(file.chain, '/chain', MAX_CHAIN, readHeader)
  if (chain.length === 0) rejectField('/chain', 'at least one state header')
  return {
    format: PROOF_FORMAT,
    version,
    network: hash(file.network, '/network'),
    genesis: readHex(file.genesis, '/genesis'),
    checkpoint: file.checkpoint === null ? null : readCheckpoint(file.checkpoint),
    chain,
    claim: file.claim === null ? null : readClaim(file.claim, '/claim'),
    era: version === PROOF_VERSION ? null : readClaim(file.era, '/era'),
    block: file.block === null ? null : readClaimedBlock(file.block),
    ...(agents !== undefined && { agents: readList(agents, '/agents', MAX_REQUESTED_AGENTS, readClaim) })
  }
}

function readCheckpoint(value: unknown): ProofFile['checkpoint'] {
  const { height, hash: block } = readObject(value, '/checkpoint', ['height', 'hash'])
  if (typeof height !== 'number' || !Number.isInteger(height) || height < 0 || height >= 2 ** 32)
    rejectField('/checkpoint/height', 'a height')
  return { height, hash: hash(block, '/checkpoint/hash') }
}

function readClaimedBlock(value: unknown): ProofFile['block'] {
  const { claim, ...block } = readObject(value, '/block', ['header', 'hash', 'claim'])
  return { ...readBlock(block, '/block'), claim: readClaim(claim, '/block/claim') }
}

/**
 * Parses a proof file and validates only its structure. Use `checkProof` to verify the proof.
 * @returns the file, or `too-large`, `not-json`, `bad-format`, `bad-version`, or `bad-field` with
 *   the field's JSON pointer
 */
export function parseProofFile(text: string): Result<ProofFile> {
  if (text.length > MAX_FILE_CHARS)
    return fail('too-large', `the file has ${text.length} characters, but the limit is ${MAX_FILE_CHARS}`)
  let value: unknown
  try {
    value = JSON.parse(extractPastedJson(text))
  } catch (error) {
    return fail('not-json', error instanceof Error ? error.message : String(error))
  }
  try {
    return ok(readFile(value))
  } catch (error) {
    if (error instanceof ProofFileError) return error.failure
    throw error
  }
}

/** Decodes a hex field with the given schema. */
export function decodeHex<T>(schema: Schema<T>, text: string): Result<T> {
  return decode(schema, fromHex(text) ?? new Uint8Array(0))
}
