/**
 * Lists a zip archive in memory with zip.js. A file is unpacked only when it is read, never beyond its declared size,
 * and must match its checksum, so that damage cannot change a grade.
 */
import { isUtf8 } from 'node:buffer'
import {
  ERR_UNSUPPORTED_COMPRESSION,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  WARNING_PREPENDED_DATA,
  WARNING_TRAILING_CENTRAL_DIRECTORY_DATA,
  ZipReader
} from '@zip.js/zip.js/lib/zip-core-native.js'
import type { Entry, FileEntry, ZipReaderConstructorOptions, ZipReaderGetEntriesOptions } from '@zip.js/zip.js'
import { StartError } from '../startError.ts'

/** The entries in a zip archive, enough for a class that hands in its `node_modules`. */
const MAX_ENTRIES = 500_000
/** The bytes of an entry's own header that precede its name. */
const LOCAL_HEADER_BYTES = 30

const DAMAGED = 'The archive is damaged or cut short. Download or create it again.'
/**
 * zip.js only warns of these. With the first, entries are missing from the list. With the second, it may have found
 * a student's archive inside an export that was cut short.
 */
const SIGNS_OF_DAMAGE: string[] = [WARNING_TRAILING_CENTRAL_DIRECTORY_DATA, WARNING_PREPENDED_DATA]

const OPTIONS: ZipReaderConstructorOptions & ZipReaderGetEntriesOptions = {
  checkCrc32: true,
  useWebWorkers: false,
  // Nothing is written to disk, and one student's `../` must not refuse the whole class.
  filenameValidation: 'tolerant',
  // Archivers set the flag for UTF-8 wrongly in both directions. What is left undefined is read as code page 437.
  decodeText(bytes, encoding) {
    if (isUtf8(bytes)) return Buffer.from(bytes).toString()
    return encoding === 'utf-8' ? Buffer.from(bytes).toString('latin1') : undefined
  }
}

export interface ZipEntry {
  name: string
  hasLegacyName: boolean
  size: number
  /** Rejects with a StartError that says why the file cannot be unpacked. */
  unpack: () => Promise<Buffer>
}

/**
 * Yields the entries one by one, because each takes kilobytes of memory while it is kept.
 * @throws StartError with a sentence that says why the archive cannot be read, possibly after the last entry
 */
export async function* listZip(zip: Buffer): AsyncGenerator<ZipEntry> {
  const reader = new ZipReader(new Uint8ArrayReader(zip), OPTIONS)
  // The total is known from the first entry on, so a long archive is refused before it is listed.
  let count = 0
  const onprogress = (_done: number, total: number): void => void (count = total)
  try {
    for await (const entry of reader.getEntriesGenerator({ onprogress })) {
      if (count > MAX_ENTRIES)
        throw new StartError(
          `The archive has more than the limit of ${MAX_ENTRIES} entries. Unpack it, or leave out node_modules.`
        )
      if (!isNameIntact(zip, entry)) throw new StartError(DAMAGED)
      const hasLegacyName = !isUtf8(entry.rawFilename) && entry.extraFieldUnicodePath?.valid !== true
      const name = hasLegacyName ? withoutFalseFolders(entry.filename) : entry.filename
      yield { name, hasLegacyName, size: entry.uncompressedSize, unpack: () => unpack(entry) }
    }
  } catch (error) {
    throw error instanceof StartError ? error : new StartError(DAMAGED)
  }
  if (reader.warnings?.some(({ reason }) => SIGNS_OF_DAMAGE.includes(reason))) throw new StartError(DAMAGED)
}

/**
 * A name says whose file it is, and has no checksum, only a second copy. zip.js compares the two when it unpacks
 * the file, but a damaged name can be the very reason that a file is never unpacked.
 */
function isNameIntact(zip: Buffer, { offset, rawFilename }: Entry): boolean {
  const start = offset + LOCAL_HEADER_BYTES
  return zip.subarray(start, start + rawFilename.length).equals(rawFilename)
}

async function unpack(entry: Entry): Promise<Buffer> {
  if (entry.encrypted) throw new StartError('The archive is encrypted. Create it again without a password.')
  try {
    const bytes = await (entry as FileEntry).getData(new Uint8ArrayWriter())
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  } catch (error) {
    const isUnsupported = error instanceof Error && error.message === ERR_UNSUPPORTED_COMPRESSION
    const unsupported = `The archive uses compression method ${entry.compressionMethod}. Create it again with Deflate.`
    throw new StartError(isUnsupported ? unsupported : DAMAGED)
  }
}

/** In Shift JIS, GBK and Big5, a backslash can be the second half of a character, and must not start a folder. */
const withoutFalseFolders = (name: string): string =>
  name.replaceAll(name.includes('/') ? /\\/g : /(?<=[^ -~])\\(?=[^ -~]|\.\w+$)/g, '＼')
