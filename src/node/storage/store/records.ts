/** Defines the records that a node stores, on any backend, and the checks that validate them. */
import type { VoteRow } from '#core/consensus/voteGuard'
import { CERTIFICATE_KINDS, StoreError } from '../../ports.ts'
import type {
  FinalPointer,
  Identity,
  SealedKey,
  StoredBlock,
  StoredCertificate,
  StoredChunk,
  StoredSnapshot,
  StoredStateHeader
} from '../../ports.ts'

/**
 * The maximum number of subjects that index one block. It is more than a block's
 * transactions can refer to.
 */
const MAX_SUBJECTS = 16_384
/** The length of an Ed25519 secret key (RFC 8032). */
const SECRET_KEY_BYTES = 32
/** The maximum size of an encrypted key. The salt, nonce, secret key and tag take 76 bytes. */
const MAX_SEALED_KEY_BYTES = 256

/** A stored key, either unencrypted or encrypted with a passphrase. */
export type StoredKey = Identity | SealedKey

/** The row type of each table. */
export interface Rows {
  blocks: StoredBlock
  certificates: StoredCertificate
  votes: VoteRow
  snapshots: StoredSnapshot
  chunks: StoredChunk
  /** The roots of chunks that were stored before their snapshot. */
  ahead: { root: string }
  stateHeaders: StoredStateHeader
}

/** The single values in the `meta` table, by name. */
export interface Meta {
  identity: StoredKey
  genesis: Uint8Array
  final: FinalPointer
  /**
   * The node may not vote at or below this height. This is separate from the signing watermark,
   * which is stored outside the database.
   */
  watermark: number
  /** The total number of vote records ever written for the key, including deleted ones. */
  promises: number
  /** An id that distinguishes this database from others that use the same key. It is never 0. */
  writer: number
  /** The journal of the key's own transactions, or an empty text. */
  journal: string
  /** The lowest height whose blocks may lack their transactions among their subjects. It is 0 if missing. */
  unindexedFrom: number
}

type Records = Rows & Meta

const HEX = /^[0-9a-f]+$/
const isHeight = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0
const isHash = (value: unknown): boolean => typeof value === 'string' && HEX.test(value)
const isBytes = (value: unknown): value is Uint8Array => value instanceof Uint8Array
const isText = (value: unknown): boolean => typeof value === 'string'
const areHashes = (value: unknown, maxLength = Infinity): boolean =>
  Array.isArray(value) && value.length <= maxLength && value.every(isHash)
const isOneOf =
  (...values: string[]) =>
  (value: unknown): boolean =>
    values.includes(value as string)

type Check = (value: unknown) => boolean
/** Builds a check that each listed field is valid. Other fields are ignored. */
const hasFields = (fields: Record<string, Check>): Check => {
  const checks = Object.entries(fields)
  return value =>
    typeof value === 'object' &&
    value !== null &&
    checks.every(([name, check]) => check((value as Record<string, unknown>)[name]))
}

const isPlainKey = hasFields({ secretKey: value => isBytes(value) && value.length === SECRET_KEY_BYTES, name: isText })
const isSealedKey = hasFields({
  name: isText,
  publicKey: value => isHash(value) && (value as string).length === 2 * SECRET_KEY_BYTES,
  sealed: value => isBytes(value) && value.length > SECRET_KEY_BYTES && value.length <= MAX_SEALED_KEY_BYTES
})

const CHECKS: { [Name in keyof Records]: [what: string, check: Check] } = {
  blocks: [
    'block',
    hasFields({ hash: isHash, height: isHeight, bytes: isBytes, subjects: value => areHashes(value, MAX_SUBJECTS) })
  ],
  certificates: [
    'certificate',
    hasFields({ kind: isOneOf(...CERTIFICATE_KINDS), height: isHeight, hash: isHash, bytes: isBytes })
  ],
  votes: [
    'vote',
    hasFields({
      kind: isOneOf('propose', 'notarise', 'finalise', 'rest', 'fallback'),
      height: isHeight,
      hash: isHash,
      parent: isHash
    })
  ],
  snapshots: [
    'snapshot',
    hasFields({
      height: isHeight,
      hash: isHash,
      stateRoot: isHash,
      at: isHeight,
      manifest: isBytes,
      chunkRoots: value => areHashes(value)
    })
  ],
  chunks: ['snapshot chunk', hasFields({ root: isHash, bytes: isBytes })],
  ahead: ['chunk root', hasFields({ root: isHash })],
  stateHeaders: ['state header', hasFields({ height: isHeight, epoch: isHeight, bytes: isBytes })],
  identity: ['key', value => isPlainKey(value) || isSealedKey(value)],
  genesis: ['genesis', isBytes],
  final: [
    'final block pointer',
    hasFields({ height: isHeight, hash: isText, anchor: value => value === undefined || isHash(value) })
  ],
  watermark: ['vote watermark', isHeight],
  promises: ['vote record count', isHeight],
  writer: ['database id', isHeight],
  unindexedFrom: ['progress of the transaction index', isHeight],
  // A node starts without a journal that it cannot read.
  journal: ['transaction journal', () => true]
}

/**
 * Validates a record that was read from the store.
 * @throws StoreError 'damaged'
 */
export function validateRecord<Name extends keyof Records>(name: Name, value: unknown): Records[Name] {
  const [what, check] = CHECKS[name]
  if (check(value)) return value as Records[Name]
  throw new StoreError(
    'damaged',
    `The stored ${what} cannot be read. Erase this agent's data and start again; the chain will be downloaded from peers.`
  )
}

/**
 * Rejects a record before it is written if it would fail validation when read back.
 * @throws StoreError 'unavailable', which indicates a bug in the caller
 */
export function checkStorable(name: keyof Records, value: unknown): void {
  const [what, check] = CHECKS[name]
  if (!check(value)) throw new StoreError('unavailable', `The ${what} is malformed and was not stored.`)
}
