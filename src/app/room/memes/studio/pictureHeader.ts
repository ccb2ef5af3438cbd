/** Identifies a file by its content, because names and media types are often wrong or missing. */
import { imageSize } from 'image-size'

export type PictureType = 'png' | 'jpeg' | 'webp' | 'gif' | 'heic' | 'avif'

export interface PictureSize {
  type: PictureType
  width: number
  height: number
}

/** The formats that the studio opens, by the names that image-size gives them. It names HEIF by the file's brand. */
const TYPES: Partial<Record<string, PictureType>> = {
  png: 'png',
  jpg: 'jpeg',
  webp: 'webp',
  gif: 'gif',
  avif: 'avif',
  heic: 'heic',
  heix: 'heic',
  mif1: 'heic',
  msf1: 'heic'
}

/** Reads a picture's type and dimensions. Returns null if the format is unsupported or the header is damaged. */
export function pictureSize(head: Uint8Array): PictureSize | null {
  try {
    const { type: name = '', width, height } = imageSize(head)
    const type = TYPES[name]
    return type === undefined ? null : { type, width, height }
  } catch {
    return null
  }
}

/** What a camera produces besides pictures that can be opened, with the offset of its signature. The first match counts. */
const SIGNATURES = [
  // A JPEG or HEIF picture whose size could not be read.
  ['cannot-decode', 0, ['\xff\xd8']],
  ['cannot-decode', 4, ['ftyphei', 'ftypmif1', 'ftypavif']],
  // TIFF, on which DNG and most RAW formats are based, then Olympus, Panasonic, Fujifilm and Canon.
  ['raw', 0, ['II*\0', 'MM\0*', 'IIRO', 'IIU\0', 'FUJI']],
  ['raw', 4, ['ftypcrx ']],
  // WebM, then MP4 and QuickTime, then AVI.
  ['video', 0, ['\x1a\x45\xdf\xa3']],
  ['video', 4, ['ftyp']],
  ['video', 8, ['AVI ']]
] as const
/** Every signature ends within this many bytes. */
const SIGNATURE_BYTES = 12

/** Says what a file is instead, if `pictureSize` cannot read it. */
export function otherFormat(head: Uint8Array): 'cannot-decode' | 'raw' | 'video' | 'not-a-picture' {
  const start = String.fromCharCode(...head.subarray(0, SIGNATURE_BYTES))
  const match = SIGNATURES.find(([, offset, signatures]) => signatures.some(each => start.startsWith(each, offset)))
  return match?.[0] ?? 'not-a-picture'
}
