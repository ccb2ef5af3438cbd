/**
 * Encodes and decodes rows as LevelDB keys and values (format version 2). Heights and epochs
 * have 14 hex digits, so that they sort as numbers.
 *
 *     m/version  m/genesis  m/identity  m/final  m/watermark  m/promises  m/writer  m/blocks
 *     m/journal  m/unindexedFrom
 *     b/<hash>                          height as u64, then the block
 *     h/<height>/<hash>                 empty; indexes blocks by height
 *     u/<hash>                          the block's subjects, when it has any
 *     t/<subject>/<height>/<hash>       empty; indexes blocks by subject (blockSubjects.ts)
 *     c/<height>/<kind>/<hash>          the certificate
 *     v/<height>/<kind>/<hash>/<parent> empty; the key holds the whole vote
 *     n/<height>                        a snapshot, its manifest included
 *     k/<root>                          a snapshot chunk
 *     a/<root>                          empty; flags a chunk stored before its snapshot
 *     e/<height>                        epoch as u64, then the state header
 *     f/<epoch>/<height>                empty; indexes state headers by epoch
 */
import type { StoredKey } from '#node/storage/store/records'
import type { Addition, RowLocator, StoreQuery, RangedTable } from '#node/storage/store/transaction'

/** Number of hex digits in Number.MAX_SAFE_INTEGER. */
const HEIGHT_DIGITS = 14
/** Size of the number that prefixes a block (its height) or a state header (its epoch). */
const NUMBER_BYTES = 8
/** Sorts after every character used in a key. */
const RANGE_END = '~'
const NO_BYTES = new Uint8Array(0)

const toSortableHex = (height: number): string => height.toString(16).padStart(HEIGHT_DIGITS, '0')
const parseHexNumber = (text: string | undefined): number => Number.parseInt(text ?? '', 16)

export interface KeyRange {
  gte: string
  lt: string
}
/** Returns the range of all keys that start with `prefix`. */
export const prefixRange = (prefix: string): KeyRange => ({ gte: prefix, lt: prefix + RANGE_END })
/**
 * Returns the range of keys that consist of `prefix` followed by a height from `from` to `to`,
 * inclusive.
 */
const heightRange = (prefix: string, from: number, to: number): KeyRange => ({
  gte: prefix + toSortableHex(from),
  lt: Number.isFinite(to) ? `${prefix}${toSortableHex(to)}/${RANGE_END}` : prefix + RANGE_END
})

/** Returns the key range to scan for a range query. */
export function keyRangeOf({ range, from = 0, to = Infinity, of }: Extract<StoreQuery, { range: unknown }>): KeyRange {
  if (of !== undefined) return heightRange(typeof of === 'string' ? `t/${of}/` : `f/${toSortableHex(of)}/`, from, to)
  return heightRange(
    { blocks: 'h/', certificates: 'c/', votes: 'v/', snapshots: 'n/', stateHeaders: 'e/' }[range],
    from,
    to
  )
}

/** Returns all keys of a row: the primary key first, then its index keys. */
export function keysOf({ table, row }: RowLocator): string[] {
  switch (table) {
    case 'meta':
      return [`m/${row.name}`]
    case 'blocks': {
      const at = `${toSortableHex(row.height)}/${row.hash}`
      return [
        `b/${row.hash}`,
        `h/${at}`,
        ...(row.subjects.length === 0 ? [] : [`u/${row.hash}`]),
        ...row.subjects.map(subject => `t/${subject}/${at}`)
      ]
    }
    case 'certificates':
      return [`c/${toSortableHex(row.height)}/${row.kind}/${row.hash}`]
    case 'votes':
      return [`v/${toSortableHex(row.height)}/${row.kind}/${row.hash}/${row.parent}`]
    case 'snapshots':
      return [`n/${toSortableHex(row.height)}`]
    case 'stateHeaders':
      return [`e/${toSortableHex(row.height)}`, `f/${toSortableHex(row.epoch)}/${toSortableHex(row.height)}`]
    default:
      return [`${table === 'chunks' ? 'k' : 'a'}/${row.root}`]
  }
}

/** Encodes the value stored under the row's primary key. */
function valueOf({ table, row }: Addition): Uint8Array {
  switch (table) {
    case 'meta':
      return row.name === 'genesis'
        ? (row.value as Uint8Array)
        : encodeJson(row.name === 'identity' ? keyAsText(row.value as StoredKey) : row.value)
    case 'blocks':
      return prependNumber(row.height, row.bytes)
    case 'stateHeaders':
      return prependNumber(row.epoch, row.bytes)
    case 'snapshots': {
      const { hash, stateRoot, at, manifest, chunkRoots } = row
      return encodeJson({ hash, stateRoot, at, chunkRoots, manifest: manifest.toBase64() })
    }
    case 'certificates':
    case 'chunks':
      return row.bytes
    default:
      return NO_BYTES
  }
}

