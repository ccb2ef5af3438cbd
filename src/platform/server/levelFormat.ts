/**
 * Reads as much of LevelDB's files as is needed to verify them. LevelDB describes them in `doc/log_format.md`,
 * `doc/table_format.md` and `db/version_edit.cc`.
 */
import crc32c from 'crc-32/crc32c.js'
import snappy from 'snappyjs'

/** A log or a manifest consists of blocks of this size, which no fragment of a record crosses. */
const LOG_BLOCK_BYTES = 32_768
/** A fragment begins with its checksum, its length and its type. */
const FRAGMENT_HEADER_BYTES = 7
const FRAGMENT = { whole: 1, first: 2, middle: 3, last: 4 }

/** A table ends with the positions of its two indexes, and then a fixed number. */
const TABLE_FOOTER_BYTES = 48
const TABLE_MAGIC = Buffer.from('57fb808b247547db', 'hex')
/** LevelDB appends a sequence number and a type to each key. */
const KEY_SUFFIX_BYTES = 8

/** The tags of the fields in a manifest's records. */
const TAG = { comparator: 1, log: 2, compactionPointer: 5, deletedTable: 6, newTable: 7 }

/** CRC-32C, rotated and offset as LevelDB stores it. */
function checksumOf(bytes: Uint8Array): number {
  const crc = crc32c.buf(bytes)
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0
}

/** Reads fields one after another, and throws a RangeError at the end of the bytes. */
class Fields {
  private readonly bytes: Buffer
  #at = 0

  constructor(bytes: Buffer) {
    this.bytes = bytes
  }

  get hasMore(): boolean {
    return this.#at < this.bytes.length
  }

  varint(): number {
    for (let value = 0, scale = 1; ; scale *= 0x80) {
      const byte = this.bytes.readUInt8(this.#at++)
      value += (byte & 0x7f) * scale
      if (byte < 0x80) return value
    }
  }

  /** @param length by default, the length that precedes the bytes */
  take(length = this.varint()): Buffer {
    if (this.#at + length > this.bytes.length) throw new RangeError('The field is cut short.')
    return this.bytes.subarray(this.#at, (this.#at += length))
  }
}

export interface Log {
  /** The records before the first fault. */
  records: Buffer[]
  /** The offset at which those records end. */
  soundBytes: number
  /** Whether a record begins after a fault. A crash can tear only the last record. */
  hasGap: boolean
}

/** Reads a log or a manifest. */
export function readLog(file: Buffer): Log {
  const log: Log = { records: [], soundBytes: 0, hasGap: false }
  let fragments: Buffer[] = []
  let isPastFault = false
  for (let block = 0; block < file.length; block += LOG_BLOCK_BYTES) {
    const blockEnd = Math.min(block + LOG_BLOCK_BYTES, file.length)
    for (let at = block, end; at + FRAGMENT_HEADER_BYTES <= blockEnd; at = end) {
      const payload = at + FRAGMENT_HEADER_BYTES
      const type = file[payload - 1]
      end = payload + file.readUInt16LE(at + 4)
      const isSound = end <= blockEnd && checksumOf(file.subarray(payload - 1, end)) === file.readUInt32LE(at)
      if (!isSound) isPastFault = true
      else if (isPastFault) log.hasGap ||= type === FRAGMENT.whole || type === FRAGMENT.first
      else fragments.push(file.subarray(payload, end))
      if (isPastFault || type === FRAGMENT.first || type === FRAGMENT.middle) continue
      log.records.push(Buffer.concat(fragments))
      log.soundBytes = end
      fragments = []
    }
  }
  return log
}

export interface Table {
  number: number
  bytes: number
  firstKey: string
  lastKey: string
}

export interface Manifest {
  /** The oldest log that no table holds yet. It is 0 before the first log, and null if no record names one. */
  log: number | null
  tables: Table[]
}

export function readManifest(records: readonly Buffer[]): Manifest {
  let log: number | null = null
  const tables = new Map<number, Table>()
  for (const record of records) {
    const fields = new Fields(record)
    const key = (): string => fields.take().subarray(0, -KEY_SUFFIX_BYTES).toString()
    while (fields.hasMore) {
      const tag = fields.varint()
      // Every field begins with a number, such as a length or a table's level.
      const value = fields.varint()
      if (tag === TAG.comparator) fields.take(value)
      else if (tag === TAG.log) log = value
      else if (tag === TAG.compactionPointer) key()
      else if (tag === TAG.deletedTable) tables.delete(fields.varint())
      else if (tag === TAG.newTable) {
        const table = { number: fields.varint(), bytes: fields.varint(), firstKey: key(), lastKey: key() }
        tables.set(table.number, table)
      }
    }
  }
  return { log, tables: [...tables.values()] }
}

/** Returns whether every block of a table has its checksum. */
export function isSoundTable(file: Buffer): boolean {
  /** Reads a block's position, and returns the block with the next byte, its type of compression. A checksum follows. */
  const blockAt = (position: Fields): Buffer => {
    const start = position.varint()
    const end = start + position.varint() + 1
    const block = file.subarray(start, end)
    if (checksumOf(block) !== file.readUInt32LE(end)) throw new RangeError('The block has another checksum.')
    return block
  }
  try {
    const footer = new Fields(file.subarray(-TABLE_FOOTER_BYTES))
    for (const index of [blockAt(footer), blockAt(footer)])
      for (const position of valuesIn(index)) blockAt(new Fields(position))
    return file.subarray(-TABLE_MAGIC.length).equals(TABLE_MAGIC)
  } catch (error) {
    if (error instanceof RangeError) return false
    throw error
  }
}

function* valuesIn(block: Buffer): Generator<Buffer> {
  const isCompressed = block.at(-1) !== 0
  const contents = isCompressed ? snappy.uncompress(block.subarray(0, -1)) : block.subarray(0, -1)
  // The entries are followed by a list of offsets, and its length.
  const offsets = contents.readUInt32LE(contents.length - 4)
  const entries = new Fields(contents.subarray(0, -4 * (offsets + 1)))
  while (entries.hasMore) {
    const [, keyBytes, valueBytes] = [entries.varint(), entries.varint(), entries.varint()]
    entries.take(keyBytes)
    yield entries.take(valueBytes)
  }
}
