/** Identifies a file by its content, because names and media types are often wrong or missing. */
import { jpegSize, viewOf } from './jpegHeader'

export interface PictureSize {
  type: 'png' | 'jpeg' | 'webp' | 'gif' | 'heic' | 'avif'
  width: number
  height: number
}

/** No supported format fits its dimensions into fewer bytes. */
const MIN_HEADER_BYTES = 30
/** The most boxes that are read from one container box. A tiled photograph has a few dozen. */
const MAX_BOXES = 1024
/** How much of the `ftyp` box is searched for brands. */
const MAX_BRAND_BYTES = 64

const ascii = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length))

export const isJpeg = (bytes: Uint8Array): boolean => bytes[0] === 0xff && bytes[1] === 0xd8

function webpSize(bytes: Uint8Array, view: DataView): PictureSize | null {
  const kind = ascii(bytes, 12, 4)
  if (kind === 'VP8X')
    return {
      type: 'webp',
      width: 1 + (view.getUint32(24, true) & 0xffffff),
      height: 1 + (view.getUint32(26, true) >>> 8)
    }
  if (kind === 'VP8L') {
    const bits = view.getUint32(21, true)
    return { type: 'webp', width: 1 + (bits & 0x3fff), height: 1 + ((bits >>> 14) & 0x3fff) }
  }
  return kind === 'VP8 '
    ? { type: 'webp', width: view.getUint16(26, true) & 0x3fff, height: view.getUint16(28, true) & 0x3fff }
    : null
}

/** Returns the contents of the boxes of one type in an ISO base media file or container box. */
function boxes(bytes: Uint8Array, type: string): Uint8Array[] {
  const view = viewOf(bytes)
  const found = []
  for (let at = 0, count = 0; at + 8 <= bytes.length && count < MAX_BOXES; count++) {
    const length = view.getUint32(at)
    if (length < 8) break
    if (ascii(bytes, at + 4, 4) === type) found.push(bytes.subarray(at + 8, at + length))
    at += length
  }
  return found
}

/** HEIC, AVIF, Canon's RAW format and most videos share a container, and differ in its brands. */
function containerFormat(bytes: Uint8Array): 'heic' | 'avif' | 'raw' | 'video' | null {
  if (ascii(bytes, 4, 4) !== 'ftyp') return null
  const brands: string[] = ascii(boxes(bytes, 'ftyp')[0] ?? bytes, 0, MAX_BRAND_BYTES).match(/.{4}/gs) ?? []
  if (brands.includes('avif') || brands.includes('avis')) return 'avif'
  if (brands.some(brand => /^(?:hei[cxms]|mif1|msf1)$/.test(brand))) return 'heic'
  return brands.includes('crx ') ? 'raw' : 'video'
}

/** A HEIF file declares the extents of its tiles and thumbnails too. The largest is the picture's. */
function heifSize(bytes: Uint8Array, type: 'heic' | 'avif'): PictureSize | null {
  const extents = boxes(bytes, 'meta')
    .flatMap(meta => boxes(meta.subarray(4), 'iprp'))
    .flatMap(properties => boxes(properties, 'ipco'))
    .flatMap(container => boxes(container, 'ispe'))
    .filter(extent => extent.length >= 12)
    .map(extent => ({ type, width: viewOf(extent).getUint32(4), height: viewOf(extent).getUint32(8) }))
  return extents.sort((a, b) => b.width * b.height - a.width * a.height)[0] ?? null
}

/**
 * Reads a picture's type and dimensions from its first bytes. Returns null if the format is
 * unsupported or the header is truncated.
 */
export function pictureSize(bytes: Uint8Array): PictureSize | null {
  if (bytes.length < MIN_HEADER_BYTES) return null
  const view = viewOf(bytes)
  if (ascii(bytes, 0, 8) === '\x89PNG\r\n\x1a\n' && ascii(bytes, 12, 4) === 'IHDR')
    return { type: 'png', width: view.getUint32(16), height: view.getUint32(20) }
  if (/^GIF8[79]a$/.test(ascii(bytes, 0, 6)))
    return { type: 'gif', width: view.getUint16(6, true), height: view.getUint16(8, true) }
  if (isJpeg(bytes)) {
    const size = jpegSize(bytes)
    return size && { type: 'jpeg', ...size }
  }
  if (ascii(bytes, 0, 4) === 'RIFF' && ascii(bytes, 8, 4) === 'WEBP') return webpSize(bytes, view)
  const format = containerFormat(bytes)
  return format === 'heic' || format === 'avif' ? heifSize(bytes, format) : null
}

/** TIFF, on which DNG and most RAW formats are based, then Olympus, Panasonic and Fujifilm. */
const RAW_SIGNATURES = ['II*\0', 'MM\0*', 'IIRO', 'IIU\0', 'FUJI']
/** The signature of WebM and Matroska. */
const EBML_SIGNATURE = '\x1a\x45\xdf\xa3'

/** Recognises the files that a camera produces besides pictures that can be opened. */
export function unsupportedFormat(bytes: Uint8Array): 'raw' | 'video' | null {
  const signature = ascii(bytes, 0, 4)
  if (RAW_SIGNATURES.includes(signature)) return 'raw'
  if (signature === EBML_SIGNATURE || (signature === 'RIFF' && ascii(bytes, 8, 4) === 'AVI ')) return 'video'
  const format = containerFormat(bytes)
  return format === 'raw' || format === 'video' ? format : null
}