export function entriesOf(addition: Addition): [key: string, value: Uint8Array][] {
  const [primaryKey, ...indexKeys] = keysOf(addition)
  const subjectList = addition.table === 'blocks' ? encodeJson(addition.row.subjects) : NO_BYTES
  return [
    [primaryKey!, valueOf(addition)],
    ...indexKeys.map((key): [string, Uint8Array] => [key, key.startsWith('u/') ? subjectList : NO_BYTES])
  ]
}

// Stored values may be corrupt. The caller validates what the decoders return and treats null or a
// missing field as damage.

export function decodeMeta(name: string, value: Uint8Array): unknown {
  if (name === 'genesis') return toPlainBytes(value)
  return name === 'identity' ? keyFromText(decodeJson(value)) : decodeJson(value)
}

export function decodeBlock(hash: string, value: Uint8Array, subjects: Uint8Array | undefined): unknown {
  const split = splitNumber(value)
  return split && { hash, height: split.number, bytes: split.bytes, subjects: decodeSubjects(subjects) }
}

/**
 * Decodes a block's subjects, which are the agents and memes that the block is indexed by. Most
 * blocks have no subjects and therefore no stored list.
 */
export const decodeSubjects = (value: Uint8Array | undefined): string[] =>
  value === undefined ? [] : (decodeJson(value) as string[])

/** Parses a key of the block index by height, `h/<height>/<hash>`. */
export function parseHeightKey(key: string): { height: number; hash: string } {
  const [, at, hash = ''] = key.split('/')
  return { height: parseHexNumber(at), hash }
}

/** Decodes a row of a table that stores its rows directly under keys ordered by height. */
export function decodeRow(table: Exclude<RangedTable, 'blocks'>, key: string, value: Uint8Array): unknown {
  const [, at, kind, hash, parent] = key.split('/')
  const height = parseHexNumber(at)
  if (table === 'votes') return { kind, height, hash, parent }
  if (table === 'certificates') return { kind, height, hash, bytes: toPlainBytes(value) }
  if (table === 'stateHeaders') {
    const split = splitNumber(value)
    return split && { height, epoch: split.number, bytes: split.bytes }
  }
  const snapshot = Object(decodeJson(value)) as { manifest?: unknown }
  return { ...snapshot, height, manifest: bytesOf(snapshot.manifest, 'base64') }
}

/**
 * Copies bytes into a plain `Uint8Array`. LevelDB returns Node's `Buffer`, whose `slice` shares
 * memory, so a `Buffer` must not leave this adapter.
 */
export const toPlainBytes = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes)

/** Encodes `number` as a u64, followed by `bytes`. */
function prependNumber(number: number, bytes: Uint8Array): Uint8Array {
  const value = new Uint8Array(NUMBER_BYTES + bytes.length)
  new DataView(value.buffer).setBigUint64(0, BigInt(number))
  value.set(bytes, NUMBER_BYTES)
  return value
}

function splitNumber(value: Uint8Array): { number: number; bytes: Uint8Array } | null {
  if (value.length < NUMBER_BYTES) return null
  return {
    number: Number(new DataView(value.buffer, value.byteOffset, NUMBER_BYTES).getBigUint64(0)),
    bytes: toPlainBytes(value.subarray(NUMBER_BYTES))
  }
}

const bytesOf = (text: unknown, encoding: 'hex' | 'base64'): Uint8Array | null =>
  typeof text === 'string' ? toPlainBytes(Buffer.from(text, encoding)) : null

const keyAsText = (key: StoredKey): object =>
  'sealed' in key
    ? { name: key.name, publicKey: key.publicKey, sealed: key.sealed.toHex() }
    : { secretKey: key.secretKey.toHex(), name: key.name }

function keyFromText(text: unknown): unknown {
  const { name, secretKey, publicKey, sealed } = Object(text) as Record<string, unknown>
  return sealed === undefined
    ? { name, secretKey: bytesOf(secretKey, 'hex') }
    : { name, publicKey, sealed: bytesOf(sealed, 'hex') }
}

export const encodeJson = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value))

/** @returns null if the value is not valid JSON */
export function decodeJson(value: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(value)) as unknown
  } catch {
    return null
  }
}
