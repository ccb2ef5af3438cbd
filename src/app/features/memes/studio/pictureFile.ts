/**
 * Opens a picture file from the user's device.
 *
 * The header is checked before anything is decoded, so a decompression bomb or a picture of 20,000
 * × 20,000 pixels is rejected by its declared size. Only PNG, JPEG, WebP and GIF are accepted,
 * which excludes SVG and HTML. An accepted picture is re-encoded, so none of its metadata or
 * original bytes remain.
 */

/** The largest file that is read. A 48-megapixel photograph is about half this size. */
export const FILE_BYTES_MAX = 32 * 1024 * 1024
/** The most pixels that are decoded, which limits the bitmap to 64 MB of memory. */
const PIXELS_MAX = 16_000_000
/**
 * The higher pixel limit for JPEGs. Phone cameras produce up to 64 megapixels, and the decoded
 * bitmap is released immediately.
 */
const JPEG_PIXELS_MAX = 65_000_000
/** The longest side in pixels, which is enough for a panorama. */
const SIDE_MAX = 16_384
/** Limits for the re-encoded picture: its size in bytes and its side length in pixels. */
const ENCODED_BYTES_MAX = 100 * 1024
const ENCODED_SIDE = 1024
/**
 * How much of a file is searched for its dimensions. In a JPEG, they follow the thumbnail and the
 * colour profile.
 */
const HEADER_BYTES = 512 * 1024
const QUALITIES = [0.9, 0.8, 0.65, 0.5, 0.35] as const
const SIDES = [ENCODED_SIDE, 768, 512] as const

export type PictureError =
  | 'not-a-picture'
  | 'too-large-file'
  | 'too-many-pixels'
  | 'cannot-decode'
  | 'too-large-encoded'

export interface PictureSize {
  type: 'png' | 'jpeg' | 'webp' | 'gif'
  width: number
  height: number
}

const ascii = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length))

/**
 * Finds a JPEG's dimensions by skipping from segment to segment. They are in the first segment with
 * a marker from C0 to CF, except C4, C8 and CC (ITU T.81, table B.1).
 */
function jpegSize(bytes: Uint8Array, view: DataView): PictureSize | null {
  for (let at = 2; at + 9 < bytes.length;) {
    if (bytes[at] !== 0xff) return null
    const marker = bytes[at + 1]!
    if (marker === 0xff) {
      at++
      continue
    }
    if (marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker))
      return { type: 'jpeg', width: view.getUint16(at + 7), height: view.getUint16(at + 5) }
    const length = view.getUint16(at + 2)
    if (length < 2) return null
    at += 2 + length
  }
  return null
}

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

/**
 * Reads a picture's type and dimensions from its first bytes. Returns null if the format is
 * unsupported or the header is truncated.
 */
export function pictureSize(bytes: Uint8Array): PictureSize | null {
  if (bytes.length < 30) return null
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  if (ascii(bytes, 0, 8) === '\x89PNG\r\n\x1a\n' && ascii(bytes, 12, 4) === 'IHDR')
    return { type: 'png', width: view.getUint32(16), height: view.getUint32(20) }
  if (/^GIF8[79]a$/.test(ascii(bytes, 0, 6)))
    return { type: 'gif', width: view.getUint16(6, true), height: view.getUint16(8, true) }
  if (bytes[0] === 0xff && bytes[1] === 0xd8) return jpegSize(bytes, view)
  if (ascii(bytes, 0, 4) === 'RIFF' && ascii(bytes, 8, 4) === 'WEBP') return webpSize(bytes, view)
  return null
}

/**
 * Checks whether a file is safe to decode.
 * @param fileBytes The length of the whole file.
 * @param head The first bytes of the file.
 * @returns The reason for rejecting the file, or null if it can be opened.
 */
