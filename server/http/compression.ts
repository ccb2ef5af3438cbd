/**
 * Builds gzip bodies from parts that are compressed independently. A class's answers differ in a few
 * bytes per phone, so the board that they share is compressed once and not for each request.
 */
import type { IncomingMessage } from 'node:http'
import { constants, crc32, deflateRawSync } from 'node:zlib'
import { MAX_APP_BYTES } from '#shared/apps/apps'

/** Below this size, compression enlarges a text or saves less than one packet. */
export const MIN_COMPRESSED_BYTES = 512
/** A larger part gets the fastest level, because compression blocks the node. */
const LARGE_PART_BYTES = 256 * 1024
/** One large part up to this length is remembered, because a whole class fetches an application's file at once. */
const MAX_REMEMBERED_LENGTH = 3 * MAX_APP_BYTES
/** How many recent parts are remembered. A class has fewer than ten at a time. */
const MAX_RECENT_PARTS = 32

/** RFC 1952, with no name and no time. */
const GZIP_HEADER = Buffer.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff)
const EMPTY_LAST_BLOCK = Buffer.of(3, 0)

export function accepts(request: IncomingMessage, encoding: 'gzip' | 'br'): boolean {
  return (request.headers['accept-encoding'] ?? '')
    .toLowerCase()
    .split(',')
    .some(entry => entry.split(';')[0]!.trim() === encoding && !/;\s*q=0(\.0*)?\s*$/.test(entry))
}

/** A piece of a body, which is compressed at most once. */
export class BodyPart {
  readonly bytes: Buffer
  #deflated: Buffer | null = null

  constructor(text: string) {
    this.bytes = Buffer.from(text)
  }

  /** Deflate blocks that end on a byte boundary and refer to nothing before them, so parts can be joined. */
  get deflated(): Buffer {
    const { length } = this.bytes
    const level = length > LARGE_PART_BYTES ? constants.Z_BEST_SPEED : constants.Z_DEFAULT_COMPRESSION
    return (this.#deflated ??=
      length < MIN_COMPRESSED_BYTES
        ? storedBlock(this.bytes)
        : deflateRawSync(this.bytes, { level, finishFlush: constants.Z_SYNC_FLUSH }))
  }
}

/** RFC 1951, section 3.2.4. */
function storedBlock(bytes: Buffer): Buffer {
  const header = Buffer.alloc(5)
  header.writeUInt16LE(bytes.length, 1)
  header.writeUInt16LE(bytes.length ^ 0xffff, 3)
  return Buffer.concat([header, bytes])
}

/** The least recently used part comes first. */
const recentParts = new Map<string, BodyPart>()
let lastLarge: { text: string; part: BodyPart } | null = null

/** Returns the same part for a text that was sent recently. */
export function bodyPart(text: string): BodyPart {
  if (text.length < MIN_COMPRESSED_BYTES || text.length > MAX_REMEMBERED_LENGTH) return new BodyPart(text)
  if (text.length > LARGE_PART_BYTES) {
    if (lastLarge?.text !== text) lastLarge = { text, part: new BodyPart(text) }
    return lastLarge.part
  }
  const part = recentParts.get(text) ?? new BodyPart(text)
  recentParts.delete(text)
  recentParts.set(text, part)
  if (recentParts.size > MAX_RECENT_PARTS) recentParts.delete(recentParts.keys().next().value!)
  return part
}

/** @returns the chunks of one gzip stream that holds all the parts */
export function gzipOf(parts: readonly BodyPart[]): Buffer[] {
  const trailer = Buffer.alloc(8)
  trailer.writeUInt32LE(parts.reduce((sum, { bytes }) => crc32(bytes, sum), 0))
  trailer.writeUInt32LE(
    parts.reduce((sum, { bytes }) => sum + bytes.length, 0),
    4
  )
  return [GZIP_HEADER, ...parts.map(part => part.deflated), EMPTY_LAST_BLOCK, trailer]
}
