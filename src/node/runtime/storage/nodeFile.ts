/**
 * Exports a whole node to one file, and verifies and imports such a file.
 *
 * The file holds the genesis, the newest snapshot with its chunks, and the final blocks and
 * certificates from that snapshot on. It can also hold the key and its signing history (R6),
 * optionally encrypted with a passphrase.
 *
 * An import trusts only the file's snapshot, which nothing links to the genesis. It checks states
 * against their roots, replays the blocks, and verifies their checkpoints and certificates.
 */
import { concat, equalBytes, fromHex, fromUtf8, toHex, utf8 } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { anchorOf, checkAnchorVote } from '#core/consensus/anchor'
import { certificateChecks, checkCertificate, inspectCertificate } from '#core/consensus/certificates'
import { epochOf } from '#core/consensus/validatorSet'
import { createSigner } from '#core/crypto/ed25519'
import { sealWithKey, unseal } from '#core/crypto/seal'
import type { Passphrase, PassphraseKey } from '#core/crypto/seal'
import type { AsyncVerifier } from '#core/crypto/verifier'
import { decodeGenesis } from '#core/chain/genesis'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import { Block, Certificate, CheckpointPayload, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Genesis, Transaction } from '#core/schema'
import { blockHash, networkIdOf } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import { inspectTransaction, TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { validatorSet } from '#core/state/worldState'
import type { ValidatorSet } from '#core/state/worldState'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '#core/encoding/ssz'
import type { ValueOf } from '#core/encoding/ssz'
import { checkInFlight, collectInFlight, NOTHING_IN_FLIGHT, restoreVotes, storedBlockOf } from './inFlight.ts'
import type { InFlight } from './inFlight.ts'
import { readKeyFile, importWatermark, writeKeyFile } from '../../storage/keyFile.ts'
import type { KeyFile } from '../../storage/keyFile.ts'
import { NodeCore } from '../../full/nodeCore.ts'
import { EMPTY_BATCH, finalPointer } from '../../ports.ts'
import { storedIdentity } from '../../storage/storedIdentity.ts'
import type {
  CommitBatch,
  Identity,
  NodeStore,
  SigningWatermark,
  SealedKey,
  Stored,
  StoredBlock,
  StoredCertificate
} from '../../ports.ts'

/** The first bytes of every node file. The digit is the format version. */
const MAGIC = utf8('quorumble-node-1\n')
/** The maximum size of a node file. A tab cannot hold two copies of a larger one in memory. */
export const MAX_NODE_FILE_BYTES = 256 * 1024 * 1024
/**
 * The maximum number of records of each kind. A file of the maximum size holds fewer than 2^20
 * blocks.
 */
const MAX_RECORDS = 1_048_576

const U8 = new UintNumberType(1)
const U32 = new UintNumberType(4)
const Time = new UintNumberType(8)
const Bytes = new ByteListType(MAX_NODE_FILE_BYTES)
const Bytes32 = new ByteVectorType(32)
const FileBlock = new ContainerType({ hash: Bytes32, height: U32, bytes: Bytes })
const FileCertificate = new ContainerType({ finalise: U8, height: U32, hash: Bytes32, bytes: Bytes })
const FileChunk = new ContainerType({ root: Bytes32, bytes: Bytes })
const FileSnapshot = new ContainerType({
  height: U32,
  hash: Bytes32,
  stateRoot: Bytes32,
  at: Time,
  manifest: Bytes,
  chunks: new ListCompositeType(FileChunk, MAX_RECORDS)
})
const NodeFile = new ContainerType({
  genesis: Bytes,
  finalHeight: U32,
  /** The hash of the newest final block. It is empty if no block is final yet. */
  finalHash: Bytes,
  /** Holds one snapshot or none. */
  snapshot: new ListCompositeType(FileSnapshot, 1),
  blocks: new ListCompositeType(FileBlock, MAX_RECORDS),
  certificates: new ListCompositeType(FileCertificate, MAX_RECORDS),
  keyKind: U8,
  /**
   * The text of the key file, if there is one. A zero byte and the unfinalised data (see
   * inFlight.ts) may follow.
   */
  key: Bytes
})
type NodeFile = ValueOf<typeof NodeFile>

/** The values of `keyKind`. They are part of the file format and must not change. */
const KEY_NONE = 0
const KEY_PLAIN = 1
const KEY_SEALED = 2

/** Whether an export omits the key, includes it unencrypted, or encrypts it. */
export type KeyChoice =
  | { kind: 'none' }
  | { kind: 'plain' }
  | { kind: 'sealed'; passphraseKey: PassphraseKey; random: Uint8Array }

/** The verified contents of a node file. */
export interface NodeContents {
  networkId: string
  genesis: Uint8Array
  final: { height: number; hash: string }
  /** The chain data to store, as one atomic batch. */
  batch: CommitBatch
  /** The exported key, or null if the file has none. */
  key: KeyFile | null
  /** What decrypted the key, which must then be stored encrypted too. It is null if no passphrase was needed. */
  passphraseKey: PassphraseKey | null
  /**
   * Everything that the key has signed above the final block, or null if the file does not record
   * it.
   */
  votes: InFlight['votes']
}

/**
 * Encodes the contents of a store as a node file.
 * @param isRunning true if the node is running. An export that includes the key then fails with
 *   `unsettled` while the key has signed a block that is not final. Retrying between blocks gives a
 *   file without unfinalised data.
 * @returns the error `empty` if the store holds no network yet, or `unsettled` if the caller should
 *   retry shortly
 * @throws StoreError
 */
export async function exportNode(store: NodeStore, choice: KeyChoice, isRunning = false): Promise<Result<Uint8Array>> {
  const exported = await exportNodeWithChain(store, choice, isRunning)
  return exported.ok ? ok(exported.value.bytes) : exported
}

/** Like `exportNode`, and also returns the chain that it read, which a running node's store may no longer hold. */
export async function exportNodeWithChain(
  store: NodeStore,
  choice: KeyChoice,
  isRunning = false
): Promise<Result<{ bytes: Uint8Array; stored: Stored }>> {
  const before = await store.signingWatermark()
  const stored = await store.load()
  if (stored === null) return fail('empty', 'There is nothing to export yet: this node has not joined a network.')
  const { final, snapshot } = stored
  const watermark = await store.signingWatermark()
  if (isRunning && choice.kind !== 'none' && watermark.height > final.height)
    return fail('unsettled', 'A block is still being finalised. Try again in a moment.')
  // The vote records are complete only if the key signed nothing while the store was being read,
  // and the key may still sign at every height above the final block.
  const hasAllVotes =
    choice.kind !== 'none' && before.promises === watermark.promises && (await store.closedUpTo()) <= final.height
  const file: NodeFile = {
    genesis: stored.genesis,
    finalHeight: final.height,
    finalHash: fromHex(final.hash) ?? new Uint8Array(0),
    snapshot:
      snapshot === null
        ? []
        : [
            {
              height: snapshot.height,
              hash: bytesOf(snapshot.hash),
              stateRoot: bytesOf(snapshot.stateRoot),
              at: snapshot.at,
              manifest: snapshot.manifest,
              chunks: snapshot.chunkRoots.map(root => ({ root: bytesOf(root), bytes: snapshot.chunks.get(root)! }))
            }
          ],
    blocks: finalChain(stored).map(({ hash, height, bytes }) => ({ hash: bytesOf(hash), height, bytes })),
    certificates: stored.certificates
      .filter(({ kind, height }) => kind !== 'fallback' && height <= final.height)
      .map(({ kind, height, hash, bytes }) => ({
        finalise: kind === 'finalise' ? 1 : 0,
        height,
        hash: bytesOf(hash),
        bytes
      })),
    ...(await encodeKeyPart(store, stored.genesis, watermark, choice, collectInFlight(stored, hasAllVotes)))
  }
  const body = encode(NodeFile, file)
  const bytes = new Uint8Array(MAGIC.length + body.length)
  bytes.set(MAGIC)
  bytes.set(body, MAGIC.length)
  return ok({ bytes, stored })
}

/** Returns the final blocks in ascending height, without siblings that were not finalised. */
function finalChain({ final, blocks }: Stored): StoredBlock[] {
  const byHash = new Map(blocks.map(block => [block.hash, block]))
  const chain: StoredBlock[] = []
  for (let block = byHash.get(final.hash); block !== undefined;) {
    chain.unshift(block)
    const decoded = decode(Block, block.bytes)
    block = decoded.ok ? byHash.get(toHex(decoded.value.header.parent)) : undefined
  }
  return chain
}

const bytesOf = (hex: string): Uint8Array => fromHex(hex)!

async function encodeKeyPart(
  store: NodeStore,
  genesis: Uint8Array,
  watermark: SigningWatermark,
  choice: KeyChoice,
  inFlight: Uint8Array | null
): Promise<{ keyKind: number; key: Uint8Array }> {
  const withInFlight = (text: Uint8Array): Uint8Array =>
    inFlight === null ? text : concat(text, Uint8Array.of(0), inFlight)
  if (choice.kind === 'none') return { keyKind: KEY_NONE, key: withInFlight(new Uint8Array(0)) }
  const identity = await storedIdentity(store)
  const decoded = decodeGenesis(genesis)
  const networkId = decoded.ok ? toHex(networkIdOf(decoded.value)) : ''
  const text = withInFlight(utf8(writeKeyFile(identity, networkId, watermark)))
  return choice.kind === 'plain'
    ? { keyKind: KEY_PLAIN, key: text }
    : { keyKind: KEY_SEALED, key: sealWithKey(text, choice.passphraseKey, choice.random) }
}

/**
 * Parses and verifies a node file without writing anything.
 * @param passphrase null if the user gave none
 * @returns the contents, or one of the errors `not-a-node-file`, `too-large`, `malformed`,
 *   `not-canonical`, `bad-genesis`, `needs-passphrase`, `wrong-passphrase`, `bad-key`, `bad-chain`
 *   (a root, hash or parent link is wrong) and `bad-certificate` (a certificate is invalid, or the
 *   last block has none)
 */
export async function readNodeFile(
  bytes: Uint8Array,
  passphrase: Passphrase | null,
  verifier: AsyncVerifier,
  now: number
): Promise<Result<NodeContents>> {
  if (bytes.length > MAX_NODE_FILE_BYTES)
    return fail('too-large', `The file is larger than ${MAX_NODE_FILE_BYTES / 1024 / 1024} MiB.`)
  if (!equalBytes(bytes.subarray(0, MAGIC.length), MAGIC))
    return fail('not-a-node-file', 'This is not a node export, or it was written by an incompatible version.')
  const file = decode(NodeFile, bytes.slice(MAGIC.length), MAX_NODE_FILE_BYTES)
  if (!file.ok) return fail(file.code, 'The file is truncated or has been modified. Export the node again.')
  const genesis = decodeGenesis(file.value.genesis)
  if (!genesis.ok && genesis.code === 'newer-rules')
    return fail('bad-genesis', `This file cannot be imported: ${genesis.detail}. Import it with a newer version.`)
  if (!genesis.ok) return fail('bad-genesis', `The genesis in this file cannot be read: ${genesis.detail}`)
  const keyPart = openKeyPart(file.value, passphrase)
  if (!keyPart.ok) return keyPart
  const { key: passphraseKey, plaintext: keyBytes } = keyPart.value
  const end = keyBytes.indexOf(0)
  const key =
    file.value.keyKind === KEY_NONE
      ? ok(null)
      : readKeyFile(fromUtf8(end < 0 ? keyBytes : keyBytes.subarray(0, end)) ?? '')
  if (!key.ok) return key
  const stored = toStored(file.value)
  const inFlight =
    end < 0
      ? ok(NOTHING_IN_FLIGHT)
      : await checkInFlight(keyBytes.slice(end + 1), genesis.value, stored.final, verifier)
  if (!inFlight.ok) return inFlight
  const { blocks, checkpoint, votes } = inFlight.value
  // The core is opened only to replay the chain and signs nothing, so a placeholder key is enough.
  const signer = createSigner(key.value?.identity.secretKey ?? new Uint8Array(32).fill(1))
  const broken = checkChain(networkIdOf(genesis.value), stored)
  if (broken !== null) return broken
  const opened = NodeCore.open({ genesis: genesis.value, signer, name: null }, stored, now)
  if (!opened.ok && opened.code === 'newer-rules')
    return fail('bad-chain', `This file cannot be imported: ${opened.detail}. Import it with a newer version.`)
  if (!opened.ok) return fail('bad-chain', `The chain in this file is inconsistent: ${opened.detail}`)
  const certificates = await checkCertificates(opened.value, stored, verifier)
  if (!certificates.ok) return certificates
  const { height, hash } = stored.final
  const isCertified = certificates.value.some(
    each => each.kind === 'finalise' && each.height === height && each.hash === hash
  )
  if (height > 0 && !isCertified && checkpoint?.hash !== hash)
    return fail('bad-certificate', 'The last block in this file has no finalisation certificate.')
  const final = checkpoint === null ? stored.final : finalPointer(height, hash, checkpoint.hex)
  return ok({
    networkId: toHex(networkIdOf(genesis.value)),
    genesis: file.value.genesis,
    final: stored.final,
    batch: toCommitBatch({ ...stored, final, blocks: [...stored.blocks, ...blocks], certificates: certificates.value }),
    key: key.value,
    passphraseKey,
    votes
  })
}

function openKeyPart(
  { keyKind, key }: NodeFile,
  passphrase: Passphrase | null
): Result<{ plaintext: Uint8Array; key: PassphraseKey | null }> {
  if (keyKind !== KEY_SEALED) return ok({ plaintext: key, key: null })
  if (passphrase === null || passphrase === '')
    return fail('needs-passphrase', 'The key in this file is protected by a passphrase. Enter it to import the node.')
  return unseal(key, passphrase)
}

function toStored({ genesis, finalHeight, finalHash, snapshot, blocks, certificates }: NodeFile): Stored {
  const [first] = snapshot
  return {
    genesis,
    final: { height: finalHeight, hash: toHex(finalHash) },
    snapshot:
      first === undefined
        ? null
        : {
            height: first.height,
            hash: toHex(first.hash),
            stateRoot: toHex(first.stateRoot),
            at: first.at,
            manifest: first.manifest,
            chunkRoots: first.chunks.map(({ root }) => toHex(root)),
            chunks: new Map(first.chunks.map(chunk => [toHex(chunk.root), chunk.bytes]))
          },
    blocks: blocks.map(({ hash, height, bytes }) => storedBlockOf(toHex(hash), height, bytes)),
    certificates: certificates.map(({ finalise, height, hash, bytes }) => ({
      kind: finalise === 1 ? 'finalise' : 'notarise',
      height,
      hash: toHex(hash),
      bytes
    })),
    votes: []
  }
}

/**
 * Checks that there is exactly one block per height from the snapshot (or height 1) to the final
 * block, that each block links to the previous one, and that each matches its recorded hash.
 */
function checkChain(networkId: Uint8Array, { final, snapshot, blocks }: Stored): Failure | null {
  if (final.height === 0)
    return blocks.length === 0 && snapshot === null
      ? null
      : fail('bad-chain', 'The file contains chain data but no final block.')
  const from = snapshot?.height ?? 1
  let before: string | null = null
  for (const [i, { hash, height, bytes }] of blocks.entries()) {
    const block = decode(Block, bytes)
    if (
      !block.ok ||
      block.value.header.height !== height ||
      height !== from + i ||
      toHex(blockHash(networkId, block.value.header)) !== hash
    )
      return fail(
        'bad-chain',
        `Block ${height} in this file is malformed or does not match its recorded height and hash.`
      )
    if (before !== null && toHex(block.value.header.parent) !== before)
      return fail('bad-chain', `Block ${height} in this file does not link to the previous block.`)
    before = hash
  }
  const first = blocks[0]
  const startsAtSnapshot = snapshot === null || first?.hash === snapshot.hash
  return startsAtSnapshot && before === final.hash && blocks.length === final.height - from + 1
    ? null
    : fail('bad-chain', 'The chain in this file is incomplete.')
}

/**
 * Returns the validator set of a height, as recorded in the chain's states.
 *
 * The state at the last height of an epoch no longer lists that epoch's set. If the snapshot is at
 * such a height, there is no earlier state to consult, so the next epoch's set is used instead. If
 * the two sets differ, a valid file is rejected, although an export made one block later would be
 * accepted.
 */
function validatorSetAt({ tree, genesis }: NodeCore, height: number): ValidatorSet | null {
  const epoch = epochOf(height, genesis.epochLength)
  for (let at = height; at >= height - 1; at--) {
    const found = tree.at(at)[0]?.state?.sets.find(set => set.epoch === epoch)
    if (found !== undefined) return found
  }
  return tree.at(height)[0]?.state?.sets[0] ?? null
}

/**
 * The validator set that a recovery checkpoint assigns to the heights between its target and the
 * block that includes it. No earlier state records this set.
 */
interface CheckpointSpan {
  above: number
  upTo: number
  set: ValidatorSet
  transaction: Transaction
}

function checkpointSpans({ blocks }: Stored, genesis: Genesis): CheckpointSpan[] {
  return blocks.flatMap(({ height, bytes }) => {
    const block = decode(Block, bytes)
    const checkpoints = block.ok
      ? block.value.transactions.filter(({ kind, sender }) => kind === TX_CHECKPOINT && isAuthority(genesis, sender))
      : []
    return checkpoints.flatMap(transaction => {
      const checkpoint = decode(CheckpointPayload, transaction.payload)
      if (!checkpoint.ok) return []
      const { height: above, validators } = checkpoint.value
      return [
        { above, upTo: height, set: validatorSet(epochOf(above + 1, genesis.epochLength), validators), transaction }
      ]
    })
  })
}

/**
 * Verifies each certificate against the validator set of its height, and skips those whose set is
 * unknown.
 * @returns the verified certificates, or the error `bad-certificate`
 */
async function checkCertificates(
  core: NodeCore,
  chain: Stored,
  verifier: AsyncVerifier
): Promise<Result<StoredCertificate[]>> {
  const { certificates } = chain
  const verified: StoredCertificate[] = []
  const spans = checkpointSpans(chain, core.genesis)
  for (const { transaction, upTo } of spans) {
    const checks = inspectTransaction(core.networkId, transaction)
    if (!checks.ok || !(await verifier.verifyAll(checks.value)).every(Boolean))
      return fail(
        'bad-certificate',
        `The recovery checkpoint in block ${upTo} of this file is not signed by the room’s authority.`
      )
  }
  for (const stored of certificates) {
    const certificate = decode(Certificate, stored.bytes)
    const kind = stored.kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE
    if (
      !certificate.ok ||
      certificate.value.kind !== kind ||
      certificate.value.height !== stored.height ||
      toHex(certificate.value.hash) !== stored.hash
    )
      return fail(
        'bad-certificate',
        `A certificate at height ${stored.height} in this file is malformed or does not match its record.`
      )
    const set =
      spans.findLast(({ above, upTo }) => above < stored.height && stored.height <= upTo)?.set ??
      validatorSetAt(core, stored.height)
    if (set === null) continue
    const bad =
      inspectCertificate(certificate.value) ??
      checkCertificate(certificate.value, set) ??
      checkAnchorVote(certificate.value, set, anchorOf(core.genesis))
    if (bad !== null)
      return fail('bad-certificate', `A certificate at height ${stored.height} in this file is invalid: ${bad.code}.`)
    const verdicts = await verifier.verifyAll(certificateChecks(core.networkId, certificate.value))
    if (!verdicts.every(Boolean))
      return fail('bad-certificate', `A certificate at height ${stored.height} in this file has an invalid signature.`)
    verified.push(stored)
  }
  return ok(verified)
}

function toCommitBatch({ final, snapshot, blocks, certificates }: Stored): CommitBatch {
  const chunks = [...(snapshot?.chunks ?? [])].map(([root, bytes]) => ({ root, bytes }))
  return {
    ...EMPTY_BATCH,
    blocks,
    certificates,
    final: final.height === 0 ? null : final,
    snapshot: snapshot === null ? null : { snapshot: withoutChunks(snapshot), chunks },
    // There may be a gap between the store's existing blocks and the snapshot, so the node serves
    // peers only from the snapshot on.
    pruneBelow: snapshot?.height ?? 0
  }
}

function withoutChunks({ height, hash, stateRoot, at, manifest, chunkRoots }: NonNullable<Stored['snapshot']>) {
  return { height, hash, stateRoot, at, manifest, chunkRoots }
}

/**
 * Writes the verified contents of a node file to a store. The store must be empty or belong to the
 * same network, and no node may be running on it.
 *
 * The chain is written first, atomically, and the final height never decreases. The key is written
 * afterwards, if the file has one.
 * @param createIdentity creates a key if neither the store nor the file has one
 * @param protect encrypts the imported key, or returns null to store it unencrypted
 * @returns the store's identity after the import
 * @throws StoreError, in which case the existing data is not lost
 */
export async function storeNodeContents(
  store: NodeStore,
  contents: NodeContents,
  createIdentity: () => Identity,
  protect: (identity: Identity) => SealedKey | null = () => null
): Promise<Identity> {
  const { key } = contents
  await store.init(contents.genesis)
  await store.commit(contents.batch)
  const present = await store.identity(() => key?.identity ?? createIdentity(), protect)
  if (key === null) return present
  const isSameKey = equalBytes(present.secretKey, key.identity.secretKey)
  if (
    isSameKey &&
    key.promised?.networkId === contents.networkId &&
    (await restoreVotes(store, contents.votes, key.promised.height))
  )
    return present
  // Without its vote records, the key must abstain at every height where it may have signed.
  const abstainUpTo: SigningWatermark = importWatermark(key, contents.networkId, contents.final.height)
  await store.replaceIdentity(key.identity, abstainUpTo, protect(key.identity))
  return key.identity
}
