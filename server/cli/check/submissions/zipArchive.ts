/**
 * Reads a zip archive in memory, from its central directory. A file is unpacked only when it is read,
 * never beyond its declared size, and must match its checksum, so that damage cannot change a grade.
 */
import { isUtf8 } from 'node:buffer'
import { crc32, inflateRawSync } from 'node:zlib'
import { StartError } from '../../startError'

/** The entries in a zip archive, enough for a class that hands in its `node_modules`. */
const MAX_ENTRIES = 500_000
/** The compression methods that every archiver supports. */
const METHOD = { stored: 0, deflated: 8 }
/** A size or an offset with this value is in the entry's zip64 field instead. */
const IN_ZIP64 = 0xffff_ffff
/** The upper half of code page 437, which a name uses if it is not UTF-8. */
const CP437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0'

const DAMAGED = 'The archive is damaged or cut short. Download or create it again.'

interface ZipEntry {
  name: string
  hasLegacyName: boolean
  size: number
  /** @throws StartError with a sentence that says why the file cannot be unpacked */
  unpack: () => Buffer
}

/** @throws StartError with a sentence that says why the archive cannot be read */
export function listZip(zip: Buffer): ZipEntry[] {
  return orDamaged(() => {
    const end = zip.lastIndexOf('PK\x05\x06')
    if (end < 0) throw new StartError(DAMAGED)
    // Without zip64 the directory reaches the end record, and the name of its last file may resemble a locator.
    const hasGap = zip.readUInt32LE(end + 16) + zip.readUInt32LE(end + 12) !== end
    const zip64 = hasGap && startsWith(zip, end - 20, 'PK\x06\x07') ? readLong(zip, end - 12) : null
    const entries: ZipEntry[] = []
    let at = zip64 === null ? zip.readUInt32LE(end + 16) : readLong(zip, zip64 + 48)
    while (startsWith(zip, at, 'PK\x01\x02')) {
      const [entry, length] = readEntry(zip, zip.subarray(at))
      at += length
      if (entries.push(entry) > MAX_ENTRIES)
        throw new StartError(
          `The archive has more than the limit of ${MAX_ENTRIES} entries. Unpack it, or leave out node_modules.`
        )
    }
    // Some archivers let the count overflow instead of using zip64.
    const count = zip64 === null ? zip.readUInt16LE(end + 10) : readLong(zip, zip64 + 32)
    if ((entries.length - count) % 2 ** 16 !== 0) throw new StartError(DAMAGED)
    return entries
  })
}

/** The offsets are those of section 4.3 in PKWARE's APPNOTE. */
function readEntry(zip: Buffer, header: Buffer): [entry: ZipEntry, headerLength: number] {
  const nameEnd = 46 + header.readUInt16LE(28)
  const fieldsEnd = nameEnd + header.readUInt16LE(30)
  const fields = new Map<number, Buffer>()
  for (let at = nameEnd; at + 4 <= fieldsEnd; at += 4 + header.readUInt16LE(at + 2))
    fields.set(header.readUInt16LE(at), header.subarray(at + 4, at + 4 + header.readUInt16LE(at + 2)))
  let longs = 0
  const [size = 0, packedSize = 0, offset = 0] = [24, 20, 42].map(at =>
    header.readUInt32LE(at) === IN_ZIP64 ? readLong(fields.get(1)!, 8 * longs++) : header.readUInt32LE(at)
  )
  // Some archivers add the name in UTF-8 as a field, and many use UTF-8 without setting its flag.
  const bytes = fields.get(0x7075)?.subarray(5) ?? header.subarray(46, nameEnd)
  const hasLegacyName = !isUtf8(bytes)
  const name = hasLegacyName ? legacyName(bytes) : bytes.toString()
  const unpack = (): Buffer => {
    const method = header.readUInt16LE(10)
    if (header[8]! & 1) throw new StartError('The archive is encrypted. Create it again without a password.')
    if (method !== METHOD.stored && method !== METHOD.deflated)
      throw new StartError(`The archive uses compression method ${method}. Create it again with Deflate.`)
    const start = offset + 30 + zip.readUInt16LE(offset + 26) + zip.readUInt16LE(offset + 28)
    const packed = zip.subarray(start, start + packedSize)
    const file = method === METHOD.stored ? packed : inflateRawSync(packed, { maxOutputLength: size + 1 })
    if (file.length !== size || crc32(file) !== header.readUInt32LE(16)) throw new StartError(DAMAGED)
    return file
  }
  return [{ name, hasLegacyName, size, unpack: () => orDamaged(unpack) }, fieldsEnd + header.readUInt16LE(32)]
}

/** In Shift JIS, GBK and Big5, a backslash can be the second half of a character, and must not start a folder. */
function legacyName(bytes: Buffer): string {
  const name = Array.from(bytes, byte => CP437[byte - 128] ?? String.fromCharCode(byte)).join('')
  return name.replaceAll(name.includes('/') ? /\\/g : /(?<=[^ -~])\\(?=[^ -~]|\.\w+$)/g, '＼')
}

const readLong = (bytes: Buffer, at: number): number => Number(bytes.readBigUInt64LE(at))
const startsWith = (bytes: Buffer, at: number, mark: string): boolean => bytes.toString('latin1', at, at + 4) === mark

/** Reading beyond the end of a buffer throws, and so does inflating damaged data. */
function orDamaged<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof StartError ? error : new StartError(DAMAGED)
  }
}