export function checkPictureFile(fileBytes: number, head: Uint8Array): PictureError | null {
  if (fileBytes > FILE_BYTES_MAX) return 'too-large-file'
  const size = pictureSize(head)
  if (size === null || size.width === 0 || size.height === 0) return 'not-a-picture'
  const maxPixels = size.type === 'jpeg' ? JPEG_PIXELS_MAX : PIXELS_MAX
  return size.width > SIDE_MAX || size.height > SIDE_MAX || size.width * size.height > maxPixels
    ? 'too-many-pixels'
    : null
}

export interface LocalPicture {
  bitmap: ImageBitmap
  bytes: number
}

/**
 * Crops a picture to its central square and re-encodes it at decreasing quality and size until it
 * fits the byte limit.
 */
export async function openPicture(file: Blob): Promise<LocalPicture | PictureError> {
  // Reading, decoding and drawing can each fail: a cloud file may be offline, or memory may run
  // out.
  return decodeAndShrink(file).catch(() => 'cannot-decode')
}

async function decodeAndShrink(file: Blob): Promise<LocalPicture | PictureError> {
  const head = new Uint8Array(await file.slice(0, HEADER_BYTES).arrayBuffer())
  const error = checkPictureFile(file.size, head)
  if (error !== null) return error
  const decoded = await createImageBitmap(new Blob([file], { type: `image/${pictureSize(head)!.type}` }))
  try {
    return await encodeSmall(decoded)
  } finally {
    decoded.close()
  }
}

const [LIGHT_BACKGROUND, DARK_BACKGROUND] = ['#ffffff', '#16181f']
/**
 * The side length of the sample used to choose a background, in pixels. It is large enough to
 * preserve outlines.
 */
const SAMPLE_SIDE = 64
/** The mean lightness (0 to 255) above which a drawing would be hard to see on white. */
const LIGHT_DRAWING_THRESHOLD = 200

/**
 * Chooses a background on which a partly transparent picture stays visible. JPEG has no
 * transparency and would turn those areas black.
 * @param pixels The picture's RGBA values.
 */
export function backgroundFor(pixels: ArrayLike<number>): string {
  let [lightnessSum, alphaSum] = [0, 0]
  for (let i = 0; i < pixels.length; i += 4) {
    const alpha = pixels[i + 3]!
    // Weight the channels by perceived brightness (ITU-R BT.601).
    lightnessSum += alpha * (0.299 * pixels[i]! + 0.587 * pixels[i + 1]! + 0.114 * pixels[i + 2]!)
    alphaSum += alpha
  }
  return lightnessSum > LIGHT_DRAWING_THRESHOLD * alphaSum ? DARK_BACKGROUND : LIGHT_BACKGROUND
}

async function encodeSmall(decoded: ImageBitmap): Promise<LocalPicture | PictureError> {
  const square = Math.min(decoded.width, decoded.height)
  const [left, top] = [(decoded.width - square) / 2, (decoded.height - square) / 2]
  const sample = new OffscreenCanvas(SAMPLE_SIDE, SAMPLE_SIDE).getContext('2d')!
  sample.drawImage(decoded, left, top, square, square, 0, 0, SAMPLE_SIDE, SAMPLE_SIDE)
  const background = backgroundFor(sample.getImageData(0, 0, SAMPLE_SIDE, SAMPLE_SIDE).data)
  for (const maxSide of SIDES) {
    const side = Math.min(maxSide, square)
    const canvas = new OffscreenCanvas(side, side)
    const context = canvas.getContext('2d')!
    context.imageSmoothingQuality = 'high'
    context.fillStyle = background
    context.fillRect(0, 0, side, side)
    context.drawImage(decoded, left, top, square, square, 0, 0, side, side)
    for (const quality of QUALITIES) {
      const blob = await canvas.convertToBlob({ type: 'image/jpeg', quality })
      if (blob.size <= ENCODED_BYTES_MAX) return { bitmap: await createImageBitmap(blob), bytes: blob.size }
    }
  }
  return 'too-large-encoded'
}
