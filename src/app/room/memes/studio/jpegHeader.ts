/** Reads the segments of a JPEG file (ITU T.81, annex B) without decoding any pixels. */

/** The most segments that are read. A photograph has a few dozen. */
const MAX_SEGMENTS = 4096
const EXIF_ORIENTATION_TAG = 0x0112

/** The codes that start the segments of a JPEG file. */
export const MARKER = {
  baseline: 0xc0,
  progressive: 0xc2,
  huffmanTables: 0xc4,
  endOfImage: 0xd9,
  scan: 0xda,
  quantisationTables: 0xdb,
  restartInterval: 0xdd,
  exif: 0xe1
} as const

export interface Segment {
  marker: number
  body: Uint8Array
  /** The offset after the segment, where a scan's compressed data starts. */
  end: number
}

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)

export const isRestartMarker = (marker: number): boolean => marker >= 0xd0 && marker <= 0xd7

/** A frame header has a marker from C0 to CF, except C4, C8 and CC (table B.1). */
export const isFrameMarker = (marker: number): boolean =>
  marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker)

/** Finds the next marker that starts a segment, skipping padding and compressed data. */
function findMarker(bytes: Uint8Array, from: number): number {
  for (let at = from; at + 3 < bytes.length; at++) {
    if (bytes[at] !== 0xff) continue
    const marker = bytes[at + 1]!
    if (marker !== 0 && marker !== 0xff && !isRestartMarker(marker)) return at
  }
  return -1
}

/** Yields the segments in order, and stops at one that is malformed or truncated. */
export function* jpegSegments(bytes: Uint8Array): Generator<Segment> {
  const view = viewOf(bytes)
  for (let count = 0, end = 2; count < MAX_SEGMENTS; count++) {
    const at = findMarker(bytes, end)
    if (at < 0 || bytes[at + 1] === MARKER.endOfImage) return
    end = at + 2 + view.getUint16(at + 2)
    if (end < at + 4 || end > bytes.length) return
    yield { marker: bytes[at + 1]!, body: bytes.subarray(at + 4, end), end }
  }
}

export function jpegSize(bytes: Uint8Array): { width: number; height: number } | null {
  for (const { marker, body } of jpegSegments(bytes))
    if (isFrameMarker(marker) && body.length >= 5)
      return { width: viewOf(body).getUint16(3), height: viewOf(body).getUint16(1) }
  return null
}

/** Returns the EXIF orientation from 1 to 8. A missing or damaged tag counts as 1, upright. */
export function jpegOrientation(bytes: Uint8Array): number {
  for (const { marker, body } of jpegSegments(bytes)) {
    if (isFrameMarker(marker)) break
    if (marker === MARKER.exif && body.length >= 14 && String.fromCharCode(...body.subarray(0, 4)) === 'Exif')
      return tiffOrientation(viewOf(body.subarray(6)))
  }
  return 1
}

function tiffOrientation(tiff: DataView): number {
  const isLittleEndian = tiff.getUint8(0) === 0x49
  const directory = tiff.getUint32(4, isLittleEndian)
  if (directory + 2 > tiff.byteLength) return 1
  const end = Math.min(tiff.byteLength, directory + 2 + 12 * tiff.getUint16(directory, isLittleEndian))
  for (let entry = directory + 2; entry + 12 <= end; entry += 12) {
    if (tiff.getUint16(entry, isLittleEndian) !== EXIF_ORIENTATION_TAG) continue
    const orientation = tiff.getUint16(entry + 8, isLittleEndian)
    return orientation >= 1 && orientation <= 8 ? orientation : 1
  }
  return 1
}
